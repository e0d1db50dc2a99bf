"""mDNS discovery between two network namespaces that are connected by a veth pair."""

import subprocess
import sys
import unittest
import uuid

from support import sandbox
from support.agents import OURS, SERF, Agent
from support.runner import run
from support.waiting import wait_until

# Answers each query with two services whose host names look like seeds. Only the first has an
# address record, for the host that runs this responder.
RESPONDER = r"""
import socket, struct
def name(*labels):
    return b"".join(bytes([len(label)]) + label for label in labels) + b"\0"
def record(owner, kind, data):
    return owner + struct.pack("!HHIH", kind, 1, 120, len(data)) + data
hosts = name(b"exec:touch ran;"), name(b"file:seeds")
answer = struct.pack("!6H", 0, 0x8400, 0, 3, 0, 0) + b"".join(
    record(name(b"x", b"_serf_prod", b"_tcp", b"local"), 33, struct.pack("!3H", 0, 0, 7946) + host)
    for host in hosts) + record(hosts[0], 1, socket.inet_aton("10.9.0.1"))
server = socket.socket(type=socket.SOCK_DGRAM)
server.bind(("", 5353))
server.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP,
                  socket.inet_aton("224.0.0.251") + socket.inet_aton("10.9.0.1"))
while True:
    server.sendto(answer, server.recvfrom(9000)[1])
"""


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
        for name in (a, b):  # Serf ignores IPv4 responses until it can send over IPv6
            wait_until(lambda name=name: b"fe80:" in subprocess.check_output(
                ["ip", "-n", name, "-6", "addr", "show", "eth0", "-tentative"]), "an IPv6 address")

    def agent(self, number, *flags, program=OURS):
        return self.enterContext(Agent(f"n{number}.example", "-discover=prod", *flags,
                                       program=program, address="0.0.0.0",
                                       prefix=self.hosts[number]))

    def drop_queries_from(self, number):
        shell(self.hosts[number], "nft 'add table inet t; add chain inet t c "
              "{ type filter hook output priority 0; }; add rule inet t c udp dport 5353 drop'")

    def test_we_find_serf(self):
        self.drop_queries_from(1)
        self.agent(1, "-iface=eth0", program=SERF)
        ours = self.agent(2, "-iface=eth0")
        ours.wait_for_line("agent.mdns: Joined 1 hosts")
        self.assertIn("joining: [10.9.0.1:7946]", ours.output())
        self.assertIn("Using interface 'eth0' address '10.9.0.2'", ours.output())

    def test_serf_finds_us(self):
        self.drop_queries_from(1)
        ours = self.agent(1)
        self.agent(2, "-iface=eth0", program=SERF)
        wait_until(lambda: "n2.example" in ours.members(), "Serf, which queries once a minute", 200)

    def test_we_find_each_other_by_ipv4(self):
        self.agent(1, "-mdns-disable-ipv6")
        self.agent(2, "-mdns-disable-ipv6").wait_for_status("n1.example")

    def test_we_find_each_other_by_ipv6(self):
        self.agent(1, "-mdns-disable-ipv4")
        self.agent(2, "-mdns-disable-ipv4", "-mdns-iface=eth0").wait_for_status("n1.example")

    def test_a_response_cannot_name_a_file_or_a_command(self):
        responder = subprocess.Popen([*self.hosts[1], sys.executable, "-c", RESPONDER])
        self.addCleanup(responder.wait)
        self.addCleanup(responder.kill)
        ours = self.agent(2, "-mdns-disable-ipv6")
        self.assertEqual(ours.wait_for_line(r"joining: \[(.*)\]")[1], "10.9.0.1:7946")
        ours.wait_for_line("agent.mdns: Failed to join")
        self.assertNotRegex(ours.output(), "file:seeds|exec:")
        self.assertFalse((ours.folder / "ran").exists())

    def test_a_seed_command_inherits_no_sockets(self):
        ours = self.agent(1, "-retry-join=exec:ls -l /proc/self/fd >open")
        ours.wait_for_line("Join failed")
        self.assertIn(" 0 -> ", ours.read("open"))
        self.assertNotIn("socket:", ours.read("open"))


if __name__ == "__main__":
    sandbox.enter()
    sys.exit(run([Mdns], 4, *sys.argv[1:]))
