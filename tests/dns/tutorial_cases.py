"""Runs the tutorial in docs/services.md from the page's text."""

import os
import re
import subprocess
import time

from agents import OURS, PATIENCE, TESTS, wait_until
from hosts import HostsCase


def tutorial():
    manual = (TESTS.parent / "docs/services.md").read_text()
    return re.search(r"^## Tutorial.*?(?=^## |\Z)", manual, re.M | re.S)[0]


class Tutorial(HostsCase):
    def test_three_hosts_and_a_load_balancer(self):
        text = tutorial()
        hosts = self.hosts(3)
        (self.folder / "gossipod").symlink_to(OURS)
        for name, content in re.findall(r"Save this as `(.*?)`.*?^```\w+\n(.*?)^```", text,
                                        re.M | re.S):
            for host in hosts:
                (host.folder / name).write_text(content)
        steps = re.findall(r"^\$ (.*?) +# on (each host|web-\d)\n((?:[^$`].*\n)*)", text, re.M)
        self.assertEqual(text.count("\n$ "), len(steps))
        self.assertTrue(steps[-1][2], "the tutorial must end with a result")
        for command, where, output in steps:
            for host in hosts:
                if where in ("each host", host.name):
                    self.run_step(host, command, output)

    def run_step(self, host, command, output):
        """A command whose output is shown is repeated until it prints that."""
        shell = [*host.prefix, "env", f"--chdir={host.folder}",
                 f"PATH={self.folder}:{os.defpath}:/usr/sbin", "no_proxy=*", "sh", "-c"]
        if command.endswith("&"):
            self.launch(*shell, f"exec {command[:-1]}")
            return
        runs = []

        def succeeds():
            runs.append(subprocess.run([*shell, command], capture_output=True, text=True,
                                       timeout=PATIENCE, check=False))
            return not output or runs[-1].stdout == output or time.sleep(0.2)
        wait_until(succeeds, lambda: f"{output!r} from {runs[-1]}\n" + "".join(
            file.read_text()[-2000:] for file in host.folder.glob("*.log")))
        self.assertEqual(0, runs[-1].returncode, runs[-1])
