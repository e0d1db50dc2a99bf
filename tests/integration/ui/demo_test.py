#!/usr/bin/env python3
"""Tests tools/demo_page.py in a network namespace."""

import json
import os
import signal
import subprocess
import sys
import tempfile
import unittest
from urllib.request import ProxyHandler, Request, build_opener

from support import sandbox
from support.agents import OURS, PATIENCE
from support.paths import ROOT
from support.waiting import wait_until


class Demo(unittest.TestCase):
    def start(self, seconds):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        self.demo = self.enterContext(subprocess.Popen(
            [sys.executable, ROOT / "tools/demo_page.py", OURS, f"--seconds={seconds}"],
            env={**os.environ, "TMPDIR": self.folder}, stdout=subprocess.PIPE, text=True,
            start_new_session=True))
        self.addCleanup(self.demo.terminate)
        self.url, self.token = (self.demo.stdout.readline().split()[1] for _ in range(2))

    def get(self, path):
        request = Request(self.url.removesuffix("ui/") + path,
                          headers={"Authorization": f"Bearer {self.token}"})
        with build_opener(ProxyHandler({})).open(request, timeout=PATIENCE) as answer:
            return answer.read()

    def assert_nothing_is_left(self):
        self.assertEqual(0, self.demo.wait(PATIENCE))
        self.assertRaises(ProcessLookupError, os.killpg, self.demo.pid, 0)
        self.assertEqual([], os.listdir(self.folder))

    def test_serves_twelve_members_until_ctrl_c(self):
        self.start(seconds=1000)
        self.assertIn(b"<title>gossipod", self.get("ui/"))
        wait_until(lambda: len(json.loads(self.get("v1/members"))["members"]) == 12, "12 members")
        self.assertEqual(1, len(json.loads(self.get("v1/keys"))["keys"]))  # needs the token
        os.killpg(self.demo.pid, signal.SIGINT)
        self.assert_nothing_is_left()

    def test_injects_faults_repeatedly_until_sigterm(self):
        self.start(seconds=0.2)
        for fault in ("killed", "paused", "leaves", "resumes", "restarts", "killed", "paused"):
            self.assertTrue(any(fault in line for line in self.demo.stdout), fault)
        self.demo.terminate()
        self.assert_nothing_is_left()


if __name__ == "__main__":
    os.environ["PATH"] += ":/usr/sbin"
    sandbox.enter()
    unittest.main()
