"""Checks each limit of the RPC port, and that the agent keeps serving other clients."""

import contextlib
import re
import resource

from support.paths import ROOT
from support.rpc_fixture import Case
from support.rpc_wire import pack, request
from support.waiting import wait_until

LIMITS = {name: int(value.replace("'", "")) for name, value in re.findall(
    r"rpc_(\w+)_max = ([\d']+);", (ROOT / "include/gossipod/limits.h").read_text())}


class Limits(Case):
    def assert_closed(self, agent, client, why, sent=b""):
        port = client.socket.getsockname()[1]
        with contextlib.suppress(ConnectionError):
            client.socket.sendall(sent)
        agent.wait_for_line(rf"Closed client 127.0.0.1:{port}: .*{why}")
        client.rest()

    def test_timeouts(self):
        agent = self.agent("a", config={"rpc_auth": "secret"})
        idle, slow, tokenless = (self.connect(agent) for _ in range(3))
        silent = self.connect(agent, handshake=False)
        for client in (idle, slow):
            client.call("auth", AuthKey="secret")
        slow.socket.sendall(request("event", 9) + b"\xdb\0\1\0\0")

        def all_are_closed():  # sending more data does not extend the timeout
            for client, more in ((slow, b"x"), (tokenless, request("stats", 9))):
                with contextlib.suppress(ConnectionError):
                    client.socket.sendall(more)
            return agent.output().count("Closed client") >= 3
        wait_until(all_are_closed, agent.output)
        self.assert_closed(agent, silent, "timed out waiting for the handshake")
        self.assert_closed(agent, tokenless, "timed out waiting for .*authentication")
        self.assert_closed(agent, slow, "timed out reading a request")
        self.assertEqual(idle.call("stats")["agent"], {"name": "a"})

    def test_size(self):
        token = "t" * 5000
        agent = self.agent("a", config={"rpc_auth": token})
        huge, small = b"\xdb\xff\xff\xff\xff", LIMITS["greeting_bytes"] + len(token)
        for handshake in (False, True):
            self.assert_closed(agent, self.connect(agent, handshake), f"larger than {small} bytes",
                                huge + bytes(small))
        client, most = self.connect(agent), LIMITS["request_bytes"]
        client.call("auth", AuthKey=token)
        client.call("stop", Unknown=bytes(most - len(pack({"Unknown": b""}))))
        self.assert_closed(agent, client, f"larger than {most} bytes", huge + bytes(most))

    def test_nesting_number_and_kind_of_values(self):
        agent = self.agent("a")
        for why, sent in (
                ("too deep", b"\x91" * (LIMITS["depth"] + 1)),
                ("too many values", b"\xdd\xff\xff\xff\xff" + bytes(LIMITS["request_items"])),
                ("invalid request header", b"GET / HTTP/1.1\r\n\r\n"),
                ("invalid request body", request("query", 2, RelayFactor=256)),
                ("invalid request body", request("join", 2, Existing=7))):
            self.assert_closed(agent, self.connect(agent), why, sent)
        self.assertEqual(list(agent.members()), ["a"])

    def test_streams_and_filters(self):
        client = self.connect(self.agent("a"))
        self.assertEqual(client.error("stream", Type="user:" + "x" * LIMITS["filter_bytes"]),
                         "Invalid event filter")
        for _ in range(LIMITS["filters"]):
            client.call("stream", Type="user")
        self.assertEqual(client.error("stream", Type="user"), "Too many streams")
        tags = {str(number): "" for number in range(LIMITS["filters"] + 1)}
        self.assertEqual(client.error("members-filtered", Tags=tags), "Too many tag filters")

    def test_connections(self):
        agent = self.agent("a")
        admitted = [self.connect(agent) for _ in range(LIMITS["connections"] - 1)]
        unauthenticated = self.connect(agent, handshake=False)
        admitted.append(self.connect(agent))
        self.assertEqual(unauthenticated.rest(), b"")
        self.assertEqual(self.connect(agent, handshake=False).rest(), b"")
        agent.wait_for_line("Refused client .*too many connections")
        self.assertEqual(admitted[0].call("stats")["agent"], {"name": "a"})
        admitted[0].close()
        wait_until(lambda: agent.ask("info", check=False).returncode == 0, "a free slot")

    def test_a_client_that_does_not_read_responses(self):
        agent = self.agent("a")
        echoed = request("monitor", 2, LogLevel="X" * 1_000_000)  # the error names the level
        self.assert_closed(agent, self.connect(agent), "timed out writing", echoed * 50)
        self.assertEqual(list(agent.members()), ["a"])

    def test_a_client_that_streams_and_does_not_read(self):
        agent = self.agent("a", config={"user_event_size_limit": 9216})
        stalled, reader = self.connect(agent), self.connect(agent)
        for _ in range(LIMITS["filters"]):
            stalled.call("stream", Type="user")
        stream = reader.call("stream", Type="user")
        for number in range(80):  # 46 MB for the client that does not read
            reader.call("event", Name=str(number), Payload=bytes(9000))
            self.assertEqual(reader.record(stream)["Name"], str(number))
        self.assert_closed(agent, stalled, "reads too slowly")


class NoDescriptors(Case):
    def test_out_of_descriptors(self):
        agent = self.agent("a")
        self.connect(agent)
        usual = resource.prlimit(agent.process.pid, resource.RLIMIT_NOFILE)
        resource.prlimit(agent.process.pid, resource.RLIMIT_NOFILE, (3, usual[1]))
        client = self.connect(agent, handshake=False)
        agent.wait_for_line("Failed to accept client: .*too many open files")
        resource.prlimit(agent.process.pid, resource.RLIMIT_NOFILE, usual)
        self.assertEqual(client.error("handshake", Version=1), "")
