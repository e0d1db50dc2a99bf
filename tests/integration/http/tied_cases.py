"""Drains of `gossipod run` members that are tied to an agent."""

import os
import re
import signal
import subprocess

from host_cases import HANDLER, HostCase, health, on
from support.agents import PATIENCE
from support.waiting import wait_until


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
        self.assertNotIn("matches no service", a.output())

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

    def test_a_drain_covers_a_later_member_although_the_tags_are_full(self):
        a = self.agent("a", "-maintenance-file=m", "-tag=x=" + "x" * 450, HANDLER,
                       config={"service": {"name": "web"}})
        a.ask("maint", "-enable", "-service=web")
        self.member(a, "x", "--agent=a", "--service=web:1")
        wait_until(lambda: "x\tmaintenance" in a.read("changes"), "the drain")
        self.assertNotIn("x\tpassing", a.read("changes"))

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

    def test_a_drain_survives_a_restart_with_full_tags(self):
        a = self.host()
        self.member(a, "x", "--agent=a", "--service=web:1", "--service=db:2", "--service=api:3")
        a.ask("maint", "-enable", "-service=web")
        a.stop(signal.SIGKILL)
        a.flags.append("-tag=x=" + "x" * 485)
        a.start()
        a.ask("maint", "-enable", "-service=db")
        self.wait_for_health(a, {"x/web": "maintenance", "x/db": "maintenance", "x/api": "passing"})

    def test_restoring_one_member_keeps_departed_ones_drained(self):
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

    def test_the_drain_of_a_member_covers_a_role_that_is_no_service_name(self):
        a = self.host()
        self.member(a, "x", "--agent=a", "--service=web:1", "--tag=role=a b;c")
        self.assertEqual(a.ask("maint", "-enable", "-service=web").stderr, "")
        self.wait_for_health(a, {"x/web": "maintenance", "x/a b;c": "passing"})
        self.assertEqual(a.ask("maint", "-enable", "-service=x").stderr, "")
        self.wait_for_health(a, {"x/web": "maintenance", "x/a b;c": "maintenance"})
        # The services tag can drain such a role only with the whole member.
        self.assertIn("'x' is still in", a.ask("maint", "-disable", "-service=web").stderr)
        self.assertEqual(health(a)["x/a b;c"], "maintenance")
        a.ask("maint", "-disable", "-service=x")
        self.wait_for_health(a, {"x/web": "passing", "x/a b;c": "passing"})

    def test_the_drain_of_a_member_covers_a_role_from_another_tag(self):
        a = self.agent("a", "-maintenance-file=m", config={"dns_service_tag": "app"})
        self.member(a, "x", "--agent=a", "--service=web:1", "--tag=app=api")
        self.member(a, "y", "--agent=a", "--tag=app=db")
        for action, wanted in (("-enable", "maintenance"), ("-disable", "passing")):
            for name in "xy":
                self.assertEqual(a.ask("maint", action, f"-service={name}").stderr, "")
            self.wait_for_health(a, dict.fromkeys(["x/web", "x/api", "y/db"], wanted))
        a.ask("maint", "-enable", "-service=db")
        self.wait_for_health(a, {"x/web": "passing", "x/api": "passing", "y/db": "maintenance"})

    def test_a_role_is_selected_by_its_port_from_another_tag(self):
        a = self.agent("a", "-maintenance-file=m", config={"dns_port_tag": "p"})
        self.member(a, "x", "--agent=a", "--service=web:1", "--tag=role=db", "--tag=p=2")
        tags = ["--agent=a", "--tag=role=db", "--tag=p=3", "--tag=port=2"]
        self.member(a, "y", *tags, "--check=true")
        self.member(a, "z", *tags, "--service=db:2")
        for action, wanted in (("-enable", "maintenance"), ("-disable", "passing")):
            self.assertEqual(a.ask("maint", action, "-service=db:2").stderr, "")
            self.wait_for_health(
                a, {"x/web": "passing", "x/db": wanted, "y/db": "passing", "z/db": wanted})
            listed = a.get("/v1/services?all=true")["services"]
            self.assertCountEqual([(each["node"], each["port"]) for each in listed],
                                  [("x", 1), ("x", 2), ("y", 3), ("z", 2)])

    def test_a_drain_gives_no_port_to_a_role_without_one(self):
        a = self.agent("a", "-maintenance-file=m", config={"dns_port_tag": "p"})
        self.member(a, "y", "--agent=a", "--service=web:94")
        a.ask("maint", "-enable", "-service=web:94")
        self.member(a, "x", "--agent=a", "--tag=role=web", "--tag=port=94")
        self.wait_for_health(a, {"x/web": "passing", "y/web": "maintenance"})
        a.ask("maint", "-enable", "-service=web")
        self.wait_for_health(a, {"x/web": "maintenance", "y/web": "maintenance"})
        listed = a.get("/v1/services?all=true")["services"]
        self.assertCountEqual([each["port"] for each in listed], [None, 94])

    def test_a_drained_role_keeps_its_port_when_the_tags_are_nearly_full(self):
        a = self.agent("a", "-maintenance-file=m", config={"dns_port_tag": "p"})
        self.member(a, "x", "--agent=a", "--tag=role=web", "--tag=p=81", "--tag=z=" + "x" * 450)
        self.member(a, "y", "--agent=a", "--tag=role=web", "--tag=p=82")
        self.assertEqual(a.ask("maint", "-enable", "-service=web:81").stderr, "")
        self.wait_for_health(a, {"x/web": "maintenance", "y/web": "passing"})
        listed = a.get("/v1/services?all=true")["services"]
        self.assertCountEqual([each["port"] for each in listed], [81, 82])
        self.assertNotIn("gossipod_svc", a.members()["y"]["tags"])

    def test_a_member_that_restarts_with_a_drained_role_never_passes(self):
        self.assert_drained_after_crashes("--tag=p=81", "--tag=p=85")

    def test_a_member_that_restarts_with_a_drained_service_never_passes(self):
        self.assert_drained_after_crashes("--join-retry=1s", "--service=web:85")

    def assert_drained_after_crashes(self, passing, drained):
        a = self.agent("a", "-maintenance-file=m", "-event-handler=service=cat >> changes",
                       config={"dns_port_tag": "p"})
        self.member(a, "y", "--agent=a", "--service=web:85")
        a.ask("maint", "-enable", "-service=web:85")
        address = on(a.address.split(":")[0])
        for flag, wanted in [(passing, "passing"), (drained, "maintenance")] * 8:
            x = self.member(a, "x", "--agent=a", "--tag=role=web", flag, address=address)
            self.wait_for_health(a, {"x/web": wanted, "y/web": "maintenance"})
            x.kill()
            x.wait(PATIENCE)
        wait_until(lambda: re.search(r"\tx\t\S+\t85\t", a.read("changes")), a.output)
        self.assertNotRegex(a.read("changes"), r"\tx\t\S+\t85\tpassing")

    def test_the_drain_of_a_role_without_a_name_spares_other_members(self):
        a = self.host()
        self.member(a, "x", "--agent=a", "--tag=role=my app")
        self.member(a, "y", "--agent=a", "--service=web:1")
        self.assertEqual(a.ask("maint", "-enable", "-service=unnamed-role").stderr, "")
        self.wait_for_health(a, {"x/my app": "maintenance", "y/web": "passing"})

    def test_a_member_that_is_not_restored_is_named(self):
        a = self.agent("a", "-maintenance-file=m", "-suspicious-timeout=5m")
        x = self.member(a, "x", "--agent=a", "--service=web:1")
        a.ask("maint", "-enable")
        x.send_signal(signal.SIGSTOP)
        self.assertIn("'x' is still in maintenance", a.ask("maint", "-disable").stderr)
        x.send_signal(signal.SIGCONT)
        self.wait_for_health(a, {"x/web": "passing"})

    def test_a_member_that_is_not_restored_is_named_before_any_change(self):
        a = self.host()
        self.agent("x", f"-join={a.address}", "-tag=gossipod_agent=a", "-tag=gossipod_svc=web:1:m")
        wait_until(lambda: "'x' is still in maintenance" in a.ask("maint").stderr, a.output)

    def test_an_untied_member_with_a_role_from_another_tag_is_named(self):
        a = self.agent("a", "-maintenance-file=m", config={"dns_service_tag": "app"})
        self.member(a, "x", "--service=web:1", "--tag=app=api")
        self.assertIn("--agent': x", a.ask("maint", "-enable", "-service=api", check=False).stderr)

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

    def test_a_member_is_not_listed_while_its_agent_does_not_respond(self):
        b = self.agent("b")
        self.member(b, "a")  # it is no agent
        x = self.member(b, "x", "--agent=a", "--service=web:1")
        os.set_blocking(x.stderr.fileno(), False)
        wait_until(lambda: b"must be a gossipod agent" in x.stderr.readline(), "a warning")
        self.assertEqual(health(b), {"x/web": "starting"})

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


class TiedMembersWithoutUdp(HostCase):
    """Needs a network namespace."""

    def test_drains_travel_over_tcp(self):
        subprocess.run(["nft", "table ip t10 { chain c { type filter hook input priority 0; "
                        "ip saddr 127.0.10.1 ip daddr 127.0.10.1 ip protocol udp drop; }; }"],
                       check=True)
        b = self.agent("b", address=on("127.0.10.2"))
        a = self.agent("a", "-maintenance-file=m", "-join", b.address, address=on("127.0.10.1"))
        self.member(a, "x", "--agent=a", "--service=web:1")
        self.wait_for_health(b, {"x/web": "passing"})
        a.ask("maint", "-enable", "-service=web")
        self.wait_for_health(b, {"x/web": "maintenance"})
