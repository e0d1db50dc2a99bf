#!/usr/bin/env python3
"""Builds gossipod as a subproject, with the parent project's flags and compiler.

All files stay in --folder, so that ccache can reuse the objects in the next run.
"""

import argparse
import os
import shutil
import subprocess
import unittest
from pathlib import Path

from project_version import VERSION
from support.paths import ROOT

HERE = Path(__file__).resolve().parent
ARGS = argparse.Namespace()
# The library's source files.
SOURCES = ("CMakeLists.txt", "LICENSE", "README.md", "CHANGELOG.md", "cmake", "include", "src")


def run(*command):
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True,
                          check=False, timeout=800)
    if done.returncode != 0:
        raise AssertionError(f"{command} gave {done.returncode}:\n{done.stdout}{done.stderr}")
    return done.stdout


def build(project, folder, *options):
    shutil.rmtree(folder, ignore_errors=True)
    launcher = [f"-DCMAKE_CXX_COMPILER_LAUNCHER={ARGS.launcher}"] if ARGS.launcher else []
    run(ARGS.cmake, "-S", HERE / project, "-B", folder, "-G", "Ninja", *launcher, *options)
    run(ARGS.cmake, "--build", folder, "--parallel", os.environ.get("JOBS", str(os.cpu_count())))


def made(folder):
    """Returns the names of the libraries in a tree, excluding symlinks."""
    return sorted(path.name for path in folder.rglob("lib*")
                  if path.is_file() and not path.is_symlink()
                  and (path.suffix == ".a" or ".so" in path.suffixes))


class Embedding(unittest.TestCase):
    def setUp(self):
        self.folder = Path(ARGS.folder).resolve() / self._testMethodName.removeprefix("test_")
        self.folder.mkdir(parents=True, exist_ok=True)

    def repository(self):
        """Creates a repository from the working tree, including uncommitted changes."""
        folder = self.folder / "repository"
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        for name in SOURCES:
            copy = shutil.copytree if (ROOT / name).is_dir() else shutil.copy2
            copy(ROOT / name, folder / name)
        git = ["git", "-C", folder, "-c", "user.name=test", "-c", "user.email=test@example.org"]
        run(*git, "init", "-q", "-b", "main")
        run(*git, "add", "-A")
        run(*git, "commit", "-q", "-m", "All")
        return folder.as_uri()

    def test_fetched_and_installed(self):
        """FetchContent, static. Users of the installed parent project find gossipod too."""
        tree = self.folder / "a tree"
        build("embedded", tree, f"-DGOSSIPOD_URL={self.repository()}", "-DGOSSIPOD_INSTALL=ON")
        run(tree / "consumer")
        self.assertEqual(["libgossipod.a", "libpart.a"], made(tree))

        prefix = self.folder / "a prefix"
        shutil.rmtree(prefix, ignore_errors=True)
        run(ARGS.cmake, "--install", tree, "--prefix", prefix)
        self.assertEqual(["libgossipod.a", "libpart.a"], made(prefix))
        build("third", self.folder / "third", f"-DCMAKE_PREFIX_PATH={prefix}", "-DKIND=static")
        run(self.folder / "third" / "third")

    def test_subdirectory_and_shared(self):
        """add_subdirectory, with Clang. gossipod is installed only on request."""
        tree = self.folder / "tree"
        build("embedded", tree, f"-DGOSSIPOD={ROOT}", "-DBUILD_SHARED_LIBS=ON",
              "-DCMAKE_CXX_COMPILER=clang++-22")
        run(tree / "consumer")
        self.assertEqual([f"libgossipod.so.{VERSION}", "libpart.a"], made(tree))

        prefix = self.folder / "prefix"
        shutil.rmtree(prefix, ignore_errors=True)
        run(ARGS.cmake, "--install", tree, "--prefix", prefix)
        files = sorted(path.name for path in prefix.rglob("*") if path.is_file())
        self.assertEqual(["embedding-config-noconfig.cmake", "embedding-config.cmake", "libpart.a"],
                         files)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--folder", required=True)
    parser.add_argument("--cmake", default="cmake")
    parser.add_argument("--launcher", default="")
    parser.add_argument("tests", nargs="*", help="some of them; else all")
    parser.parse_args(namespace=ARGS)
    unittest.main(argv=["embedding_test", *ARGS.tests], verbosity=2)


if __name__ == "__main__":
    main()
