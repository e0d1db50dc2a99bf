#!/usr/bin/env python3
"""What is installed can be used: by CMake and by pkg-config, shared and static.

Installs the build given into a folder of its own, moves that folder (it must not matter where it
is, nor that its name has a blank), and builds and runs the consumers against it in all four ways: a
small program, one without exceptions and RTTI, and the one that the documents begin with. The
shared library shows nothing but what is exported, and each public header can be included alone.
"""

import argparse
import os
import re
import shlex
import shutil
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

from project_version import ABI

from support.steady_ports import steady_port
from support.paths import ROOT

CONSUMER = Path(__file__).resolve().parent / "consumer"
ARGS = argparse.Namespace()
C_COMPILER = shlex.split(os.environ.get("CC", "cc"))
WERROR = ["-Werror"] if os.environ.get("GOSSIPOD_WERROR") == "ON" else []


def run(*command, env=None):
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True,
                          check=False, env={**os.environ, **(env or {})}, timeout=240)
    if done.returncode != 0:
        raise AssertionError(f"{command} gave {done.returncode}:\n{done.stdout}{done.stderr}")
    return done.stdout


class Install(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        first = Path(cls.folder.name) / "installed"
        run(ARGS.cmake, "--install", ARGS.build, "--prefix", first)
        cls.tree = Path(cls.folder.name) / "moved here"
        shutil.move(first, cls.tree)
        cls.lib = next(cls.tree.glob("lib*/**/libgossipod.so")).parent
        cls.env = {"LD_LIBRARY_PATH": str(cls.lib)}
        # The program as it is printed, but for its ports: those may be in use here.
        cls.ports = {"7948": str(steady_port()), "7947": str(steady_port())}
        cls.snippet = Path(cls.folder.name) / "snippet.cc"
        program = (CONSUMER / "snippet.cc").read_text(encoding="utf-8")
        for printed, free in cls.ports.items():
            program = program.replace(printed, free)
        cls.snippet.write_text(program, encoding="utf-8")

    @classmethod
    def tearDownClass(cls):
        cls.folder.cleanup()

    def build(self, name):
        return Path(self.folder.name) / name

    def with_cmake(self, kind):
        build = self.build(f"cmake-{kind}")
        run(ARGS.cmake, "-S", CONSUMER, "-B", build, "-G", "Ninja", f"-DKIND={kind}",
            f"-DSNIPPET={self.snippet}", f"-DCMAKE_PREFIX_PATH={self.tree}",
            f"-DCMAKE_CXX_COMPILER={ARGS.compiler}")
        run(ARGS.cmake, "--build", build)
        self.assertIn("thrown by the application",
                      run("sh", "-c", '"$0" 2>&1', build / "throwing", env=self.env))
        return build

    def with_pkg_config(self, *how):
        # The shared library needs no other package, so none but ours is there to be found.
        where = "PKG_CONFIG_PATH" if how else "PKG_CONFIG_LIBDIR"
        flags = shlex.split(run("pkg-config", "--cflags", "--libs", *how, "gossipod",
                                env={where: str(self.lib / "pkgconfig")}))
        if how:  # the linker takes the shared one unless told otherwise
            flags = ["-l:libgossipod.a" if flag == "-lgossipod" else flag for flag in flags]
        build = self.build("pkg-config" + "".join(how))
        build.mkdir()
        run(ARGS.compiler, "-std=c++20", CONSUMER / "main.cc", "-o", build / "consumer", *flags)
        return build

    def check(self, build, shared):
        program = build / "consumer"
        self.assertEqual("members: 1\n", run(program, env=self.env))
        self.assertEqual(shared, "libgossipod.so" in run("ldd", program, env=self.env))

    def check_snippet(self, build):
        """Alone it says why it goes; with a member at the address it knows, all is well."""
        env = {**os.environ, **self.env}
        alone = subprocess.run([build / "snippet"], capture_output=True, text=True, check=False,
                               env=env, timeout=60)
        self.assertEqual(1, alone.returncode)
        self.assertIn(self.ports["7947"], alone.stderr)
        self.assertEqual(1, alone.stderr.count("\n"), alone.stderr)

        with subprocess.Popen([build / "strict"], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              text=True, env=env) as strict:
            patience = threading.Timer(120, strict.kill)
            patience.start()
            try:
                said = self.visit(build, strict)
                strict.communicate()  # closes its stdin: it goes
            finally:
                patience.cancel()
                strict.kill()
        self.assertEqual(0, strict.returncode)
        self.assertEqual(["NODE_1 is alive", "strict is alive"], sorted(said.splitlines()))

    def check_own_machine(self, build):
        """A session takes a machine that the library has never seen."""
        self.assertIn("both have heard the other\n", run(build / "machine", env=self.env))

    def visit(self, build, strict):
        """Runs the snippet with the port of the other member; what it prints."""
        def await_line(pattern):
            for line in strict.stdout:
                if found := re.fullmatch(pattern, line.rstrip("\n")):
                    return found
            raise AssertionError(f"it ended without {pattern!r}")

        port = await_line(r"at (\d+)").group(1)
        there = self.build(f"{build.name}.cc")
        source = self.snippet.read_text(encoding="utf-8")
        there.write_text(source.replace(self.ports["7947"], port), encoding="utf-8")
        run(ARGS.cmake, "-S", CONSUMER, "-B", build, f"-DSNIPPET={there}")
        run(ARGS.cmake, "--build", build, "--target", "snippet")
        said = run(build / "snippet", env=self.env)
        await_line("NODE_1 came")
        await_line("NODE_1 went")
        return said

    def test_cmake_shared(self):
        build = self.with_cmake("shared")
        self.check(build, True)
        self.check_snippet(build)
        self.check_own_machine(build)

    def test_cmake_static(self):
        build = self.with_cmake("static")
        self.check(build, False)
        self.check_snippet(build)
        self.check_own_machine(build)

    def test_embedded(self):
        # embedding_test.py also compiles it.
        run(ARGS.cmake, "-S", CONSUMER.parent / "embedded", "-B", self.build("embedded"), "-G",
            "Ninja", f"-DGOSSIPOD={ROOT}",
            f"-DCMAKE_CXX_COMPILER={ARGS.compiler}")
        run("ninja", "-C", self.build("embedded"), "-n", "consumer")

    def test_pkg_config_shared(self):
        self.check(self.with_pkg_config(), True)

    def test_pkg_config_static(self):
        self.check(self.with_pkg_config("--static"), False)

    def check_c_member(self, program):
        subprocess.run([program, "anna", "127.0.0.1:0"], stdin=subprocess.DEVNULL, check=True,
                       timeout=60)
        self.assertNotIn("libgossipod", run("readelf", "-d", program))

    def link_c_member(self, name, *options):
        flags = shlex.split(run("pkg-config", "--static", "--cflags", "--libs", "gossipod",
                                env={"PKG_CONFIG_PATH": str(self.lib / "pkgconfig")}))
        flags = ["-l:libgossipod.a" if flag == "-lgossipod" else flag for flag in flags]
        run(*C_COMPILER, *options, ROOT / "examples" / "member.c", "-o", self.build(name), *flags)
        self.check_c_member(self.build(name))

    def test_c_with_pkg_config_static(self):
        self.link_c_member("c-archive")

    def test_c_fully_static(self):
        for archive in ("libc.a", "libstdc++.a", "libcrypto.a"):
            if run(*C_COMPILER, f"-print-file-name={archive}").strip() == archive:
                self.skipTest(f"this system has no {archive}")
        self.link_c_member("c-static", "-static")

    def test_c_with_cmake_static(self):
        build = self.build("c-cmake")
        run(ARGS.cmake, "-S", CONSUMER.parent / "c_consumer", "-B", build, "-G", "Ninja",
            f"-DCMAKE_PREFIX_PATH={self.tree}")
        run(ARGS.cmake, "--build", build)
        self.check_c_member(build / "member")

    def test_assertion_messages_do_not_contain_the_source_directory(self):
        stripped = self.build("stripped.so")  # debug information has absolute paths
        run("strip", "-o", stripped, self.lib / "libgossipod.so")
        files = [line for line in run("strings", stripped).splitlines() if line.endswith(".cc")]
        self.assertNotEqual([], files)
        self.assertEqual([], [file for file in files if str(ROOT) in file])

    def test_the_shared_library_shows_only_what_is_exported(self):
        shown = run("nm", "-DC", "--defined-only", self.lib / "libgossipod.so").splitlines()
        kinds_and_names = [line.split(maxsplit=2)[1:] for line in shown]
        names = [name for kind, name in kinds_and_names if kind != "A"]  # the version itself
        self.assertTrue(any("gossipod::v0::Gossipod::start" in name for name in names))
        # The face is in the inline namespace; what is outside of it is for those who bring a loop.
        face = re.compile(r"(?:(?:vtable|typeinfo|typeinfo name|VTT) for )?gossipod::(?:v0::|"
                          r"swim::(?:Node|Identity|IdentityRef|IdentityPool)::|"
                          r"session::(?:SessionCore|Session<gossipod::swim::Node>)::|"
                          r"serf::(?:Pattern::|distance\(|tags_of(?:\[abi:\w+\])?\(|to_string\()|"
                          r"serf::members_of\(|"
                          r"session::check_keys\(|"
                          r"runtime::SocketEngine::)")
        strangers = [name for name in names if not face.match(name)
                     and not name.startswith("gossipod_")]  # the C interface
        self.assertEqual([], strangers)

    def test_the_manual_and_the_completions_are_there(self):
        if not (self.tree / "bin/gossipod").exists():
            self.skipTest("built without the command")
        for path in ("man/man1/gossipod.1", "bash-completion/completions/gossipod",
                     "zsh/site-functions/_gossipod", "fish/vendor_completions.d/gossipod.fish"):
            self.assertTrue((self.tree / "share" / path).is_file(), path)

    def test_the_shared_library_says_its_version(self):
        dynamic = run("readelf", "-d", self.lib / "libgossipod.so")
        self.assertRegex(dynamic, rf"SONAME.*\[libgossipod\.so\.{re.escape(ABI)}\]")
        self.assertRegex(run("nm", "-D", "--defined-only", self.lib / "libgossipod.so"),
                         rf" T _ZN8gossipod2v08Gossipod5start\w+@@GOSSIPOD_{re.escape(ABI)}\n")
        self.assertTrue((self.lib / f"libgossipod.so.{ABI}").is_symlink())
        version = run("pkg-config", "--modversion", "gossipod",
                      env={"PKG_CONFIG_PATH": str(self.lib / "pkgconfig")}).strip()
        self.assertTrue((self.lib / f"libgossipod.so.{version}").is_file())

    def test_each_header_stands_alone(self):
        include = self.tree / "include"
        headers = sorted(include.rglob("*.h"))
        self.assertGreater(len(headers), 15)
        for header in headers:
            if header.name == "spdlog.h":
                continue  # needs spdlog, so tests/integration/libraries checks it
            run(ARGS.compiler, "-std=c++20", "-Wall", "-Wextra", *WERROR, "-fsyntax-only", "-x",
                "c++", "-include", header, f"-I{include}", "/dev/null")

    def test_headers_compile_in_other_standards(self):
        include = self.tree / "include"
        headers = [header for header in sorted(include.rglob("*.h")) if header.name != "spdlog.h"]
        c_header = [include / "gossipod" / "c.h"]
        for language, standard, files in (("c", "c99", c_header), ("c", "c23", c_header),
                                          ("c++", "c++23", headers), ("c++", "c++26", headers)):
            run(ARGS.compiler, "-x", language, f"-std={standard}", "-fsyntax-only", "/dev/null",
                "-Wall", "-Wextra", *WERROR, f"-I{include}",
                *(word for header in files for word in ("-include", header)))


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--build", required=True)
    parser.add_argument("--cmake", default="cmake")
    parser.add_argument("--compiler", default="c++")
    parser.add_argument("tests", nargs="*", help="some of them; else all")
    parser.parse_args(namespace=ARGS)
    unittest.main(argv=["install_test", *ARGS.tests], verbosity=2)


if __name__ == "__main__":
    main()
