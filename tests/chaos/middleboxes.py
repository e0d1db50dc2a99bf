"""Clusters whose members are behind userland proxies, sidecars or kernel NAT."""

import os
import shutil
import signal
import sys
import time

from support.harness import Missing, Process, until
from support.network import run

from cluster import PORT, Cluster

INNER_PORT = 17946  # where a member listens if a proxy has its advertised port
OUTBOUND_PORT = 15001  # of a sidecar
INBOUND_PORT = 15006
CONTAINER = "172.17.0.2"  # the same on every host, as with Docker
HAPROXY_SETTINGS = """\
global
  nbthread 1
  maxconn 200
defaults
  mode tcp
  retries 0
  timeout connect 5s
  timeout client 1h
  timeout server 1h
"""


def require_proxies():
    for tool in ("haproxy", "socat"):
        if shutil.which(tool) is None:
            sys.exit(f"{tool} is not installed; tools/deps.sh lists the packages")


class Proxy:
    """HAProxy for TCP and socat for UDP on one host. `tcp` and `udp` map ports to targets."""

    def __init__(self, network, host, tcp, udp=None):
        self._inside = network.inside(host)
        self._tcp = tcp
        self._udp = udp or {}
        self._processes = []

    def _spawn(self, *argv):
        # A process group of its own, because socat forks for each packet.
        self._processes.append(Process([*self._inside, "setsid", *argv], argv[0]))
        return self._processes[-1]

    def start(self, delay=0):
        # HAProxy loads during the delay and then waits for its configuration, so that a slow
        # machine adds little to an outage.
        ready_at = time.monotonic() + delay
        haproxy = self._spawn("haproxy", "-db", "-f", "/dev/stdin")
        time.sleep(max(0, ready_at - time.monotonic()))
        haproxy.write(HAPROXY_SETTINGS + "".join(
            f"listen port{port}\n  bind :{port}\n  server target {target}\n"
            for port, target in self._tcp.items()))
        haproxy.close_input()
        for port, target in self._udp.items():
            self._spawn("socat", f"UDP4-RECVFROM:{port},fork,reuseaddr", f"UDP4-SENDTO:{target}")
        until(lambda: self._tcp.keys() <= listening(haproxy, "tcp")
              and self._udp.keys() <= listening(haproxy, "udp"),
              "the proxy listens", *self._processes, pause=0.01)

    def stop(self):
        """The kernel closes the proxy's connections in order, and refuses new ones."""
        for process in self._processes:
            if process.running():
                os.killpg(process.pid(), signal.SIGKILL)
        while self._processes:
            self._processes.pop().close()

    def restart(self, seconds):
        """Returns the measured length of the outage."""
        start = time.monotonic()
        self.stop()
        self.start(delay=start + seconds - time.monotonic())
        return time.monotonic() - start


def listening(process, protocol):
    """The ports that listen on all addresses in the process's network namespace."""
    if not process.running():
        raise RuntimeError(f"the proxy has exited\n{process.story()}")
    with open(f"/proc/{process.pid()}/net/{protocol}", encoding="ascii") as table:
        return {int(row[1].split(":")[1], 16) for row in map(str.split, table)
                if row[1].startswith("00000000:") and row[2] == "00000000:0000"}


def translate(network, host, **rules):
    """Installs one NAT rule for each named netfilter hook of the host."""
    chains = "".join(f"chain {hook}_rules {{\ntype nat hook {hook} priority -100;\n{rule}\n}}\n"
                     for hook, rule in rules.items())
    run(*network.inside(host), "nft", "-f", "-", text=f"table ip translation {{\n{chains}}}\n")


class ClusterWithProxies(Cluster):
    def __init__(self, *arguments, **settings):
        self.proxies = {}  # by host
        super().__init__(*arguments, **settings)

    def start_proxy(self, host, **routes):
        self.proxies[host] = Proxy(self.network, host, **routes)
        self.stack.callback(self.proxies[host].stop)
        self.proxies[host].start()


class ProxiedCluster(ClusterWithProxies):
    """Each member advertises a port that a proxy forwards to it, as docker-proxy does."""

    supports_peer = False  # it cannot advertise another address

    def launch(self, name, host, ours, settings):
        public, inner = settings["bind"], f"{self.network.address(host)}:{INNER_PORT}"
        self.start_proxy(host, tcp={PORT: inner}, udp={PORT: inner})
        node = super().launch(name, host, ours, settings | {"bind": inner, "advertise": public})
        node.addr = public
        return node


class SidecarCluster(ClusterWithProxies):
    """A service mesh: each TCP connection passes the sidecars of both hosts, and UDP is dropped."""

    def launch(self, name, host, ours, settings):
        self.network.filter("meta l4proto udp drop")
        translate(self.network, host, output=(
            f"ip daddr != {self.network.address(host)} tcp dport {PORT} "
            f"redirect to :{OUTBOUND_PORT}"))
        # For HAProxy, the server 0.0.0.0 is the connection's original destination.
        self.start_proxy(host, tcp={OUTBOUND_PORT: f"0.0.0.0:{INBOUND_PORT}",
                                    INBOUND_PORT: settings["bind"]})
        return super().launch(name, host, ours, settings)

    def join(self, number):
        """Contacts every member, because without UDP only a state sync spreads a join."""
        others = [node for node in self.running() if node.number != number]
        for other in others:
            if (answer := self.nodes[number].join(other))["contacted"] != 1:
                raise Missing(f"{answer}\n{self.nodes[number].story()}")


class NatCluster(Cluster):
    """Each member has a private address and a port that the kernel publishes, as with Docker."""

    supports_peer = False  # it cannot advertise another address

    def launch(self, name, host, ours, settings):
        public, inner = settings["bind"], f"{CONTAINER}:{PORT}"
        run("ip", "-n", self.network.namespace(host), "-batch", "-", text=(
            f"addr add {CONTAINER}/32 dev lo\n"
            f"route replace default via {self.network.gateway} dev eth0 onlink src {CONTAINER}\n"))
        translate(self.network, host,
                  prerouting=f"meta l4proto {{ tcp, udp }} th dport {PORT} dnat to {inner}",
                  postrouting="oifname eth0 masquerade")
        node = super().launch(name, host, ours, settings | {"bind": inner, "advertise": public})
        node.addr = public
        return node
