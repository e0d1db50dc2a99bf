"""The last stage of the Dockerfile. This machine's /usr stands in for the base image."""

import json
import shutil
import subprocess

from support.agents import OURS
from support.paths import ROOT

FILES = ROOT / "packaging/container"
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"  # the engines' default


def known(mapping, *keys):
    """Fails if a shipped file has a key that the tests would silently ignore."""
    assert set(mapping) <= set(keys), f"not emulated: {set(mapping) - set(keys)}"
    return mapping


class Image:
    def __init__(self, root):
        self.root = root
        text = (FILES / "Dockerfile").read_text().replace("\\\n", "").rpartition("\nFROM ")[2]
        steps = [line.split(" ", 1) for line in text.splitlines()[1:]
                 if line and not line.startswith("#")]
        last = known(dict(steps), "COPY", "RUN", "USER", "WORKDIR", "ENV", "EXPOSE", "ENTRYPOINT",
                     "CMD")
        self.env = dict([last["ENV"].split("=", 1)])
        self.user, self.group = map(int, last["USER"].split(":"))
        self.directory = last["WORKDIR"]
        self.entrypoint, self.command = json.loads(last["ENTRYPOINT"]), json.loads(last["CMD"])

        for name in ("usr", "etc", "dev", "proc", "tmp", "mnt"):
            (root / name).mkdir(parents=True)
        for name in ("bin", "sbin", "lib", "lib64"):
            (root / name).symlink_to(f"usr/{name}")
        for name in ("hosts", "resolv.conf"):
            (root / "etc" / name).touch()
        subprocess.run(["mount", "--bind", "-o", "ro", "/usr", root / "usr"], check=True)
        subprocess.run(["mount", "-t", "tmpfs", "-o", "mode=755", "none", root / "usr/local"],
                       check=True)
        (root / "usr/local/bin").mkdir()
        for kind, words in steps:
            if kind == "COPY" and words.split()[1] == "/gossipod":
                shutil.copy(OURS, f"{root}{words.split()[2]}")
            elif kind == "RUN" and not words.startswith("apt-get"):
                subprocess.run(["chroot", root, "sh", "-c", words], check=True)
