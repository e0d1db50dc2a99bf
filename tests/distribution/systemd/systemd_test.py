"""Runs the Debian package, the unit and the manual's snippets under real systemd. Needs root."""

import argparse
import functools
import os
import signal
import sys
from pathlib import Path

from distribution import Distribution, output_of
from dns_cases import Dns
from machine import Machine, base_system, own_cgroups, remove_cgroups
from package_cases import Installation
from run_cases import Run
from support import root
from support.agents import OURS
from support.paths import ROOT
from support.runner import run
from systemd_fixture import SystemdCase
from unit_cases import Access, Lifecycle, Restrictions

RELEASE = "a8b6a2af"
CACHE = ROOT / "build/systemd"


def enter_namespaces():
    """Returns the name of a cgroup, which the outer process removes at the end."""
    cgroup = os.environ.setdefault("GOSSIPOD_TEST_CGROUP", f"gossipod-test-{os.getpid()}")
    if root.is_inside():
        return cgroup
    if os.geteuid() != 0 or not all(os.access(each, os.W_OK) for each in own_cgroups()):
        print("skipped: booting systemd needs root and writable cgroups")
        sys.exit(root.SKIPPED)
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda number, _frame: sys.exit(128 + number))
    try:
        root.enter()
    finally:
        remove_cgroups(cgroup)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("only", nargs="?", help="part of a test's name")
    parser.add_argument("--packages", type=Path,
                        help="the output of make deb (default: package $GOSSIPOD_COMMAND)")
    parser.add_argument("--released-command", help=f"the command in the package of {RELEASE} "
                        "that is upgraded (default: the current command)")
    args = parser.parse_args()
    cgroup = enter_namespaces()

    os.umask(0o022)
    folder = CACHE / "run"
    folder.mkdir(parents=True, exist_ok=True)
    root.mount("-t", "tmpfs", "none", folder)
    command = OURS
    if args.packages:
        (package,) = args.packages.glob("gossipod_*.deb")
        output_of("dpkg-deb", "--extract", package, folder / "extracted")
        command = folder / "extracted/usr/bin/gossipod"
    current = Distribution(folder / "current", command)
    if args.packages:
        current.package = package
    released = Distribution(folder / "released", args.released_command or command, RELEASE)
    system = base_system(CACHE, current.dependencies() | released.dependencies())
    SystemdCase.current, SystemdCase.released = current, released
    SystemdCase.new_machine = staticmethod(functools.partial(Machine, system, folder, cgroup))

    return run([Lifecycle, Installation, Access, Restrictions, Dns, Run], 3, args.only)


if __name__ == "__main__":
    sys.exit(main())
