"""One host of two or three is cut off from healthy services."""

from dns_fixture import DOMAIN, SERVICE, dig
from failover_cases import nft
from hosts import BRIDGE_ADDRESS, HostsCase
from support.waiting import wait_until


class SmallPartitions(HostsCase):
    def check(self, others, rules):
        hosts = self.hosts(others)
        own = self.server("-tag=role=db", "-reconnect-interval=1s",
                          address=f"{BRIDGE_ADDRESS}:7946")
        for host in hosts:
            self.agent(host.name, "-join", BRIDGE_ADDRESS, "-tag=role=web",
                       address=f"{host.address}:7946", rpc="127.0.0.1:7373", prefix=host.prefix)
        wait_until(lambda: len(dig(SERVICE).data) == others, "all instances")
        missing = f"missing.service.{DOMAIN}"
        self.assertEqual("NXDOMAIN", dig(missing).status)
        nft("table ip cut { chain in { type filter hook input priority 0; iif lan drop; }; "
            "chain out { type filter hook output priority 0; " + rules + "; }; }")

        def serves_none():
            reply = dig(SERVICE)
            self.assertTrue(reply.data or reply.status == "SERVFAIL", reply.text)
            return not reply.data
        wait_until(serves_none, "the verdicts")
        self.assertEqual([BRIDGE_ADDRESS], dig(f"db.service.{DOMAIN}").data)
        self.assertEqual("NOERROR", dig(f"db.service.{DOMAIN} AAAA").status)
        self.assertEqual(1, own.ask("services", "web", check=False).returncode)
        nft("delete table ip cut")
        wait_until(lambda: dig(missing).status == "NXDOMAIN", "the end of the partition")
        wait_until(lambda: len(dig(SERVICE).data) == others, "all instances")

    def test_three_hosts(self):
        self.check(2, "oif lan drop")

    def test_two_hosts_and_a_firewall_that_refuses_connections(self):
        self.check(1, "oif lan ip protocol tcp reject with tcp reset; oif lan drop")
