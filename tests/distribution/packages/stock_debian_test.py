#!/usr/bin/env python3
"""The Debian packages, the container's binary and the wheel run on a minimal Debian that has no
toolchain. This machine cannot show that, because it may load its compiler's newer C++ runtime.

It needs the output of tools/deb.sh and tests/integration/python/prepare.sh.
"""

import re
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

from support import root
from support.paths import ROOT

FOLDER = ROOT / "build" / "stock"
VENV = ROOT / "build" / "python" / "venv"
PROGRAM = """
import gossipod.sync
with gossipod.sync.Node("anna", port=0) as anna:
    with gossipod.sync.Node("bert", port=0, seeds=[anna.address]) as bert:
        print(*sorted(bert.members()))
"""


def build_container_files(folder):
    """Runs the Dockerfile's steps after `COPY . .` on its build context."""
    context = folder / "src"
    shutil.rmtree(folder, ignore_errors=True)
    context.mkdir(parents=True)
    included = re.findall(r"^!(.*)", (ROOT / ".dockerignore").read_text(), re.M)
    subprocess.run(["cp", "--recursive", "--parents", *included, context], cwd=ROOT, check=True)
    text = (ROOT / "packaging/container/Dockerfile").read_text().replace("\\\n", "")
    stage = text.partition("\nCOPY . .\n")[2].partition("\nFROM ")[0]
    for step in re.findall(r"^RUN (.*)", stage, re.M):
        local = re.sub(r"(?<=[ >])/(gossipod|packages)\b", r"../\1", step)
        subprocess.run(["sh", "-c", local], cwd=context, check=True)


class StockDebian(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.memory = FOLDER / "memory"
        cls.memory.mkdir(parents=True, exist_ok=True)
        root.mount("-t", "tmpfs", "none", cls.memory)
        cls.system = root.minimal_debian(cls.memory / "system")

    def setUp(self):
        folder = self.memory / self.id()
        folder.mkdir()
        self.root = root.Root(self.system, folder)

    def copy(self, file):
        shutil.copy(file, self.root.path / "tmp")
        return f"/tmp/{file.name}"

    def install(self, *packages):
        self.root.run("apt-get", "update")
        self.root.run("apt-get", "install", "--yes", "--no-install-recommends", *packages)

    def assert_links(self, file):
        self.assertNotRegex(self.root.run("sh", "-c", f"ldd -r {file} 2>&1"),
                            "not found|undefined symbol")

    def test_debian_packages(self):
        folder = ROOT / "build" / "deb"
        self.install(*(self.copy(next(folder.glob(name)))
                       for name in ("gossipod_*.deb", "libgossipod[0-9]*[0-9]_*.deb")))
        self.assertIn("left", self.root.run("gossipod", "demo"))
        self.assert_links("/usr/lib/*/libgossipod.so.*")

    def test_container(self):
        folder = FOLDER / "container"
        build_container_files(folder)
        self.install(*(folder / "packages").read_text().split())
        self.assertIn("left", self.root.run(self.copy(folder / "gossipod"), "demo"))

    def test_wheel(self):
        for folder in (Path(sys.base_prefix), Path(sys.base_prefix).resolve(), VENV):
            root.mount("--mkdir", "--bind", "-o", "ro", folder, f"{self.root.path}{folder}")
        self.assertEqual("anna bert\n", self.root.run(VENV / "bin/python", "-B", "-c", PROGRAM))
        # Python may have brought a newer libgcc_s, so check the library without it too.
        self.assert_links(f"{VENV}/lib/python3.*/site-packages/gossipod/libgossipod.so")


if __name__ == "__main__":
    root.enter()
    unittest.main(verbosity=2)
