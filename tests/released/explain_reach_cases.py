"""`explain` and `reach` by HTTP, RPC and subcommand. Needs the HTTP interface and RE2."""

import json

from agents import wait_until
from http_agent import HttpCase
from http_cases import EXPLAINED
from http_wire import Stream
from patterns import expect
from released_case import ask_json, by_rpc

NAMES = ["a", "b"]
ROW = {"from": "a", "us": [None, int]}


class ExplainAndReach(HttpCase):
    def assert_reaches(self, ask):
        def report():  # an agent limits how often it tests, so each attempt gets a new one
            a = self.agent("a")
            self.stand_ins(a, {"b": {}, "c": {}})
            return (got := ask(a))["ok"] and got
        expect(wait_until(report, "a successful test"),
               {"members": NAMES, "rows": [ROW], "silent": ["b"], "findings": list, "ok": True})

    def test_explain(self):
        a = self.agent("a", "-tag=role=web")
        a.wait_for_member("a")
        expect(ask_json(a, "explain", "a"), EXPLAINED)
        expect(by_rpc(a, "gossipod-explain", Node="a"), EXPLAINED)

    def test_reach_by_http(self):
        self.assert_reaches(lambda a: a.call("POST", "/v1/reach", {"members": NAMES}).json())

    def test_reach_by_event_stream(self):
        def ask(agent):
            with Stream(agent.unix, "POST", "/v1/reach", {"members": NAMES},
                        {"Accept": "text/event-stream"}) as stream:
                events = {event.kind: event.data for event in stream}
            if events["done"]["ok"]:
                expect(events, {"start": {"members": NAMES}, "row": ROW})
            return events["done"]
        self.assert_reaches(ask)

    def test_reach_by_rpc(self):
        self.assert_reaches(lambda a: by_rpc(a, "gossipod-reach", Nodes=NAMES))

    def test_reach_by_subcommand(self):
        self.assert_reaches(
            lambda a: json.loads(a.ask("reach", "-format=json", *NAMES, check=False).stdout))

    def test_members_that_are_not_asked(self):
        a = self.agent("a")
        self.stand_ins(a, {"b": {}})
        expect(a.call("POST", "/v1/reach", {"members": NAMES}).json(), {"not_asked": ["b"]})
