"""Agent startup, joins, reloads and shutdown."""

import signal
import unittest

from support.agents import Agent, free_address
from support.waiting import wait_until


class Life(unittest.TestCase):
    def test_the_banner_comes_before_the_log(self):
        with Agent("a") as a, Agent("b", "-join", a.address) as b:
            b.wait_for_line("agent: joined: 1 nodes")
            b.wait_for_line(r"^    [\d/]{10} [\d:]{8} \[INFO\] serf: EventMemberJoin: a 127.0.0.1$")
            banner, log = b.output().split("==> Log data")
            self.assertIn(f"\n                      Bind addr: '{b.address}'\n", banner)
            self.assertIn("    Join completed. Synced with 1 initial agents\n", banner)
            self.assertNotIn("[INFO]", banner)
            self.assertIn(f"[INFO] agent: joining: [{a.address}] replay: false\n", log)

    def check_exit(self, number, config, code, seen):
        with Agent("a") as a, Agent("b", "-join", a.address, config=config) as b:
            a.wait_for_status("b")
            self.assertEqual(b.stop(number), code)
            a.wait_for_line(f"serf: {seen}: b 127.0.0.1$")
            self.assertIn("agent: shutdown complete", b.output())

    def test_sigterm_leaves(self):
        self.check_exit(signal.SIGTERM, {}, 0, "EventMemberLeave")

    def test_sigint_leaves(self):
        self.check_exit(signal.SIGINT, {}, 0, "EventMemberLeave")

    def test_sigterm_skips_the_leave_if_configured(self):
        self.check_exit(signal.SIGTERM, {"leave_on_terminate": False}, 1, "EventMemberFailed")

    def test_sigint_skips_the_leave_if_configured(self):
        self.check_exit(signal.SIGINT, {"skip_leave_on_interrupt": True}, 1, "EventMemberFailed")

    def test_signals_without_a_meaning_are_ignored(self):
        with Agent("a") as a:
            for number in (signal.SIGUSR2, signal.SIGALRM, signal.SIGPWR):
                a.signal(number)
            self.assertIn("a", a.members())
            self.assertEqual(a.stop(), 0)

    def test_an_rpc_leave_and_a_signal_shut_down_once(self):
        with Agent("a", "-rpc-socket", "rpc.sock") as a:
            a.ask("leave", "-rpc-addr=unix:rpc.sock")
            self.assertEqual(a.stop(), 0)
            self.assertEqual(a.output().count("shutdown complete"), 1)
            self.assertFalse((a.folder / "rpc.sock").exists())

    def test_the_loser_of_a_name_conflict_exits(self):
        with (Agent("a") as a, Agent("b", "-join", a.address) as b,
              Agent("c", "-join", b.address), Agent("a", "-retry-join", b.address) as twin):
            twin.wait_for_line(f"Join failed: .*{a.address} has that name")
            b.ask("join", twin.address, check=False)
            twin.wait_for_line("minority in name conflict resolution")
            self.assertEqual(twin.wait(), 1)
            self.assertIsNone(a.process.poll())

    def test_a_failed_start_join_exits(self):
        with Agent("a", "-join", unused := free_address(), ready=False) as a:
            self.assertEqual(a.wait(), 1)
            self.assertIn(f"==> Failed to join {unused}", a.output())

    def test_an_agent_can_be_its_own_seed(self):
        for others in ([], ["-join", free_address()]):
            own = free_address()
            with Agent("a", *others, "-join", own, address=own) as a:
                self.assertIn("Synced with 1 initial agents", a.output())

    def test_retry_join_finds_a_late_seed(self):
        late = free_address()
        with Agent("b", "-retry-join", late, "-retry-interval", "1ms") as b:
            b.wait_for_line("Join failed: .*, retrying in 1s")
            with Agent("a", address=late) as a:
                b.wait_for_line("Join completed")
                a.wait_for_status("b")

    def test_retry_join_gives_up(self):
        with Agent("a", "-retry-join", free_address(), "-retry-interval=1s", "-retry-max=2") as a:
            self.assertEqual(a.wait(), 1)
            self.assertEqual(a.output().count("agent: joining:"), 2)
            self.assertIn("[ERR] agent: maximum retry join attempts made, exiting", a.output())

    def test_past_events_come_only_with_replay(self):
        with Agent("a") as a:
            a.ask("event", "-coalesce=false", "past")
            with Agent("b", "-join", a.address, "-replay") as b:
                b.wait_for_line("user-event: past")
                wait_until(lambda: all("event_queue = 0" in each.ask("info").stdout
                                       for each in (a, b)), "empty event queues")
                with Agent("c", "-join", a.address) as c:
                    a.ask("event", "-coalesce=false", "new")
                    c.wait_for_line("user-event: new")
                    self.assertNotIn("past", c.output())

    def test_the_advertised_address_is_shown(self):
        with Agent("a", "-advertise", other := free_address()) as a:
            self.assertIn(f"\n    Advertise addr: '{other}'\n", a.output())
            self.assertEqual(a.members()["a"]["addr"], other)

    def test_internal_queries_are_refused(self):
        with Agent("a") as a:
            done = a.ask("query", "_serf_list-keys", check=False)
            self.assertEqual(done.returncode, 1)
            self.assertIn("_serf_", done.stdout + done.stderr)

    def test_a_reload_applies_what_changed_and_keeps_the_tags_of_clients(self):
        with Agent("a", config={"tags": {"same": "1", "changed": "1", "gone": "1"}}) as a:
            a.ask("tags", "-set", "same=client", "-set", "own=client")
            a.write("config.json", {"tags": {"same": "1", "changed": "2"}, "log_level": "debug",
                                    "event_handlers": ["user=echo reloaded"], "profile": "wan"})
            a.signal(signal.SIGHUP)
            wanted = {"same": "client", "own": "client", "changed": "2"}
            wait_until(lambda: a.members()["a"]["tags"] == wanted, "the new tags")
            a.wait_for_line("the new 'profile' needs a restart")
            self.assertIn("echo reloaded", a.ask("info").stdout)

            a.write("config.json", '{"log_level": "err", "tags": ')
            a.signal(signal.SIGHUP)
            a.wait_for_line("==> Failed to reload configs")
            a.ask("event", "-coalesce=false", "x")
            a.wait_for_line(r"\[DEBUG\] agent: Event 'user' script output: reloaded$")
            self.assertEqual(a.members()["a"]["tags"], wanted)
