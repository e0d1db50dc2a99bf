"""Discovery by mDNS between two hosts, which are network namespaces joined by a cable."""

import subprocess
import sys
import unittest
import uuid

from agents import OURS, SERF, TESTS, Agent, wait_until
from runner import run

sys.path.append(str(TESTS / "chaos"))
import sandbox  # noqa: E402


def shell(prefix, script):
    subprocess.run([*prefix, "sh", "-ec", script], check=True)


class Mdns(unittest.TestCase):
    def setUp(self):
        a, b = uuid.uuid4().hex, uuid.uuid4().hex
        shell([], f"ip netns add {a}; ip netns add {b};"
                  f"ip link add eth0 netns {a} type veth peer name eth0 netns {b}")
        self.hosts = {1: ["ip", "netns", "exec", a], 2: ["ip", "netns", "exec", b]}
        for number, host in self.hosts.items():
            shell(host, f"ip link set lo up; ip addr add 10.9.0.{number}/24 dev eth0;"
                        "ip link set eth0 up; ip route add default dev eth0")
        for name in (a, b):  # until it can send by IPv6, Serf ignores answers by IPv4 too
            wait_until(lambda name=name: b"fe80:" in subprocess.check_output(
                ["ip", "-n", name, "-6", "addr", "show", "eth0", "-tentative"]), "an IPv6 address")

    def agent(self, number, *flags, program=OURS):
        return self.enterContext(Agent(f"n{number}.example", "-discover=prod", *flags,
                                       program=program, address="0.0.0.0",
                                       prefix=self.hosts[number]))

    def lose_questions_of(self, number):
        shell(self.hosts[number], "nft 'add table inet t; add chain inet t c "
              "{ type filter hook output priority 0; }; add rule inet t c udp dport 5353 drop'")

    def test_we_find_serf(self):
        self.lose_questions_of(1)
        self.agent(1, "-iface=eth0", program=SERF)
        ours = self.agent(2, "-iface=eth0")
        ours.wait_for_line("agent.mdns: Joined 1 hosts")
        self.assertIn("joining: [10.9.0.1:7946]", ours.output())
        self.assertIn("Using interface 'eth0' address '10.9.0.2'", ours.output())

    def test_serf_finds_us(self):
        self.lose_questions_of(1)
        ours = self.agent(1)
        self.agent(2, "-iface=eth0", program=SERF)
        wait_until(lambda: "n2.example" in ours.members(), "Serf, which asks once a minute", 200)

    def test_we_find_each_other_by_ipv4(self):
        self.agent(1, "-mdns-disable-ipv6")
        self.agent(2, "-mdns-disable-ipv6").wait_for_status("n1.example")

    def test_we_find_each_other_by_ipv6(self):
        self.agent(1, "-mdns-disable-ipv4")
        self.agent(2, "-mdns-disable-ipv4", "-mdns-iface=eth0").wait_for_status("n1.example")


if __name__ == "__main__":
    sandbox.enter()
    sys.exit(run([Mdns], 4, *sys.argv[1:]))
