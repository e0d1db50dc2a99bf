"""Several members on one host: the agent's view."""

import signal
import socket
import socketserver
import subprocess
import threading

from health_cases import IsolatedStateCase
from support.agents import OURS
from support.steady_ports import steady_port
from support.waiting import wait_until

HANDLER = "-event-handler=service=cut -f1,2,5 >> changes"


def on(host):
    return f"{host}:{steady_port()}"


def health(agent):
    return {f"{each['node']}/{each['name']}": each["health"]
            for each in agent.get("/v1/services?all=true")["services"]}


class HostCase(IsolatedStateCase):
    profile = "lan"

    def member(self, agent, name, *flags, host=None, address=None):
        """A member on the agent's host. Its service exits with 1 when stdin is closed."""
        address = address or on(host or agent.address.split(":")[0])
        process = self.enterContext(subprocess.Popen(
            [OURS, "run", "--fleet", f"--name={name}", f"--bind={address}",
             f"--join={agent.address}", *flags, "--", "sh", "-c", "read line"],
            stdin=subprocess.PIPE, stderr=subprocess.PIPE))
        self.addCleanup(process.kill)
        agent.wait_for_member(name)
        return process

    def wait_for_health(self, agent, wanted):
        self.wait_for_equal(lambda: health(agent), wanted)


class SharedHosts(HostCase):
    def lose_three(self, a, host, end):
        for process in [self.member(host, name) for name in "xyz"]:
            wait_until(lambda: len(a.members()) >= 4, "all members")
            end(process)
        for name in "xyz":
            a.wait_for_member(name, "dead")

    def test_announced_failures_are_no_partition(self):
        a = self.agent("a", "-snapshot=snap")
        self.lose_three(a, a, lambda process: process.stdin.close())
        self.assert_not_isolated(a)
        a.stop()
        a.start()
        self.assert_not_isolated(a)

    def test_killed_local_members_are_no_partition_even_after_a_restart(self):
        a = self.agent("a", "-snapshot=snap", address=on("127.0.4.1"))
        self.lose_three(a, a, lambda process: process.kill())
        self.assert_not_isolated(a)
        a.stop()
        a.start()
        self.assert_not_isolated(a)

    def test_one_lost_host_is_no_partition(self):
        a = self.agent("a", address=on("127.0.4.1"))
        b = self.agent("b", "-join", a.address, address=on("127.0.4.2"))
        self.lose_three(a, b, lambda process: process.kill())
        b.stop(signal.SIGKILL)
        a.wait_for_member("b", "dead")
        self.assert_not_isolated(a)

    def test_tied_members_are_on_their_agents_host(self):
        b = self.agent("b", address=on("127.0.4.2"))
        tied = [self.member(b, name, "--agent=b", host=f"127.0.4.{name}") for name in "789"]
        a = self.agent("a", "-join", b.address, "-lha-suspicion=false", address=on("127.0.4.1"))
        for process in (b.process, *tied):
            process.kill()
        for name in "b789":
            a.wait_for_member(name, "dead")
        self.assert_not_isolated(a)

    def test_a_local_member_does_not_replace_the_seeds(self):
        seed = on("127.0.4.2")
        a = self.agent("a", "-retry-join", seed, "-retry-interval=1s", HANDLER,
                       address=on("127.0.4.1"))
        self.member(a, "x", "--service=api")
        self.assert_isolated(a)
        self.assertEqual(a.read("changes"), "")
        self.agent("b", address=seed)
        a.wait_for_answer("/readyz")
        self.wait_for_equal(lambda: a.read("changes"), "api\tx\tpassing\n")

    def test_an_isolated_agent_reports_its_own_instances(self):
        a = self.agent("a", "-retry-join", on("127.0.4.2"), "-tag=role=web", HANDLER,
                       address=on("127.0.4.1"))
        self.wait_for_equal(lambda: a.read("changes"), "web\ta\tpassing\n")
        self.assertTrue(a.get("/v1/services")["blind"])

    def test_an_isolated_agent_reports_its_instance_of_a_shared_address(self):
        config = {"services": [{"name": "web", "port": 80, "address": "192.0.2.1"}]}
        a = self.agent("a", "-snapshot=snap", HANDLER, address=on("127.0.4.1"), config=config)
        b = self.agent("b", "-join", a.address, address=on("127.0.4.2"), config=config)
        wait_until(lambda: "b\tpassing" in a.read("changes"), "both instances")
        a.stop()
        b.stop(signal.SIGKILL)
        a.write("changes", "")
        a.start()
        self.wait_for_equal(lambda: a.read("changes"), "web\ta\tpassing\n")

    def test_a_host_that_only_a_local_member_reports_is_no_contact(self):
        a = self.agent("a", "-snapshot=snap", address=on("127.0.4.1"))
        b = self.agent("b", "-join", a.address, address=on("127.0.4.2"))
        self.member(a, "x", "--agent=a", "--probing-interval=10m")  # it keeps b alive
        wait_until(lambda: "alive: x" in a.read("snap"), "the snapshot")
        a.stop(signal.SIGKILL)
        b.signal(signal.SIGSTOP)
        a.start()
        wait_until(lambda: "b" in a.members(), "the report")
        self.assert_isolated(a)
        b.signal(signal.SIGCONT)
        a.wait_for_answer("/readyz")

    def test_a_report_that_overtakes_its_local_sender_is_no_contact(self):
        a = self.agent("a", "-snapshot=snap", address=on("127.0.4.1"))
        b = self.agent("b", "-join", a.address, address=on("127.0.4.2"))
        x = self.member(a, "x")
        wait_until(lambda: all(f"alive: {name}" in a.read("snap") for name in "bx"), "the snapshot")
        a.stop(signal.SIGKILL)
        b.signal(signal.SIGSTOP)
        x.send_signal(signal.SIGSTOP)
        a.start()
        # The gossip that x would send: b is alive.
        alive = (b"\x04\x85\xa4Addr\xa4\x7f\x00\x04\x02\xabIncarnation\x01\xa4Node\xa1b"
                 b"\xa3Vsn\xa6\x01\x05\x02\x02\x05\x05\xa4Port\xcd"
                 + int(b.address.split(":")[1]).to_bytes(2, "big"))
        with socket.socket(type=socket.SOCK_DGRAM) as sender:
            sender.sendto(alive, ("127.0.4.1", int(a.address.split(":")[1])))
        a.wait_for_member("b")
        self.assert_isolated(a)
        b.signal(signal.SIGCONT)
        a.wait_for_answer("/readyz")

    def test_a_seed_on_the_same_host_is_enough(self):
        a = self.agent("a", address=on("127.0.4.1"))
        self.agent("b", "-join", a.address, address=on("127.0.4.1")).wait_for_answer("/readyz")


class Partitions(HostCase):
    """Needs a network namespace."""

    def cluster(self, net, local_members):
        own = f"127.0.{net}.1"
        a = self.agent("a", HANDLER, "-reconnect-interval=1s", "-suspicious-timeout=6s",
                       "-lha-suspicion=false", address=on(own))
        others = {name: self.agent(name, "-join", a.address, "-tag=role=web",
                                   address=on(f"127.0.{net}.{2 + at}"))
                  for at, name in enumerate("bcde")}
        for name in local_members:
            self.member(a, name)
        wait_until(lambda: a.read("changes").count("passing") == 4, "the handler")
        a.write("changes", "")
        return a, others

    def cut_off(self, net, local_members):
        own = f"127.0.{net}.1"
        a, others = self.cluster(net, local_members)
        # All TCP connections come from 127.0.0.1, so the others must do without them too.
        subprocess.run(["nft", f"table ip t{net} {{ chain c {{ type filter hook input priority 0; "
                        f"ip daddr 127.0.{net}.0/24 ip protocol tcp drop; "
                        f"ip saddr {own} ip daddr != {own} drop; "
                        f"ip daddr {own} ip saddr != {own} drop; }}; }}"], check=True)
        others.pop("e").stop(signal.SIGKILL)
        for name in "bcde":
            a.wait_for_member(name, "dead")
            self.assertTrue(a.get("/v1/self")["blind"])
        self.assertEqual(a.read("changes"), "")
        subprocess.run(["nft", f"delete table ip t{net}"], check=True)
        a.wait_for_answer("/readyz")
        self.assertEqual(len(a.get("/v1/services")["services"]), 3)
        self.wait_for_equal(lambda: a.read("changes"), "web\te\tremoved\n")

    def test_handlers_get_only_what_changed_during_a_partition(self):
        self.cut_off(5, "")

    def test_local_members_do_not_hide_a_partition(self):
        self.cut_off(6, "xy")

    def freeze(self, a, others):
        for other in others.values():
            other.signal(signal.SIGSTOP)
        for name in others:
            a.wait_for_member(name, "dead")
        self.assertTrue(a.get("/v1/self")["blind"])
        self.assertEqual(a.read("changes"), "")

    def test_the_open_ports_of_frozen_hosts_do_not_hide_a_partition(self):
        self.freeze(*self.cluster(7, "x"))

    def test_a_proxy_for_lost_hosts_does_not_hide_a_partition(self):
        a, others = self.cluster(9, "x")
        proxy = self.enterContext(
            socketserver.TCPServer(("127.0.0.1", 0), socketserver.BaseRequestHandler))
        threading.Thread(target=proxy.serve_forever).start()
        self.addCleanup(proxy.shutdown)
        subprocess.run(["nft", "table ip t9 { chain c { type nat hook output priority -100; "
                        "ip daddr 127.0.9.2-127.0.9.5 ip protocol tcp "
                        f"dnat to 127.0.0.1:{proxy.server_address[1]}; }}; }}"], check=True)
        self.freeze(a, others)

    def test_a_network_without_udp_is_no_partition(self):
        a, others = self.cluster(8, "x")
        subprocess.run(["nft", "table ip t8 { chain c { type filter hook input priority 0; "
                        "ip saddr 127.0.8.1 ip daddr != 127.0.8.1 ip protocol udp drop; }; }"],
                       check=True)
        others["e"].stop(signal.SIGKILL)
        self.wait_for_equal(lambda: a.read("changes"), "web\te\tremoved\n")
        self.assert_not_isolated(a)
