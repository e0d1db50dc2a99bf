"""HAProxy and nginx in front of five checked services that break, drain, die and are cut off."""

import contextlib
import re
import subprocess
import threading
import time

from balancer_cases import BalancerCase, Load, haproxy_servers
from dns_fixture import SERVICE, dig, fetch, output_of
from hosts import BRIDGE_ADDRESS, HostsCase
from support.agents import PATIENCE
from support.paths import ROOT

CHECK = {"http": "http://127.0.0.1:8080/", "interval": "500ms"}
MANUAL = ROOT / "docs/services.md"
DRAIN_SECONDS = int(re.search(r"Wait (\d+) s before you stop", MANUAL.read_text())[1])


def nft(commands, prefix=()):
    subprocess.run([*prefix, "nft", commands], check=True)


class Instance:
    """An agent and a web server, which answers with its address or, if broken, with status 500."""

    def __init__(self, case, host):
        self.case = case
        self.host = host
        self.fault = host.folder / "fault"
        self.start_server()
        self.agent = case.agent(
            host.name, "-join", BRIDGE_ADDRESS, "-maintenance-file", "maintenance",
            address=f"{host.address}:7946", rpc="127.0.0.1:7373", prefix=host.prefix,
            config={"services": [{"name": "web", "port": 8080, "check": CHECK}]})
        nft(f"add counter ip test {host.name}; add rule ip test out ip daddr {host.address} "
            f"tcp dport 8080 tcp flags syn counter name {host.name}")

    def start_server(self):
        self.server = self.case.launch_nginx(
            f"listen 8080; if (-f {self.fault}) {{ return 500; }} return 200 {self.host.address};",
            self.host.folder, self.host.prefix)

    def connections(self):
        """Returns how often the load balancer has tried to connect."""
        counter = output_of("nft", f"list counter ip test {self.host.name}")
        return int(re.search(r"packets (\d+)", counter)[1])

    def drain(self):
        self.agent.ask("maint", "-enable", "-service", "web")
        threading.Timer(DRAIN_SECONDS, self.server.kill).start()

    def undrain(self):
        self.start_server()
        self.agent.ask("maint", "-disable", "-service", "web")

    def cut_off(self):
        nft("add table ip cut;" + "".join(
            f"add chain ip cut {hook} {{ type filter hook {hook} priority 0; }};"
            f"add rule ip cut {hook} {interface} eth0 drop;"
            for hook, interface in (("input", "iif"), ("output", "oif"))), self.host.prefix)

    def reconnect(self):
        nft("delete table ip cut", self.host.prefix)


class Failover(HostsCase, BalancerCase):
    def wait_until_unused(self, load, instance, is_listed):
        """Waits for 60 requests without a connection attempt. Returns the time of the last one."""
        count = changed = requests = None
        deadline = time.monotonic() + PATIENCE
        while (count is None or len(load.results) < requests + 60
               or is_listed(instance.host.address)):
            self.assertLess(time.monotonic(), deadline, self.log()[-3000:])
            time.sleep(0.1)
            if (latest := instance.connections()) != count:
                count, changed, requests = latest, time.monotonic(), len(load.results)
        return changed

    def check_failover(self, balancer, start_balancer, is_listed):
        hosts = self.hosts(5)
        addresses = {host.address for host in hosts}
        nft("add table ip test; add chain ip test out { type filter hook output priority 0; }")
        self.server(address=f"{BRIDGE_ADDRESS}:7946")
        broken, drained, killed, isolated, _ = (Instance(self, host) for host in hosts)
        self.wait_for(lambda: set(dig(SERVICE).data) == addresses, "five passing instances")
        start_balancer()
        self.wait_for(lambda: fetch(80)[0] == 200, "the first answer")

        @contextlib.contextmanager
        def outage(name, instance, restore, allowed=()):
            """The body takes the instance out. `allowed` lists the error statuses to expect."""
            address = instance.host.address
            with Load() as load:
                self.wait_for_traffic(load, addresses)
                start = time.monotonic()
                yield
                gone = self.wait_until_unused(load, instance, is_listed)
                if instance is drained:
                    instance.server.wait(PATIENCE)
                self.wait_for_traffic(load, addresses - {address})
                seen, restored = len(load.results), time.monotonic()
                restore()
                self.wait_for(lambda: (200, address) in load.results[seen:], f"{address} to return")
                back = time.monotonic()
            lost = [result for result in load.results if result[0] != 200]
            print(f"{balancer}, {name}: out after {gone - start:.1f} s, back after "
                  f"{back - restored:.1f} s, {len(lost)} of {len(load.results)} requests lost",
                  flush=True)
            self.assertEqual([], [each for each in lost if each[0] not in allowed],
                             self.log()[-3000:])

        with outage("break", broken, broken.fault.unlink, allowed=(500,)):
            broken.fault.touch()
        with outage("drain", drained, drained.undrain):
            drained.drain()
        with outage("kill", killed, killed.start_server):
            killed.server.kill()
        with outage("cut off", isolated, isolated.reconnect):
            isolated.cut_off()

    def test_haproxy(self):
        self.check_failover("HAProxy", self.start_haproxy,
                            lambda host: (host, 8080) in haproxy_servers())

    def test_nginx(self):
        self.check_failover("nginx", self.start_nginx, lambda host: host in dig(SERVICE).data)
