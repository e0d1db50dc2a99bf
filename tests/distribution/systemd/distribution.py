"""Packages a prebuilt command in seconds, with the real debian/ folder and installation rules."""

import os
import shutil
import subprocess

from support.paths import ROOT, TESTS

FOLDERS = ("cmake", "debian", "packaging")


def output_of(*command, **options):
    done = subprocess.run(command, capture_output=True, check=False, **options)
    assert done.returncode == 0, f"{command}:\n{done.stdout.decode()}{done.stderr.decode()}"
    return done.stdout


class Distribution:
    """Takes the packaging from `commit`, or else from the working tree."""

    def __init__(self, folder, command, commit=None):
        tree = folder / "tree"
        shutil.copytree(TESTS / "distribution/systemd/prebuilt", tree)
        archiver = ("git", "archive", commit) if commit else ("tar", "--create")
        output_of("tar", "--extract", cwd=tree,
                  input=output_of(*archiver, *FOLDERS, cwd=ROOT))
        self.command = tree / "gossipod"
        output_of("strip", "-o", self.command, command)
        output_of("debian/rules", "binary", cwd=tree, env=os.environ | {
            "DH_OPTIONS": "--package=gossipod", "DEB_BUILD_OPTIONS": "nostrip",
            "DPKG_DEB_COMPRESSOR_TYPE": "none"})
        (self.package,) = folder.glob("*.deb")
        (self.build,) = tree.glob("obj-*")

    def dependencies(self):
        field = output_of("dpkg-deb", "--field", self.package, "Depends").decode()
        return {each.split()[0] for each in field.split(",")}

    def make_install(self, root):
        output_of("cmake", "--install", self.build, "--prefix", "/usr/local",
                  env=os.environ | {"DESTDIR": str(root)})
