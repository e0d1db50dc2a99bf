"""Misbehaving clients neither exhaust the agent's memory nor block other clients."""

import re
import resource
from pathlib import Path

from support.http_agent import HttpCase
from support.http_wire import Client, request
from support.loads import ENDLESS, Crowd
from support.waiting import wait_until


class Load(HttpCase):
    def setUp(self):
        self.a = self.agent("a")
        self.others = self.stand_ins(self.a, {"b": {}})
        self.stream = self.enterContext(self.a.events("?kind=user"))
        self.crowd = self.enterContext(Crowd(self.a.tcp))
        self.before = self.peak_mib()

    def peak_mib(self):
        status = Path(f"/proc/{self.a.process.pid}/status").read_text()
        return int(re.search(r"VmHWM:\s*(\d+)", status)[1]) / 1024

    def assert_healthy(self, grown_mib):
        self.assertEqual(self.a.call_tcp("GET", "/v1/members/b").json()["state"], "alive")
        self.others.user_event("still there")
        self.assert_has(self.stream.next().data, name="still there")
        if not re.search(b"__[at]san_init", Path(self.a.program).read_bytes()):
            self.assertLess(self.peak_mib() - self.before, grown_mib)

    def test_slow_and_silent_clients_are_closed_and_idle_ones_stay(self):
        idle = self.enterContext(Client(self.a.tcp))
        idle.call("GET", "/livez")
        for start, more in [(b"", b""), *ENDLESS] * 30:
            self.crowd.add(start, more)
        self.assert_healthy(32)
        wait_until(lambda: self.crowd.go_on() or not self.crowd.still_open(500), "a close")
        self.assertEqual(idle.call("GET", "/livez").status, 200)
        self.assertEqual(self.stream.line()[0], ":")

    def test_endless_requests(self):
        for start, more in ENDLESS:
            self.crowd.add(start, more)
        wait_until(lambda: self.crowd.go_on(1 << 20) or not self.crowd.still_open(), "a close")
        self.assert_healthy(16)

    def test_ten_thousand_connections(self):
        busy = self.enterContext(Client(self.a.tcp))
        for _ in range(100):
            for start in (b"", b"GET /") * 50:
                self.crowd.add(start)
            self.a.call_tcp("GET", "/livez")  # all earlier connections have been accepted
            self.assertEqual(busy.call("GET", "/livez").status, 200)
        self.assertLess(len(list(Path(f"/proc/{self.a.process.pid}/fd").iterdir())), 256 + 64)
        self.assert_healthy(16)

    def test_clients_that_never_read_responses(self):
        self.others.join({f"m{number:03}": {"v": "x" * 500} for number in range(999)})
        for _ in range(100):  # the first responses alone total 70 MiB
            client = self.enterContext(Client(self.a.unix))
            client.send(request("GET", "/v1/members") * 10)
            client.head()
        self.assertEqual(len(self.a.get("/v1/members")["members"]), 1000)
        self.assert_healthy(48)

    def test_it_accepts_again_after_running_out_of_descriptors(self):
        pid = self.a.process.pid
        known = self.enterContext(Client(self.a.tcp))
        known.call("GET", "/livez")
        usual = resource.prlimit(pid, resource.RLIMIT_NOFILE)
        resource.prlimit(pid, resource.RLIMIT_NOFILE, (3, usual[1]))
        self.crowd.add()
        for _ in range(3):
            self.assertEqual(known.call("GET", "/metrics").status, 200)
        resource.prlimit(pid, resource.RLIMIT_NOFILE, usual)
        self.assert_healthy(16)
