#!/usr/bin/env python3
"""The Conan recipe and the vcpkg port build, and a program runs with the resulting packages.

Both run offline: Conan uses the system's libraries, and vcpkg.cmake mocks vcpkg's functions. All
files stay in --folder to speed up the next run.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
import unittest
import venv
from pathlib import Path

from project_version import VERSION
from support.paths import ROOT

HERE = Path(__file__).resolve().parent
ARGS = argparse.Namespace()
CONAN = "conan==2.34.0"


def run(*command, env=None, fails=False):
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True,
                          check=False, env={**os.environ, **(env or {})}, timeout=800)
    if (done.returncode != 0) != fails:
        raise AssertionError(f"{command} gave {done.returncode}:\n{done.stdout}{done.stderr}")
    return done.stdout + done.stderr


class Conan(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        tools = ARGS.folder / "conan-venv"
        if not (tools / "bin" / "conan").exists():
            venv.create(tools, clear=True, with_pip=True)
            run(tools / "bin" / "pip", "install", "--quiet", CONAN)
        cls.conan = tools / "bin" / "conan"
        cls.env = {"CONAN_HOME": str(ARGS.folder / "conan")}
        run(cls.conan, "profile", "detect", "--force", env=cls.env)
        run(cls.conan, "remote", "disable", "*", env=cls.env)

    def create(self, *options, fails=False):
        test_folder = ARGS.folder / "conan-test"
        return run(self.conan, "create", ROOT, "--no-remote", "-s", "compiler.cppstd=20",
                   "-s", "build_type=Debug",
                   "-c", f"tools.cmake.cmake_layout:test_folder={test_folder}",
                   "-c", "tools.cmake.cmaketoolchain:user_presets=",
                   *options, env=self.env, fails=fails)

    def test_static_and_shared(self):
        for shared in (False, True):
            with self.subTest(shared=shared):
                said = self.create("-o", "&:system_dependencies=True", "-o", f"&:shared={shared}")
                self.assertIn(f"gossipod/{VERSION}", said)

    def test_dependencies_from_conan(self):
        """Without system libraries, the recipe requests them from Conan, which fails offline."""
        self.assertIn("openssl", self.create(fails=True))

    def test_a_consumer_needs_only_the_cmake_generators(self):
        for name, version in (("openssl", "3.0"), ("zlib", "1.3"), ("liburing", "2.3"),
                              ("c-ares", "1.18"), ("re2", "20220601"), ("asio", "1.22")):
            self.addCleanup(run, self.conan, "remove", "--confirm", name, env=self.env)
            run(self.conan, "create", HERE / "conan_stand_in.py", "--no-remote", "--name", name,
                "--version", version, env=self.env)
        _, consumer = self.create().split("Launching test_package")
        self.assertNotIn("PkgConfigDeps", consumer)
        self.assertIn("Built target member", consumer)


class Vcpkg(unittest.TestCase):
    def port(self, linkage, *features):
        folder = ARGS.folder / "vcpkg" / linkage
        launcher = f"-DCMAKE_CXX_COMPILER_LAUNCHER={ARGS.launcher}".replace(";", "\\;")
        run(ARGS.cmake, f"-DPORT_DIR={ROOT / 'packaging/vcpkg/gossipod'}", f"-DLINKAGE={linkage}",
            f"-DFEATURES={';'.join(features)}", f"-DFOLDER={folder}",
            f"-DOPTIONS=-DCMAKE_BUILD_TYPE=Debug;{launcher}", "-P", HERE / "vcpkg.cmake")
        return folder

    def check(self, linkage, library, *features):
        folder = self.port(linkage, *features)
        made = sorted(path.name for path in (folder / "packages" / "lib").glob("libgossipod*"))
        self.assertIn(library, made)
        self.assertEqual(1, len({Path(name).suffix == ".a" for name in made}), made)
        user = folder / "user"
        shutil.rmtree(user, ignore_errors=True)
        run(ARGS.cmake, "-S", HERE / "consumer", "-B", user, "-G", "Ninja",
            f"-DCMAKE_PREFIX_PATH={folder / 'packages'}", "-DKIND=",
            f"-DSNIPPET={HERE / 'consumer' / 'snippet.cc'}")
        run(ARGS.cmake, "--build", user, "--target", "consumer")
        run(user / "consumer")

    def test_static(self):
        self.check("static", "libgossipod.a", "asio", "cares", "io-uring")

    def test_dynamic(self):
        self.check("dynamic", "libgossipod.so", "asio", "cares", "io-uring")

    def test_the_defaults_include_every_part_of_the_library(self):
        port = json.loads((ROOT / "packaging/vcpkg/gossipod/vcpkg.json").read_text("utf-8"))
        self.assertEqual(set(port["features"]) - {"tool"}, set(port["default-features"]))

    def test_the_version_matches(self):
        port = json.loads((ROOT / "packaging/vcpkg/gossipod/vcpkg.json").read_text("utf-8"))
        self.assertEqual(VERSION, port["version"])


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--folder", required=True, type=lambda name: Path(name).resolve())
    parser.add_argument("--cmake", default="cmake")
    parser.add_argument("--launcher", default="")
    parser.add_argument("tests", nargs="*", help="some of them; else all")
    parser.parse_args(namespace=ARGS)
    ARGS.folder.mkdir(parents=True, exist_ok=True)
    unittest.main(argv=["package_managers_test", *ARGS.tests], verbosity=2)


if __name__ == "__main__":
    sys.exit(main())
