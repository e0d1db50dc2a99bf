"""Legitimate requests with an unusual Host or Origin: proxies, links and DNS names."""

from access_cases import FOREIGN, HEALTH, MISSING, READ, READS, WRITE, WRITES, WRONG, AccessCase
from support.http_agent import READ_TOKEN, TOKEN, WITH_READ_TOKEN, WITH_TOKEN, bearer
from support.http_wire import Client, request
from support.waiting import wait_until

NAME = "status.example"
DNS_NAME = {"Host": "web-1.node.gossipod.internal:7374"}
SAME_ORIGIN = {"Sec-Fetch-Site": "same-origin"}
PROXIED = {"X-Forwarded-For": "192.0.2.1"}
LINK = {"Sec-Fetch-Site": "cross-site", "Sec-Fetch-Mode": "navigate", "Sec-Fetch-Dest": "document"}
PAGE, SCRIPT, METRICS = ("GET", "/ui/"), ("GET", "/ui/app.js"), ("GET", "/metrics")


class Origins(AccessCase):
    def test_a_proxy_may_change_the_host_header(self):
        upstream, other = "127.0.0.1:7374", "other.example"
        rows = [
            (f"https://{NAME}:8443", NAME, SAME_ORIGIN, "200"),
            (f"https://{NAME}:8443", upstream, SAME_ORIGIN, "200"),
            (f"https://{NAME}", f"{NAME}:443", {}, "200"),
            (f"http://{NAME}", f"{NAME}:80", {}, "200"),
            (f"http://{NAME}:8443", NAME, PROXIED, "200"),
            (f"http://{NAME}:8443", NAME, {"Forwarded": "for=192.0.2.1;proto=http"}, "200"),
            (f"http://{NAME}:8443", upstream, {"X-Forwarded-Host": f"{NAME}:8443"}, "200"),
            ("http://[2001:db8::1]:8443", "[2001:db8::1]", PROXIED, "200"),
            (f"http://{NAME}:8443", NAME, {}, FOREIGN),
            (f"http://{NAME}:9000", f"{NAME}:8443", PROXIED, FOREIGN),
            (f"https://{NAME}:9000", NAME, PROXIED | {"Sec-Fetch-Site": "same-site"}, FOREIGN),
            (f"http://{other}:8443", NAME, PROXIED, FOREIGN),
            ("http://localhost:8443", NAME, PROXIED, FOREIGN),
            ("null", NAME, PROXIED, FOREIGN),
            (f"https://{other}", upstream, SAME_ORIGIN, FOREIGN),
            (f"http://{other}", upstream, {"X-Forwarded-Host": other}, FOREIGN),
            (f"http://{other}:8443", other, PROXIED, "421 host")]
        self.check(self.agent("a", *WITH_TOKEN, "-http-hosts", NAME), [
            (parts, {"Origin": origin, "Host": host, **more, **bearer(TOKEN)}, wanted)
            for origin, host, more, wanted in rows for parts in (SCRIPT, READ, WRITE)])

    def test_the_token_has_a_header_that_leaves_authorization_to_a_proxy(self):
        basic = {"Authorization": "Basic dXNlcjpwYXNzd29yZA=="}

        def token(value):
            return {"X-Gossipod-Token": value}
        self.check(self.agent("a", *WITH_TOKEN, *WITH_READ_TOKEN), [
            (WRITE, basic | token(TOKEN), "200"), (WRITE, bearer(READ_TOKEN) | token(TOKEN), "200"),
            (READ, bearer(READ_TOKEN) | token(""), "200"), (READ, basic, MISSING),
            (READ, token(""), MISSING), (WRITE, token(READ_TOKEN), WRONG),
            (READ, basic | token(""), "403 token_missing"),
            (READ, PROXIED | token("x" * 16), "403 token_wrong")])

    def test_links_from_other_sites_open_the_page_but_not_the_api(self):
        self.check(self.agent("a", *WITH_TOKEN), [
            *((parts, LINK | {"Sec-Fetch-Site": site}, "200")
              for parts in (PAGE, HEALTH, METRICS) for site in ("cross-site", "same-site")),
            (("GET", "/"), LINK, "302"), (("GET", "/ui"), LINK, "302"),
            (PAGE, LINK | {"Host": "other.example"}, "421 host"),
            (("POST", "/ui/"), LINK, FOREIGN),
            *((PAGE, LINK | {"Sec-Fetch-Dest": frame}, FOREIGN) for frame in ("iframe", "object")),
            (METRICS, LINK | {"Sec-Fetch-Mode": "no-cors", "Sec-Fetch-Dest": "script"}, FOREIGN),
            *((parts, LINK | bearer(TOKEN), FOREIGN) for parts in (READ, *WRITES))])
        self.check(self.agent("b", *WITH_READ_TOKEN), [(METRICS, LINK, MISSING)])

    def test_a_valid_token_allows_any_host_name(self):
        self.check(self.agent("a", *WITH_TOKEN, *WITH_READ_TOKEN), [
            *((parts, DNS_NAME | bearer(token), "200")
              for parts in READS for token in (TOKEN, READ_TOKEN)),
            (WRITE, DNS_NAME | bearer(TOKEN), "200"), (WRITE, DNS_NAME | bearer(READ_TOKEN), WRONG),
            *((METRICS, DNS_NAME | headers, "421 host") for headers in (
                {}, bearer(""), bearer("x" * 16), bearer(TOKEN) | SAME_ORIGIN,
                bearer(TOKEN) | {"Origin": "http://" + DNS_NAME["Host"]}))])
        self.check(self.agent("b"), [(METRICS, DNS_NAME | bearer(TOKEN), "421 host")])

    def test_wrong_tokens_for_another_host_name_have_their_own_rate_limit(self):
        a = self.agent("a", *WITH_READ_TOKEN)

        def outcomes():
            with Client(a.tcp) as client:
                client.send(request(*READ, None, DNS_NAME | bearer("x" * 16)) * 5
                            + request(*READ, None, DNS_NAME | bearer(READ_TOKEN))
                            + request(*READ, None, bearer(READ_TOKEN)))
                return [client.response().outcome() for _ in range(7)][5:]
        wait_until(lambda: outcomes() == ["429 too_often", "200"], "one refusal")
