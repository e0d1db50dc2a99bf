"""RPC commands, with the fields of their requests and responses."""

import json

from agents import wait_until
from patterns import expect
from released_case import ReleasedCase, members, port_of, wait_for_status
from rpc_case import HOUR_NS, KEY, NEW_KEY

STATS = {
    "agent": {"name": "a"},
    "event_handlers": {"user:deploy": "true"},
    "tags": {"role": "web"},
    "runtime": {"arch": str, "cpu_count": str, "goroutines": str, "max_procs": str, "os": "linux",
                "version": str},
    "serf": {"members": "1", "failed": "0", "left": "0", "health_score": str, "member_time": str,
             "event_time": "1", "query_time": "1", "intent_queue": str, "event_queue": str,
             "query_queue": str, "encrypted": "false", "coordinate_resets": "0"},
}


class Rpc(ReleasedCase):
    def test_handshake_and_auth(self):
        """Serf's clients compare these error texts, so they are part of the protocol."""
        a = self.start("a", rpc_auth="secret")
        self.assertEqual(self.connect(a, handshake=False).error("leave"), "Handshake required")
        rpc = self.connect(a)
        self.assertEqual(rpc.error("members"), "Authentication required")
        self.assertTrue(self.connect(a).error("auth", AuthKey="wrong"))
        rpc.call("auth", AuthKey="secret")
        self.assertEqual(rpc.error("no-such-command"), "Unsupported command")

    def test_members_and_tags(self):
        a = self.start("a", tags={"old": "1"})
        rpc = self.connect(a)
        a.wait_for_line("Received event: member-join")  # or the update is coalesced into it
        stream = rpc.call("stream", Type="member-update")
        rpc.call("tags", Tags={"new": "2"}, DeleteTags=["old"])
        listed = {"Members": [{
            "Name": "a", "Addr": b"\x7f\0\0\1", "Port": port_of(a.address), "Status": "alive",
            "Tags": {"new": "2"}, "ProtocolMin": 1, "ProtocolMax": 5, "ProtocolCur": int,
            "DelegateMin": 2, "DelegateMax": 5, "DelegateCur": 5}]}
        expect(rpc.call("members"), listed)
        expect(rpc.call("members-filtered", Name=""), listed)
        expect(rpc.record(stream), {"Event": "member-update", **listed})
        self.assertNotIn("old", members(a)["a"]["Tags"])

    def test_join_and_leave(self):
        a, b = self.agent("a"), self.agent("b")
        rpc, other = self.connect(a), self.connect(b)
        other.call("event", Name="past")
        stream = rpc.call("stream", Type="user")
        expect(rpc.call("join", Existing=[b.address], Replay=True), {"Num": 1})
        expect(rpc.record(stream), {"Name": "past"})
        other.call("leave")
        self.assertEqual(b.wait(), 0)
        wait_for_status(a, "b", "left")
        rpc.call("force-leave", Node="b", Prune=True)
        wait_for_status(a, "b", None)

    def test_event_stream_and_stop(self):
        rpc = self.connect(self.agent("a"))
        stopped, stream = (rpc.call("stream", Type="user:deploy") for _ in range(2))
        rpc.call("stop", Stop=stopped)
        rpc.call("event", Name="other")
        rpc.call("event", Name="deploy", Payload=b"v42", Coalesce=True)
        expect(rpc.record(stream),
               {"Event": "user", "Name": "deploy", "Payload": b"v42", "LTime": 2, "Coalesce": True})
        rpc.call("members")
        self.assertEqual(rpc.records, [])

    def test_query_and_respond(self):
        rpc = self.connect(self.agent("a"))
        stream = rpc.call("stream", Type="query")
        query = rpc.call("query", Name="x", FilterNodes=["b"], RequestAck=True, Timeout=10**8)
        expect(rpc.record(query), {"Type": "done"})
        query = rpc.call("query", Name="load", Payload=b"cpu", FilterNodes=["a"], RequestAck=True,
                         RelayFactor=1, Timeout=HOUR_NS)
        expect(rpc.record(query), {"Type": "ack", "From": "a"})
        asked = rpc.record(stream)
        expect(asked, {"Event": "query", "ID": int, "LTime": 2, "Name": "load", "Payload": b"cpu"})
        rpc.call("respond", ID=asked["ID"], Payload=b"low")
        expect(rpc.record(query), {"Type": "response", "From": "a", "Payload": b"low"})

    def test_monitor(self):
        rpc = self.connect(self.agent("a"))
        expect(rpc.record(rpc.call("monitor", LogLevel="debug")), {"Log": str})

    def test_keys(self):
        rpc = self.connect(self.start("a", encrypt_key=KEY))
        report = {"Messages": dict, "NumNodes": 1, "NumResp": 1, "NumErr": 0}
        for command, key in (("install-key", NEW_KEY), ("use-key", NEW_KEY), ("remove-key", KEY)):
            expect(rpc.call(command, Key=key), report)
        listed = rpc.call("list-keys")
        expect(listed, report)
        self.assertEqual([listed["Keys"], listed["PrimaryKeys"]], [{NEW_KEY: 1}] * 2)

    def test_use_key_that_a_member_lacks(self):
        a = self.start("a", keyring_file="keys", files={"keys": [KEY, NEW_KEY]})
        self.peer(a, "b", "-encrypt", KEY)
        rpc = self.connect(a)
        for force, primary in ((False, KEY), (True, NEW_KEY)):
            self.assertTrue(rpc.error("use-key", Key=NEW_KEY, Force=force))
            wait_until(lambda key=primary: json.loads(a.read("keys"))[0] == key, primary)

    def test_stats_and_coordinate(self):
        rpc = self.connect(self.start("a", role="web", event_handlers=["user:deploy=true"]))
        expect(rpc.call("stats"), STATS)
        expect(rpc.call("get-coordinate", Node="a"), {"Ok": True, "Coord": {
            "Vec": [float] * 8, "Error": float, "Adjustment": float, "Height": float}})
        expect(rpc.call("get-coordinate", Node="b"), {"Ok": False})
