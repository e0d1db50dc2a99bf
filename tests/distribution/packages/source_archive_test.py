#!/usr/bin/env python3
"""The source archive is reproducible and contains everything that a build needs."""

import subprocess
import sys
import tarfile
import tempfile
import unittest
from pathlib import Path

from support.paths import ROOT


def run(*command, cwd):
    done = subprocess.run([str(word) for word in command], cwd=cwd, capture_output=True, text=True,
                          check=False, timeout=120)
    if done.returncode != 0:
        raise AssertionError(f"{command} gave {done.returncode}:\n{done.stdout}{done.stderr}")
    return done.stdout.strip()


class SourceArchive(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def archive(self, name, *settings):
        """Creates the archive from a new clone with these git settings."""
        clone = self.folder / name
        run("git", "clone", "-q", ROOT, clone, cwd=self.folder)
        for setting in settings:
            run("git", "config", *setting.split("="), cwd=clone)
        # Use the working tree's script, including uncommitted changes.
        tool = clone / "tools" / "source_archive.sh"
        tool.write_bytes((ROOT / "tools" / "source_archive.sh").read_bytes())
        return Path(run("bash", tool, "HEAD", self.folder / f"{name}.made", cwd=clone))

    def test_is_the_same_from_every_clone(self):
        first = self.archive("first")
        second = self.archive("second", "tar.umask=0077", "core.autocrlf=true", "core.eol=crlf")
        self.assertEqual(first.name, second.name)
        self.assertEqual(first.read_bytes(), second.read_bytes())

        with tarfile.open(first) as archive:
            names = archive.getnames()
        top = first.name.removesuffix(".tar.gz")
        self.assertEqual({top}, {name.split("/")[0] for name in names})
        for wanted in ("CMakeLists.txt", "LICENSE", "include/gossipod/gossipod.h", "Makefile"):
            self.assertIn(f"{top}/{wanted}", names)
        self.assertEqual([], [name for name in names if "/.git" in name or "/.ci" in name])


if __name__ == "__main__":
    if subprocess.run(["git", "rev-parse", "--git-dir"], cwd=ROOT, capture_output=True,
                      check=False).returncode != 0:
        print("this test must run in a git clone")
        sys.exit(77)
    unittest.main(verbosity=2)
