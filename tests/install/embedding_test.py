#!/usr/bin/env python3
"""gossipod as a part of another project: built there, with that project's flags and compiler.

Everything is kept in --folder, so that ccache knows it the next time.
"""

import argparse
import os
import shutil
import subprocess
import unittest
from pathlib import Path

from project_version import VERSION

ROOT = Path(__file__).resolve().parent.parent.parent
HERE = Path(__file__).resolve().parent
ARGS = argparse.Namespace()
# All that the library is built from.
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
    """The libraries in a tree, by name; links to them are not counted."""
    return sorted(path.name for path in folder.rglob("lib*")
                  if path.is_file() and not path.is_symlink()
                  and (path.suffix == ".a" or ".so" in path.suffixes))


class Embedding(unittest.TestCase):
    def setUp(self):
        self.folder = Path(ARGS.folder).resolve() / self._testMethodName.removeprefix("test_")
        self.folder.mkdir(parents=True, exist_ok=True)

    def repository(self):
        """One with what is here now, also what is not committed yet."""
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
        """By FetchContent, static; whoever links what was installed finds gossipod there, too."""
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
        """By add_subdirectory, with Clang. Nothing of gossipod is installed unless asked for."""
        tree = self.folder / "tree"
        build("embedded", tree, f"-DGOSSIPOD={ROOT}", "-DBUILD_SHARED_LIBS=ON",
              "-DCMAKE_CXX_COMPILER=clang++")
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
