"""An agent whose readiness can be read as systemd and as an HTTP probe see it."""

import contextlib
import http.client
import socket
import tempfile
from pathlib import Path

from support.agents import PATIENCE, Agent
from support.waiting import wait_until


class Probed(Agent):
    def __init__(self, name, *flags, **named):
        self._stack = contextlib.ExitStack()
        path = Path(self._stack.enter_context(tempfile.TemporaryDirectory())) / "notify"
        self._systemd = self._stack.enter_context(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        self._systemd.bind(str(path))
        self._systemd.setblocking(False)
        self._notified = ""
        super().__init__(name, "-systemd-join-wait=1h", *flags, "-http-addr=unix:http.sock",
                         env={"NOTIFY_SOCKET": str(path)}, **named)

    def close(self):
        with self._stack:
            super().close()

    def notifications(self):
        with contextlib.suppress(BlockingIOError):
            while True:
                self._notified += self._systemd.recv(4096).decode()
        return self._notified

    def readiness(self):
        """Returns the set of the answers, which has one element if they agree."""
        answers = {"READY=1" in self.notifications()}
        client = http.client.HTTPConnection("localhost")
        with socket.socket(socket.AF_UNIX) as client.sock:
            client.sock.settimeout(PATIENCE)
            client.sock.connect(str(self.folder / "http.sock"))
            client.request("GET", "/readyz")
            answers.add(client.getresponse().status == 200)
        return answers

    def wait_until_ready(self):
        wait_until(lambda: self.readiness() == {True}, lambda: f"readiness:\n{self.output()}")
