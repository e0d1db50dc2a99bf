"""An agent that serves HTTP on a port and on a Unix socket."""

import re
import tempfile
import unittest
from pathlib import Path
from urllib.parse import quote

from support.agents import Agent
from support.http_wire import Client, Stream
from support.stand_ins import StandIns
from support.waiting import wait_until

TOKEN = "write-0123456789abcdef"
READ_TOKEN = "read-0123456789abcdef"
WITH_TOKEN = ("-http-token-file", "token")
WITH_READ_TOKEN = ("-http-read-token-file", "read-token")


def bearer(token):
    return {"Authorization": f"Bearer {token}"}


class HttpAgent(Agent):
    def __init__(self, name, *flags, http="127.0.0.1:0", files=None, **named):
        # Stand-ins cannot read compressed packets.
        super().__init__(name, "-http-addr", http, "-http-addr", "unix:http.sock",
                         "-disable-compression", *flags,
                         files={"token": TOKEN, "read-token": READ_TOKEN, **(files or {})}, **named)

    def write(self, file, content):
        super().write(file, content)
        (self.folder / file).chmod(0o644 if file == "public" else 0o600)

    def start(self, ready=True):
        super().start(ready)
        self.unix = self.folder / "http.sock"
        if ready:
            self.http, host, port = re.search(r"HTTP addr: '(\[?([\d.:]+)]?:(\d+))'",
                                              self.output()).groups()
            self.tcp = (host, int(port))

    def call(self, *parts, **named):
        """Uses the Unix socket, which needs no token."""
        with Client(self.unix) as client:
            return client.call(*parts, **named)

    def call_tcp(self, *parts, source=None, **named):
        with Client(self.tcp, source) as client:
            return client.call(*parts, **named)

    def get(self, path):
        return self.call("GET", path).json()

    def events(self, query="", headers=None):
        return Stream(self.unix, "GET", "/v1/events" + query, headers=headers)

    def wait_for_answer(self, path, status=200):
        def answer():
            response = self.call("GET", path)
            return response.status == status and response
        return wait_until(answer, lambda: f"{status} at {path}: {self.call('GET', path)}")

    def wait_for_member(self, name, state="alive", **fields):
        path = "/v1/members/" + quote(name, safe="")

        def found():
            member = self.wait_for_answer(path).json()
            return {"state": state, **fields}.items() <= member.items() and member
        return wait_until(found, lambda: f"{state} and {fields} in {self.get(path)}")


class HttpCase(unittest.TestCase):
    maxDiff = None
    profile = "wan"  # long timeouts, so that a stalled test does not get a stand-in suspected

    def agent(self, name, *flags, **named):
        return self.enterContext(HttpAgent(name, "-profile", self.profile, *flags, **named))

    def stand_ins(self, agent, members):
        others = self.enterContext(StandIns(agent))
        others.join(members)
        return others

    def folder(self):
        return Path(self.enterContext(tempfile.TemporaryDirectory(prefix="gossipod_http_")))

    def assert_has(self, whole, **fields):
        self.assertEqual({name: whole.get(name, "missing") for name in fields}, fields, whole)

    def wait_for_equal(self, value, wanted):
        wait_until(lambda: value() == wanted, lambda: f"{wanted}, not {value()}")
