"""Hosts that reach each other only through a router, each in its own network namespace.

The router is a namespace too. It can act as a firewall, and it drops packets for a host that is
powered off without sending an ICMP error.
"""

import re
import subprocess

from support.network import Network, run

ROUTER_HARDWARE = "02:00:00:00:00:fe"


class RoutedNetwork(Network):
    def _build(self):
        self.router = f"router{self.place}"
        self.gateway = f"10.77.{self.place}.254"
        run("ip", "netns", "add", self.router)
        self._sysctl("ipv4/ip_forward", 1)
        run("ip", "-n", self.router, "-batch", "-",
            text="link set lo up\nroute add blackhole default\n")
        for number in range(self.members):
            self._add_host(number)

    def _add_host(self, number):
        host, port, address = self.namespace(number), self.plug(number), self.address(number)
        run("ip", "netns", "add", host)
        # Neighbours are permanent for the reason given in Network._introduce.
        run("ip", "-n", self.router, "-batch", "-", text=(
            f"link add {port} address {ROUTER_HARDWARE} type veth "
            f"peer name eth0 address {self.hardware(number)} netns {host}\n"
            f"addr add {self.gateway}/32 dev {port}\n"
            f"link set {port} up\n"
            f"route add {address}/32 dev {port}\n"
            f"neigh add {address} lladdr {self.hardware(number)} dev {port} nud permanent\n"))
        run("ip", "-n", host, "-batch", "-", text=(
            "link set lo up\n"
            f"addr add {address}/32 dev eth0\n"
            "link set eth0 up\n"
            f"route add default via {self.gateway} dev eth0 onlink\n"
            f"neigh add {self.gateway} lladdr {ROUTER_HARDWARE} dev eth0 nud permanent\n"))

    def close(self):
        self.stop_relay()
        for name in (*map(self.namespace, range(self.members)), self.router):
            run("ip", "netns", "del", name)

    def _on_router(self, *argv, text=None):
        return subprocess.run(["ip", "netns", "exec", self.router, *argv], input=text,
                              stdout=subprocess.PIPE, text=True, check=True).stdout

    def _sysctl(self, name, value):
        self._on_router("tee", f"/proc/sys/net/{name}", text=str(value))

    def unplug(self, number):
        run("ip", "-n", self.router, "link", "set", self.plug(number), "down")

    def plug_in(self, number):
        """As after a reboot: the host's kernel has forgotten its connections."""
        run("ip", "-n", self.router, "link", "del", self.plug(number))
        run("ip", "netns", "del", self.namespace(number))
        self._add_host(number)

    def filter(self, *rules):
        """Replaces the router's nftables rules for forwarded packets."""
        lines = "".join(f"{rule}\n" for rule in rules)
        self._on_router("nft", "-f", "-", text=(
            "flush ruleset\ntable inet chaos {\nchain forward_rules {\n"
            f"type filter hook forward priority 0; policy accept;\n{lines}}}\n}}\n"))

    def counters(self):
        """The packets that each counter in those rules has counted."""
        rules = self._on_router("nft", "list", "ruleset")
        return [int(count) for count in re.findall(r"counter packets (\d+)", rules)]

    def track_connections(self, idle_seconds):
        """A stateful firewall that forgets idle TCP connections and then drops their packets."""
        self.filter("ct state established,related accept", "tcp flags == syn accept",
                    "meta l4proto tcp drop")
        self._sysctl("netfilter/nf_conntrack_tcp_loose", 0)
        self._sysctl("netfilter/nf_conntrack_tcp_timeout_established", idle_seconds)

    def tracked_connections(self):
        return self._on_router("cat", "/proc/net/nf_conntrack").count("ESTABLISHED")
