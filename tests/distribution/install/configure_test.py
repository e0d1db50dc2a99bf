#!/usr/bin/env python3
"""CMake configuration: missing dependencies, install locations and find_package results. Nothing
is compiled; empty files stand in for the libraries that the package files check for.
"""

import argparse
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from project_version import ABI, MAJOR, MINOR, VERSION
from support.paths import ROOT

ARGS = argparse.Namespace()
# Hides all system headers except those named here.
NO_HEADERS = ("-DCMAKE_IGNORE_PATH=/usr/include", "-DOPENSSL_INCLUDE_DIR=/usr/include",
              "-DZLIB_INCLUDE_DIR=/usr/include")


def run(*command, env=None):
    """Returns the exit status and the output, without the line breaks that CMake adds."""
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
        status, output = self.configure(*options, env=env)
        self.assertNotEqual(0, status, output)
        for name in names:
            self.assertIn(name, output)

    def assert_configures(self, *options, **how):
        status, output = self.configure(*options, **how)
        self.assertEqual(0, status, output)
        return output

    def without_modules(self):
        """Returns an environment in which pkg-config finds no packages."""
        return {"PKG_CONFIG_LIBDIR": str(self.empty), "PKG_CONFIG_PATH": ""}

    def test_no_asio(self):
        self.assert_refused(["libasio-dev", "-DGOSSIPOD_ASIO_INCLUDE=", "-DGOSSIPOD_ASIO=OFF"],
                            *NO_HEADERS)

    def test_no_asio_is_accepted_if_disabled(self):
        self.assert_configures(*NO_HEADERS, "-DGOSSIPOD_ASIO=OFF")

    def test_no_liburing_and_no_cares(self):
        output = self.assert_configures(env=self.without_modules())
        self.assertIn("liburing-dev", output)
        self.assertIn("libc-ares-dev", output)

    def test_on_requires_the_dependency(self):
        self.assert_refused(["liburing-dev", "-DGOSSIPOD_IO_URING=OFF"], "-DGOSSIPOD_IO_URING=ON",
                            env=self.without_modules())
        self.assert_refused(["libc-ares-dev", "-DGOSSIPOD_CARES=OFF"], "-DGOSSIPOD_IO_URING=OFF",
                            "-DGOSSIPOD_CARES=ON", env=self.without_modules())

    def test_neither_asio_nor_liburing(self):
        neither = ("-DGOSSIPOD_ASIO=OFF", "-DGOSSIPOD_IO_URING=OFF")
        self.assert_refused(["libasio-dev", "liburing-dev", "-DGOSSIPOD_OWN_LOOP=ON"], *neither)
        self.assert_configures(*neither, "-DGOSSIPOD_OWN_LOOP=ON")

    def embedded_warnings(self, *options, env=None):
        output = self.assert_configures("--fresh", f"-DGOSSIPOD={ROOT}", *options, env=env,
                                        source=ROOT / "tests/distribution/install/embedded")
        return re.findall(r"CMake Warning at .*? gossipod: ([^,]*)", output)

    def test_a_complete_embedded_build_does_not_warn(self):
        self.assertEqual([], self.embedded_warnings())

    def test_an_embedded_build_warns_if_it_has_only_io_uring(self):
        for options in (NO_HEADERS, ["-DGOSSIPOD_EXCEPTIONS=OFF"]):
            self.assertEqual(["io_uring is the only I/O backend"], self.embedded_warnings(*options))
        self.assertEqual([], self.embedded_warnings("-DGOSSIPOD_ASIO=OFF"))

    def test_an_embedded_build_warns_if_it_has_no_host_names(self):
        self.assertEqual(["host names cannot be resolved"],
                         self.embedded_warnings(env=self.without_modules()))
        self.assertEqual([], self.embedded_warnings("-DGOSSIPOD_CARES=OFF"))

    def test_invalid_option_value(self):
        self.assert_refused(["GOSSIPOD_ASIO", "yse", "AUTO, ON or OFF"], "-DGOSSIPOD_ASIO=yse")

    def test_no_googletest(self):
        """Only the tests need it."""
        absent = "-DCMAKE_DISABLE_FIND_PACKAGE_GTest=ON"
        self.assert_configures(absent)
        self.assert_refused(["libgtest-dev", "-DGOSSIPOD_TESTS=OFF"], absent, "-DGOSSIPOD_TESTS=ON")

    def test_tests_need_no_go(self):
        self.assert_configures("-DGOSSIPOD_TESTS=ON", "-DGOSSIPOD_COMMAND=ON",
                               "-DGOSSIPOD_DEBIAN_GO=OFF")

    def test_warnings_are_errors_only_on_request(self):
        for preset in ("release", "dev"):
            for value in ("ON", ""):
                self.assert_configures("--preset", preset, env={"GOSSIPOD_WERROR": value})
                commands = (self.folder / "build" / "compile_commands.json").read_text()
                self.assertEqual(value == "ON", "-Werror" in commands, preset)

    def install(self, *options):
        """Installs empty libraries and returns the prefix."""
        prefix = self.folder / "prefix"
        self.assert_configures(f"-DCMAKE_INSTALL_PREFIX={prefix}", *options)
        build = self.folder / "build"
        for name in ("libgossipod.a", f"libgossipod.so.{VERSION}", f"libgossipod.so.{ABI}",
                     "libgossipod.so"):
            (build / name).touch()
        # Without this CMake keeps an installed file that is less than a second older.
        status, output = run(ARGS.cmake, "--install", build, env={"CMAKE_INSTALL_ALWAYS": "1"})
        self.assertEqual(0, status, output)
        return prefix

    def find(self, prefix, how, env=None, then="", lib="lib"):
        """Configures a project that calls find_package(gossipod), and returns the output."""
        project = self.folder / "project"
        project.mkdir(exist_ok=True)
        (project / "CMakeLists.txt").write_text(
            "cmake_minimum_required(VERSION 3.25)\nproject(finder LANGUAGES CXX)\n"
            f"find_package(gossipod {how})\n"
            'message(STATUS "found: ${gossipod_FOUND}; ${gossipod_NOT_FOUND_MESSAGE}")\n'
            f"{then}\n", encoding="utf-8")
        return run(ARGS.cmake, "--fresh", "-S", project, "-B", self.folder / "finder",
                   "-G", "Ninja", f"-Dgossipod_DIR={prefix / lib / 'cmake' / 'gossipod'}", env=env)

    def test_quiet_find_package(self):
        """A missing dependency is fatal only with REQUIRED."""
        prefix = self.install()
        status, output = self.find(prefix, "QUIET COMPONENTS static", env=self.without_modules())
        self.assertEqual(0, status, output)
        self.assertRegex(output, "found: (0|FALSE); .*Debian: lib.*-dev")
        self.assertNotIn("Warning", output)
        status, output = self.find(prefix, "REQUIRED COMPONENTS static", env=self.without_modules())
        self.assertNotEqual(0, status)
        self.assertRegex(output, "Debian: lib.*-dev")
        status, output = self.find(prefix, "QUIET", env=self.without_modules())
        self.assertRegex(output, "found: (1|TRUE)")
        _, output = self.find(prefix, f"{MAJOR}.{MINOR + 1} QUIET")
        self.assertRegex(output, "found: (0|FALSE)")

    def test_one_kind(self):
        """BUILD_SHARED_LIBS installs one kind, and gossipod::gossipod is that one."""
        for shared, kind, other in (("ON", "shared", "static"), ("OFF", "static", "shared")):
            with self.subTest(kind):
                prefix = self.install(f"-DBUILD_SHARED_LIBS={shared}").rename(self.folder / kind)
                there = {path.suffix for path in (prefix / "lib").glob("libgossipod*")}
                self.assertEqual(kind == "static", there == {".a"}, there)
                status, output = self.find(prefix, "REQUIRED", then=(
                    "get_target_property(real gossipod::gossipod ALIASED_TARGET)\n"
                    'message(STATUS "it is ${real}")'))
                self.assertEqual(0, status, output)
                self.assertIn(f"it is gossipod::{kind}", output)
                status, output = self.find(prefix, f"REQUIRED COMPONENTS {other}")
                self.assertNotEqual(0, status)
                self.assertIn(f"is not installed: {other}", output)

    def test_folders(self):
        """Headers and libraries can be installed anywhere, and both package files find them."""
        elsewhere = self.folder / "else where"
        for include in ("include/g01", elsewhere / "include"):
            for lib in ("lib/multi/arch", elsewhere / "lib"):
                with self.subTest(include=include, lib=lib):
                    prefix = self.install(f"-DCMAKE_INSTALL_INCLUDEDIR={include}",
                                          f"-DCMAKE_INSTALL_LIBDIR={lib}")
                    status, output = self.find(
                        prefix, "REQUIRED", lib=lib,
                        then="get_target_property(at gossipod::gossipod "
                             'INTERFACE_INCLUDE_DIRECTORIES)\nmessage(STATUS "headers: ${at};")')
                    self.assertEqual(0, status, output)
                    self.assertIn(f"headers: {prefix / include};", output)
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
