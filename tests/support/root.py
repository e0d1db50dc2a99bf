"""A disposable Debian root for installing packages. It leaves nothing behind, even on failure.

The test re-executes itself as PID 1 of new mount and PID namespaces. All writes go to an in-memory
overlay, so the underlying system is unchanged. When PID 1 exits, the kernel kills the other
processes and removes the mounts.
"""

import ctypes
import os
import platform
import signal
import stat
import subprocess
import sys
from pathlib import Path

INSIDE = "GOSSIPOD_PACKAGES_INSIDE"
SKIPPED = 77  # ctest's exit code for a skipped test
UNSHARE = ["unshare", "--mount", "--pid", "--fork", "--kill-child=SIGKILL", "--mount-proc"]

# State and log files of dpkg, apt and ldconfig.
OWN_WORK = ("etc/ld.so.cache", "var/cache", "var/lib/apt", "var/lib/dpkg", "var/log")
DEVICES = ("full", "null", "random", "urandom", "zero")


def mount(*words):
    subprocess.run(["mount", *words], check=True)


def minimal_debian(folder, *packages):
    """Creates a system of this machine's Debian release, for which it builds packages."""
    include = [f"--include={','.join(packages)}"] if packages else []
    subprocess.run(["mmdebstrap", "--variant=minbase", *include,
                    platform.freedesktop_os_release()["VERSION_CODENAME"], folder], check=True)
    return folder


def _end_with_us():
    set_parent_death_signal = 1
    ctypes.CDLL(None).prctl(set_parent_death_signal, signal.SIGKILL)


def is_inside():
    return os.environ.get(INSIDE) == "yes"


def enter():
    """Returns only inside the namespaces. The outer process exits with the inner exit code."""
    if is_inside():
        return
    tried = subprocess.run([*UNSHARE, "mount", "-t", "tmpfs", "none", "/tmp"], capture_output=True,
                           text=True, check=False)
    if tried.returncode != 0:
        print(f"skipped: cannot create a mount namespace: {tried.stderr.strip()}")
        sys.exit(SKIPPED)
    inside = subprocess.Popen([*UNSHARE, sys.executable, "-B", *sys.argv],
                              env={**os.environ, INSIDE: "yes"}, stdin=subprocess.DEVNULL,
                              preexec_fn=_end_with_us)
    try:
        code = inside.wait()
    finally:
        inside.kill()
        inside.wait()
    sys.exit(code)


def _same(one, other):
    """Whether both are identical files, or directories with the same entry names."""
    if not os.path.lexists(one) or not os.path.lexists(other):
        return False
    first, second = os.lstat(one), os.lstat(other)
    if (first.st_mode, first.st_uid, first.st_gid) != (second.st_mode, second.st_uid,
                                                       second.st_gid):
        return False
    if stat.S_ISLNK(first.st_mode):
        return os.readlink(one) == os.readlink(other)
    if stat.S_ISREG(first.st_mode):
        return one.read_bytes() == other.read_bytes()
    return not stat.S_ISDIR(first.st_mode) or set(os.listdir(one)) == set(os.listdir(other))


class Root:
    """An overlay on the system in `below`, mounted at `folder`/root.

    It has no access to the host's disks, sockets or temporary files, and cannot change settings in
    /proc.
    """

    def __init__(self, below, folder):
        self.below = Path(below)
        self.search_path = "/usr/sbin:/usr/bin:/sbin:/bin"
        self.written, self.path = folder / "written", folder / "root"
        for each in (self.written, folder / "work", self.path):
            each.mkdir()
        mount("-t", "overlay", "overlay", self.path, "-o",
              f"lowerdir={self.below},upperdir={self.written},workdir={folder / 'work'}")
        mount("-o", "bind,ro", "/proc", self.path / "proc")
        for name in ("dev", "run", "tmp"):
            mount("-t", "tmpfs", "none", self.path / name)
        for name in DEVICES:
            (self.path / "dev" / name).touch()
            mount("--bind", Path("/dev") / name, self.path / "dev" / name)

    def command(self, *words):
        return ["chroot", self.path, "env", "-i", "HOME=/root", "LANG=C.UTF-8",
                f"PATH={self.search_path}", "DEBIAN_FRONTEND=noninteractive", *words]

    def run(self, *words, timeout=300):
        """Returns the command's output. The command must succeed."""
        done = subprocess.run(self.command(*words), capture_output=True, text=True, check=False,
                              timeout=timeout)
        if done.returncode != 0:
            raise AssertionError(f"{words} gave {done.returncode}:\n{done.stdout}{done.stderr}")
        return done.stdout

    def changed(self):
        """Returns the paths that differ from the underlying system."""
        found = []
        for folder, folders, files in os.walk(self.written):
            here = Path(folder).relative_to(self.written)
            for name in [*folders, *files]:
                path = here / name
                if path.as_posix() in OWN_WORK:
                    continue
                if not _same(self.below / path, self.path / path):
                    found.append(path.as_posix())
            folders[:] = [name for name in folders if (here / name).as_posix() not in OWN_WORK]
        return sorted(found)
