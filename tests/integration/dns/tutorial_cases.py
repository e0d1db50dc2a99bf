"""Runs the agent's quick start and the manual's other tutorials from their text."""

import os
import re
import shutil
import subprocess
import time

from hosts import HostsCase
from support.agents import OURS, PATIENCE
from support.code_blocks import code_block
from support.waiting import wait_until


class Tutorial(HostsCase):
    def setUp(self):
        super().setUp()
        (self.folder / "gossipod").symlink_to(OURS)

    def test_the_quick_start(self):
        (host,) = self.hosts(1)
        agents = []
        for step in re.split(r"(?m)^\$ ", code_block("agent-quick-start"))[1:]:
            command, _, output = step.partition("\n")
            if agent := self.run_step(host, command, output):
                agents.append(agent)
        self.assertEqual([0, 0], [agent.wait(PATIENCE) for agent in agents])

    def test_a_generated_key_is_private_and_encrypts(self):
        (host,) = self.hosts(1)
        self.run_step(host, code_block("operating-keygen"), "")
        file = host.folder / "gossipod.key"
        self.assertEqual(0o600, file.stat().st_mode & 0o777)
        agent = self.agent("a", env={"GOSSIPOD_KEY": file.read_text()})
        self.assertIn("Encrypted: true", agent.output())

    def test_three_hosts_and_a_load_balancer(self):
        hosts = self.hosts(3)
        self.run_step(hosts[0], code_block("operating-keygen"), "")
        for host in hosts[1:]:
            shutil.copy(hosts[0].folder / "gossipod.key", host.folder)
        for host in hosts:
            (host.folder / "web.json").write_text(code_block("tutorial-agent"))
        (hosts[0].folder / "haproxy.cfg").write_text(code_block("tutorial-haproxy"))
        text = code_block("tutorial-start") + code_block("tutorial-drain")
        steps = re.findall(r"^\$ (.*?) +# on (each host|web-\d)\n((?:[^$].*\n)*)", text, re.M)
        self.assertEqual(text.count("$ "), len(steps))
        self.assertTrue(steps[-1][2], "the tutorial must end with a result")
        for command, where, output in steps:
            for host in hosts:
                if where in ("each host", host.name):
                    self.run_step(host, command, output)
        self.assertIn("Encrypted: true", (hosts[0].folder / "agent.log").read_text())

    def run_step(self, host, command, output):
        """Repeats a command until it prints the output shown. Returns a background process."""
        shell = [*host.prefix, "env", f"--chdir={host.folder}",
                 f"PATH={self.folder}:{os.defpath}:/usr/sbin", "no_proxy=*", "sh", "-c"]
        if command.endswith("&"):
            return self.launch(*shell, f"exec env {command[:-1]}")
        runs = []

        def succeeds():
            runs.append(subprocess.run([*shell, command], capture_output=True, text=True,
                                       timeout=PATIENCE, check=False))
            printed = re.sub(r"(?m) +$", "", runs[-1].stdout)  # `members` pads its last column
            return not output or printed == output or time.sleep(0.2)
        wait_until(succeeds, lambda: f"{output!r} from {runs[-1]}\n" + "".join(
            file.read_text()[-2000:] for file in host.folder.glob("*.log")))
        self.assertEqual(0, runs[-1].returncode, runs[-1])
