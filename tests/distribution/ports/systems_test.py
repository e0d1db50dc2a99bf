#!/usr/bin/env python3
"""CMake's messages on unsupported and partly supported systems."""

import re
import subprocess
import sys
import unittest

from support.paths import ROOT

CMAKE = sys.argv.pop(1)


def configured(system, *options):
    done = subprocess.run(
        [CMAKE, f"-DCMAKE_SYSTEM_NAME={system}", "-DPROJECT_IS_TOP_LEVEL=ON", *options,
         "-P", ROOT / "cmake" / "systems.cmake"],
        capture_output=True, text=True, check=False, timeout=60)
    return done.returncode, re.sub(r"\s+", " ", done.stderr)


class Systems(unittest.TestCase):
    def test_windows_is_unsupported(self):
        status, output = configured("Windows")
        self.assertNotEqual(0, status)
        self.assertIn("does not run on Windows", output)

    def test_the_command_is_for_linux(self):
        for system in ("Darwin", "FreeBSD"):
            status, output = configured(system, "-DGOSSIPOD_COMMAND=ON")
            self.assertNotEqual(0, status)
            self.assertIn("-DGOSSIPOD_COMMAND=OFF", output)

    def test_other_systems_build_only_the_library_by_default(self):
        for system in ("Darwin", "FreeBSD", "Linux"):
            self.assertEqual((0, ""), configured(system))
        self.assertEqual((0, ""), configured("Linux", "-DGOSSIPOD_COMMAND=ON"))


if __name__ == "__main__":
    unittest.main()
