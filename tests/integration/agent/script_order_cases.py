"""The order in which event handlers run."""

import signal
import unittest

from script_cases import GATE, send, with_scripts, written
from support.agents import Agent
from support.waiting import wait_until


def wait_for_lines(agent, file, count):
    wait_until(lambda: agent.read(file).count("\n") >= count,
               lambda: f"{count} lines in {agent.read(file)!r}:\n{agent.output()}")
    return agent.read(file).splitlines()


def record(word):
    return f"echo {word} $SERF_USER_EVENT >> order"


class ScriptOrder(unittest.TestCase):
    def test_a_leave_does_not_overtake_a_slow_join(self):
        with with_scripts(f"member-join=grep -q ^b || exit 0; {GATE}; {record('add')}",
                          f"member-leave,member-failed={record('drop')}",
                          "member-join=grep ^b > same_event", "user=echo > other_kind") as a:
            with Agent("b", "-join", a.address) as b:
                written(a, "same_event")
                b.stop()
            a.wait_for_line("Received event: member-leave")
            send(a, "1")
            written(a, "other_kind")
            a.write("gate", "")
            self.assertEqual(wait_for_lines(a, "order", 2), ["add", "drop"])

    def test_the_order_holds_across_a_reload_and_a_stop(self):
        with with_scripts(f"member-join=echo > began; {GATE}; {record('old')}",
                          script_stop_timeout="1h") as a:
            written(a, "began")
            a.write("config.json", {"event_handlers": [f"member-update={record('new')}"],
                                    "tags": {"v": "2"}, "script_stop_timeout": "1h"})
            a.signal(signal.SIGHUP)
            a.wait_for_line("Received event: member-update")
            a.signal(signal.SIGTERM)
            a.wait_for_line("requesting serf shutdown")
            a.write("gate", "")
            self.assertEqual(a.wait(), 0)
            self.assertEqual(a.read("order"), "old\nnew\n")

    def test_serialized_handlers_run_one_at_a_time_in_the_configured_order(self):
        with with_scripts(f"user=true; {GATE}; {record('first')}", f"user={record('second')}",
                          serialize_handlers=True, script_stop_timeout="1h") as a:
            send(a, "1", "2")
            a.signal(signal.SIGTERM)
            a.wait_for_line("requesting serf shutdown")
            a.write("gate", "")
            self.assertEqual(a.wait(), 0)
            self.assertEqual(a.read("order"), "first 1\nsecond 1\nfirst 2\nsecond 2\n")

    def test_a_reload_ends_the_serialization_of_queued_events(self):
        with with_scripts(f"user={GATE}", "user=echo > ran", serialize_handlers=True) as a:
            send(a, "1")
            a.wait_for_line("slow, execution exceeding 1s")
            self.assertEqual(a.read("ran"), "")
            a.write("config.json", {})
            a.signal(signal.SIGHUP)
            written(a, "ran")
            self.assertNotIn("needs a restart", a.output())

    def test_a_handler_that_hangs_or_leaves_a_daemon_does_not_block_the_rest(self):
        with with_scripts(f"user:1={GATE}", f"user:1=({GATE}) &", f"user={record('last')}",
                          serialize_handlers=True, script_timeout="1s") as a:
            send(a, "1")
            # On a loaded machine the limit may also hit the last handler.
            wait_until(lambda: a.read("order") or "order': killed" in a.output(), "the last one")
            a.wait_for_line("done': killed at its time limit")

    def test_a_departure_comes_before_the_reap(self):
        script = 'while read name rest; do echo "$SERF_EVENT" >> "$name"; done'
        with with_scripts(f"member-leave,member-failed,member-reap={script}", profile="local",
                          tombstone_timeout="1s", reconnect_timeout="1s") as a, \
                Agent("b", "-join", a.address) as b, Agent("c", "-join", a.address) as c:
            a.wait_for_status("c")
            b.stop()
            c.stop(signal.SIGKILL)
            self.assertEqual(wait_for_lines(a, "b", 2), ["member-leave", "member-reap"])
            self.assertEqual(wait_for_lines(a, "c", 2), ["member-failed", "member-reap"])
