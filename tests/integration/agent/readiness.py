"""An agent whose readiness can be read as systemd and as an HTTP probe see it."""

import contextlib
import functools
import http.client
import socket
import subprocess
import tempfile
from pathlib import Path

from support.agents import OURS, PATIENCE, Agent
from support.waiting import wait_until


@functools.cache
def has_http():
    return subprocess.run([OURS, "agent", "-node=a", "-http-addr=unix:http.sock", "-validate",
                           "-require-key=false"], capture_output=True, check=False).returncode == 0


class Probed(Agent):
    def __init__(self, name, *flags, **named):
        self._stack = contextlib.ExitStack()
        path = Path(self._stack.enter_context(tempfile.TemporaryDirectory())) / "notify"
        self._systemd = self._stack.enter_context(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        self._systemd.bind(str(path))
        self._systemd.setblocking(False)
        self._notified = ""
        http = ["-http-addr=unix:http.sock"] if has_http() else []
        super().__init__(name, "-systemd-join-wait=1h", *flags, *http,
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
        if has_http():
            client = http.client.HTTPConnection("localhost")
            with socket.socket(socket.AF_UNIX) as client.sock:
                client.sock.settimeout(PATIENCE)
                client.sock.connect(str(self.folder / "http.sock"))
                client.request("GET", "/readyz")
                answers.add(client.getresponse().status == 200)
        return answers

    def wait_until_ready(self):
        wait_until(lambda: self.readiness() == {True}, lambda: f"readiness:\n{self.output()}")
