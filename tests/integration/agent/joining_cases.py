"""Seeds that are the agent itself, or no agent at all. Runs in a network namespace."""

import contextlib
import socket
import subprocess
import threading
import unittest
import uuid

from readiness import Probed
from support.agents import Agent, free_address


def new_host(*addresses):
    """Returns the command prefix of a new network namespace with these addresses."""
    name = uuid.uuid4().hex
    script = "ip link set lo up; ip link add eth0 type veth peer name eth1; ip link set eth1 up;"
    for address in addresses:
        script += f"ip addr add {address} dev eth0{' nodad' if ':' in address else ''};"
    subprocess.run(["ip", "netns", "add", name], check=True)
    prefix = ["ip", "netns", "exec", name]
    subprocess.run([*prefix, "sh", "-ec", script + "ip link set eth0 up"], check=True)
    return prefix


def with_hosts_file(prefix):
    """Makes the file `hosts` in the agent's folder its /etc/hosts."""
    return [*prefix, "unshare", "-m", "sh", "-ec", 'mount --bind hosts /etc/hosts; exec "$@"', "sh"]


class SharedSeedList(unittest.TestCase):
    def check_waits_for_the_other_seed(self, flag):
        own, other = free_address(), free_address()
        flags = [flag, f"{own},{other}", "-retry-interval=1s", "-retry-max=1"]
        with Probed("a", *flags, address=own) as a:
            a.wait_for_line(f"Join failed: no other agent answered; {other}: Connection refused", 2)
            self.assertEqual(a.readiness(), {False})
            with Agent("b", address=other) as b:  # it has no seeds, so only `a` can make contact
                b.wait_for_status("a")
                a.wait_until_ready()

    def test_retry_join_keeps_trying(self):
        self.check_waits_for_the_other_seed("-retry-join")

    def test_join_keeps_trying(self):
        self.check_waits_for_the_other_seed("-join")

    def test_being_joined_makes_it_ready_and_it_keeps_trying(self):
        own, other = free_address(), free_address()
        with (Probed("a", "-retry-join", f"{own},{other}", "-retry-interval=1s", address=own) as a,
              Agent("c", "-join", own)):
            a.wait_until_ready()
            a.wait_for_line("Join failed", a.output().count("Join failed") + 2)
            with Agent("b", address=other) as b:
                b.wait_for_status("c")

    def test_both_signals_turn_ready_after_blind_max(self):
        with Probed("a", "-retry-join", free_address(), "-blind-max=1s") as a:
            a.wait_until_ready()

    def test_the_only_seed_is_ready_and_notices_a_longer_list(self):
        own = free_address()
        with (Probed("a", "-retry-join=file:seeds", "-retry-interval=1s", address=own,
                     files={"seeds": own}) as a, Agent("b") as b):
            a.wait_until_ready()
            a.write("seeds", f"{own}\n{b.address}")
            b.wait_for_status("a")

    def test_a_name_for_this_host_and_one_that_is_down(self):
        hosts = "10.9.0.1 fleet.test\n10.9.0.2 fleet.test\n"
        host = with_hosts_file(new_host("10.9.0.1/24", "10.9.0.2/24"))
        with Probed("a", "-join=fleet.test", "-retry-interval=1s", address="10.9.0.1",
                    prefix=host, files={"hosts": hosts}) as a:
            a.wait_for_line("Join failed: no other agent answered; fleet.test: .*refused")
            self.assertEqual(a.readiness(), {False})
            with Agent("b", address="10.9.0.2", prefix=host, files={"hosts": hosts}):
                a.wait_until_ready()


class OwnAddresses(unittest.TestCase):
    def test_every_own_address_is_a_valid_seed(self):
        host = new_host("10.9.0.1/24", "10.9.0.2/24", "10.8.0.1/24", "fd00::1/64")
        for seeds in ("127.0.0.1", "localhost", "127.0.1.1", "10.9.0.2", "10.8.0.1", "[::1]",
                      "[fd00::1]:7946", "localhost,10.8.0.1", "0.0.0.0", "[::]:7946"):
            with Probed("a", "-join", seeds, address="0.0.0.0", prefix=host) as a:
                a.wait_until_ready()

    def test_an_address_that_nat_maps_back_is_a_valid_seed(self):
        host = new_host("10.9.0.1/24")
        subprocess.run([*host, "nft", "add table ip t; add chain ip t c { type nat hook output "
                        "priority -100; }; add rule ip t c ip daddr 10.9.0.99 dnat to 10.9.0.1"],
                       check=True)
        with Probed("a", "-join=10.9.0.99", address="0.0.0.0", prefix=host) as a:
            a.wait_until_ready()


class BothFamilies(unittest.TestCase):
    def test_the_default_bind_receives_ipv6(self):
        host = new_host("10.9.0.1/24", "fd00::1/64")
        with (Agent("a", "-advertise=[fd00::1]", address="0.0.0.0", prefix=host) as a,
              Agent("b", "-join=[fd00::1]:7946", address="0.0.0.0:7947", prefix=host) as b):
            self.assertEqual(b.members()["b"]["addr"], "10.9.0.1:7947")
            b.ask("join", "10.9.0.1:7946")
            for agent in (a, b):  # these use UDP only
                self.assertIn("Successfully contacted all", agent.ask("reachability").stdout)

    def test_a_wildcard_rpc_address_receives_ipv6(self):
        with Agent("a", rpc="0.0.0.0:7373", prefix=new_host()) as a:
            self.assertIn("RPC addr: '0.0.0.0:7373'", a.output())
            for address in ("127.0.0.1:7373", "[::1]:7373"):
                a.ask("members", "-rpc-addr", address)

    def test_a_host_without_ipv4_advertises_ipv6(self):
        with Agent("a", address="0.0.0.0", prefix=new_host("fd00::1/64")) as a:
            self.assertEqual(a.members()["a"]["addr"], "[fd00::1]:7946")

    def test_ipv4_still_works_if_the_ipv6_port_is_taken(self):
        port = int(free_address().split(":")[1])
        with (socket.create_server(("::", port), family=socket.AF_INET6),
              Agent("a", f"-advertise=127.0.0.1:{port}", address=f"0.0.0.0:{port}"),
              Agent("b", f"-join=127.0.0.1:{port}") as b):
            self.assertIn("a", b.members())


class ClosingPorts(unittest.TestCase):
    def closing_port(self):
        """Returns its address, and a list that grows by one item for each connection."""
        server = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        self.addCleanup(server.shutdown, socket.SHUT_RDWR)
        accepted = []

        def serve():
            with contextlib.suppress(OSError):
                while True:
                    with server.accept()[0]:
                        accepted.append(True)
        threading.Thread(target=serve, daemon=True).start()
        return f"127.0.0.1:{server.getsockname()[1]}", accepted

    def test_the_join_fails_after_a_few_attempts(self):
        address, accepted = self.closing_port()
        with Agent("a") as a, Agent("labelled", "-label=other") as labelled:
            done = a.ask("join", address, a.rpc, labelled.address, check=False)
            self.assertEqual(done.returncode, 1)
            self.assertEqual(len(accepted), 5)

    def test_the_log_names_each_seed_once_and_the_address_of_a_host_name(self):
        own, (by_ip, _), (of_host, _) = free_address(), self.closing_port(), self.closing_port()
        by_host = of_host.replace("127.0.0.1", "localhost")
        with Agent("a", "-retry-join", f"{own},{by_ip},{by_host}", address=own) as a:
            a.wait_for_line("Join failed")
            line = next(line for line in a.output().splitlines() if "Join failed" in line)
            self.assertEqual(line.count(f"{by_ip}: "), 1, line)
            self.assertIn(f"; {by_host}: {of_host}: ", line)

    def test_a_good_seed_behind_many_is_not_delayed(self):
        ports = [self.closing_port() for _ in range(20)]
        with Agent("a") as a, Agent("b", "-join", ",".join(p[0] for p in ports), "-join",
                                    a.address) as b:
            self.assertIn("Synced with 1 initial agents", b.output())
