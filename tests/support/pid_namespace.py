"""Runs a command as PID 1, as a container does."""

import os
import subprocess

# Shell code that creates an orphan, kills it, and ends once it is reaped; a zombie accepts signals.
REAPED_ORPHAN = ("orphan=$(sleep 1000 >/dev/null 2>&1 & echo $!); kill $orphan; "
                 "while kill -0 $orphan 2>/dev/null; do sleep 0.02; done")


def as_init(test):
    """Returns the wrapper command, or skips the test if the kernel refuses namespaces."""
    wrapper = ["unshare", "--pid", "--fork", "--kill-child=SIGKILL", "--mount-proc"]
    if os.geteuid() != 0:
        wrapper += ["--user", "--map-root-user"]
    tried = subprocess.run([*wrapper, "true"], capture_output=True, text=True, check=False)
    if tried.returncode != 0:
        test.skipTest("PID namespaces are not permitted: " + tried.stderr.strip())
    return wrapper
