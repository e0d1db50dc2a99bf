"""Tests that need a network namespace: remote clients, IPv6 and a broken link."""

import signal
import subprocess

from access_cases import HEALTH, MISSING, READ, READS, WRITE, WRITES, WRONG, AccessCase
from diagnosis_cases import wait_for_reach
from support.agents import SERF, Agent
from support.http_agent import READ_TOKEN, TOKEN, WITH_READ_TOKEN, WITH_TOKEN, HttpCase, bearer
from support.steady_ports import steady_port

REMOTE = "10.9.0"


class RemoteClients(AccessCase):
    def test_reads_need_a_token(self):
        a = self.agent("a", *WITH_TOKEN, http="0.0.0.0:0")
        a.tcp = (f"{REMOTE}.1", a.tcp[1])
        self.check(a, [
            (HEALTH, {}, "200"), (("GET", "/ui/"), {}, "200"),
            *((parts, {}, MISSING) for parts in [*READS, ("GET", "/v1/events"), WRITE]),
            (READ, {"X-Forwarded-For": "127.0.0.1", "Host": "127.0.0.1"}, MISSING),
            (READ, bearer(""), "401"), (READ, bearer(READ_TOKEN), WRONG),
            (READ, bearer(TOKEN), "200"), (WRITE, bearer(TOKEN), "200")], REMOTE)
        a.tcp = ("127.0.0.1", a.tcp[1])
        self.check(a, [(READ, {}, "200")])

    def test_a_read_token_alone_allows_no_write(self):
        self.check(self.agent("a", *WITH_READ_TOKEN, http=f"{REMOTE}.1:0"), [
            (READ, {}, MISSING), (READ, bearer(READ_TOKEN), "200"),
            (WRITE, bearer(READ_TOKEN), "403 read_only")], REMOTE)

    def test_without_a_token_other_hosts_get_only_health_checks(self):
        closed = [*READS, ("GET", "/v1/events"), ("GET", "/"), ("GET", "/ui/")]
        for address in ("0.0.0.0:0", "[::]:0", f"{REMOTE}.1:0"):
            a = self.agent("a", http=address)
            a.wait_for_line("other hosts get only health checks")
            a.tcp = (f"{REMOTE}.1", a.tcp[1])
            self.check(a, [
                *((("GET", path), {"Host": host}, "200")
                  for path in ("/livez", "/healthz", "/readyz")
                  for host in (f"{REMOTE}.1:7374", "a-0.a.default.svc", None)),
                *((parts, headers, MISSING) for parts in closed
                  for headers in ({}, bearer(""), bearer(TOKEN), {"X-Forwarded-For": "127.0.0.1"})),
                *((parts, bearer(TOKEN), "403 read_only") for parts in WRITES)], REMOTE)
            if not address.startswith(REMOTE):
                a.tcp = ("127.0.0.1", a.tcp[1])
                self.check(a, [(READ, {}, "200")])

    def test_ipv6(self):
        a = self.agent("a", http="[::1]:0", address=f"[::1]:{steady_port()}")
        (group,) = a.call_tcp("GET", "/sd/prometheus?port=1").json()
        self.assertEqual(group["targets"], ["[::1]:1"])
        self.assertEqual(group["labels"]["__meta_gossipod_address"], "::1")


class Links(HttpCase):
    profile = "lan"

    def test_reach_finds_a_cut_link_and_serf_runs_no_handler(self):
        a = self.agent("a")
        b, c = (self.agent(name, "-join", a.address, address=f"{host}:{steady_port()}")
                for name, host in (("b", "127.0.3.2"), ("c", "127.0.3.3")))
        serf = self.enterContext(Agent("s", "-join", a.address, "-event-handler",
                                       "query=echo $SERF_QUERY_NAME >> asked", program=SERF))
        for each in (b, c):
            each.ask("join", a.address)
        subprocess.run(["nft", "table ip t { chain c { type filter hook input "
                        "priority 0; ip saddr 127.0.3.2 ip daddr 127.0.3.3 drop; }; }"], check=True)
        for name in "bcs":
            a.wait_for_member(name)
        result = wait_for_reach(a, "abcs", {"a": ".+++", "b": "+.x+", "c": "+x.+"})
        self.assert_has(result, silent=["s"], not_asked=["s"])
        self.assertRegex(result["findings"][0], r"\bb\b.*\bc\b")
        a.ask("query", "-timeout=1s", "later")
        self.wait_for_equal(lambda: serf.read("asked"), "later\n")

    def test_an_agent_is_isolated_while_all_others_are_silent(self):
        a = self.agent("a")
        others = [self.agent(name, "-join", a.address) for name in "bcd"]
        for each in others:
            a.wait_for_member(each.name)
        for each in others:
            each.signal(signal.SIGSTOP)
        a.wait_for_answer("/readyz", 503)
        for each in others:
            each.signal(signal.SIGCONT)
        a.wait_for_answer("/readyz")
