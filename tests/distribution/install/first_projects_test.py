#!/usr/bin/env python3
"""first_projects_test.py BUILD Installed|Fetched: builds the tutorial and examples/cache outside
the checkout, with find_package or FetchContent, and runs them."""

import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import threading
import unittest
from pathlib import Path

from support.code_blocks import code_block
from support.paths import ROOT
from support.steady_ports import steady_port

BUILD = Path(sys.argv.pop(1))


def read_until(process, start):
    for line in process.stdout:
        if line.startswith(start):
            return line.removeprefix(start).strip()
    raise AssertionError(f"{process.args} ended without printing {start!r}")


def ask(process, request, start):
    print(request, file=process.stdin, flush=True)
    return read_until(process, start)


class Projects:
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = {**os.environ, "REPOSITORY": str(ROOT)}

    def shell(self, script):
        done = subprocess.run(["sh", "-ec", script], cwd=self.folder, env=self.environment,
                              capture_output=True, text=True, check=False)
        self.assertEqual(0, done.returncode, done.stdout + done.stderr)

    def start(self, command):
        process = self.enterContext(subprocess.Popen(
            command.split(), cwd=self.folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
            text=True))
        timeout = threading.Timer(60, process.kill)
        timeout.start()
        self.addCleanup(timeout.cancel)
        self.addCleanup(process.kill)
        return process

    def end(self, process):
        process.communicate()
        self.assertEqual(0, process.returncode)

    def test_tutorial(self):
        (self.folder / "main.cc").write_text(code_block("first-program"))
        (self.folder / "test.cc").write_text(code_block("first-test"))
        self.build_tutorial(code_block("first-project"), code_block("first-build"))
        ports = {"7946": str(steady_port()), "7947": str(steady_port())}
        first, second = re.sub("794[67]", lambda port: ports[port[0]],
                               code_block("first-run")).splitlines()
        anna = self.start(first)
        read_until(anna, "join anna")
        for _ in range(5):  # after a restart, the greeting often overtakes the join
            bert = self.start(second)
            read_until(bert, "anna says welcome")
            self.end(bert)
            read_until(anna, "leave bert")
        self.end(anna)

    def test_cache(self):
        shutil.copytree(ROOT / "examples" / "cache", self.folder, dirs_exist_ok=True)
        self.shell(f"cmake -S . -B build {self.cache_options}; cmake --build build --parallel 2;"
                   "ctest --test-dir build --no-tests=error --output-on-failure")
        anna = self.start("build/cache anna 127.0.0.1:0")
        seed = read_until(anna, "listening on")
        puts = "".join(f'put {key} a "value" {key}\n' for key in range(40))
        self.assertEqual("40", ask(anna, puts + "size", "size"))
        bert = self.start(f"build/cache bert 127.0.0.1:0 {seed}")
        next_seed = read_until(bert, "listening on")
        while ask(bert, "size", "size") == "0":
            pass
        for key in range(40):
            self.assertEqual(f'= a "value" {key}', ask(bert, f"get {key}", str(key)))
        self.end(anna)
        while ask(bert, "size", "size") != "40":
            pass

        # Two members leave together, with more than the last one's event queue holds.
        puts = "".join(f"put {key} {'x' * 100_000}\n" for key in range(40, 640))
        self.assertEqual("640", ask(bert, puts + "size", "size"))
        carl, dora = (self.start(f"build/cache {name} 127.0.0.1:0 {next_seed}")
                      for name in ("carl", "dora"))
        while "0" in (ask(carl, "size", "size"), ask(dora, "size", "size")):
            pass
        carl.stdin.close()
        self.end(bert)
        self.assertEqual(0, carl.wait())
        self.assertEqual("640", ask(dora, "size", "size"))
        self.end(dora)


class Installed(Projects, unittest.TestCase):
    cache_options = ""

    def build_tutorial(self, project, commands):
        (self.folder / "CMakeLists.txt").write_text(re.sub(
            r"(?s)include\(FetchContent.*MakeAvailable\(gossipod\)",
            "find_package(gossipod 0.19 REQUIRED)", project))
        self.shell(commands)

    def setUp(self):
        super().setUp()
        self.shell(f"cmake --install {shlex.quote(str(BUILD))} --prefix prefix")
        self.environment["CMAKE_PREFIX_PATH"] = os.pathsep.join(
            [str(self.folder / "prefix"), os.environ.get("CMAKE_PREFIX_PATH", "")])

    def test_the_tutorial_matches_the_examples(self):
        self.assertEqual((ROOT / "examples/virtual_network.cc").read_text(),
                         code_block("first-test"))
        pin = re.search(r"GIT_TAG [0-9a-f]{40}\)", code_block("first-project"))[0]
        self.assertIn(pin, (ROOT / "examples/cache/CMakeLists.txt").read_text())


class Fetched(Projects, unittest.TestCase):
    """Fetches the pinned commit from this repository."""

    cache_options = '-DGOSSIPOD_REPOSITORY="$REPOSITORY"'

    def build_tutorial(self, project, commands):
        """Builds on a bare Debian, which gets only the toolchain and the tutorial's packages."""
        (self.folder / "CMakeLists.txt").write_text(project)
        packages = code_block("library-packages")
        (self.folder / "steps").write_text(
            f"yes | {packages}cd /srv\nREPOSITORY=/repository\n{commands}")
        # --no-local also copies the objects that this repository borrows from another.
        hooks = ['git clone --quiet --no-local "$REPOSITORY" "$1/repository"', "sync-in . /srv",
                 f'{ROOT}/tools/copy_toolchain.sh "$1"',
                 'chroot "$1" env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin sh -e /srv/steps',
                 "sync-out /srv ."]
        self.shell("unshare --mount --pid --fork --kill-child --mount-proc "
                   "mmdebstrap --variant=minbase --include=sudo,binutils bookworm /dev/null "
                   + shlex.join(f"--customize-hook={hook}" for hook in hooks))


if __name__ == "__main__":
    unittest.main(verbosity=2)
