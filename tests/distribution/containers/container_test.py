"""Runs the files in packaging/container in namespaces, without a container engine."""

import os
import sys

from docker_cases import Docker
from kubernetes_cases import Kubernetes
from support import sandbox
from support.runner import run

if __name__ == "__main__":
    if os.geteuid() != 0:
        print("skipped: only root can switch to the image's user")
        sys.exit(sandbox.SKIPPED)
    os.environ["PATH"] += ":/usr/sbin"
    os.umask(0o022)
    sandbox.enter()
    sys.exit(run([Kubernetes, Docker], 6, *sys.argv[1:]))
