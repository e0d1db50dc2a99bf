#!/usr/bin/env python3
"""What configuring says and chooses: parts that are missing, where things are installed, and what
find_package answers. Nothing is compiled; libraries that a package file wants to see are empty.
"""

import argparse
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from project_version import ABI, MAJOR, MINOR, VERSION

ROOT = Path(__file__).resolve().parent.parent.parent
ARGS = argparse.Namespace()
# Headers of the system are not looked for, but for those that are named here.
NO_HEADERS = ("-DCMAKE_IGNORE_PATH=/usr/include", "-DOPENSSL_INCLUDE_DIR=/usr/include",
              "-DZLIB_INCLUDE_DIR=/usr/include")


def run(*command, env=None):
    """Its status, and what it said without the line breaks that CMake puts into messages."""
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True,
                          check=False, env={**os.environ, **(env or {})}, timeout=240)
    return done.returncode, re.sub(r"\s+", " ", done.stdout + done.stderr)


class Configure(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.empty = self.folder / "empty"
        self.empty.mkdir()

    def configure(self, *options, source=ROOT, env=None):
        return run(ARGS.cmake, "-S", source, "-B", self.folder / "build", "-G", "Ninja",
                   "-DGOSSIPOD_COMMAND=OFF", *options, env=env)

    def assert_refused(self, names, *options, env=None):
        status, said = self.configure(*options, env=env)
        self.assertNotEqual(0, status, said)
        for name in names:
            self.assertIn(name, said)

    def assert_fine(self, *options, **how):
        status, said = self.configure(*options, **how)
        self.assertEqual(0, status, said)
        return said

    def without_modules(self):
        """As if pkg-config knew no package."""
        return {"PKG_CONFIG_LIBDIR": str(self.empty), "PKG_CONFIG_PATH": ""}

    def test_no_asio(self):
        self.assert_refused(["libasio-dev", "-DGOSSIPOD_ASIO_INCLUDE=", "-DGOSSIPOD_ASIO=OFF"],
                            *NO_HEADERS)

    def test_no_asio_is_fine_if_said_so(self):
        self.assert_fine(*NO_HEADERS, "-DGOSSIPOD_ASIO=OFF")

    def test_no_liburing_and_no_cares(self):
        said = self.assert_fine(env=self.without_modules())
        self.assertIn("liburing-dev", said)
        self.assertIn("libc-ares-dev", said)

    def test_on_means_or_fail(self):
        self.assert_refused(["liburing-dev", "-DGOSSIPOD_IO_URING=OFF"], "-DGOSSIPOD_IO_URING=ON",
                            env=self.without_modules())
        self.assert_refused(["libc-ares-dev", "-DGOSSIPOD_CARES=OFF"], "-DGOSSIPOD_IO_URING=OFF",
                            "-DGOSSIPOD_CARES=ON", env=self.without_modules())

    def test_neither_asio_nor_liburing(self):
        neither = ("-DGOSSIPOD_ASIO=OFF", "-DGOSSIPOD_IO_URING=OFF")
        self.assert_refused(["libasio-dev", "liburing-dev", "-DGOSSIPOD_OWN_LOOP=ON"], *neither)
        self.assert_fine(*neither, "-DGOSSIPOD_OWN_LOOP=ON")

    def test_typing_errors(self):
        self.assert_refused(["GOSSIPOD_ASIO", "yse", "AUTO, ON or OFF"], "-DGOSSIPOD_ASIO=yse")

    def test_no_googletest(self):
        """It is wanted for tests alone."""
        absent = "-DCMAKE_DISABLE_FIND_PACKAGE_GTest=ON"
        self.assert_fine(absent)
        self.assert_refused(["libgtest-dev", "-DGOSSIPOD_TESTS=OFF"], absent, "-DGOSSIPOD_TESTS=ON")

    def test_tests_need_no_go(self):
        self.assert_fine("-DGOSSIPOD_TESTS=ON", "-DGOSSIPOD_COMMAND=ON", "-DGOSSIPOD_DEBIAN_GO=OFF")

    def test_warnings_are_errors_only_on_request(self):
        for preset in ("release", "dev"):
            for value in ("ON", ""):
                self.assert_fine("--preset", preset, env={"GOSSIPOD_WERROR": value})
                commands = (self.folder / "build" / "compile_commands.json").read_text()
                self.assertEqual(value == "ON", "-Werror" in commands, preset)

    def install(self, *options):
        """Installs empty libraries; the folder."""
        prefix = self.folder / "prefix"
        self.assert_fine(f"-DCMAKE_INSTALL_PREFIX={prefix}", *options)
        build = self.folder / "build"
        for name in ("libgossipod.a", f"libgossipod.so.{VERSION}", f"libgossipod.so.{ABI}",
                     "libgossipod.so"):
            (build / name).touch()
        # Without this CMake keeps an installed file that is less than a second older.
        status, said = run(ARGS.cmake, "--install", build, env={"CMAKE_INSTALL_ALWAYS": "1"})
        self.assertEqual(0, status, said)
        return prefix

    def find(self, prefix, how, env=None, then="", lib="lib"):
        """Configures a project that looks for gossipod; what it and CMake said."""
        project = self.folder / "project"
        project.mkdir(exist_ok=True)
        (project / "CMakeLists.txt").write_text(
            "cmake_minimum_required(VERSION 3.25)\nproject(finder LANGUAGES CXX)\n"
            f"find_package(gossipod {how})\n"
            'message(STATUS "found: ${gossipod_FOUND}; ${gossipod_NOT_FOUND_MESSAGE}")\n'
            f"{then}\n", encoding="utf-8")
        return run(ARGS.cmake, "--fresh", "-S", project, "-B", self.folder / "finder",
                   "-G", "Ninja", f"-Dgossipod_DIR={prefix / lib / 'cmake' / 'gossipod'}", env=env)

    def test_finding_quietly(self):
        """What is missing ends nobody's configuring, unless they say REQUIRED."""
        prefix = self.install()
        status, said = self.find(prefix, "QUIET COMPONENTS static", env=self.without_modules())
        self.assertEqual(0, status, said)
        self.assertRegex(said, "found: (0|FALSE); .*Debian: lib.*-dev")
        self.assertNotIn("Warning", said)
        status, said = self.find(prefix, "REQUIRED COMPONENTS static", env=self.without_modules())
        self.assertNotEqual(0, status)
        self.assertRegex(said, "Debian: lib.*-dev")
        status, said = self.find(prefix, "QUIET", env=self.without_modules())
        self.assertRegex(said, "found: (1|TRUE)")
        _, said = self.find(prefix, f"{MAJOR}.{MINOR + 1} QUIET")
        self.assertRegex(said, "found: (0|FALSE)")

    def test_one_kind(self):
        """BUILD_SHARED_LIBS installs one kind, and gossipod::gossipod is that one."""
        for shared, kind, other in (("ON", "shared", "static"), ("OFF", "static", "shared")):
            with self.subTest(kind):
                prefix = self.install(f"-DBUILD_SHARED_LIBS={shared}").rename(self.folder / kind)
                there = {path.suffix for path in (prefix / "lib").glob("libgossipod*")}
                self.assertEqual(kind == "static", there == {".a"}, there)
                status, said = self.find(prefix, "REQUIRED", then=(
                    "get_target_property(real gossipod::gossipod ALIASED_TARGET)\n"
                    'message(STATUS "it is ${real}")'))
                self.assertEqual(0, status, said)
                self.assertIn(f"it is gossipod::{kind}", said)
                status, said = self.find(prefix, f"REQUIRED COMPONENTS {other}")
                self.assertNotEqual(0, status)
                self.assertIn(f"without one of: {other}", said)

    def test_folders(self):
        """Headers and libraries may be anywhere, and both package files know where."""
        elsewhere = self.folder / "else where"
        for include in ("include/g01", elsewhere / "include"):
            for lib in ("lib/multi/arch", elsewhere / "lib"):
                with self.subTest(include=include, lib=lib):
                    prefix = self.install(f"-DCMAKE_INSTALL_INCLUDEDIR={include}",
                                          f"-DCMAKE_INSTALL_LIBDIR={lib}")
                    status, said = self.find(
                        prefix, "REQUIRED", lib=lib,
                        then="get_target_property(at gossipod::gossipod "
                             'INTERFACE_INCLUDE_DIRECTORIES)\nmessage(STATUS "headers: ${at};")')
                    self.assertEqual(0, status, said)
                    self.assertIn(f"headers: {prefix / include};", said)
                    _, flags = run("pkg-config", "--cflags", "gossipod",
                                   env={"PKG_CONFIG_LIBDIR": str(prefix / lib / "pkgconfig")})
                    header = Path(flags.strip().removeprefix("-I").replace("\\ ", " "))
                    self.assertTrue((header / "gossipod" / "gossipod.h").is_file(), flags)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cmake", default="cmake")
    parser.add_argument("tests", nargs="*", help="some of them; else all")
    parser.parse_args(namespace=ARGS)
    unittest.main(argv=["configure_test", *ARGS.tests], verbosity=2)


if __name__ == "__main__":
    main()
