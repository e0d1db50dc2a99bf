"""Where the agent's settings come from, and the keys that have no flag of the same form."""

import signal

from agents import free_address, wait_until
from patterns import expect
from released_case import ReleasedCase, members, port_of, wait_for_file, wait_for_status
from rpc_case import HOUR_NS, KEY


class Config(ReleasedCase):
    def test_name_and_addresses(self):
        bind, rpc = free_address(), free_address()
        without_flags = ["sh", "-c", 'exec "$0" agent -config-file config.json']
        a = self.agent("unused", rpc=rpc, prefix=without_flags,
                       config={"node_name": "a", "bind": bind, "rpc_addr": rpc})
        expect(members(a), {"a": {"Port": port_of(bind)}})

    def test_precedence_and_spelling(self):
        a = self.agent("a", "--tag", "z=flag", "-config-file", "first", "--config-dir=more", files={
            "first": {"tags": dict.fromkeys("wxyz", "first"), "protocol": 4},
            "more/1.json": {"TAGS": dict.fromkeys("xyz", "1"), "protocol": 0, "profile": ""},
            "more/2.json": {"tags": dict.fromkeys("yz", "2"), "protocol": None},
            "more/ignored.txt": "not JSON"})
        expect(members(a)["a"],
               {"Tags": {"w": "first", "x": "1", "y": "2", "z": "flag"}, "DelegateCur": 4})

    def test_unknown_names_are_rejected(self):
        self.assert_rejected(no_such_key=1)
        self.assertEqual(self.agent("a", "-no-such-flag", ready=False).wait(), 1)

    def test_reload(self):
        a = self.start("a", tags={"x": "old"})
        a.write("config.json", {"tags": {"x": "new"}, "event_handlers": ["user=touch ran"]})
        a.signal(signal.SIGHUP)
        wait_until(lambda: members(a)["a"]["Tags"]["x"] == "new", "the new tag")
        self.connect(a).call("event", Name="any")
        wait_for_file(a, "ran")

    def test_key_from_the_environment(self):
        for env in ({"GOSSIPOD_KEY": KEY}, {"CREDENTIALS_DIRECTORY": "."}):
            a = self.agent("a", env=env, files={"gossipod.key": KEY})
            expect(self.connect(a).call("list-keys")["Keys"], {KEY: 1})

    def test_compression(self):
        for a, enabled in ((self.start("a", enable_compression=True), "true"),
                           (self.start("a", enable_compression=False), "false"),
                           (self.start("a", "-disable-compression"), "false")):
            a.wait_for_line(f"Compression Enabled: {enabled}")

    def test_signals(self):
        for leaves, code in ((True, 0), (False, 1)):
            self.assertEqual(self.start("a", leave_on_terminate=leaves).stop(signal.SIGTERM), code)
            self.assertEqual(self.start("a", skip_leave_on_interrupt=not leaves).stop(), code)

    def test_size_limits(self):
        for command, key in (("event", "user_event_size_limit"), ("query", "query_size_limit")):
            rpc = self.connect(self.start("a", **{key: 200}))
            self.assertTrue(rpc.error(command, Name="x", Payload=bytes(300)), key)
            rpc.call(command, Name="x", Payload=bytes(10), Timeout=HOUR_NS)

    def test_disable_coordinates(self):
        rpc = self.connect(self.start("a", disable_coordinates=True))
        expect(rpc.attempt("get-coordinate", Node="a")[1], {"Ok": False})

    def test_validate_node_names(self):
        self.start("a b", validate_node_names=False)
        self.assertEqual(self.start("a b", validate_node_names=True, ready=False).wait(), 1)

    def test_tombstone_timeout(self):
        a = self.start("a", tombstone_timeout="1s")
        self.peer(a, "b").stop()
        wait_for_status(a, "b", None)

    def test_reconnect_timeout(self):
        a = self.start("a", reconnect_timeout="1s", reconnect_interval="500ms")
        self.peer(a, "b").stop(signal.SIGKILL)
        wait_for_status(a, "b", None)

    def test_other_keys_are_accepted(self):
        self.start("a", script_stop_timeout="3s", query_response_size_limit=900,
                   disable_name_resolution=True)
