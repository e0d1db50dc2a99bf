#!/usr/bin/env python3
"""deb_test.py here|fresh: the Debian packages can be installed, used and removed cleanly.

here    in an overlay on this system, which has the toolchain and all dependencies
fresh   in a minimal Debian with only its own C compiler: apt installs the dependencies, and
        lintian must report nothing
"""

import os
import re
import shutil
import socket
import subprocess
import sys
import unittest
from pathlib import Path

from support import root
from support.paths import ROOT
from support.steady_ports import steady_port
from support.waiting import wait_until

CONSUMER = Path(__file__).resolve().parent / "consumer"
DEB = ROOT / "build" / "deb"
PACKAGES = re.findall(r"^Package: (.*)", (ROOT / "debian" / "control").read_text("utf-8"), re.M)
FRESH = ("gcc", "pkg-config", "lintian")


def is_listening(port):
    try:
        socket.create_connection(("127.0.0.1", port), timeout=5).close()
    except ConnectionRefusedError:
        return False
    return True


class Packages(unittest.TestCase):
    """One scenario: each step depends on the previous one."""

    def test_are_installed_used_and_removed(self):
        is_fresh = sys.argv[1] == "fresh"
        folder = DEB / "root"
        folder.mkdir(exist_ok=True)
        root.mount("-t", "tmpfs", "none", folder)
        self.root = root.Root(
            root.minimal_debian(folder / "fresh", *FRESH) if is_fresh else "/", folder)
        if not is_fresh:  # finds the toolchain
            self.root.search_path = os.environ["PATH"]
        files = [next(DEB.glob(f"{name}_*.deb")) for name in PACKAGES]
        for file in files:
            shutil.copy(file, self.root.path / "tmp")
        before = self.installed()

        self.install([f"/tmp/{file.name}" for file in files], is_fresh)
        self.use_the_command()
        self.build_with_pkg_config("gcc", "-std=c99", "member.c")
        self.use_the_c_program("/tmp/consumer")
        if not is_fresh:
            self.build_with_cmake()
            self.build_with_pkg_config("g++", "-std=c++20", "hello.cc")
            self.use_the_programs("/tmp/consumer")
        else:
            print(self.root.run("lintian", "--allow-root", "--fail-on", "error,warning",
                                *[f"/tmp/{file.name}" for file in files]))

        self.root.run("apt-get", "purge", "--yes", *PACKAGES)
        if is_fresh:
            self.root.run("apt-get", "autoremove", "--purge", "--yes")
        self.assertEqual(before, self.installed())
        self.assertEqual([], self.root.changed())

    def installed(self):
        return self.root.run("dpkg-query", "--show").splitlines()

    def install(self, files, is_fresh):
        if is_fresh:
            self.root.run("apt-get", "update")
        self.root.run("apt-get", "install", "--yes", *files)

    def use_the_command(self):
        self.assertRegex(self.root.run("gossipod", "--version"), r"^gossipod \d+\.\d+\.\d+\n")
        self.assertIn("left", self.root.run("gossipod", "demo"))

    def use_the_programs(self, folder):
        self.assertIn("bert knows anna\n", self.root.run(f"{folder}/hello"))
        self.use_the_c_program(folder)

    def use_the_c_program(self, folder):
        anna, bert = steady_port(), steady_port()
        command = self.root.command(f"{folder}/member", "anna", f"127.0.0.1:{anna}")
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              text=True) as first:
            wait_until(lambda: is_listening(anna), "the listener", 30)
            command = self.root.command(f"{folder}/member", "bert", f"127.0.0.1:{bert}",
                                        f"127.0.0.1:{anna}")
            # Its stdin is empty, so it exits right after joining.
            subprocess.run(command, stdin=subprocess.DEVNULL, check=True, timeout=60)
            self.assertIn("join bert\n", iter(first.stdout.readline, ""))
            first.communicate(timeout=60)
        self.assertEqual(0, first.returncode)

    def sources(self):
        """Returns the programs' directory as seen from inside the root."""
        folder = self.root.path / "tmp" / "consumer"
        shutil.copytree(CONSUMER, folder, dirs_exist_ok=True)
        readme = (ROOT / "README.md").read_text(encoding="utf-8")
        program = re.search(r"```cpp\n(.*?)```", readme, re.S).group(1)
        (folder / "hello.cc").write_text(program, encoding="utf-8")
        shutil.copy(ROOT / "examples" / "member.c", folder)
        return "/tmp/consumer"

    def build_with_cmake(self):
        sources = self.sources()
        for static in ("OFF", "ON"):
            build = f"{sources}/static-{static}"
            self.root.run("cmake", "-S", sources, "-B", build, "-G", "Ninja", f"-DSTATIC={static}")
            self.root.run("cmake", "--build", build)
            self.use_the_programs(build)

    def build_with_pkg_config(self, compiler, standard, name):
        source = Path(self.sources()) / name
        flags = self.root.run("pkg-config", "--cflags", "--libs", "gossipod").split()
        self.root.run(compiler, standard, source, "-o", source.with_suffix(""), *flags)


if __name__ == "__main__":
    if sys.argv[1:] not in (["here"], ["fresh"]):
        sys.exit("usage: deb_test.py here|fresh")
    if not root.is_inside():
        subprocess.run([ROOT / "tools" / "deb.sh"], check=True)
    root.enter()
    unittest.main(argv=["deb_test"], verbosity=2)
