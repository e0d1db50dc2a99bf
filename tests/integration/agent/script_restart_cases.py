"""Events that wait for their handlers when an agent stops."""

import contextlib
import fcntl
import os
import signal
import socket
import unittest
from pathlib import Path

from script_cases import GATE, has_ended, send, with_scripts, written
from script_order_cases import wait_for_lines
from support.agents import Agent, free_address
from support.paths import TESTS
from support.waiting import wait_until

SLOW = f"user=echo $SERF_USER_EVENT >> slow; {GATE}"
QUICK = "user=echo $SERF_USER_EVENT >> quick"
JOURNAL = "snap.handlers"


def has_open(agent, file):
    with contextlib.suppress(OSError):
        return any(each.readlink() == (agent.folder / file).resolve()
                   for each in Path(f"/proc/{agent.process.pid}/fd").iterdir())


class ScriptRestart(unittest.TestCase):
    def backlog(self, **config):
        """Returns an agent whose slow handler runs event 1, while 2 to 5 wait for it."""
        a = self.enterContext(with_scripts(SLOW, QUICK, "user:5=true",
                                           **{"snapshot_path": "snap", **config}))
        send(a, *"12345")
        written(a, "slow")
        wait_for_lines(a, "quick", 5)
        return a

    def check_restart(self, a):
        a.write("gate", "")
        a.start()
        send(a, "new")
        for file in ("slow", "quick"):
            wait_until(lambda file=file: "new" in a.read(file), a.output)
            self.assertEqual(a.read(file).split(), [*"12345", "new"])

    def test_after_a_signal_only_the_running_handler_finishes(self):
        a = self.backlog(script_stop_timeout="1h")
        self.assertEqual((a.folder / JOURNAL).stat().st_mode & 0o777, 0o600)
        a.signal(signal.SIGTERM)
        a.wait_for_line("Gracefully shutting down")
        a.write("gate", "")
        self.assertEqual(a.wait(), 0)
        self.assertEqual(a.read("slow"), "1\n")
        self.assertIn("Stored 4 handler runs", a.output())
        self.check_restart(a)
        self.assertNotIn("interrupted", a.output())
        wait_until(lambda: a.read(JOURNAL) == "gossipod handlers 1\n", "an empty journal")

    def test_an_interrupted_handler_is_logged_and_not_repeated(self):
        for number, config in ((signal.SIGKILL, {}),
                               (signal.SIGTERM, {"leave_on_terminate": False}),
                               (signal.SIGINT, {"script_stop_timeout": "1ms"})):
            with self.subTest(number):
                a = self.backlog(**config)
                a.stop(number)
                self.check_restart(a)
                self.assertIn("done' was interrupted during 'user:1'", a.output())

    def test_an_agent_without_a_snapshot_stores_them_too(self):
        for number in (signal.SIGKILL, signal.SIGTERM):
            a = self.backlog(snapshot_path="", script_stop_timeout="1ms")
            a.stop(number)
            self.check_restart(a)

    def test_a_crash_ends_the_running_handler(self):
        a = self.enterContext(with_scripts(f"user=echo $$ > pid; {GATE}"))
        send(a, "1")
        pid = int(written(a, "pid"))
        a.stop(signal.SIGKILL)
        wait_until(lambda: has_ended(pid), "the handler's end")

    def test_peers_do_not_repeat_stored_events_but_add_later_ones(self):
        b = self.enterContext(Agent("b"))
        a = self.enterContext(with_scripts(SLOW, QUICK, snapshot_path="snap",
                                           start_join=[b.address], script_stop_timeout="1ms"))
        send(b, *"123")
        written(a, "slow")
        wait_for_lines(a, "quick", 3)
        a.stop()
        send(b, *"45")
        self.check_restart(a)

    def test_a_handler_that_resets_the_host_is_not_repeated_by_a_replay(self):
        b = self.enterContext(Agent("b"))
        a = self.enterContext(with_scripts("user=echo ran >> log; kill -9 $PPID",
                                           snapshot_path="snap", start_join=[b.address]))
        before = wait_until(lambda: "alive: b" in (text := a.read("snap")) and text, "the snapshot")
        send(b, "reset")
        a.wait()
        a.write("snap", before)  # the later lines had not reached the disk
        a.start()
        a.wait_for_line("Skipped a replay of the interrupted 'user:reset'")
        self.assertEqual(a.stop(), 0)
        self.assertEqual(a.read("log"), "ran\n")

    def test_a_leave_runs_the_queue_and_stores_the_rest(self):
        a = self.backlog(script_stop_timeout="1h")
        a.ask("leave")
        a.write("gate", "")
        self.assertEqual(a.wait(), 0)
        self.assertEqual(a.read("slow").split(), [*"12345"])
        self.check_restart(a)

        a = self.backlog(script_stop_timeout="1ms")
        a.ask("leave")
        a.wait()
        self.check_restart(a)

    def test_a_new_agent_takes_over_from_one_that_still_waits(self):
        a = self.backlog(script_stop_timeout="1h")
        a.ask("leave")
        a.wait_for_line("requesting serf shutdown")
        old = a.process
        self.addCleanup(old.kill)
        a.address, a.rpc = free_address(), free_address()
        (a.folder / "output").rename(a.folder / "old")
        a.start()
        a.write("gate", "")
        self.assertEqual(old.wait(), 0)
        send(a, "new")
        wait_until(lambda: "new" in a.read("slow"), a.output)
        self.assertEqual(a.read("slow").split(), [*"12345", "new"])

    def test_a_new_agent_waits_for_the_last_records_of_the_old_one(self):
        for locked in ("snap.restart", JOURNAL):
            with self.subTest(locked):
                a = self.backlog()
                a.stop(signal.SIGKILL)
                late = {file: (a.folder / file).read_bytes() for file in ("snap", JOURNAL)}
                a.write(JOURNAL, "gossipod handlers 1\n")
                a.write("gate", "")
                with (a.folder / locked).open("a") as lock:  # as the old agent does
                    fcntl.flock(lock, fcntl.LOCK_EX)
                    a.start(ready=False)
                    a.wait_for_line("Starting Serf agent")
                    wait_until(lambda a=a, locked=locked: has_open(a, locked), a.output)
                    for file, content in late.items():
                        (a.folder / file).write_bytes(content)
                wait_for_lines(a, "slow", 5)
                self.assertEqual(a.read("slow").split(), [*"12345"])

    def test_an_old_agent_keeps_its_ports_while_a_new_one_reads_the_snapshot(self):
        a = self.backlog(leave_on_terminate=False)
        with (a.folder / "snap.restart").open("a") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            a.signal(signal.SIGTERM)
            wait_until(lambda: has_open(a, "snap.restart"), a.output)
            self.assertNotIn("requesting serf shutdown", a.output())
        self.assertEqual(a.wait(), 1)

    def test_a_second_agent_leaves_the_events_of_a_running_one_alone(self):
        a = self.backlog()
        with Agent("b", config={"snapshot_path": str(a.folder / "snap")}) as b:
            b.wait_for_line("Serf agent starting")
        a.write("gate", "")
        send(a, "new")
        wait_until(lambda: "new" in a.read("slow"), a.output)
        self.assertEqual(a.read("slow").split(), [*"12345", "new"])
        self.assertNotIn("taken over", a.output())

    def test_a_start_that_fails_loses_nothing(self):
        a = self.backlog()
        a.stop(signal.SIGKILL)
        for flag in (f"-join={free_address()}", "-rpc-socket=absent/socket"):
            a.flags.append(flag)
            a.start(ready=False)
            self.assertEqual(a.wait(), 1)
            a.flags.pop()
        self.assertEqual(a.read("slow"), "1\n")
        self.check_restart(a)

    def test_a_start_that_fails_shows_its_warnings(self):
        taken = self.enterContext(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
        for flag in (f"-join={free_address()}", f"-http-addr=127.0.0.1:{taken}"):
            a = self.backlog()
            a.stop(signal.SIGKILL)
            a.write("config.json", {"snapshot_path": "snap", "event_handlers": [QUICK]})
            a.flags.append(flag)
            a.start(ready=False)
            self.assertEqual(a.wait(), 1)
            self.assertIn("is no longer configured for 4 stored events", a.output())
            self.assertIn("was interrupted during 'user:1'", a.output())
            self.assertNotIn("error joining", a.output())  # the last line says so

    def test_empty_journals_of_another_user_do_not_stop_the_start(self):
        a = self.enterContext(with_scripts(SLOW, QUICK, snapshot_path="snap"))
        a.stop()
        for file in (JOURNAL, "snap.instances"):
            (a.folder / file).chmod(0)
        if os.geteuid() == 0:
            a.prefix = ["setpriv", "--bounding-set=-dac_override,-dac_read_search"]
        a.start()
        send(a, *"12345")
        wait_for_lines(a, "quick", 5)
        self.assertIn("done", a.read(JOURNAL))
        self.assertNotIn("Cannot store", a.output())

    def test_an_event_that_is_being_coalesced_is_stored(self):
        with with_scripts("user=cat >> seen", snapshot_path="snap", leave_on_terminate=False) as a:
            a.ask("event", "-coalesce=true", "deploy", "v1")
            a.stop(signal.SIGTERM)
            a.start()
            self.assertEqual(written(a, "seen"), "v1\n")

    def test_an_edited_handler_continues_and_a_removed_one_does_not_run(self):
        a = self.backlog()
        a.stop(signal.SIGKILL)
        a.write("config.json", {"snapshot_path": "snap",
                                "event_handlers": [SLOW + " # edited", QUICK, "user:5=true"]})
        self.check_restart(a)

        a = self.backlog()
        a.stop(signal.SIGKILL)
        a.write("config.json", {"snapshot_path": "snap", "event_handlers": [QUICK]})
        a.start()
        a.wait_for_line("is no longer configured for 4 stored events")
        self.assertEqual(a.read("slow"), "1\n")

    def test_several_changed_handlers_lose_and_repeat_nothing(self):
        for handlers, quick in (([QUICK + " # edited", SLOW + " # edited"], [*"12345", "new"]),
                                ([SLOW + " # edited"], [*"12345"])):
            with self.subTest(handlers):
                a = self.backlog()
                a.stop(signal.SIGKILL)
                a.write("config.json", {"snapshot_path": "snap", "event_handlers": handlers})
                a.write("gate", "")
                a.start()
                send(a, "new")
                self.assertEqual(wait_for_lines(a, "slow", 6), [*"12345", "new"])
                self.assertEqual(wait_for_lines(a, "quick", len(quick)), quick)

    def test_a_handler_that_a_reload_edits_keeps_its_order(self):
        for restarts in (False, True):
            with self.subTest(restarts=restarts):
                a = self.backlog()
                a.write("config.json", {"snapshot_path": "snap", "event_handlers": [
                    "user=echo $SERF_USER_EVENT >> slow # edited", "query=echo answer"]})
                a.signal(signal.SIGHUP)
                wait_until(lambda a=a: "answer" in a.ask("query", "-timeout=200ms", "q").stdout,
                           a.output)
                send(a, "6")
                wait_until(lambda a=a: b"# edited" in (a.folder / JOURNAL).read_bytes(), a.output)
                if restarts:
                    a.stop(signal.SIGKILL)
                    a.start()
                a.write("gate", "")
                self.assertEqual(wait_for_lines(a, "slow", 6), [*"123456"])

    def test_a_journal_that_others_can_write_runs_only_configured_commands(self):
        a = self.backlog()
        a.stop(signal.SIGKILL)
        (a.folder / JOURNAL).chmod(0o666)
        a.write("config.json", {"snapshot_path": "snap", "event_handlers": ["user=true # new"]})
        a.start()
        a.wait_for_line("is no longer configured for 4 stored events")
        self.assertEqual(a.read("slow"), "1\n")

    def test_the_released_format_runs_with_member_and_service_events(self):
        record = "echo $SERF_EVENT $SERF_USER_EVENT $SERF_USER_LTIME $SERF_SERVICE_TAGS_1; cat"
        files = {JOURNAL: (TESTS / "released/handlers.1").read_bytes(),
                 "record": f"exec >> ran; {record}"}
        with Agent("a", "-snapshot=snap", "-event-handler=user,member-failed,service=sh record",
                   files=files) as a:
            self.assertEqual(wait_for_lines(a, "ran", 6), [
                "user deploy 8", "v2", "member-failed", "db\t10.0.0.2\tdb\trole=db",
                "service blue", "web\tdb\t10.0.0.2\t80\tfailing\tpassing"])
            self.assertIn("was interrupted during 'user:deploy'", a.output())

    def test_the_released_list_of_instances_is_read(self):
        files = {"snap.instances": (TESTS / "released/instances.1").read_bytes()}
        with Agent("a", "-snapshot=snap", "-event-handler=service=cat >>ran", files=files) as a:
            self.assertEqual(wait_for_lines(a, "ran", 1),
                             ["web\told\t127.0.0.1\t80\tremoved\tpassing"])

    def test_an_unknown_file_is_refused_and_kept(self):
        for content, reason in (("gossipod handlers 2\n", "needs a newer agent"),
                                ("{}", "not a handler journal")):
            with Agent("a", "-snapshot=snap", files={JOURNAL: content}, ready=False) as a:
                self.assertEqual(a.wait(), 1)
                self.assertRegex(a.output(), f"{JOURNAL}.*{reason}")
                self.assertEqual(a.read(JOURNAL), content)

    def test_if_nothing_can_be_stored_a_stop_runs_the_queue(self):
        with with_scripts(SLOW, snapshot_path="snap", script_stop_timeout="1h") as a:
            (a.folder / f"{JOURNAL}.gossipod-new").mkdir()
            (a.folder / JOURNAL).unlink()
            send(a, *"123")
            a.wait_for_line("Cannot store events")
            a.signal(signal.SIGTERM)
            a.wait_for_line("requesting serf shutdown")
            a.write("gate", "")
            self.assertEqual(a.wait(), 0)
            self.assertEqual(a.read("slow").split(), [*"123"])
