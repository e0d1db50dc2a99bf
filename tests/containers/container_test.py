"""Runs the files in packaging/container in namespaces, without a container engine."""

import os
import sys
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parent.parent / folder)
             for folder in ("agent", "interop", "chaos", "support")]
import sandbox  # noqa: E402
from docker_cases import Docker  # noqa: E402
from kubernetes_cases import Kubernetes  # noqa: E402
from runner import run  # noqa: E402

if __name__ == "__main__":
    if os.geteuid() != 0:
        print("skipped: only root can switch to the image's user")
        sys.exit(sandbox.SKIPPED)
    os.environ["PATH"] += ":/usr/sbin"
    os.umask(0o022)
    sandbox.enter()
    sys.exit(run([Kubernetes, Docker], 6, *sys.argv[1:]))
