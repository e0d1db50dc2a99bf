"""The standard streams of event handlers."""

import json
import unittest

from script_cases import GATE, send, with_scripts, written
from support.agents import Agent
from support.waiting import wait_until

# Holds its input back until the shell that started it is gone.
LATE_FILTER = "exec > >(while kill -0 $$ 2>/dev/null; do sleep 0.01; done; exec tee -a log)"


def response(agent, timeout):
    asked = agent.ask("query", "-format=json", f"-timeout={timeout}", "q")
    return json.loads(asked.stdout)["Responses"].get(agent.name, "").strip()


class ScriptStreams(unittest.TestCase):
    def test_output_that_follows_the_exit_is_the_response(self):
        with Agent("a", "-event-handler", "query=exec bash script",
                   files={"script": f"{LATE_FILTER}\necho late"}) as a:
            self.assertEqual(response(a, "3s"), "late")

    def test_a_daemon_does_not_delay_the_response_beyond_a_short_query(self):
        with with_scripts(f"query=echo started; ({GATE}) &") as a:
            self.assertEqual(wait_until(lambda: response(a, "900ms"), "a response"), "started")

    def test_the_streams_are_pipes_that_can_be_opened_by_name(self):
        script = ('test -p /dev/stdin || exit 2; while read l </dev/stdin; do printf $l; done; '
                  "printf 3 >/dev/stdout; printf 4 >/dev/stderr; printf 5; exit 1")
        with with_scripts(f"user={script}") as a:
            a.ask("event", "-coalesce=false", "x", "1\n2")
            a.wait_for_line("Error invoking script")
            self.assertIn("script output: 12345\n", a.output())

    def test_a_stop_waits_for_late_output(self):
        with Agent("a", "-event-handler", "user=exec bash script", "-log-level=debug",
                   config={"script_stop_timeout": "1h"},
                   files={"script": f"echo > began\n{GATE}\n{LATE_FILTER}\necho late"}) as a:
            send(a, "1")
            written(a, "began")
            a.ask("leave")
            a.wait_for_line("requesting serf shutdown")
            a.write("gate", "")
            self.assertEqual(a.wait(), 0)
            self.assertIn("script output: late", a.output())
