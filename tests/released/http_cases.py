"""HTTP routes, with their parameters and the fields of requests and responses."""

import hashlib
import json
import time

from agents import wait_until
from http_agent import HttpCase
from patterns import NUMBER, expect
from released_case import port_of
from rpc_case import KEY, NEW_KEY
from rpc_wire import Connection

KEY_ID, NEW_KEY_ID = (hashlib.sha256(byte * 16).hexdigest()[:16] for byte in (b"1", b"2"))
MEMBER = {"name": str, "addr": str, "state": str, "leaving": bool, "tags": dict, "incarnation": int,
          "since": NUMBER, "by": (str, None), "accuser": (str, None), "cause": (str, None),
          "confirmations": int, "rtt_us": (int, None), "probed": (NUMBER, None),
          "answered": (NUMBER, None), "probes": int, "lost": int, "versions": [1, 5, int, 2, 5, 5]}
EXPLAINED = {**MEMBER, "estimated_rtt_us": (int, None), "explanation": str, "history": list}


class Http(HttpCase):
    def test_health_and_page(self):
        a = self.agent("a")
        for path, status in (("/livez", 200), ("/healthz", 200), ("/readyz", 200), ("/", 302),
                             ("/ui", 302), ("/ui/", 200)):
            a.wait_for_answer(path, status)
            self.assertEqual(a.call("HEAD", path).status, status, path)
        self.assertIn(b"[+]", a.call("GET", "/readyz?verbose").body)
        self.assertIn("GET", a.call("OPTIONS", "/v1/self").headers["allow"])

    def test_self_and_tags(self):
        a = self.agent("a", "-tag=old=1")
        tags = a.call("PATCH", "/v1/self/tags", {"set": {"x": "2"}, "delete": ["old"]}).json()
        expect({"old": None, **tags["tags"]}, {"old": None, "x": "2"})
        own = a.get("/v1/self")
        expect(own, {"name": "a", "addr": a.address, "tags": {"x": "2", "gossipod": str},
                     "version": str, "body": ("asio", "io_uring"), "label": "", "health_score": int,
                     "blind": False, "leaving": False, "encrypted": False, "writable": True})
        for field in ("t", "started"):
            self.assertAlmostEqual(own[field], time.time(), delta=3600)

    def test_members(self):
        a = self.agent("a")
        others = self.stand_ins(a, {"b": {"role": "web"}, "c": {"role": "db"}})
        others.fail("c", by="b")
        expect(a.get("/v1/members"),
               {"members": [MEMBER] * 3, "next": None, "blind": False, "event": str})
        after = a.get("/v1/members?limit=2")["next"]
        for query, names in (("state=alive&state=suspect", "ab"), ("state=dead", "c"),
                             ("state=left", ""), ("tag=role=web", "b"), ("name=a&name=c", "ac"),
                             ("limit=2", "ab"), (f"after={after}", "c")):
            expect(a.get(f"/v1/members?{query}")["members"], [{"name": name} for name in names])
        c = a.get("/v1/members/c")
        expect(c, {**EXPLAINED, "addr": others.address, "by": "b", "cause": "claim"})
        expect({step["kind"]: step for step in c["history"]}, {"join": dict, "dead": {
            "t": NUMBER, "text": str, "by": "b", "accuser": (str, None), "cause": "claim",
            "confirmations": int, "evidence": None, "health_score": int, "late_turns": int}})
        others.join({"d": b"plain", "e": b"\xfe"})
        expect(a.get("/v1/members?name=d&name=e")["members"],
               [{"meta": "plain"}, {"meta_hex": "fe"}])

    def test_member_events_and_removal(self):
        a = self.agent("a")
        events = self.enterContext(a.events("?after=" + a.get("/v1/members")["event"]))

        def expect_event(kind, **fields):
            while (data := events.next_of(kind).data)["node"] != "b":
                pass
            expect(data, {"kind": kind, "t": NUMBER, **fields})
        others = self.stand_ins(a, {"b": {"x": "1"}, "c": {}})
        expect_event("join", addr=others.address, incarnation=int, member=MEMBER)
        others.join({"b": {"x": "2"}})
        expect_event("update", member={"tags": {"x": "2"}})
        others.suspect("b", by="c")
        expect_event("suspect", by="c")
        others.join({"b": {"x": "2"}})
        expect_event("alive")
        others.claim_elsewhere("b", "127.0.0.2")
        expect_event("conflict", other=f"127.0.0.2:{others.port}")
        others.fail("b", by="c")
        expect_event("dead", by="c", confirmations=int)
        others.accuse_the_agent(by="c")
        expect(events.next_of("refuted").data, {"by": "c", "incarnation": int})
        others.leave("c")
        expect(events.next_of("leaving").data, {"node": "c"})
        for query, kind in (("", "leave"), ("?prune=true", "reap")):
            self.assertEqual(a.call("DELETE", f"/v1/members/b{query}").status, 204)
            expect_event(kind)

    def test_user_events_and_resumption(self):
        a = self.agent("a")
        events, ids = self.enterContext(a.events("?kind=user")), []
        for name, body in (("one", {"payload": "v42", "coalesce": True}),
                           ("two", {"payload_base64": "djQy", "coalesce": False})):
            a.call("POST", "/v1/user-events", {"name": name, **body}).json(202)
            event = events.next()
            expect(event.data, {"kind": "user", "t": NUMBER, "name": name, "payload": "v42",
                                "ltime": int, "coalesce": body["coalesce"]})
            ids.append(event.id)
        for query, headers, first in (("after=0", {}, 0), ("after=0&last=1", {}, 1),
                                      (f"after={ids[0]}", {}, 1),
                                      ("kind=reset", {"Last-Event-ID": ids[0]}, 1)):
            with a.events(f"?kind=user&{query}", headers) as resumed:
                self.assertEqual(resumed.next().id, ids[first], query)
        self.assertEqual(self.enterContext(a.events("?after=1-1")).next().kind, "reset")

    def test_join_ping_messages_and_leave(self):
        a, b = self.agent("a", "-profile=lan"), self.agent("b", "-profile=lan")
        self.enterContext(Connection(b)).call("event", Name="past")
        expect(a.call("POST", "/v1/join", {"seeds": [b.address], "replay": True}).json(),
               {"contacted": 1, "seeds": [{"address": b.address, "error": None}]})
        a.wait_for_line("user-event: past")
        a.wait_for_member("b")
        expect(wait_until(lambda: json.loads(a.call("POST", "/v1/pings", {"to": "b"}).body).get(
            "us"), "a round-trip time"), int)
        events = self.enterContext(b.events("?kind=message"))
        for body in ({"to": "b", "data": "v42"}, {"to": "b", "data": "v42", "reliable": True},
                     {"data_base64": "djQy"}):
            a.call("POST", "/v1/messages", body).json(202)
            expect(events.next().data,
                   {"from": str, "data": "v42", "size": 3, "reliable": "reliable" in body})
        a.call("POST", "/v1/leave").json(202)
        self.assertEqual(a.wait(), 0)
        b.wait_for_member("a", "left")

    def test_keys(self):
        a = self.agent("a", "-encrypt", KEY)

        def only(key_id):
            return {"keys": [{"id": key_id, "members": 1, "primary": 1, "missing": []}],
                    "nodes": 1, "responses": 1, "silent": [], "errors": dict}
        expect(a.get("/v1/keys"), only(KEY_ID))
        expect(a.call("POST", "/v1/keys", {"key": NEW_KEY}).json(), {"keys": [dict, dict]})
        a.call("PUT", "/v1/keys/primary", {"id": NEW_KEY_ID, "force": True}).json()
        expect(a.call("DELETE", f"/v1/keys/{KEY_ID}").json(), only(NEW_KEY_ID))

    def test_prometheus_targets(self):
        a = self.agent("a", "-tag=my-zone=eu")
        self.stand_ins(a, {"b": {"metrics_port": "81"}})
        expect(a.get("/sd/prometheus?port=80&tag=my-zone=eu"), [{
            "targets": ["127.0.0.1:80"],
            "labels": {"__meta_gossipod_name": "a", "__meta_gossipod_state": "alive",
                       "__meta_gossipod_address": "127.0.0.1", "__meta_gossipod_tag_my_zone": "eu",
                       "__meta_gossipod_gossip_port": str(port_of(a.address))}}])
        response = a.call("GET", "/sd/prometheus")
        expect(response.json(), [{"targets": ["127.0.0.1:81"]}])
        expect(response.headers, {"x-gossipod-left-out": "1"})
        expect(a.get("/sd/prometheus?state=dead"), [])
