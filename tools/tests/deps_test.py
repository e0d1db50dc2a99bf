"""tools/deps.sh on mock systems: the real apt in simulation mode, and a PATH without apt."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

DEPS = Path(__file__).resolve().parents[1] / "deps.sh"
SHELL_TOOLS = ("awk", "bash", "cat", "dirname", "grep", "mktemp", "rm", "sed", "sort")
APT_TOOLS = ("apt-cache", "apt-get", "dpkg", "dpkg-query")
DEBIAN_12 = {"libboost-dev": "1.74.0.3", "libboost1.74-dev": "1.74.0+ds1-21",
             "libboost1.81-dev": "1.81.0-5"}


class System(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.bin = self.folder / "bin"
        self.bin.mkdir()
        self.env = {"PATH": str(self.bin)}
        self.link(*SHELL_TOOLS)

    def link(self, *programs):
        for name in programs:
            (self.bin / name).symlink_to(shutil.which(name))

    def program(self, name, script):
        (self.bin / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.bin / name).chmod(0o755)

    def deps(self, *arguments, status=0):
        done = subprocess.run([DEPS, *arguments], env=self.env, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False, timeout=100)
        self.assertEqual(status, done.returncode, done.stdout)
        return done.stdout


@unittest.skipUnless(all(map(shutil.which, APT_TOOLS)), "this system has no apt")
class WithApt(System):
    def setUp(self):
        super().setUp()
        self.installed = dict.fromkeys(self.deps("--list", "build").split(), "99")
        self.link(*APT_TOOLS)
        self.program("id", "echo 0")
        for name in ("etc/apt", "var/lib/apt/lists/partial", "var/cache/apt", "dpkg", "archive"):
            (self.folder / name).mkdir(parents=True)
        self.sources = self.folder / "etc/apt/sources.list"
        self.sources.write_text(f"deb [trusted=yes] file:{self.folder}/archive ./\n")
        (self.folder / "apt.conf").write_text(
            f'Dir "{self.folder}"; Dir::State::status "{self.folder}/dpkg/status";\n'
            'APT::Get::Simulate "true"; APT::Sandbox::User "root";\n')
        self.env |= {"APT_CONFIG": f"{self.folder}/apt.conf",
                     "DPKG_ADMINDIR": f"{self.folder}/dpkg"}

    def system(self, without="libboost-dev", installed=(), offered=(), selection="install"):
        def records(packages, fields):
            return "".join(f"Package: {name}\nArchitecture: all\nMaintainer: m\nDescription: d\n"
                           f"{fields}\nVersion: {version}\n\n" for name, version in packages)
        self.installed.pop(without, None)
        self.installed.update(installed)
        (self.folder / "dpkg/status").write_text(
            records(self.installed.items(), f"Status: {selection} ok installed"))
        (self.folder / "archive/Packages").write_text(
            records(dict(offered).items(), "Filename: p.deb\nSize: 1"))

    def test_debian_12_gets_the_boost_that_all_tests_can_use(self):
        self.system(offered=DEBIAN_12)
        self.assertIn("installing: libboost1.81-dev\n", self.deps("build"))

    def test_the_default_boost_is_preferred_if_it_is_new_enough(self):
        self.system(offered={"libboost-dev": "1.83.0.1ubuntu2", "libboost1.88-dev": "1.88.0-1"})
        self.assertIn("installing: libboost-dev\n", self.deps("build"))

    def test_versions_are_compared_as_numbers(self):
        self.system(offered={"libboost1.99-dev": "1.99.0", "libboost1.100-dev": "1.100.0"})
        self.assertIn("installing: libboost1.100-dev\n", self.deps("build"))

    def test_an_installed_boost_is_accepted_even_if_it_is_on_hold(self):
        self.system(installed={"libboost-dev": "1.74.0.3", "libboost1.74-dev": "1.74.0+ds1-21"},
                    offered=DEBIAN_12, selection="hold")
        self.assertEqual("", self.deps("build"))

    def test_a_conflict_removes_nothing(self):
        self.system(installed={"libboost1.71-dev": "1.71.0"},
                    offered={"libboost1.81-dev": "1.81.0\nConflicts: libboost1.71-dev"})
        output = self.deps("build", status=1)
        self.assertRegex(output, r"REMOVED:\s+libboost1.71-dev")
        self.assertIn("remove is disabled", output)

    def test_a_version_that_is_too_old_is_named_and_one_on_path_is_accepted(self):
        self.system(without="g++", installed={"g++": "4:15.2.0-1"}, offered={"g++": "4:15.2.0-1"})
        self.assertIn("g++>=16", self.deps("build", status=1))
        self.program("g++-16", "echo 'g++-16 (Ubuntu 16.1.0-1ubuntu1~26.04) 16.1.0'")
        self.env["CXX"] = "g++-16"
        self.assertEqual("", self.deps("build"))

    def test_a_broken_source_does_not_stop_the_installation(self):
        self.system(offered=DEBIAN_12)
        self.sources.write_text(f"{self.sources.read_text()}deb file:{self.folder}/gone ./\n")
        self.assertIn("1 newly installed", self.deps("build"))

    def test_other_users_are_given_the_command(self):
        self.system(without="libcli11-dev")
        self.program("id", "echo 1000")
        output = self.deps("build", status=1)
        self.assertIn("sudo tools/deps.sh build\n  libcli11-dev\n", output)
        self.assertIn("GOSSIPOD_DEPS=skip", output)


class WithoutApt(System):
    def add_toolchain(self):
        self.env = {**os.environ, **self.env, "GOSSIPOD_DEPS": ""}
        for name in ("ar", "cmake", "ninja", "pkg-config", os.environ.get("CXX", "c++").split()[0]):
            if "/" not in name:
                self.program(name, f'PATH="{os.environ["PATH"]}"; exec {name} "$@"')

    def test_all_missing_programs_are_listed(self):
        self.program("cmake", "echo cmake version 4.3.10")
        output = self.deps("build", status=1)
        for name in ("c++", "cmake>=4.4", "ninja", "pkg-config"):
            self.assertIn(name, output)

    def test_it_goes_on_if_cmake_finds_the_libraries(self):
        self.add_toolchain()
        self.deps("build")

    def test_the_slow_search_for_re2_is_left_to_the_build(self):
        self.add_toolchain()
        asked = self.folder / "asked"
        self.program("pkg-config", f'echo "$@" >>"{asked}"\n'
                                   f'PATH="{os.environ["PATH"]}"; exec pkg-config "$@"')
        self.env["PKG_CONFIG"] = str(self.bin / "pkg-config")
        self.deps("build")
        self.assertIn("libcares", asked.read_text())
        self.assertNotIn("re2", asked.read_text())

    def test_all_missing_libraries_are_listed(self):
        self.add_toolchain()
        hidden = self.folder / "hidden.cmake"
        hidden.write_text("".join(f"set(CMAKE_DISABLE_FIND_PACKAGE_{name} ON)\n"
                                  for name in ("OpenSSL", "nlohmann_json")))
        self.env["CMAKE_TOOLCHAIN_FILE"] = str(hidden)
        output = self.deps("build", status=1)
        self.assertRegex(output, r"OpenSSL 3 .*\n.*nlohmann_json ")
        self.assertNotIn("CLI11", output)

    def test_the_check_can_be_turned_off(self):
        self.env["GOSSIPOD_DEPS"] = "skip"
        self.assertEqual("", self.deps("all"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
