"""`make install`, with the real Makefile and scripts around a project of one file."""

import json
import os
import pwd
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROJECT = """
cmake_minimum_required(VERSION 4.4)
project(sample NONE)
add_custom_command(OUTPUT built COMMAND ${CMAKE_COMMAND} -E copy ${CMAKE_SOURCE_DIR}/source built
  DEPENDS source)
add_custom_target(sample ALL DEPENDS built)
install(FILES ${CMAKE_BINARY_DIR}/built DESTINATION share/sample)
"""
PRESETS = {
    "version": 6,
    "configurePresets": [{"name": "release", "generator": "Ninja", "binaryDir": "build/release"}],
    "buildPresets": [{"name": "release", "configurePreset": "release"}],
}


class MakeInstall(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.write("CMakeLists.txt", PROJECT)
        self.write("CMakePresets.json", json.dumps(PRESETS))
        self.write("source", "first")
        shutil.copy(ROOT / "Makefile", self.folder)
        shutil.copytree(ROOT / "tools", self.folder / "tools")
        self.write("tools/deps.sh", "#!/bin/sh\necho checking dependencies\n")
        self.env = {"PATH": os.environ["PATH"], "HOME": str(self.folder)}

    def write(self, name, text):
        (self.folder / name).write_text(text)

    def install(self, prefix="~/prefix", umask=0o022):
        done = subprocess.run(["make", "install", f"PREFIX={prefix}"], cwd=self.folder,
                              env=self.env, umask=umask, capture_output=True, text=True,
                              check=False, timeout=100)
        self.assertEqual(0, done.returncode, done.stdout + done.stderr)
        return done.stdout

    def installed(self, prefix="prefix"):
        return self.folder / prefix / "share/sample/built"

    def test_a_prefix_may_have_spaces_or_a_tilde(self):
        self.install(self.folder / "with space")
        self.assertTrue(self.installed("with space").is_file())
        self.install("~/at home")
        self.assertTrue(self.installed("at home").is_file())

    def test_files_are_world_readable_regardless_of_umask(self):
        self.install(umask=0o077)
        self.assertEqual(0o755, self.installed().parent.stat().st_mode & 0o777)

    def test_an_existing_build_is_updated_without_a_dependency_check(self):
        self.assertIn("checking dependencies", self.install())
        self.installed().unlink()
        self.write("source", "second")
        os.utime(self.folder / "build/release/built", (1, 1))
        self.assertNotIn("checking dependencies", self.install())
        self.assertEqual("second", self.installed().read_text())

    @unittest.skipUnless(os.getuid() == 0, "only root can act for another user")
    def test_sudo_leaves_no_root_owned_files_in_the_checkout(self):
        programs = " && ".join(f'"{shutil.which(name)}" --version' for name in ("cmake", "ninja"))
        if subprocess.run(["/bin/sh", "-c", programs], user="nobody", capture_output=True,
                          check=False).returncode != 0:
            self.skipTest("only root can run this CMake or Ninja")
        for path in (self.folder, *self.folder.rglob("*")):
            shutil.chown(path, "nobody")
        self.env["SUDO_USER"] = "nobody"
        self.install()
        owners = {path.stat().st_uid for path in (self.folder / "build").rglob("*")}
        self.assertEqual({pwd.getpwnam("nobody").pw_uid}, owners)


if __name__ == "__main__":
    unittest.main(verbosity=2)
