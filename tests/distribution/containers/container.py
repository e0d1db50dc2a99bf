"""A process that runs as PID 1 of its own PID, mount, UTS and network namespaces."""

import json
import os
import shlex
import signal
import subprocess
from dataclasses import dataclass, field

from image import PATH
from support.agents import PATIENCE
from support.waiting import wait_until


@dataclass
class Spec:
    hostname: str
    argv: list
    user: int
    groups: list  # the primary group first
    read_only: bool
    drop_capabilities: bool
    no_new_privileges: bool
    env: dict = field(default_factory=dict)
    mounts: list = field(default_factory=list)  # (source, target, read-only)


class Container:
    """`folder` holds the log, and the files hosts and resolv.conf."""

    def __init__(self, image, spec, namespace, address, folder):
        self.spec, self.address, self.folder = spec, address, folder
        self.name = spec.hostname
        self._image, self._namespace = image, namespace
        self.start()

    def start(self):
        root, pid_file = self._image.root, self.folder / "pid"
        pid_file.write_text("")
        mounts = [*self.spec.mounts,
                  *((self.folder / name, f"/etc/{name}", True)
                    for name in ("hosts", "resolv.conf"))]
        for _, target, _ in self.spec.mounts:
            os.makedirs(f"{root}{target}", exist_ok=True)
        script = [f"read pid rest </proc/self/stat; echo $pid >{pid_file}",
                  f"echo {self.name} >/proc/sys/kernel/hostname",
                  f"mount --rbind {root} {root}; cd {root}",
                  "mount -t proc proc proc; mount --rbind /dev dev",
                  *(f"mount --bind -o {'ro' if read_only else 'rw'} {source} .{target}"
                    for source, target, read_only in mounts),
                  "pivot_root . mnt; umount --lazy /mnt",
                  "mount -o remount,bind,ro /" if self.spec.read_only else "",
                  f"exec {shlex.join(self._as_user(self.spec.argv))}"]
        with open(self.folder / "log", "wb") as log:
            self._process = subprocess.Popen(
                ["nsenter", f"--net=/run/netns/{self._namespace}", "unshare", "--mount", "--pid",
                 "--uts", "--kill-child", "sh", "-ec", "\n".join(script)],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self._pid = int(wait_until(pid_file.read_text, self.log))

    def _as_user(self, argv):
        spec = self.spec
        env = {"PATH": PATH, "HOME": "/", "HOSTNAME": self.name, **self._image.env, **spec.env}
        return ["setpriv", f"--reuid={spec.user}", f"--regid={spec.groups[0]}",
                f"--groups={','.join(map(str, spec.groups))}",
                *["--bounding-set=-all"] * spec.drop_capabilities,
                *["--no-new-privs"] * spec.no_new_privileges,
                "env", "-i", f"--chdir={self._image.directory}",
                *(f"{name}={value}" for name, value in env.items()), *argv]

    def log(self):
        return (self.folder / "log").read_text(errors="replace")

    def wait_for(self, condition, what):
        def check():
            assert self._process.poll() is None, f"{self.name} ended:\n{self.log()}"
            return condition()
        return wait_until(check, lambda: f"{what} on {self.name}:\n{self.log()}")

    def wait_for_line(self, text):
        self.wait_for(lambda: text in self.log(), text)

    def run(self, *argv, check=True):
        """As docker exec and kubectl exec do."""
        self.wait_for_line("Starting")  # the namespaces are complete
        done = subprocess.run(
            ["nsenter", f"--target={self._pid}", "--mount", "--pid", "--net", "--uts",
             *self._as_user(argv)], capture_output=True, text=True, timeout=PATIENCE, check=False)
        assert not check or done.returncode == 0, (done, self.log())
        return done

    def members(self):
        """Returns the IP address of each live member, by name."""
        listed = self.run("gossipod", "members", "-status=alive", "-format=json").stdout
        return {member["name"]: member["addr"].rpartition(":")[0]
                for member in json.loads(listed)["members"]}

    def signal(self, number):
        os.kill(self._pid, number)

    def wait(self, timeout=PATIENCE):
        return self._process.wait(timeout)

    def kill(self):
        if self._process.poll() is None:
            self.signal(signal.SIGKILL)
        self.wait()
        assert "Sanitizer" not in self.log(), self.log()
