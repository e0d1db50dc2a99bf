"""The address that a node advertises when bound to all interfaces: with Docker, without IPv6, on
two networks, before the network is up, and after an address change.

  address_test.py --command gossipod --peer peer

Each host is a network namespace in the sandbox. Exit code 77: the kernel does not permit that.
"""

import argparse
import itertools
import sys
import unittest

from support import sandbox, story
from support.harness import until
from support.network import run

PORT = 7946
BRIDGE = "lan"


class Host:
    """A host with eth0 on the shared bridge and no address yet."""

    numbers = itertools.count(1)

    def __init__(self, case):
        self.number = next(self.numbers)
        self.name = f"host{self.number}"
        run("ip", "netns", "add", self.name)
        case.addCleanup(run, "ip", "netns", "del", self.name)
        self.ip("link", "set", "lo", "up")
        self.plug("eth0")

    def ip(self, *words):
        run("ip", "-n", self.name, *words)

    def plug(self, interface):
        outside = f"{interface}.{self.number}"
        run("ip", "link", "add", outside, "type", "veth",
            "peer", "name", interface, "netns", self.name)
        run("ip", "link", "set", outside, "master", BRIDGE, "up")
        self.ip("link", "set", interface, "up")

    def has(self, address, gateway=True):
        self.ip("addr", "add", f"{address}/24", "dev", "eth0")
        if gateway:
            self.ip("route", "add", "default", "via", address.rpartition(".")[0] + ".254")
        return self

    def runs_docker(self):
        """Adds a container and Docker's bridge, which has the same address on every host."""
        self.ip("link", "add", "docker0", "type", "bridge")
        self.ip("link", "add", "veth0", "type", "veth", "peer", "name", "container")
        self.ip("link", "set", "container", "up")
        self.ip("link", "set", "veth0", "master", "docker0", "up")
        self.ip("link", "set", "docker0", "up")
        self.ip("addr", "add", "172.17.0.1/16", "dev", "docker0")
        return self


class Address(unittest.TestCase):
    command = None
    peer = None

    def start(self, host, name, bind="0.0.0.0", ours=True, port=PORT, **options):
        program = self.command if ours else [self.peer]
        kind = story.Kind(["ip", "netns", "exec", host.name, *program], labels=ours, ours=ours)
        node = kind.start(name, bind=f"{bind}:{port}", **options)
        self.addCleanup(node.close)
        return node

    def advertises(self, node, address, port=PORT):
        """Waits until the node's own member entry has this address."""
        until(lambda: node.members()[node.name]["addr"] == f"{address}:{port}",
              f"{node.name} advertises {address}", node)

    def join(self, node, address):
        answer = node.ask(f"join {address}", "joined")
        self.assertEqual(answer["contacted"], 1, node.story())

    def test_two_hosts_with_docker_find_each_other(self):
        hosts = [Host(self).has(f"203.0.113.{last}").runs_docker() for last in (1, 2)]
        a, b = (self.start(host, name) for host, name in zip(hosts, "ab", strict=True))
        self.assertEqual([a.addr, b.addr], [f"203.0.113.1:{PORT}", f"203.0.113.2:{PORT}"])
        self.join(b, f"203.0.113.1:{PORT}")
        a.wait_kind("join", node="b", addr=f"203.0.113.2:{PORT}")
        b.wait_kind("join", node="a", addr=f"203.0.113.1:{PORT}")

    def test_ipv4_is_chosen_if_only_loopback_has_ipv6(self):
        self.assertEqual(self.start(Host(self).has("203.0.113.3"), "a", bind="[::]").addr,
                         f"203.0.113.3:{PORT}")

    def test_the_seed_selects_the_network(self):
        seed = self.start(Host(self).has("10.9.0.1", gateway=False), "seed")
        host = Host(self).has("203.0.113.4")
        host.plug("eth1")
        host.ip("addr", "add", "10.9.0.4/24", "dev", "eth1")
        node = self.start(host, "node")
        self.assertEqual(node.addr, f"203.0.113.4:{PORT}")
        self.join(node, f"10.9.0.1:{PORT}")
        seed.wait_kind("join", node="node", addr=f"10.9.0.4:{PORT}")

    def test_on_one_machine_without_a_network(self):
        host = Host(self)
        a = self.start(host, "a")
        b = self.start(host, "b", port=PORT + 1)
        self.join(b, f"127.0.0.1:{PORT}")
        a.wait_kind("join", node="b", addr=f"127.0.0.1:{PORT + 1}")
        b.wait_kind("join", node="a", addr=f"127.0.0.1:{PORT}")

    def test_the_network_comes_up_later(self):
        host = Host(self)
        node = self.start(host, "node")
        until(lambda: "address_chosen" in node.stderr(), "it reports no suitable address", node)
        host.has("203.0.113.5")
        self.advertises(node, "203.0.113.5")
        self.assertFalse(node.seen("leave"))

    def test_an_address_that_changes_moves_the_member(self):
        """As after a DHCP or network change, in a cluster of gossipod and memberlist nodes."""
        host = Host(self).has("203.0.113.6")
        a = self.start(host, "a")
        b = self.start(Host(self).has("203.0.113.7"), "b")
        c = self.start(Host(self).has("203.0.113.8"), "c", ours=False, bind="203.0.113.8")
        for node in (b, c):
            self.join(node, a.addr)
        for node, name in itertools.permutations((a, b, c), 2):
            node.wait_kind("join", node=name.name)
        marks = {node: node.mark() for node in (a, b, c)}
        host.ip("addr", "del", "203.0.113.6/24", "dev", "eth0")
        host.has("203.0.113.60")
        for node in (b, c):
            node.wait_kind("join", since=marks[node], node="a", addr=f"203.0.113.60:{PORT}")
            self.assertFalse(node.seen("conflict", since=marks[node]), node.story())
            self.assertFalse(node.seen("dead", since=marks[node]), node.story())
        self.assertNotIn("Conflicting", c.stderr())
        self.advertises(a, "203.0.113.60")
        for kind in ("leave", "dead", "conflict"):
            self.assertFalse(a.seen(kind, since=marks[a]), a.story())


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--command", required=True)
    parser.add_argument("--peer", required=True)
    parser.add_argument("only", nargs="*")
    story.add_transport(parser)
    options = parser.parse_args()
    Address.peer = story.executable(options.peer)
    sandbox.enter()
    Address.command = story.on_transport([story.executable(options.command), "node"],
                                         options.transport)
    run("ip", "link", "add", BRIDGE, "type", "bridge")
    run("ip", "link", "set", BRIDGE, "up")
    unittest.main(argv=[sys.argv[0], *(f"Address.{name}" for name in options.only)], verbosity=2)


if __name__ == "__main__":
    main()
