"""command_builds_test.py FOLDER CMAKE [OPTION ...]: builds and runs the command without each of
its optional parts."""

import os
import sys
import unittest
from pathlib import Path

from builds_test import QUICK, ROOT, run


class CommandBuilds(unittest.TestCase):
    def build_without(self, part):
        parent, cmake, *options = sys.argv[1:]
        folder = Path(parent) / f"command_without_{part.lower()}"
        run(cmake, "--preset", "release", "-B", folder, f"-DGOSSIPOD_{part}=OFF", *QUICK, *options,
            cwd=ROOT)
        run(cmake, "--build", folder, "--target", "gossipod_command", "--parallel",
            os.environ.get("JOBS", os.cpu_count()))
        return folder / "bin/gossipod"

    def test_run_works_without_asio(self):
        output = run(self.build_without("ASIO"), "run", "--bind=127.0.0.1:0", "--service=web:80",
                     "--", "echo", "served")
        self.assertEqual(output, "served\n")

    def test_the_agent_reports_to_systemd_without_http_and_dns(self):
        output = run(sys.executable, "-B", ROOT / "tests/integration/agent/service_test.py", "Unit",
                     env={"GOSSIPOD_COMMAND": str(self.build_without("OUTLETS"))})
        self.assertRegex(output, r"(?m)^ok .*Unit")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
