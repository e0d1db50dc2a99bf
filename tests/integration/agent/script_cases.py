"""Event scripts."""

import json
import os
import signal
import unittest
from pathlib import Path

from support.agents import Agent
from support.pid_namespace import REAPED_ORPHAN, as_init
from support.waiting import wait_until

# Waits for the file "gate", or until the agent's folder is removed.
GATE = "while [ ! -e gate ] && [ -e output ]; do sleep 0.05; done"


def with_scripts(*handlers, **config):
    return Agent("a", config={"event_handlers": handlers, **config}, env={"INHERITED": "yes"})


def send(agent, *names):
    for name in names:
        agent.ask("event", "-coalesce=false", name)


def written(agent, file):
    return wait_until(lambda: agent.read(file), lambda: f"{file}:\n{agent.output()}")


def has_ended(pid):
    try:
        return ") Z " in Path(f"/proc/{int(pid)}/stat").read_text()
    except OSError:
        return True


class Scripts(unittest.TestCase):
    def test_variables_and_input(self):
        script = "cat > $SERF_EVENT.in; env > env; mv env $SERF_EVENT"
        with with_scripts(script, tags={"role": "w\tb", "bad-tág": "x"}) as a:
            a.ask("event", "deploy", "v1")
            a.ask("query", "-timeout=1s", "load", "now\n")
            for kind, given, own in (
                    ("member-join", "a\t127.0.0.1\tw\\tb\tbad-tág=x,role=w\\tb\n", []),
                    ("user", "v1\n", ["SERF_USER_EVENT=deploy", "SERF_USER_LTIME=1"]),
                    ("query", "now\n", ["SERF_QUERY_NAME=load", "SERF_QUERY_LTIME=1"])):
                self.assertCountEqual(
                    [line for line in written(a, kind).split("\n")
                     if line.startswith(("SERF_", "INHERITED"))],
                    [f"SERF_EVENT={kind}", "SERF_SELF_NAME=a", "SERF_SELF_ROLE=w\tb", *own,
                     "SERF_TAG_ROLE=w\tb", "SERF_TAG_BAD_T_G=x", "INHERITED=yes"])
                self.assertEqual(a.read(f"{kind}.in"), given)

    def test_inherited_signal_settings_do_not_affect_scripts(self):
        with Agent("a", "-event-handler", "kill -USR2 $$",
                   prefix=["env", "--ignore-signal", "--block-signal"]) as a:
            a.wait_for_line(f"Error invoking script .*: signal {signal.SIGUSR2:d}$")
            self.assertEqual(a.stop(), 0)

    def test_as_pid_1_it_reaps_orphans_and_keeps_exit_statuses(self):
        handlers = [f"user:work={REAPED_ORPHAN}; exit $((PPID + 2))",
                    "user:stop=kill -HUP 1; kill 1"]
        with Agent("a", config={"event_handlers": handlers}, prefix=as_init(self)) as a:
            send(a, *["work"] * 3)
            a.wait_for_line("Error invoking script .*: exit status 3$", 3)
            send(a, "stop")
            self.assertEqual(a.wait(), 0)
            self.assertIn("Reloading configuration", a.output())

    def test_only_success_with_output_is_a_response(self):
        with with_scripts("query=echo no; exit 3", "query=true", "query=cat; echo b >&2") as a:
            def responses():
                asked = a.ask("query", "-format=json", "-timeout=1s", "q", "a")
                return json.loads(asked.stdout)["Responses"]
            self.assertEqual(wait_until(responses, "a response")["a"].strip(), "a\nb")
            a.wait_for_line(r"\[WARN\] agent: Event 'query' script output: no$")
            a.wait_for_line(r"\[ERR\] agent: Error invoking script 'echo no.*': exit status 3$")

    def test_a_slow_script_delays_no_other_and_finishes_at_a_stop(self):
        with with_scripts(f"user={GATE}; echo $SERF_USER_EVENT >> slow", "user:3=echo > quick",
                          script_stop_timeout="1h") as a:
            send(a, "1", "2", "3")
            written(a, "quick")
            a.wait_for_line("slow, execution exceeding 1s")
            a.signal(signal.SIGTERM)
            a.wait_for_line("requesting serf shutdown")
            a.write("gate", "")
            self.assertEqual(a.wait(), 0)
            self.assertEqual(a.read("slow"), "1\n2\n3\n")

    def test_an_event_that_is_being_coalesced_runs_at_a_stop(self):
        with with_scripts("user=cat >> seen", script_stop_timeout="1h") as a:
            a.ask("event", "-coalesce", "deploy", "v1")
            self.assertEqual(a.stop(), 0)
            self.assertEqual(a.read("seen"), "v1\n")

    def test_shutdown_kills_scripts_after_the_timeout(self):
        with with_scripts(f"user=echo $$ > pid; {GATE}", script_stop_timeout="1ms") as a:
            a.stop()
            a.env.update(HOME="", XDG_STATE_HOME="", STATE_DIRECTORY="")  # nothing is stored
            a.start()
            send(a, "1", "2")
            pid = written(a, "pid")
            self.assertEqual(a.stop(), 0)
            self.assertIn("killed with 2 events unfinished", a.output())
            wait_until(lambda: has_ended(pid), "the script's end")

    def test_a_later_signal_exits_immediately(self):
        with with_scripts(f"user={GATE}", script_stop_timeout="1h") as a:
            send(a, "1")
            wait_until(lambda: a.signal(signal.SIGINT) or a.process.poll() is not None, "its end")
            self.assertEqual(a.wait(), 1)

    def test_the_timeout_kills_the_process_group(self):
        with with_scripts(f"user=trap '' TERM; ({GATE}) & echo $! > pid; wait",
                          script_timeout="1s") as a:
            runs = 0
            while not a.read("pid"):  # on a loaded machine the limit may come before the trap
                send(a, "1")
                a.wait_for_line("Error invoking script .*time limit", runs := runs + 1)
            wait_until(lambda: has_ended(a.read("pid")), "the end of the script's child")

    def test_a_daemon_outlives_its_script_and_inherits_no_sockets(self):
        with with_scripts(f"user=({GATE}; echo late; echo > lived) & echo $! > pid",
                          log_level="debug") as a:
            send(a, "1")
            a.wait_for_line("Event 'user' script output")
            wait_until(lambda: set(os.listdir(f"/proc/{int(a.read('pid'))}/fd")) == set("012"),
                       "no descriptors but the standard ones")
            a.write("gate", "")
            written(a, "lived")

    def test_long_output_is_truncated_to_its_tail(self):
        with with_scripts("user=seq 200000", log_level="debug") as a:
            send(a, "1")
            a.wait_for_line("truncated to 8192 bytes")
            a.wait_for_line("script output: .*200000$")

    def test_a_response_is_whole_or_an_error(self):
        with (with_scripts("query=head -c $(cat) /dev/zero | tr '\\0' x") as a,
              Agent("b", "-join", a.address) as b):
            def ask(size):
                done = b.ask("query", "-format=json", "-timeout=1s", "q", str(size), check=False)
                return json.loads(done.stdout)["Responses"], done.returncode, done.stderr
            self.assertEqual(len(wait_until(lambda: ask(2**20)[0], "a response")["a"]), 2**20)
            for size in (2**20 + 1, 2**21):
                def refusal(size=size):
                    responses, code, error = ask(size)
                    self.assertEqual(responses, {})
                    return code == 1 and error.startswith("The response of a was too large")
                wait_until(refusal, "the client names the member")
            a.wait_for_line(r"Failed to respond to query.* limit of 1048576 bytes")

    def test_a_full_queue_drops_events_and_logs_it(self):
        # Each run counts 8 KiB, so the queue holds 8,192.
        with with_scripts(",".join(["user"] * 8200) + f"={GATE}", user_event_size_limit=9000) as a:
            a.ask("event", "-coalesce=false", "1", "x" * (8192 - 512 - 1))
            a.wait_for_line("is 64 MiB of events behind")
            a.write("gate", "")
            a.wait_for_line("missed 8 events")
