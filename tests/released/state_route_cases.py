"""Replicated state by HTTP."""

from http_agent import HttpCase
from http_error_cases import expect_error
from patterns import NUMBER, expect
from state_client_cases import ENTRY, MAP, STAMP


class StateRoutes(HttpCase):
    def test_routes(self):
        a = self.agent("a", "-state")
        expect(a.get("/v1/self"), {"replicates_state": True, "isolated": False})
        events = self.enterContext(a.events("?kind=state_changed"))
        for body in ({"set": {"old": "0"}},
                     {"clear": True, "set": {"a/1": "x", "c": "", "d": ""}},
                     {"delete": ["c"], "delete_hex": ["64"], "set_hex": {"fefefe": "ff"}}):
            stamp = a.call("PATCH", "/v1/self/state", body).json()
            expect(stamp, STAMP)
        while (event := events.next().data)["version"] != stamp["version"]:
            pass
        expect(event, {**MAP, "kind": "state_changed", "t": NUMBER})
        expect(a.get("/v1/state"), {"maps": [MAP], "blind": False})
        binary = {"key_hex": "fefefe", "value_hex": "ff"}
        for path, entries in (("/v1/self/state", [ENTRY, binary]), ("/v1/state/a?key=c", []),
                              ("/v1/state/a?prefix=a/", [ENTRY]),
                              ("/v1/state/a?key=%fe%fe%fe", [binary])):
            expect(a.get(path), {**MAP, "entries": entries})

    def test_errors(self):
        a = self.agent("a", "-state")
        self.stand_ins(a, {"b": {}})
        expect_error(a.call("GET", "/v1/state/b"), 404, "no_state")
        expect_error(a.call("GET", "/v1/state/c"), 404, "unknown_member")
        expect_error(a.call("PATCH", "/v1/self/state", {"set": {"k": "x" * 10**6}}),
                     422, "too_large")
        expect_error(self.agent("a").call("GET", "/v1/state"), 409, "state_off")
