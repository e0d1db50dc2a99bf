"""Access control, including protection against cross-site requests."""

import socket

from support.http_agent import READ_TOKEN, TOKEN, WITH_READ_TOKEN, WITH_TOKEN, HttpCase, bearer
from support.http_wire import Client, request
from support.waiting import wait_until

HEALTH, READ, WRITE = ("GET", "/readyz"), ("GET", "/v1/self"), ("PATCH", "/v1/self/tags", {})
READS = [("GET", path) for path in ("/v1/self", "/v1/members", "/v1/members/a", "/v1/stats",
                                    "/metrics", "/sd/prometheus", "/v1/services", "/v1/checks")]
WRITES = [WRITE, ("DELETE", "/v1/members/a"), ("GET", "/v1/keys"), ("DELETE", "/v1/keys/00"),
          ("PUT", "/v1/keys/primary", {}),
          *(("POST", "/v1/" + name, {})
            for name in ("join", "messages", "user-events", "pings", "reach", "keys", "leave",
                         "maintenance"))]
MISSING, WRONG, FOREIGN = "401 token_missing", "401 token_wrong", "403 foreign_origin"


class AccessCase(HttpCase):
    def check(self, agent, rows, network="127.0.2"):
        """Sends each row from its own address, so that wrong tokens do not hit the rate limit."""
        for number, (parts, headers, wanted) in enumerate(rows, 2):
            with self.subTest():
                response = agent.call_tcp(*parts, headers=headers, source=f"{network}.{number}")
                self.assertRegex(response.outcome(), f"^{wanted}", (parts, headers))
                self.assert_has(response.headers, **{
                    "x-content-type-options": "nosniff", "cache-control": "no-store",
                    "cross-origin-resource-policy": "same-origin"})
                self.assertNotRegex(" ".join(response.headers), "access-control|set-cookie")


class Access(AccessCase):
    def test_without_a_token_tcp_is_read_only(self):
        self.check(self.agent("a"), [
            *((parts, {}, "200") for parts in [HEALTH, *READS]),
            *((parts, {}, "403 read_only") for parts in WRITES),
            (WRITE, bearer(TOKEN), "403 read_only"), (WRITE, bearer(""), "403 read_only")])

    def test_writes_need_the_token(self):
        self.check(self.agent("a", *WITH_TOKEN), [
            (READ, {}, "200"), (READ, bearer(TOKEN), "200"), (WRITE, bearer(TOKEN), "200"),
            (WRITE, {"authorization": f"bearer {TOKEN}"}, "200"),
            *((parts, {}, MISSING) for parts in WRITES),
            *((WRITE, bearer(token), WRONG)
              for token in (TOKEN[:-1], TOKEN + "x", TOKEN.upper(), TOKEN * 50)),
            (WRITE, bearer(""), "401"), (WRITE, {"Authorization": TOKEN}, "401"),
            (WRITE, {"Authorization": f"Basic {TOKEN}"}, "401"),
            (WRITE, {"Cookie": f"token={TOKEN}"}, MISSING),
            (("PATCH", f"/v1/self/tags?access_token={TOKEN}", {}), {}, MISSING)])

    def test_a_read_token_protects_reads_and_allows_no_write(self):
        a = self.agent("a", *WITH_TOKEN, *WITH_READ_TOKEN)
        self.check(a, [
            *((("GET", path), {}, "200") for path in ("/livez", "/healthz", "/readyz", "/ui/")),
            *((parts, {}, MISSING) for parts in [*READS, ("GET", "/v1/events")]),
            *((parts, bearer(READ_TOKEN), "200") for parts in READS),
            *((parts, bearer(READ_TOKEN), WRONG) for parts in WRITES),
            (HEALTH, bearer("x" * 16), "200"), (READ, bearer("x" * 16), WRONG),
            (READ, bearer(TOKEN), "200"), (WRITE, bearer(TOKEN), "200")])
        with Client(a.tcp) as client:
            self.assertEqual(client.call(*READ, headers=bearer(TOKEN)).outcome(), "200")
            self.assertEqual(client.call(*READ).outcome(), MISSING)
        self.check(self.agent("b", *WITH_READ_TOKEN), [
            (READ, bearer(""), "401"), (WRITE, bearer(READ_TOKEN), "403 read_only")])

    def test_the_unix_socket_is_protected_only_by_its_mode(self):
        a = self.agent("a", *WITH_TOKEN, *WITH_READ_TOKEN)
        self.assertEqual(a.unix.stat().st_mode & 0o777, 0o660)
        odd = {"Host": "other.example", "Origin": "null", "Content-Type": "text/plain"}
        for parts in (HEALTH, READ, WRITE):
            self.assertEqual(a.call(*parts, headers=odd).outcome(), "200")

    def test_wrong_tokens_are_rate_limited_per_address(self):
        a = self.agent("a", *WITH_TOKEN)

        def guesses():
            with Client(a.tcp) as client:
                client.send(request(*WRITE, bearer("x" * 16)) * 6 + request(*WRITE, bearer(TOKEN)))
                return [client.response().outcome() for _ in range(7)]
        self.assertEqual(guesses()[:5], [WRONG] * 5)
        # The correct token is rejected too, or the response would reveal a correct guess.
        wait_until(lambda: guesses()[5:] == ["429 too_often"] * 2, "a refusal")
        self.check(a, [(WRITE, bearer(TOKEN), "200")])
        self.wait_for_equal(lambda: a.call_tcp(*WRITE, bearer(TOKEN)).outcome(), "200")

    def test_host(self):
        self.check(self.agent("a", "-http-hosts", "Ours.example"), [
            *((READ, {"Host": host}, "200") for host in (
                "127.0.0.1", "192.0.2.1:80", "[::1]", "[2001:db8::1]:7374", "localhost:1",
                "LOCALHOST", socket.gethostname(), "ours.example", "OURS.example:443")),
            *((READ, {"Host": host}, "421 host") for host in (
                "other.example", "localhost.other.example", "127.0.0.1.other.example",
                "x.ours.example", "ours.example.other.example:80", "[other.example]")),
            *((("GET", path), {"Host": "other.example"}, "421 host")
              for path in ("/", "/ui/", "/metrics", "/none")),
            (READ, {"Host": "other.example", "Origin": "null"}, "421 host"),
            (READ, {"Host": "other.example", "X-Forwarded-Host": "localhost"}, "421 host"),
            (READ, {"Host": None}, "400"), (READ, {"Host": ["localhost"] * 2}, "400"),
            (HEALTH, {"Host": "other.example"}, "200"), (HEALTH, {"Host": None}, "200")])

    def test_origin_and_site(self):
        own = {"Host": "localhost:7374", **bearer(TOKEN)}
        rows = [
            ({"Origin": "http://localhost:7374"}, "200"),
            ({"Origin": "https://localhost", "Host": "localhost"}, "200"),
            ({"Origin": "http://[::1]:1", "Host": "[::1]:1"}, "200"),
            *(({"Origin": origin}, FOREIGN) for origin in (
                "null", "", "http://localhost", "http://localhost:737", "http://127.0.0.1:7374",
                "http://other.example:7374", "http://xlocalhost:7374")),
            ({"Sec-Fetch-Site": "same-origin"}, "200"), ({"Sec-Fetch-Site": "none"}, "200"),
            ({"Sec-Fetch-Site": "same-site"}, FOREIGN), ({"Sec-Fetch-Site": "cross-site"}, FOREIGN),
            ({"Sec-Fetch-Site": "same-origin", "Origin": "null"}, FOREIGN)]
        self.check(self.agent("a", *WITH_TOKEN), [
            (parts, own | headers, wanted) for headers, wanted in rows for parts in (READ, WRITE)])

    def test_form_posts_and_cors_preflights_are_rejected(self):
        a = self.agent("a", *WITH_TOKEN)
        self.check(a, [
            *((WRITE, {"Content-Type": kind, **bearer(TOKEN)}, "200")
              for kind in ("application/json; charset=utf-8", "Application/JSON")),
            *((("POST", "/v1/leave"), {"Content-Type": kind, **bearer(TOKEN)}, "415 not_json")
              for kind in (None, "text/plain", "text/plain; application/json", "application/jsonp",
                           "application/x-www-form-urlencoded", "multipart/form-data")),
            (("OPTIONS", "/v1/leave"), {"Access-Control-Request-Method": "POST"}, "204"),
            (("OPTIONS", "/v1/leave"), {"Origin": "http://other.example"}, FOREIGN)])
        self.assertIn("POST", a.call_tcp("OPTIONS", "/v1/leave").headers["allow"])
