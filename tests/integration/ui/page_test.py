#!/usr/bin/env python3
"""Tests the status page in Chromium, in a network namespace. Other arguments go to unittest."""

import argparse
import contextlib
import os
import sys
import unittest
from pathlib import Path

from agent_cases import WithAgents  # noqa: F401
from browser import Browser
from page_fixture import PageCase
from proxy_cases import WithProxy  # noqa: F401
from service_cases import WithServices  # noqa: F401
from stand_in_cases import WithStandIn  # noqa: F401
from state_cases import WithState  # noqa: F401
from support import sandbox
from support.paths import ROOT


class Files(unittest.TestCase):
    def test_are_small(self):
        files = (ROOT / "src/app/agent/ui").iterdir()
        self.assertLessEqual(sum(file.stat().st_size for file in files), 90 * 1024)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--screenshots", type=Path, default=ROOT / "build/dev/tests/integration/ui")
    parser.add_argument("--picture", type=Path, help="save the manual's image; needs pngquant")
    PageCase.options, rest = parser.parse_known_args()
    PageCase.options.screenshots.mkdir(parents=True, exist_ok=True)
    os.environ["PATH"] += ":/usr/sbin"
    sandbox.enter()
    os.umask(0o077)  # for the token files
    with contextlib.closing(Browser()) as PageCase.browser:
        unittest.main(argv=[sys.argv[0], *rest])
