"""Settings for HTTP and the target file. Each test runs with keys, and with flags."""

import json

from agents import free_address, wait_until
from http_agent import READ_TOKEN, TOKEN, HttpAgent, bearer
from http_wire import Client
from patterns import expect
from released_case import ReleasedCase, port_of


class HttpKeys(ReleasedCase):
    agent_class = HttpAgent

    def test_addresses_and_hosts(self):
        first, second = (port_of(free_address()) for _ in range(2))
        a = self.start("a", http_addr=[str(first), f"127.0.0.1:{second}", "unix:other.sock"],
                       http_hosts=["status.test"])
        for address in (("127.0.0.1", first), ("127.0.0.1", second), a.folder / "other.sock"):
            with Client(address) as client:
                client.call("GET", "/v1/self", headers={"Host": "status.test"}).json()

    def test_tokens(self):
        a = self.start("a", http_token_file="token", http_read_token_file="read-token")
        for headers, read, write in (({}, 401, 401), (bearer(READ_TOKEN), 200, 401),
                                     (bearer(TOKEN), 200, 202)):
            expect(a.call_tcp("GET", "/livez", None, headers).status, 200)
            expect(a.call_tcp("GET", "/v1/self", None, headers).status, read)
            expect(a.call_tcp("POST", "/v1/user-events", {"name": "x"}, headers).status, write)

    def test_token_header(self):
        a = self.start("a", http_token_file="token")
        expect(a.call_tcp("POST", "/v1/user-events", {"name": "x"}, {"X-Gossipod-Token": TOKEN})
               .status, 202)

    def test_target_file(self):
        a = self.start("a", sd_file="targets.json", sd_port=9100)
        expect(wait_until(lambda: json.loads(a.read("targets.json") or "[]"), "targets"),
               [{"targets": ["127.0.0.1:9100"], "labels": {"__meta_gossipod_name": "a"}}])

    def test_ready_members(self):
        a = self.start("a", ready_members=2)
        expect(a.call("GET", "/readyz").status, 503)
        self.peer(a, "b")
        a.wait_for_answer("/readyz")

    def test_blind_max(self):
        for limit, status in (("1h", 503), ("0s", 200)):
            a = self.start("a", retry_join=[free_address()], blind_max=limit)
            a.wait_for_answer("/readyz", status)


class HttpFlags(HttpKeys):
    use_flags = True
