"""Runs the commands of docs/transports.md, in a network namespace because their ports are fixed."""

import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from support import sandbox
from support.agents import OURS, READY
from support.code_blocks import code_block
from support.waiting import PATIENCE, wait_until
from transport_fixture import udp_sockets


class Manual(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.shell = {"shell": True, "cwd": self.folder,
                      "env": {"PATH": f"{Path(OURS).parent}:{os.environ['PATH']}"}}

    def output_of(self, command):
        done = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE,
                              check=False, **self.shell)
        self.assertEqual(done.returncode, 0, done)
        return re.sub(r"(?m) +$", "", done.stdout)  # `members` pads its last column

    def start_agent(self, command):
        agent = self.enterContext(subprocess.Popen(f"exec {command}", **self.shell))
        self.addCleanup(agent.kill)
        log = self.folder / command.rpartition(">")[2].strip()
        wait_until(lambda: log.exists() and READY in log.read_text(), log.read_text)
        self.assertEqual(udp_sockets(agent.pid), [])

    def run_step(self, command, shown):
        if command.endswith("&"):
            self.start_agent(command[:-1])
        else:
            wait_until(lambda: self.output_of(command) == shown, lambda: self.output_of(command))

    def test_three_members_over_tls(self):
        steps = re.findall(r"(?m)^\$ (.*(?:\n .*)*)\n((?:[^$].*\n)*)",
                           code_block("transports-quick-start"))
        self.assertTrue(steps[-1][1], "the commands must end with a result")
        for command, shown in steps:
            self.run_step(command, shown)
        self.assertNotIn("CA:TRUE", self.output_of("openssl x509 -in member.pem -text"))


if __name__ == "__main__":
    sandbox.enter()
    unittest.main()
