"""leave_test.py [PART OF A NAME]: tests commands that leave while their only peer is paused."""

import contextlib
import os
import signal
import sys
import unittest

from support.agents import OURS, Agent, free_address
from support.harness import Node, Process
from support.runner import run
from support.waiting import wait_until

REASON = "no member has acknowledged the leave"
KEEP_THE_PEER = ["--suspicious-timeout=1h", "--witness-timeout=0"]
SHORT = ["-broadcast-timeout=1s"]


class FailedLeave(unittest.TestCase):
    def setUp(self):
        self.peer = self.enterContext(Agent("peer"))

    def pause_peer(self):
        self.peer.wait_for_status("a")
        self.peer.signal(signal.SIGSTOP)
        os.waitpid(self.peer.process.pid, os.WUNTRACED)

    def start(self, kind, command, *words):
        words = [OURS, command, "--name=a", "--bind", free_address(), "--join", self.peer.address,
                 *KEEP_THE_PEER, *words]
        return self.enterContext(contextlib.closing(kind(words, "a")))

    def agent(self, *flags):
        return self.enterContext(
            Agent("a", "-join", self.peer.address, *KEEP_THE_PEER, *SHORT, *flags))

    def assert_agent_logs_the_reason(self, agent):
        self.assertEqual(agent.wait(), 0)
        self.assertEqual(agent.output().count("error leaving: " + REASON), 1, agent.output())

    def test_node(self):
        node = self.start(Node, "node", "--json", "--delegate-protocol=2:5:5")
        node.wait_kind("join", node="peer")
        self.pause_peer()
        node.signal(signal.SIGTERM)
        self.assertIn(REASON, node.wait_kind("left")["error"])
        self.assertEqual(node.exit_code(), 0)

    def test_run(self):
        service = self.start(Process, "run", "--json", "--delegate-protocol=2:5:5", "--", "cat")
        wait_until(lambda: '"node":"peer"' in service.stderr(), "the join")
        self.pause_peer()
        service.close_input()
        self.assertEqual(service.exit_code(), 0)
        self.assertIn(REASON, service.stderr())

    def test_a_signal_to_the_agent(self):
        agent = self.agent()
        self.pause_peer()
        agent.signal(signal.SIGTERM)
        self.assert_agent_logs_the_reason(agent)

    def test_the_leave_command(self):
        agent = self.agent()
        self.pause_peer()
        done = agent.ask("leave", check=False)
        self.assertIn(REASON, done.stderr)
        self.assertEqual(done.returncode, 1)
        self.assert_agent_logs_the_reason(agent)

    def test_an_event_that_still_waits_is_notified_of_the_leave(self):
        agent = self.agent("-broadcast-timeout=2s")
        self.pause_peer()
        agent.signal(signal.SIGTERM)
        done = agent.ask("event", "deploy", check=False)
        while done.returncode == 0:
            done = agent.ask("event", "deploy", check=False)
        self.assertIn("the agent has left the cluster", done.stderr)
        self.assertEqual(agent.wait(), 0)


if __name__ == "__main__":
    sys.exit(run([FailedLeave], 4, *sys.argv[1:]))
