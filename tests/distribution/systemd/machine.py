"""A disposable Debian that boots systemd, with a private network and an in-memory overlay."""

import contextlib
import hashlib
import os
import platform
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

from support import root
from support.agents import PATIENCE
from support.waiting import wait_until

PACKAGES = {"bind9-dnsutils", "curl", "dbus", "dnsmasq-base", "iproute2", "iputils-ping",
            "libnss-systemd", "procps", "python3", "sudo", "systemd-resolved", "systemd-sysv"}
PATH = "/usr/local/bin:/usr/sbin:/usr/bin"


def base_system(cache, libraries):
    """Returns a root of the host's Debian release, which is kept for later runs."""
    release = platform.freedesktop_os_release()["VERSION_CODENAME"]
    packages = ",".join(sorted(PACKAGES | libraries))
    system = cache / f"{release}-{hashlib.sha256(packages.encode()).hexdigest()[:8]}"
    if not system.exists():
        partial = cache / "partial"
        shutil.rmtree(partial, ignore_errors=True)
        subprocess.run(["mmdebstrap", "--variant=minbase", f"--include={packages}", release,
                        partial], check=True)
        partial.rename(system)
    return system


def own_cgroups():
    """This process's folders in the hierarchies that systemd uses."""
    paths = dict(line.split(":", 2)[1:]
                 for line in Path("/proc/self/cgroup").read_text().splitlines())
    if Path("/sys/fs/cgroup/cgroup.procs").exists():
        return [Path("/sys/fs/cgroup" + paths[""])]
    return [Path("/sys/fs/cgroup/unified" + paths[""]),
            Path("/sys/fs/cgroup/systemd" + paths["name=systemd"])]


def remove_cgroups(name):
    def is_removed(top):
        for folder, _, _ in os.walk(top, topdown=False):
            with contextlib.suppress(OSError):  # its processes are still exiting
                os.rmdir(folder)
        return not top.exists()
    wait_until(lambda: all(is_removed(each / name) for each in own_cgroups()), "empty cgroups")


class Machine:
    """Runs in a cgroup below `cgroup`, which the caller removes."""

    def __init__(self, system, parent, cgroup):
        self.folder = Path(tempfile.mkdtemp(dir=parent))
        self.cgroup = f"{cgroup}/{self.folder.name}"
        self.root, self.nspawn, self.pid = self.folder / "root", None, None
        for name in ("root", "written", "work"):
            (self.folder / name).mkdir()
        root.mount("-t", "overlay", "overlay", self.root, "-o",
                   f"lowerdir={system},upperdir={self.folder}/written,workdir={self.folder}/work")
        self.write("/etc/hostname", "host\n")
        self.write("/etc/hosts", "127.0.0.1 localhost host\n")
        self.write("/etc/resolv.conf", "nameserver 127.0.0.53\n")

    def boot(self):
        cgroups = [each / self.cgroup for each in own_cgroups()]
        for each in cgroups:
            each.mkdir(parents=True)
        # A private /run keeps the state files of systemd-nspawn off the host.
        script = """set -e
            for cgroup; do echo $$ >"$cgroup/cgroup.procs"; done
            mount -t tmpfs none /run
            exec systemd-nspawn --directory=root --boot --private-network --register=no \
              --keep-unit --link-journal=no --resolv-conf=off --console=pipe"""
        console = self.folder / "console"
        with console.open("w") as output:
            self.nspawn = subprocess.Popen(
                ["unshare", "--mount", "sh", "-c", script, "sh", *cgroups], cwd=self.folder,
                env={"PATH": PATH, "SYSTEMD_NSPAWN_UNIFIED_HIERARCHY": "1"},
                stdin=subprocess.DEVNULL, stdout=output, stderr=output)

        def init():
            assert self.nspawn.poll() is None, console.read_text()
            for file in cgroups[0].glob("*/init.scope/cgroup.procs"):
                return min(map(int, file.read_text().split()), default=None)
        self.pid = wait_until(init, console.read_text)
        self.wait_for("systemctl is-system-running --wait | grep -E 'running|degraded'")

    def reboot(self):
        os.kill(self.pid, signal.SIGRTMIN + 4)  # an orderly power-off
        self.nspawn.wait(PATIENCE)
        self.pid = None
        remove_cgroups(self.cgroup)
        self.boot()

    def close(self):
        if self.pid:
            os.kill(self.pid, signal.SIGKILL)
            self.nspawn.wait(PATIENCE)
        subprocess.run(["umount", "--lazy", self.root], check=True)
        shutil.rmtree(self.folder)

    def write(self, path, text, mode=0o644):
        file = self.root / path.lstrip("/")
        file.parent.mkdir(parents=True, exist_ok=True)
        file.unlink(missing_ok=True)  # a symbolic link could lead to the host
        file.write_text(text)
        file.chmod(mode)

    def attempt(self, script):
        return subprocess.run(
            ["nsenter", f"--target={self.pid}", "--all", "timeout", str(PATIENCE),
             "sh", "-ec", f"cd /srv\n{script}"],
            env={"PATH": PATH, "HOME": "/root"}, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, text=True, check=False)

    def run(self, script, succeeds=True):
        """Runs a shell script in /srv, and returns its stdout and stderr."""
        done = self.attempt(script)
        assert (done.returncode == 0) == succeeds, self._report(done)
        return done.stdout.strip()

    def wait_for(self, script):
        wait_until(lambda: self.attempt(script).returncode == 0,
                   lambda: self._report(self.attempt(script)))

    def _report(self, done):
        journal = self.attempt("journalctl | grep -v 'Accepted client' | tail -n 25").stdout
        return f"{done.args[-1]}\nexited with {done.returncode}:\n{done.stdout}\n{journal}"
