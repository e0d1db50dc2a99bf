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
from support.code_blocks import code_block
from support.paths import ROOT

ARGS = argparse.Namespace()
# Hides all system headers except those named here.
NO_HEADERS = ("-DCMAKE_IGNORE_PATH=/usr/include", "-DOPENSSL_INCLUDE_DIR=/usr/include",
              "-DZLIB_INCLUDE_DIR=/usr/include")
EMBEDDED = ("-S", ROOT / "tests/distribution/install/embedded", f"-DGOSSIPOD={ROOT}")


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

    def configure(self, *options, env=None):
        source = () if "-S" in options else ("-S", ROOT)
        return run(ARGS.cmake, *source, "-B", self.folder / "build", "-G", "Ninja",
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

    def test_a_missing_library_is_refused_unless_disabled(self):
        packages = {"IO_URING": "liburing-dev", "CARES": "libc-ares-dev", "RE2": "libre2-dev"}
        off = [f"-DGOSSIPOD_{part}=OFF" for part in packages]
        for how in ([], ["-DGOSSIPOD_PYTHON=ON"], EMBEDDED):
            with self.subTest(how):
                self.assert_refused([*packages.values(), *off], "--fresh", *how,
                                    env=self.without_modules())
        self.assert_configures("--fresh", *off, env=self.without_modules())

    def test_an_older_compiler_is_refused(self):
        for compiler, macro in (("g++", "__GNUC__=15"), ("clang++-22", "__clang_major__=21")):
            with self.subTest(compiler):
                self.assert_refused(["needs GCC 16 or Clang 22"], "--fresh", env={
                    "CXX": f"{compiler} -U{macro.split('=')[0]} -D{macro}"})

    def test_the_tutorial_lists_every_package_that_the_library_needs(self):
        _, output = self.configure(*NO_HEADERS, "-DCMAKE_DISABLE_FIND_PACKAGE_OpenSSL=ON",
                                   "-DCMAKE_DISABLE_FIND_PACKAGE_ZLIB=ON",
                                   env=self.without_modules())
        needed = set(re.findall(r"Debian: ([\w-]+)", output))
        self.assertEqual(needed, {package for package in code_block("library-packages").split()
                                  if package.endswith("-dev")})

    def test_no_beast(self):
        absent = ("-DGOSSIPOD_COMMAND=ON", *NO_HEADERS, "-DGOSSIPOD_ASIO_INCLUDE=/usr/include")
        self.assert_refused(["libboost-dev", "-DGOSSIPOD_COMMAND=OFF"], *absent)
        self.assert_configures(*absent, "-DGOSSIPOD_COMMAND=OFF")

    def test_the_command_needs_asio(self):
        self.assert_refused(["the command needs Asio", "-DGOSSIPOD_COMMAND=OFF"],
                            "-DGOSSIPOD_COMMAND=ON", "-DGOSSIPOD_ASIO=OFF")

    def test_other_systems_need_no_liburing(self):
        _, output = self.configure("-DCMAKE_SYSTEM_NAME=FreeBSD", env=self.without_modules())
        self.assertIn("libre2-dev", output)
        self.assertNotIn("liburing", output)

    def test_neither_asio_nor_liburing(self):
        neither = ("-DGOSSIPOD_ASIO=OFF", "-DGOSSIPOD_IO_URING=OFF")
        self.assert_refused(["libasio-dev", "liburing-dev", "-DGOSSIPOD_OWN_LOOP=ON"], *neither)
        self.assert_configures(*neither, "-DGOSSIPOD_OWN_LOOP=ON")

    def test_a_complete_embedded_build_does_not_warn(self):
        self.assertNotIn("Warning", self.assert_configures(*EMBEDDED))

    def test_an_embedded_build_omits_asio_only_on_request(self):
        for options in (NO_HEADERS, ["-DGOSSIPOD_EXCEPTIONS=OFF"]):
            self.assert_refused(["-DGOSSIPOD_ASIO=OFF"], "--fresh", *EMBEDDED, *options)
            self.assert_configures(*EMBEDDED, "-DGOSSIPOD_ASIO=OFF")

    def test_invalid_option_value(self):
        self.assert_refused(["GOSSIPOD_ASIO", "yse", "must be ON or OFF"], "-DGOSSIPOD_ASIO=yse")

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
            "cmake_minimum_required(VERSION 4.4)\nproject(finder LANGUAGES CXX)\n"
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
