#!/usr/bin/env python3
"""Release checks: tools/release.sh --dry-run and tools/version.py, in a clone.

Also checks the bill of materials and Debian's build dependencies.
"""

import email.utils
import json
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from support.paths import ROOT


def run(*command, cwd):
    return subprocess.run([str(word) for word in command], cwd=cwd, capture_output=True, text=True,
                          check=False, timeout=120)


class Release(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.clone = Path(folder.name) / "clone"
        cls.changes = cls.clone / "CHANGELOG.md"
        cls.must("git", "clone", "-q", "--no-tags", ROOT, cls.clone, cwd=folder.name)
        cls.must("git", "config", "user.name", "somebody")
        cls.must("git", "config", "user.email", "somebody@example.org")
        # Use the working tree's tools and texts, including uncommitted changes.
        changed = cls.must("git", "diff", "--name-only", "HEAD", cwd=ROOT)
        added = cls.must("git", "ls-files", "--others", "--exclude-standard", cwd=ROOT)
        for name in [*changed.splitlines(), *added.splitlines()]:
            (cls.clone / name).unlink(missing_ok=True)
            if (ROOT / name).is_file():
                (cls.clone / name).parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(ROOT / name, cls.clone / name)
        # A changelog without unreleased changes.
        text = cls.changes.read_text()
        cls.changes.write_text(re.sub(r"(?ms)^## Unreleased\n.*?(?=^## )", "", text))
        cls.version = cls.must("tools/version.py")
        cls.commit()
        cls.start = cls.must("git", "rev-parse", "HEAD")

    def setUp(self):
        self.must("git", "reset", "-q", "--hard", self.start)

    @classmethod
    def must(cls, *command, cwd=None):
        done = run(*command, cwd=cwd or cls.clone)
        if done.returncode != 0:
            raise AssertionError(f"{command}:\n{done.stdout}{done.stderr}")
        return done.stdout.strip()

    @classmethod
    def commit(cls):
        cls.must("git", "add", "--all")
        cls.must("git", "commit", "-q", "--allow-empty", "--message", "a change")

    def dry_run(self):
        return run("tools/release.sh", "--dry-run", cwd=self.clone)

    def refused(self, *reasons):
        done = self.dry_run()
        self.assertEqual(1, done.returncode, done.stdout)
        for reason in reasons:
            self.assertIn(reason, done.stderr)

    def add_changes(self):
        section = "## Unreleased\n\n### Fixed\n\n* A fault.\n\n## "
        self.changes.write_text(self.changes.read_text().replace("## ", section, 1))

    def test_a_dry_run_changes_nothing(self):
        before = sorted(self.clone.iterdir())
        done = self.dry_run()
        self.assertEqual(0, done.returncode, done.stderr)
        self.assertIn(f"ready to be released as {self.version}", done.stdout)
        self.assertEqual("", self.must("git", "status", "--porcelain", "--ignored"))
        self.assertEqual("", self.must("git", "tag"))
        self.assertEqual(before, sorted(self.clone.iterdir()))

    def test_all_problems_are_reported_together(self):
        self.must("git", "tag", f"v{self.version}")
        self.addCleanup(self.must, "git", "tag", "--delete", f"v{self.version}")
        self.add_changes()
        self.refused("CHANGELOG.md", "--set VERSION", "commit or discard")
        self.must("git", "checkout", "-q", ".")
        self.refused("is already released")

    def test_all_files_must_have_the_same_version(self):
        for name in ("CHANGELOG.md", "debian/changelog", "packaging/man/gossipod.1",
                     "packaging/vcpkg/gossipod/vcpkg.json"):
            with self.subTest(name):
                path = self.clone / name
                text = path.read_text()
                self.assertIn(self.version, text)
                path.write_text(text.replace(self.version, "77.7.7", 1))
                self.refused(f"{name} says 77.7.7, not {self.version}")
                path.write_text(text)

    def test_the_next_version_is_prepared_by_one_command(self):
        self.add_changes()
        major = int(self.version.split(".")[0]) + 1
        next_version = f"{major}.0.0"
        self.assertEqual(next_version, self.must("tools/version.py", "--set", next_version))
        self.commit()
        self.assertEqual(0, self.dry_run().returncode)
        self.assertRegex(
            self.changes.read_text(),
            rf"## Unreleased\n\n## {next_version} - [-\d]+\n\n### Fixed\n\n\* A fault")
        header = (self.clone / "include/gossipod/version.h").read_text()
        self.assertIn(f"GOSSIPOD_VERSION_MAJOR {major}\n", header)
        control = (self.clone / "debian/control").read_text()
        self.assertEqual({str(major)}, set(re.findall(r"libgossipod([\d.]+)", control)))
        self.assertTrue((self.clone / f"debian/libgossipod{major}.install").is_file())

    def test_two_releases_of_one_day_have_increasing_dates(self):
        major = int(self.version.split(".")[0])
        for step in (1, 2):
            self.add_changes()
            self.must("tools/version.py", "--set", f"{major + step}.0.0")
        text = (self.clone / "debian/changelog").read_text()
        newest, previous = map(email.utils.parsedate_to_datetime,
                               re.findall(r"(?m)^ -- .*>  (.*)$", text)[:2])
        self.assertGreater(newest, previous)

    def test_invalid_next_versions_are_rejected(self):
        self.add_changes()
        before = self.must("git", "diff")
        for word, reason in ((self.version, "need a version newer"), ("0.2", "use a form like"),
                             ("v9.0.0", "use a form like")):
            done = run("tools/version.py", "--set", word, cwd=self.clone)
            self.assertEqual(1, done.returncode)
            self.assertIn(reason, done.stderr)
        self.assertEqual(before, self.must("git", "diff"))


class Lists(unittest.TestCase):
    def needed(self):
        listed = subprocess.run([ROOT / "tools/deps.sh", "--list", "build"], capture_output=True,
                                text=True, check=True)
        return set(listed.stdout.split())

    def test_each_part_has_a_version_and_a_licence(self):
        done = run(sys.executable, "-B", "tools/parts_list.py", cwd=ROOT)
        self.assertEqual(0, done.returncode, done.stderr)
        parts = json.loads(done.stdout)["components"]
        self.assertEqual({each for each in self.needed() if each.endswith("-dev")},
                         {part["name"] for part in parts})
        licences = {part["name"]: part["licenses"][0]["license"]["id"] for part in parts}
        self.assertEqual("Apache-2.0", licences["libssl-dev"])
        self.assertEqual("MIT", licences["libc-ares-dev"])
        self.assertTrue(all(part["version"] for part in parts))

    def test_debian_build_dependencies_match_deps_sh(self):
        control = (ROOT / "debian/control").read_text(encoding="utf-8")
        field = re.search(r"^Build-Depends:(.*(?:\n .*)*)", control, re.M).group(1)
        names = {each.split()[0] for each in field.split(",") if each.strip()}
        needed = {re.sub(r"^libboost[\d.]+", "libboost", name) for name in self.needed()}
        # Debian's build-essential implies binutils.
        self.assertEqual(needed - {"binutils"}, names - {"debhelper-compat"})


if __name__ == "__main__":
    if subprocess.run(["git", "rev-parse", "--git-dir"], cwd=ROOT, capture_output=True,
                      check=False).returncode != 0:
        print("this test must run in a git clone")
        sys.exit(77)
    unittest.main(verbosity=2)
