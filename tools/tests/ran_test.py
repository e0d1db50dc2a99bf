"""ran_test.py CTEST SKIP_SAMPLE: tools/ran.py finds skips in the output of the real runners."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CTEST, SAMPLE = sys.argv.pop(1), sys.argv.pop(1)
TESTS = """
add_test(chaos_ours sh -c "exit 0")
add_test(chaos_mixed {command})
set_tests_properties(chaos_mixed PROPERTIES SKIP_RETURN_CODE 77 DISABLED {disabled}
  ENVIRONMENT GTEST_OUTPUT=xml:gtest/chaos_mixed.xml)
"""
PYTHON_SAMPLE = """
import unittest
from support import runner
class Sample(unittest.TestCase):
    def test_passes(self): pass
    def test_skips(self): self.skipTest("needs a larger machine")
"""


class SkippedTests(unittest.TestCase):
    def ran(self, *names, command=("true",), disabled="OFF", skips="fail"):
        with tempfile.TemporaryDirectory() as folder:
            words = " ".join(f"[==[{word}]==]" for word in command)
            Path(folder, "CTestTestfile.cmake").write_text(
                TESTS.format(command=words, disabled=disabled))
            report = Path(folder, "report.xml")
            subprocess.run([CTEST, "--test-dir", folder, "--output-junit", report,
                            "--test-output-size-passed", "10000"], capture_output=True, check=True)
            return subprocess.run([sys.executable, ROOT / "tools" / "ran.py", report, *names],
                                  env={**os.environ, "GOSSIPOD_SKIPS": skips},
                                  capture_output=True, text=True, check=False)

    def assert_reported(self, pattern, *command):
        done = self.ran(command=command)
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout, rf"\ASkipped:\n  chaos_mixed.*{pattern}.*\n\Z")

    def test_are_none_when_all_tests_ran(self):
        done = self.ran("chaos_ours", "chaos_mixed", command=(SAMPLE, "--gtest_filter=*Passes"))
        self.assertEqual((done.returncode, done.stderr), (0, ""))

    def test_fail_if_required_by_name(self):
        self.assert_reported("no IPv6", "sh", "-c", "echo no IPv6 && exit 77")

    def test_fail_when_they_are_disabled(self):
        self.assertEqual(self.ran(disabled="ON").returncode, 1)

    def test_fail_when_they_are_missing(self):
        done = self.ran("chaos_ours", "chaos_sandbox")
        self.assertEqual((done.returncode, done.stderr),
                         (1, "chaos_sandbox is required but did not run\n"))
        self.assertEqual(self.ran("chaos").returncode, 1)  # a partial name does not match

    def test_one_googletest_case_is_found(self):
        for colour in ("no", "yes"):
            self.assert_reported("Sample.Skips: needs a larger", SAMPLE, f"--gtest_color={colour}")

    def test_a_selection_of_no_case_is_found(self) -> None:
        self.assert_reported("no test case ran", SAMPLE, "--gtest_filter=Gone.*")
        self.assert_reported("Ran 0 tests", sys.executable, "-c",
                             "import unittest; unittest.main(exit=False)")

    def test_a_missing_googletest_report_is_an_error(self) -> None:
        done = self.ran(command=(SAMPLE, "--gtest_output="), skips="")
        self.assertEqual(done.returncode, 1)
        self.assertIn("chaos_mixed.xml", done.stderr)

    def test_one_python_case_is_found(self):
        for main, pattern in (("unittest.main(verbosity=2)", "test_skips.*needs a larger"),
                              ("unittest.main()", "skipped=1"),
                              ("runner.run([Sample], 1)", "test_skips.*needs a larger")):
            with self.subTest(main):
                self.assert_reported(pattern, sys.executable, "-Bc", PYTHON_SAMPLE + main)

    def test_truncated_output_cannot_hide_one(self):
        self.assert_reported("removed", "seq", "10000")

    def test_are_only_listed_outside_ci(self):
        done = self.ran(command=(SAMPLE,), skips="")
        self.assertEqual(done.returncode, 0)
        self.assertIn("Sample.Skips", done.stdout)


if __name__ == "__main__":
    unittest.main()
