"""Several members on one host: the agent's view, and drains of `gossipod run` members."""

import os
import signal
import socketserver
import subprocess
import threading

from agents import OURS, PATIENCE, steady_port, wait_until
from health_cases import BlindStateCase

HANDLER = "-event-handler=service=cut -f1,2,5 >> changes"


def on(host):
    return f"{host}:{steady_port()}"


def health(agent):
    return {f"{each['node']}/{each['name']}": each["health"]
            for each in agent.get("/v1/services?all=true")["services"]}


class HostCase(BlindStateCase):
    profile = "lan"

    def member(self, agent, name, *flags, host=None):
        """A member on the agent's host. Its service exits with 1 when stdin is closed."""
        address = on(host or agent.address.split(":")[0])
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
        self.assert_not_blind(a)
        a.stop()
        a.start()
        self.assert_not_blind(a)

    def test_killed_local_members_are_no_partition_even_after_a_restart(self):
        a = self.agent("a", "-snapshot=snap", address=on("127.0.4.1"))
        self.lose_three(a, a, lambda process: process.kill())
        self.assert_not_blind(a)
        a.stop()
        a.start()
        self.assert_not_blind(a)

    def test_one_lost_host_is_no_partition(self):
        a = self.agent("a", address=on("127.0.4.1"))
        b = self.agent("b", "-join", a.address, address=on("127.0.4.2"))
        self.lose_three(a, b, lambda process: process.kill())
        b.stop(signal.SIGKILL)
        a.wait_for_member("b", "dead")
        self.assert_not_blind(a)

    def test_tied_members_are_on_their_agents_host(self):
        b = self.agent("b", address=on("127.0.4.2"))
        tied = [self.member(b, name, "--agent=b", host=f"127.0.4.{name}") for name in "789"]
        a = self.agent("a", "-join", b.address, "-lha-suspicion=false", address=on("127.0.4.1"))
        for process in (b.process, *tied):
            process.kill()
        for name in "b789":
            a.wait_for_member(name, "dead")
        self.assert_not_blind(a)

    def test_a_local_member_does_not_replace_the_seeds(self):
        seed = on("127.0.4.2")
        a = self.agent("a", "-retry-join", seed, "-retry-interval=1s", HANDLER,
                       address=on("127.0.4.1"))
        self.member(a, "x", "--service=api")
        self.assert_blind(a)
        self.assertEqual(a.read("changes"), "")
        self.agent("b", address=seed)
        a.wait_for_answer("/readyz")
        self.wait_for_equal(lambda: a.read("changes"), "api\tx\tpassing\n")

    def test_a_host_that_only_a_local_member_reports_is_no_contact(self):
        a = self.agent("a", "-snapshot=snap", address=on("127.0.4.1"))
        b = self.agent("b", "-join", a.address, address=on("127.0.4.2"))
        self.member(a, "x", "--agent=a", "--probing-interval=10m")  # it keeps b alive
        wait_until(lambda: "alive: x" in a.read("snap"), "the snapshot")
        a.stop(signal.SIGKILL)
        b.signal(signal.SIGSTOP)
        a.start()
        wait_until(lambda: "b" in a.members(), "the report")
        self.assert_blind(a)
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
        self.assert_not_blind(a)


class TiedMembers(HostCase):
    def host(self):
        return self.agent("a", "-maintenance-file=drained.json")

    def test_a_host_drain_covers_tied_members_and_names_the_others(self):
        a = self.host()
        self.member(a, "x", "--agent=a", "--service=web:1")
        self.member(a, "y", "--service=api:2")
        b = self.agent("b", "-join", a.address, "-tag=role=db")
        passing = {"x/web": "passing", "y/api": "passing", "b/db": "passing"}
        self.wait_for_health(a, passing)
        warnings = a.ask("maint", "-enable").stderr.splitlines()
        self.assertCountEqual([line.split("'")[1] for line in warnings], "by")
        self.assertEqual(a.members()["x"]["tags"]["gossipod_svc"], "*;web:1:m")
        self.wait_for_health(b, passing | {"x/web": "maintenance"})
        self.assertEqual(a.ask("maint", "-disable").stderr, "")
        self.wait_for_health(b, passing)
        refused = a.ask("maint", "-enable", "-service=api", check=False)
        self.assertRegex(refused.stdout + refused.stderr, "not tied .*: y")

    def test_services_and_members_are_drained_by_name(self):
        a = self.host()
        self.member(a, "x", "--agent=a", "--service=web:1", "--tag=role=cron")
        self.member(a, "y", "--agent=a", "--service=web:2", "--service=cron")
        passing = dict.fromkeys(["x/web", "x/cron", "y/web", "y/cron"], "passing")
        for action, target, drained in (("-enable", "web", "x/web y/web"),
                                        ("-disable", "web:2", "x/web"),
                                        ("-enable", "x", "x/web x/cron"),
                                        ("-disable", "web", "x/cron"), ("-disable", "x", "")):
            a.ask("maint", action, f"-service={target}")
            self.wait_for_health(a, passing | dict.fromkeys(drained.split(), "maintenance"))
        self.assertEqual(a.ask("maint").stdout, "Nothing is in maintenance\n")

    def test_a_drain_survives_restarts_of_both(self):
        a = self.host()
        x = self.member(a, "x", "--agent=a", "--service=web:1")
        a.ask("maint", "-enable", "-service=web", "-reason=upgrade")
        x.terminate()
        x.wait(PATIENCE)
        a.stop(signal.SIGKILL)
        a.flags.append(HANDLER)
        a.start()
        self.member(a, "x2", "--agent=a", "--service=web:3")
        wait_until(lambda: "maintenance" in a.read("changes"), "the drain")
        self.assertNotIn("passing", a.read("changes"))
        self.assertRegex(a.ask("maint").stdout, r"service web \(tied members\) .*upgrade")

    def test_restoring_one_member_keeps_an_absent_one_drained(self):
        a = self.host()
        both = [self.member(a, "1", "--agent=a", "--service=web:1")]
        a.ask("maint", "-enable", "-service=web")
        both.append(self.member(a, "2", "--agent=a", "--service=web:2"))
        wait_until(lambda: '"member": "2"' in a.read("drained.json"), "the later member")
        for process in (a.process, *both):
            process.kill()
            process.wait()
        a.start()
        self.member(a, "1", "--agent=a", "--service=web:1")
        a.ask("maint", "-enable", "-service=web")  # repeating it must not forget the absent one
        a.ask("maint", "-disable", "-service=1")
        self.member(a, "2", "--agent=a", "--service=web:3")
        self.wait_for_health(a, {"1/web": "passing", "2/web": "maintenance"})

    def test_the_drain_of_a_port_remembers_an_absent_member(self):
        a = self.host()
        both = [self.member(a, name, "--agent=a", "--service=web:1") for name in "xy"]
        a.ask("maint", "-enable", "-service=web:1")
        for process in (a.process, *both):
            process.kill()
            process.wait()
        a.start()
        self.member(a, "x", "--agent=a", "--service=web:1")
        a.ask("maint", "-disable", "-service=x")
        self.member(a, "y", "--agent=a", "--service=web:1")
        self.wait_for_health(a, {"x/web": "passing", "y/web": "maintenance"})

    def test_the_drain_of_a_port_covers_a_later_member(self):
        a = self.agent("a", "-maintenance-file=drained.json",
                       config={"service": {"name": "web", "port": 1}})
        a.ask("maint", "-enable", "-service=web:1")
        self.member(a, "x", "--agent=a", "--service=web:1")
        self.wait_for_health(a, {"a/web": "maintenance", "x/web": "maintenance"})

    def test_a_drain_from_an_earlier_release_covers_tied_members(self):
        a = self.agent("a", "-maintenance-file=drained.json",
                       files={"drained.json": {"version": 1, "drained": [{"service": "web"}]}})
        self.member(a, "x", "--agent=a", "--service=web:1", "--service=db:2")
        a.ask("maint", "-enable", "-service=db")
        self.wait_for_health(a, {"x/web": "maintenance", "x/db": "maintenance"})

    def test_a_drain_that_did_not_fit_is_reported_and_follows_once_it_does(self):
        a = self.agent("a", "-maintenance-file=m", "-tag=x=" + "x" * 450,
                       config={"service": {"name": "web"}})
        a.ask("maint", "-enable", "-service=web")
        self.member(a, "x", "--agent=a", "--service=web:1")
        a.wait_for_line("Member 'x' is not drained")
        a.ask("tags", "-delete", "x")
        self.wait_for_health(a, {"a/web": "maintenance", "x/web": "maintenance"})

    def test_an_absent_member_is_restored(self):
        a = self.host()
        both = [self.member(a, name, "--agent=a", "--service=web:1") for name in "xy"]
        a.ask("maint", "-enable", "-service=web")
        for process in (a.process, *both):
            process.kill()
            process.wait()
        a.start()
        a.ask("maint", "-disable", "-service=x")
        for name in "xy":
            self.member(a, name, "--agent=a", "--service=web:1")
        self.wait_for_health(a, {"x/web": "passing", "y/web": "maintenance"})

    def test_single_services_of_an_absent_member_are_restored(self):
        a = self.host()
        flags = ["--agent=a", "--service=web:1", "--service=db:2", "--service=api:3"]
        x = self.member(a, "x", *flags)
        a.ask("maint", "-enable", "-service=x")
        for process in (a.process, x):
            process.kill()
            process.wait()
        a.start()
        for target in ("web", "api:3"):
            a.ask("maint", "-disable", f"-service={target}")
        self.member(a, "x", *flags)
        self.wait_for_health(a, {"x/web": "passing", "x/db": "maintenance", "x/api": "passing"})

    def test_a_refusal_names_the_room_that_drains_take(self):
        config = {"service": {"name": "db"}}
        a = self.agent("a", "-maintenance-file=m", config=config)
        self.member(a, "x", "--agent=a", "--service=web:1")
        a.ask("maint", "-enable", "-service=web")
        refused = a.ask("tags", "-set", "x=" + "x" * 450, check=False)
        self.assertIn("Drains take 17 bytes", refused.stdout + refused.stderr)
        a.write("config.json", config | {"tags": {"x": "x" * 450}})
        a.signal(signal.SIGHUP)
        a.wait_for_line("shorten their names. Drains take 17 bytes")

    def test_departed_members_leave_room_to_restore_an_instance(self):
        a = self.agent("a", "-maintenance-file=m", "-tag=x=" + "x" * 415)
        members = {name: self.member(a, name, "--agent=a", "--service=web") for name in "vwxyz"}
        a.ask("maint", "-enable", "-service=web")
        for name in "vwx":
            members[name].terminate()
            a.wait_for_status(name, "left")
        a.ask("maint", "-disable", "-service=y")
        self.member(a, "v", "--agent=a", "--service=web")
        self.wait_for_health(
            a, {"v/web": "maintenance", "y/web": "passing", "z/web": "maintenance"})

    def test_a_drained_member_keeps_its_room_across_a_restart(self):
        first, second = "n" * 40, "o" * 40
        a = self.agent("a", "-maintenance-file=m", "-tag=x=" + "x" * 305,
                       config={"services": [{"name": first}, {"name": second}]})
        self.member(a, "x", "--agent=a", f"--service={first}")
        for name in (first, second):
            a.ask("maint", "-enable", f"-service={name}")
        self.member(a, "y", "--agent=a", f"--service={second}")
        a.wait_for_line("Member 'y' is not drained")
        warning = a.ask("maint").stderr
        a.stop(signal.SIGKILL)
        a.start()
        self.assertEqual(a.members()["a"]["tags"]["gossipod_drain"], first)
        self.assertIn("no room", warning)
        a.stop(signal.SIGKILL)
        a.flags.append("-tag=y=" + "y" * 40)
        a.start()  # although no drain fits now
        self.assertNotIn("gossipod_drain", a.members()["a"]["tags"])

    def test_a_drain_waits_for_the_room_of_a_member_that_does_not_return(self):
        a = self.agent("a", "-maintenance-file=m", "-tag=x=" + "x" * 440)
        x = self.member(a, "x", "--agent=a", "--service=web")
        a.ask("maint", "-enable", "-service=x")
        for process in (a.process, x):
            process.kill()
            process.wait()
        a.start()
        self.member(a, "y", "--agent=a", "--service=web")
        a.ask("maint", "-enable", "-service=y")
        self.wait_for_health(a, {"y/web": "maintenance"})

    def test_a_name_widens_the_drain_of_a_port(self):
        a = self.host()
        x = self.member(a, "x", "--agent=a", "--service=web:1")
        self.member(a, "y", "--agent=a", "--service=web:2")
        for action, target in (("-enable", "web:1"), ("-enable", "web"), ("-disable", "y")):
            a.ask("maint", action, f"-service={target}")
        x.terminate()
        x.wait(PATIENCE)
        self.member(a, "x", "--agent=a", "--service=web:3")
        self.wait_for_health(a, {"x/web": "maintenance", "y/web": "passing"})
        a.ask("maint", "-disable", "-service=x")
        self.assertEqual(a.ask("maint").stdout, "Nothing is in maintenance\n")

    def test_the_command_waits_for_members_after_a_restart_without_seeds(self):
        a = self.host()
        self.member(a, "x", "--agent=a", "--service=web:1", "--join-retry=1h")
        for target in ([], ["-service=web"]):
            self.wait_for_health(a, {"x/web": "passing"})
            a.stop()
            a.start()
            first = self.member(a, "first", "--agent=a")  # it knows nothing of x
            a.ask("maint", "-enable", *target)
            self.assertIn("web:1:m", a.ask("members").stdout)
            a.ask("maint", "-disable", *target)
            first.terminate()
            first.wait(PATIENCE)

    def test_a_member_that_does_not_follow_fails_the_command(self):
        a = self.host()
        self.agent("b", "-join", a.address, "-tag=role=db", "-tag=gossipod_agent=a")
        self.wait_for_health(a, {"b/db": "passing"})
        done = a.ask("maint", "-enable", check=False)
        self.assertEqual(done.returncode, 1)
        self.assertIn("not drained yet: b", done.stdout + done.stderr)
        self.assertEqual(health(a), {"b/db": "passing"})

    def test_a_member_is_not_listed_before_it_has_seen_its_agent(self):
        b = self.agent("b")
        x = self.member(b, "x", "--agent=a", "--service=web:1")
        os.set_blocking(x.stderr.fileno(), False)
        wait_until(lambda: b"not advertised until it joins" in x.stderr.readline(), "a warning")
        self.assertEqual(health(b), {"x/web": "starting"})
        self.agent("a", "-join", b.address)
        self.wait_for_health(b, {"x/web": "passing"})

    def test_a_name_covers_members_that_start_later(self):
        a = self.agent("a", "-maintenance-file=m", config={"service": {"name": "web"}})
        a.ask("maint", "-enable", "-service=web")
        self.member(a, "x", "--agent=a", "--service=web:1")
        self.wait_for_health(a, {"a/web": "maintenance", "x/web": "maintenance"})

    def test_a_member_finds_its_restarted_agent_and_is_named_once_it_is_lost(self):
        a = self.host()
        x = self.member(a, "x", "--agent=a", "--service=web:1", "--join-retry=1h",
                        "--reconnect-interval=1h", "--gossip-to-the-dead=1h")
        self.wait_for_health(a, {"x/web": "passing"})
        a.stop()
        a.start()
        self.wait_for_health(a, {"x/web": "passing"})
        x.kill()
        a.wait_for_member("x", "dead")
        self.assertIn("'x' is not drained", a.ask("maint", "-enable").stderr)
