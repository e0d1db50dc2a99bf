"""The JSON API: every resource and every error."""

import base64
import hashlib
import signal

from integration.agent.files_cases import KEYS
from support.agents import free_address
from support.http_agent import HttpCase
from support.waiting import wait_until


def key_id(key):
    return hashlib.sha256(base64.b64decode(key)).hexdigest()[:16]


class Reads(HttpCase):
    def test_self_and_stats(self):
        a = self.agent("a", "-tag", "role=web")
        own = a.get("/v1/self")
        self.assertRegex(own["version"], r"^\d+\.\d+\.\d+")
        self.assert_has(own, name="a", addr=a.address, blind=False, leaving=False, writable=True,
                        encrypted=False, tags={"role": "web", "gossipod": own["version"]})
        self.assertLessEqual({"health_score", "label", "started", "t"}, own.keys())
        self.assertFalse(a.call_tcp("GET", "/v1/self").json()["writable"])
        self.assertEqual(a.get("/v1/stats")["body"], own["body"])
        self.wait_for_equal(lambda: a.get("/v1/stats")["stats"]["members_alive"], 1)

    def test_encryption_is_on_only_if_it_is_required(self):
        key = "-encrypt=q6urq6urq6urq6urq6urq6urq6urq6urq6urq6urq6s="
        for flags, shown in (([], "off"), ([key], "on"),
                             ([key, "-verify-incoming=false", "-require-key=false"], "optional")):
            self.assertEqual(self.agent("a", *flags).get("/v1/self")["encryption"], shown)

    def test_members_are_filtered(self):
        a = self.agent("a")
        others = self.stand_ins(a, {"e": {}, "d": {"role": "web"}, "c": {"role": "db", "k": "x=y"},
                                    "b": {"role": "web", "zone": "a b"}})
        others.fail("d")
        others.leave("e")
        others.suspect("c", by="b")
        for query, names in (
                ("", "abcde"), ("state=alive", "ab"), ("state=suspect", "c"),
                ("state=dead&state=left", "de"), ("tag=role=web", "bd"), ("tag=role%3Dweb", "bd"),
                ("tag=role=we", ""), ("tag=k=x=y", "c"), ("tag=role=web&tag=zone=a%20b", "b"),
                ("tag=zone=a+b", "b"), ("tag=role=web&state=dead", "d"), ("name=d&name=b", "bd"),
                ("name=.*", ""), ("after=b", "cde"), ("after=bb&limit=2", "cd"), ("after=z", "")):
            listed = a.get("/v1/members?" + query)["members"]
            self.assertEqual([member["name"] for member in listed], list(names), query)

    def test_members_are_paginated(self):
        a = self.agent("a")
        names = [f"m{number:04}" for number in range(1100)]
        self.stand_ins(a, dict.fromkeys(names, b""))
        first = a.get("/v1/members")
        last = a.get(f"/v1/members?after={first['next']}&limit=101")
        self.assertEqual((len(first["members"]), last["next"]), (1000, None))
        self.assertEqual([each["name"] for each in first["members"] + last["members"]],
                         ["a", *names])

    def test_a_member_includes_probe_statistics(self):
        a = self.agent("a")
        others = self.stand_ins(a, {"b": {"role": "web"}})
        wait_until(lambda: a.get("/v1/members/b")["rtt_us"], "an answer to a probe")
        b = a.get("/v1/members/b")
        self.assert_has(b, name="b", addr=others.address, leaving=False, tags={"role": "web"},
                        versions=[1, 5, 2, 2, 5, 5])
        self.assertLess(b["lost"], b["probes"])
        for time in ("since", "probed", "answered"):
            self.assertAlmostEqual(b[time], a.get("/v1/self")["t"], delta=3600)
        self.assert_has(a.get("/v1/members/a"), rtt_us=None, probed=None, by=None, accuser=None)

    def test_bad_requests(self):
        a = self.agent("a")
        self.stand_ins(a, {"b": {}})
        for wanted, requests in {
            "400 bad_query": [("GET", "/v1/members?" + query) for query in (
                "state=well", "limit=0", "limit=1001", "limit=-1", "limit=1x", "tag=role", "x=1",
                "name=%", "name=%zz")] + [
                ("GET", "/v1/events?kind=party"), ("GET", "/sd/prometheus?port=65536"),
                ("GET", "/sd/prometheus?port=0"), ("DELETE", "/v1/members/b?prune=maybe")],
            "400 bad_json": [("POST", "/v1/pings", body) for body in (
                b"{", b"to=b", b'{"to":"b"} x', b'{"to":"\xff"}', b'{"to":"b"}\0', b"[" * 60000)],
            "422 bad_value": [
                ("POST", "/v1/pings", {}), ("POST", "/v1/pings", {"to": 1}),
                ("POST", "/v1/pings", {"to": "b", "ttl": 1}), ("POST", "/v1/leave", {"when": 1}),
                ("POST", "/v1/join", {"seeds": []}), ("POST", "/v1/join", {"seeds": [1]}),
                ("POST", "/v1/join", {"seeds": a.address}), ("POST", "/v1/user-events", {}),
                ("POST", "/v1/user-events", {"name": "x", "coalesce": "yes"}),
                ("POST", "/v1/messages", {"to": "b"}),
                ("POST", "/v1/messages", {"data": "\3 as Serf's messages begin"}),
                ("POST", "/v1/messages", {"data_base64": "?"}), ("DELETE", "/v1/members/a"),
                ("POST", "/v1/messages", {"data": "x", "data_base64": "eA=="}),
                ("PATCH", "/v1/self/tags", {"set": {"port": 80}}),
                ("PATCH", "/v1/self/tags", {"delete": "x"}), ("GET", "/v1/keys"),
                ("POST", "/v1/keys", {"key": KEYS[0]}), ("POST", "/v1/reach", {"members": "b"})],
            "422 too_large": [
                ("POST", "/v1/user-events", {"name": "x", "payload": "x" * 513}),
                ("POST", "/v1/messages", {"data": "x" * 5000}),
                ("PATCH", "/v1/self/tags", {"set": {"x": "x" * 513}})],
            "404 unknown_path": [("GET", path) for path in (
                "/v1", "/v2/self", "/v1/self/x", "/metricsx", "/ui/none.js", "/ui/../token")],
            "404 unknown_member": [
                ("GET", "/v1/members/z"), ("DELETE", "/v1/members/z"),
                ("POST", "/v1/pings", {"to": "z"}), ("POST", "/v1/reach", {"members": ["a", "z"]}),
                ("POST", "/v1/messages", {"to": "z", "data": "x"})],
            "405 method": [("GET", "/v1/leave"), ("POST", "/metrics", {}), ("PUT", "/v1/self", {}),
                           ("DELETE", "/v1/members"), ("POST", "/readyz", {}), ("BREW", "/livez")],
        }.items():
            for parts in requests:
                with self.subTest():
                    self.assertEqual(a.call(*parts).outcome(), wanted, str(parts)[:100])
        self.assertIn(b'"field":"ttl"', a.call("POST", "/v1/pings", {"to": "b", "ttl": 1}).body)
        self.assertIn("POST", a.call("GET", "/v1/leave").headers["allow"])


class Writes(HttpCase):
    profile = "lan"

    def pair(self, *flags):
        a = self.agent("a", *flags)
        b = self.agent("b", "-join", a.address, *flags)
        a.wait_for_member("b")
        b.wait_for_member("a")
        return a, b

    def test_join(self):
        a, b, unused = self.agent("a"), self.agent("b"), free_address()
        self.assertEqual(a.call("POST", "/v1/join", {"seeds": [unused]}).outcome(), "504 no_answer")
        joined = a.call("POST", "/v1/join", {"seeds": [unused, b.address]}).json()
        self.assertEqual(joined["contacted"], 1)
        self.assertEqual({seed["address"]: bool(seed["error"]) for seed in joined["seeds"]},
                         {unused: True, b.address: False})
        b.wait_for_member("a")

    def test_pings(self):
        a, b = self.pair()

        def ping():
            return a.call("POST", "/v1/pings", {"to": "b"})
        wait_until(lambda: (pong := ping()).status == 200 and pong.json()["us"] > 0, "an answer")
        b.signal(signal.SIGSTOP)
        self.wait_for_equal(lambda: ping().outcome(), "504 no_answer")

    def test_messages_and_user_events_arrive(self):
        a, b = self.pair()
        stream = self.enterContext(b.events("?kind=message&kind=user"))
        for path, sent, expected in (
                ("messages", {"to": "b", "data": "é"}, {"data": "é", "reliable": False}),
                ("messages", {"to": "b", "data_base64": "/wA=", "reliable": True},
                 {"data_hex": "ff00", "reliable": True, "sender_name": "a"}),
                ("user-events", {"name": "x", "payload": "1"}, {"name": "x", "payload": "1"}),
                ("user-events", {"name": "z", "payload_base64": "djQy"},
                 {"payload": "v42", "ltime": 2}),
                ("user-events", {"name": "y", "coalesce": False}, {"name": "y", "payload": ""}),
                ("messages", {"data": "to all"}, {"data": "to all"})):
            self.assertEqual(a.call("POST", "/v1/" + path, sent).json(202), {})
            self.assert_has(stream.next().data, **expected)

    def test_tags(self):
        a, b = self.pair("-tag", "old=1", "-tag", "kept=1")
        wanted = {"kept": "1", "new": "2", "gossipod": a.get("/v1/self")["version"]}
        changed = a.call("PATCH", "/v1/self/tags", {"set": {"new": "2"}, "delete": ["old", "no"]})
        self.assertEqual(changed.json(), {"tags": wanted})
        b.wait_for_member("a", tags=wanted)

    def test_a_removal_reaches_all_members(self):
        a, b = self.pair()
        c = self.agent("c", "-join", a.address, "-join", b.address)
        for each in (a, b):
            each.wait_for_member("c")
        c.stop(signal.SIGKILL)
        for each in (a, b):
            each.wait_for_member("c", "dead")
        self.assertEqual(a.call("DELETE", "/v1/members/c").outcome(), "204")
        for each in (a, b):
            each.wait_for_member("c", "left")
        self.assertEqual(a.call("DELETE", "/v1/members/c?prune=true").outcome(), "204")
        for each in (a, b):
            each.wait_for_answer("/v1/members/c", 404)

    def test_leave(self):
        a, b = self.pair()
        self.assertEqual(b.call("POST", "/v1/leave").json(202), {})
        a.wait_for_member("b", "left")
        self.assertEqual(b.wait(), 0)
        self.assertFalse(b.unix.exists())

    def test_keys_are_changed_and_never_shown(self):
        a = self.agent("a", "-keyring-file=ring", files={"ring": KEYS[:2]})
        b = self.agent("b", "-encrypt", KEYS[0], "-join", a.address)
        a.wait_for_member("b")
        old, new, third = map(key_id, KEYS)

        def call(*parts):
            response = a.call(*parts)
            for key in KEYS:
                self.assertNotIn(key[:16].encode(), response.body)
            return response

        def expect(wanted, *parts):  # on a loaded machine b may answer too late
            self.wait_for_equal(lambda: call(*parts).outcome(), wanted)

        def listed():
            return {key["id"]: (key["members"], key["primary"], key["missing"])
                    for key in call("GET", "/v1/keys").json()["keys"]}
        self.wait_for_equal(listed, {old: (2, 2, []), new: (1, 0, ["b"])})
        expect("409 key_missing_on_members", "PUT", "/v1/keys/primary", {"id": new})
        expect("404 unknown_key", "PUT", "/v1/keys/primary", {"id": third})
        expect("404 unknown_key", "DELETE", "/v1/keys/" + third)
        expect("422 bad_value", "POST", "/v1/keys", {"key": KEYS[0][:20]})
        expect("200", "POST", "/v1/keys", {"key": KEYS[1]})
        expect("200", "PUT", "/v1/keys/primary", {"id": new})
        self.wait_for_equal(listed, {old: (2, 0, []), new: (2, 2, [])})
        call("DELETE", "/v1/keys/" + old)
        self.wait_for_equal(listed, {new: (2, 2, [])})
        self.assertNotIn(KEYS[0], a.read("ring"))
        b.signal(signal.SIGSTOP)
        self.wait_for_equal(lambda: call("GET", "/v1/keys").json()["silent"], ["b"])

    def test_a_primary_key_can_be_forced(self):
        a = self.agent("a", "-keyring-file=ring", files={"ring": KEYS[:2]})
        self.agent("b", "-encrypt", KEYS[0], "-join", a.address)
        a.wait_for_member("b")
        forced = a.call("PUT", "/v1/keys/primary", {"id": key_id(KEYS[1]), "force": True})
        self.assertEqual(forced.outcome(), "200")
        self.wait_for_equal(lambda: a.read("ring").split('"')[1], KEYS[1])
