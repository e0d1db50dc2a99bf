#!/usr/bin/env python3
"""tools/lint.py: detection of new files, and its errors. The linters themselves are not run,
because two of them have to be downloaded."""

import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import lint

ROOT = Path(__file__).resolve().parent.parent.parent
HALVES = ["".join(f"int {half}{number};\n" for number in range(50)) for half in "ab"]


class NewFiles(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.root = Path(scratch.name)

    def write(self, name, text):
        file = self.root / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, encoding="utf-8")

    def git(self, *words, cwd=None):
        who = ["-c", "user.name=a", "-c", "user.email=a@example.org"]
        return subprocess.run(["git", *who, *words], cwd=cwd or self.root, capture_output=True,
                              text=True, check=True).stdout.strip()

    def commit(self):
        self.git("add", "-A")
        self.git("commit", "-q", "-m", "x")
        return self.git("rev-parse", "HEAD")

    def released(self):
        self.git("init", "-q")
        self.write(lint.MOVED, "# none\n")
        self.write("src/first.cc", HALVES[0])
        self.write("src/second.cc", HALVES[1])
        return self.commit()

    def test_are_those_without_a_predecessor(self):
        release = self.released()
        self.write("src/new.cc", "void f();\n")
        self.write("src/first.cc", HALVES[0] + "int more;\n")
        self.git("mv", "src/second.cc", "src/renamed.cc")
        self.commit()
        self.assertEqual(["src/new.cc"], lint.new_files(self.root, release))

    def test_are_not_those_joined_from_old_halves(self):
        release = self.released()
        self.git("rm", "-q", "src/first.cc", "src/second.cc")
        self.write("src/whole.cc", "".join(HALVES))
        self.commit()
        self.assertEqual([], lint.new_files(self.root, release))

    def test_are_not_those_listed_as_moved_out_of_an_old_file(self) -> None:
        release = self.released()
        self.write("src/new.cc", "void f();\n")
        self.write("src/part.cc", "int b0;\n")
        self.git("mv", "src/second.cc", "src/renamed.cc")
        self.commit()
        for old in ("src/second.cc", "src/renamed.cc"):
            self.write(lint.MOVED, f"src/part.cc {old}\n")
            self.assertEqual(["src/new.cc"], lint.new_files(self.root, release))
        for wrong in ("src/part.cc", "src/part.cc src/new.cc", "src/part.cc src/gone.cc",
                      "src/gone.cc src/first.cc"):
            self.write(lint.MOVED, wrong)
            with self.assertRaisesRegex(lint.SetupError, "moved_code.txt:1: "):
                lint.new_files(self.root, release)

    def test_need_the_release(self):
        release = self.released()
        self.write("src/new.cc", "void f();\n")
        self.commit()
        clone = self.root / "clone"
        self.git("clone", "-q", "--depth", "1", f"file://{self.root}", str(clone))
        with self.assertRaisesRegex(lint.SetupError, "git fetch --unshallow"):
            lint.new_files(clone, release)
        self.git("fetch", "-q", "--unshallow", cwd=clone)
        self.assertEqual(["src/new.cc"], lint.new_files(clone, release))

    def test_need_a_repository(self):
        with self.assertRaisesRegex(lint.SetupError, "must run in a clone"):
            lint.new_files(self.root)

    def test_are_checked_again_when_an_included_header_changes(self):
        self.write("src/a/one.cc", '#include "a/one.h"\n#include <vector>\n')
        self.write("src/a/one.h", "#include <gossipod/two.h>\n")
        self.write("include/gossipod/two.h", "")
        self.write("src/a/other.h", "")
        headers = ["src/a/one.h", "src/a/other.h", "include/gossipod/two.h"]
        self.assertEqual(["include/gossipod/two.h", "src/a/one.cc", "src/a/one.h"],
                         lint.with_headers(self.root, "src/a/one.cc", headers))

    def test_headers_are_checked_with_a_source_that_includes_them(self):
        self.write("src/a/one.cc", '#include "a/one.h"\n#include "same.h"\n')
        names = ["src/a/one.cc", "src/a/one.h", "src/a/other.h", "src/a/same.h", "src/b/same.h"]
        self.assertEqual({"src/a/one.h"}, lint.included(self.root, names))


class JoinedFiles(unittest.TestCase):
    GROUP = ["a/one.cc", "b/two.cc", "b/lone.h"]

    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.root = Path(scratch.name)
        for name, text in {"a/one.cc": '#include "same.h"\n#include "far.h"\nint one;\n',
                           "b/two.cc": '#include "same.h"\nint two;\n',
                           "a/same.h": "", "b/same.h": "", "b/lone.h": ""}.items():
            (self.root / name).parent.mkdir(exist_ok=True)
            (self.root / name).write_text(text, encoding="utf-8")
        self.file = self.root / "joined.cc"
        lint.join(self.root, self.GROUP, self.file)

    def suspects(self, report):
        return lint.suspects(self.root, self.GROUP, self.file, report)

    def finding(self, line, check="modernize-use-auto"):
        number = self.file.read_text("utf-8").split("\n").index(line) + 1
        return f"{self.file}:{number}:5: error: text [{check}]\n{line}\n"

    def test_include_the_headers_beside_each_source(self):
        self.assertEqual([f"{self.root}/a/same.h", "far.h", f"{self.root}/b/same.h",
                          f"{self.root}/b/lone.h"], lint.includes(self.root, "joined.cc"))

    def test_findings_are_traced_to_their_files(self):
        self.assertEqual(["a/one.cc"], self.suspects(self.finding("int one;")))
        self.assertEqual(["b/two.cc"], self.suspects(self.finding("int two;")))
        self.assertEqual(["b/same.h"], self.suspects(f"{self.root}/b/same.h:1:1: error: text\n"))

    def test_an_incomplete_report_makes_every_file_suspect(self):
        for report in (self.finding("int one;", "clang-diagnostic-error"), "Stack dump:\n"):
            self.assertEqual(self.GROUP, self.suspects(report))


class JavaScript(unittest.TestCase):
    def test_needs_tsc_only_for_javascript_files(self):
        with mock.patch.dict("os.environ", PATH=""):
            self.assertTrue(lint.tsc(ROOT, []))
            with self.assertRaisesRegex(lint.SetupError, "tsc is not installed"):
                lint.tsc(ROOT, ["app.js"])


if __name__ == "__main__":
    unittest.main()
