"""HTTP error responses: the status and code for each cause."""

import json
import shutil

from agents import free_address, wait_until
from http_agent import WITH_TOKEN, HttpCase, bearer
from http_cases import NEW_KEY_ID
from patterns import expect
from rpc_case import KEY, NEW_KEY


def expect_error(response, status, code, **fields):
    expect(vars(response),
           {"status": status, "headers": {"content-type": "application/problem+json"}})
    expect(json.loads(response.body),
           {"title": str, "detail": str, "status": status, "code": code, **fields})


class HttpErrors(HttpCase):
    def test_bad_requests(self):
        a = self.agent("a")
        for status, code, *request in (
                (400, "bad_request", "GET", "/a b"),
                (400, "bad_json", "POST", "/v1/join", b"{"),
                (404, "unknown_path", "GET", "/no-such-path"),
                (404, "unknown_member", "GET", "/v1/members/b"),
                (405, "method", "DELETE", "/metrics"),
                (413, "body", "POST", "/v1/join", None, {"Content-Length": 10**9}),
                (422, "bad_value", "POST", "/v1/join", {"seeds": 1}),
                (422, "too_large", "POST", "/v1/user-events", {"name": "x" * 10000}),
                (431, "header", "GET", "/v1/self", None, {"Long": "x" * 20000}),
                (504, "no_answer", "POST", "/v1/join", {"seeds": [free_address()]})):
            expect_error(a.call(*request), status, code)
        expect_error(a.call("GET", "/v1/members?limit=x"), 400, "bad_query", field="limit")

    def test_access(self):
        expect_error(self.agent("a").call_tcp("POST", "/v1/leave"), 403, "read_only")
        a = self.agent("a", *WITH_TOKEN)

        def leave(headers):
            return a.call_tcp("POST", "/v1/leave", headers=headers)
        for status, code, headers in ((400, "host", {"Host": None}),
                                      (401, "token_missing", {}),
                                      (401, "token_wrong", bearer("wrong")),
                                      (403, "foreign_origin", {"Origin": "http://other.test"}),
                                      (415, "not_json", {"Content-Type": "text/plain"}),
                                      (421, "host", {"Host": "other.test"})):
            expect_error(leave(headers), status, code)
        limited = wait_until(lambda: (got := leave(bearer("wrong"))).status != 401 and got, "429")
        expect_error(limited, 429, "too_often")
        self.assertIn("retry-after", limited.headers)

    def test_keys(self):
        a = self.agent("a", "-keyring-file=keys", files={"keys": [KEY, NEW_KEY]})
        expect_error(a.call("DELETE", "/v1/keys/0123456789abcdef"), 404, "unknown_key")
        self.agent("b", "-encrypt", KEY, "-join", a.address)
        a.wait_for_member("b")
        expect_error(a.call("PUT", "/v1/keys/primary", {"id": NEW_KEY_ID}),
                     409, "key_missing_on_members")

    def test_leaving(self):
        def refusal():
            a = self.agent("a")
            self.stand_ins(a, {"b": {}})
            a.call("POST", "/v1/leave")
            try:
                return a.call("POST", "/v1/user-events", {"name": "x"})
            except (OSError, EOFError):  # it exited first
                return None
        expect_error(wait_until(refusal, "a response during the leave"), 409, "leaving")

    def test_unwritable_tags_file(self):
        a = self.agent("a", "-tags-file=state/tags", files={"state/tags": {}})
        shutil.rmtree(a.folder / "state")
        expect_error(a.call("PATCH", "/v1/self/tags", {"set": {"x": "1"}}), 500, "system")

    def test_isolated(self):
        a = self.agent("a", "-retry-join", free_address())
        expect_error(a.call("GET", "/sd/prometheus"), 503, "blind")

    def test_too_many_streams(self):
        a = self.agent("a")
        for _ in range(64):
            self.enterContext(a.events())
        expect_error(a.call("GET", "/v1/events"), 503, "too_many_streams")
