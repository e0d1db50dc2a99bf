"""Restarts: from a snapshot, and under the same name at another address."""

import signal
import unittest

from readiness import Probed
from support.agents import Agent, free_address
from support.waiting import wait_until

HANDLER = ["-snapshot=snap", "-event-handler=user=echo $SERF_USER_EVENT >>ran"]


class Snapshot(unittest.TestCase):
    def first_host(self):
        """Returns an agent without seeds that has handled three events, and its peer."""
        a = self.enterContext(Agent("a", *HANDLER))
        b = self.enterContext(Agent("b", "-join", a.address))
        for event in "123":
            b.ask("event", "-coalesce=false", event)
        wait_until(lambda: len(a.read("ran").split()) == 3, "three events")
        return a, b

    def check_only_new_events_run(self, a, b):
        b.wait_for_status("a")
        b.ask("event", "-coalesce=false", "new")
        wait_until(lambda: "new" in a.read("ran"), "the new event")
        self.assertEqual(sorted(a.read("ran").split()), ["1", "2", "3", "new"])

    def check_signal(self, number):
        a, b = self.first_host()
        self.assertEqual(a.stop(number), 0)
        b.wait_for_status("a", "left")
        a.start()
        self.check_only_new_events_run(a, b)

    def test_after_sigterm_it_rejoins_and_repeats_nothing(self):
        self.check_signal(signal.SIGTERM)

    def test_after_sigint_it_rejoins_and_repeats_nothing(self):
        self.check_signal(signal.SIGINT)

    def test_after_an_explicit_leave_it_stays_alone_and_repeats_nothing(self):
        a, b = self.first_host()
        a.ask("leave")
        a.wait()
        a.flags.append("-log-level=debug")
        a.start()
        a.wait_for_line("EventMemberJoin: a")
        self.assertNotIn("serf_rejoining", a.output())
        b.ask("join", a.address)
        self.check_only_new_events_run(a, b)

    def test_events_that_it_sent_while_cut_off_hide_none_of_the_cluster(self):
        a, b = self.first_host()
        a.stop()
        for event in "456":
            b.ask("event", "-coalesce=false", event)
        b.signal(signal.SIGSTOP)
        a.start()
        for event in "xyz":
            a.ask("event", "-coalesce=false", event)
        wait_until(lambda: "z" in a.read("ran"), "its own events")
        a.stop()
        b.signal(signal.SIGCONT)
        a.start()
        wait_until(lambda: len(a.read("ran").split()) >= 9, lambda: a.read("ran"))
        self.assertEqual(sorted(a.read("ran").split()), [*"123456xyz"])

    def test_a_service_handler_learns_which_instances_went_meanwhile(self):
        def start(name, *flags):
            config = {"services": [{"name": "web", "port": 80}]}
            return self.enterContext(Agent(name, *flags, config=config))

        def changes():
            rows = [line.split("\t") for line in a.read("changes").splitlines()]
            return [f"{row[1]}:{row[3]} {row[4]}" for row in rows]

        a = start("a", "-snapshot=snap", "-event-handler=service=cat >>changes")
        stays, left, killed, moved = [start(name, "-join", a.address)
                                      for name in ("stays", "left", "killed", "moved")]
        wait_until(lambda: len(changes()) == 5, changes)
        a.stop(signal.SIGTERM)
        left.stop()
        killed.stop(signal.SIGKILL)
        moved.write("config.json", {"services": [{"name": "web", "port": 81}]})
        moved.signal(signal.SIGHUP)
        wait_until(lambda: "web:81" in str(stays.members()["moved"]["tags"]), "the new port")
        a.write("changes", "")
        a.start()
        a.wait_for_status("stays")
        a.stop(signal.SIGKILL)  # the snapshot is up to date, but the removals are still held
        a.start()
        expected = {"a:80 passing", "stays:80 passing", "moved:81 passing",
                    "left:80 removed", "killed:80 removed", "moved:80 removed"}
        wait_until(lambda: expected <= set(changes()), changes)
        self.assertFalse({"a:80 removed", "stays:80 removed"} & set(changes()))
        self.assertLess(changes().index("moved:80 removed"), changes().index("moved:81 passing"))

    def test_an_address_is_removed_under_its_old_name_first_and_only_once(self):
        flags = ["-snapshot=snap", "-event-handler=service=cut -f2,5 >>changes"]
        with Agent("old", *flags, config={"services": [{"name": "web", "port": 80}]}) as a:
            wait_until(lambda: a.read("changes"), "the instance")
            a.flags.append("-node=new")
            for expected in ("old\tremoved\nnew\tpassing\n", "new\tpassing\n"):
                a.stop()
                a.write("changes", "")
                a.start()
                wait_until(lambda: "new" in a.read("changes"), "the instance")
                self.assertEqual(a.read("changes"), expected)

    def test_a_run_without_the_service_handler_loses_no_removal(self):
        handler = "-event-handler=service=cut -f2,5 >>changes"
        with (Agent("a", "-snapshot=snap", handler) as a,
              Agent("b", "-join", a.address, "-tag=role=web") as b):
            wait_until(lambda: a.read("changes"), "the instance")
            a.stop()
            a.flags.remove(handler)
            a.start()
            a.wait_for_status("b")
            b.stop()
            a.wait_for_line("Received event: member-leave")
            a.stop()
            a.flags.append(handler)
            a.start()
            wait_until(lambda: a.read("changes").endswith("b\tremoved\n"), "the removal")

    def test_agents_that_stop_together_find_each_other_again(self):
        with Agent("a", "-snapshot=snap") as a, Agent("b", "-snapshot=snap") as b:
            b.ask("join", a.address)
            a.wait_for_status("b")
            for agent in (a, b):
                agent.signal(signal.SIGTERM)
            for agent in (a, b):
                agent.wait()
            a.flags = b.flags = ["-snapshot=snap", "-reconnect-interval=1s"]
            for agent in (a, b):
                agent.start()
            a.wait_for_status("b")


class NewAddress(unittest.TestCase):
    """The old process is frozen, so that the cluster needs a while to declare it dead."""

    def check_return(self, how):
        a = self.enterContext(Agent("a"))
        b = self.enterContext(Agent("b", "-join", a.address))
        old = self.enterContext(Agent("c", "-join", a.address, "-snapshot=snap"))
        wait_until(lambda: old.read("snap").count("alive: ") == 3, "the snapshot")
        b.wait_for_status("c")  # the snapshot may lead to b, which otherwise accepts the name
        old.signal(signal.SIGSTOP)
        flags = ["-snapshot=snap"] if how == "snapshot" else [how, a.address]
        new = self.enterContext(Probed("c", *flags, files={"snap": old.read("snap")}, ready=False))
        new.wait_for_line(f"The name 'c' is in use at {old.address}")
        seen = new.readiness()
        if a.members()["c"]["addr"] == old.address:
            self.assertEqual(seen, {False})
        new.wait_until_ready()
        self.assertEqual(a.members()["c"]["addr"], new.address)
        self.assertEqual(a.members()["c"]["status"], "alive")
        new.wait_for_line("The cluster has accepted the name 'c'")
        self.assertNotIn("Join failed", new.output())

    def test_with_join(self):
        self.check_return("-join")

    def test_with_retry_join(self):
        self.check_return("-retry-join")

    def test_with_a_snapshot(self):
        self.check_return("snapshot")

    def test_the_name_is_free_as_soon_as_its_owner_is_dead(self):
        with Agent("a") as a, Agent("c", "-join", a.address) as old:
            old.stop(signal.SIGKILL)
            a.wait_for_status("c", "failed")
            old.address = free_address()
            old.start()
            a.wait_for_status("c")
            self.assertNotIn("conflict", a.output())

    def test_a_second_live_owner_is_refused_and_never_ready(self):
        with (Agent("a") as a, Agent("c", "-join", a.address) as owner,
              Probed("c", "-retry-join", a.address) as twin):
            twin.wait_for_line(f"Join failed: .*{owner.address} has that name")
            self.assertEqual(twin.readiness(), {False})
