"""stock_test.py [PART OF A NAME]: third-party and misbehaving clients, in a network namespace."""

import os
import subprocess
import sys

from host_cases import Partitions
from load_cases import Load
from network_cases import REMOTE, Links, RemoteClients
from stock_cases import Prometheus, Tools
from support import sandbox
from support.runner import run
from tied_cases import TiedMembersWithoutUdp

if __name__ == "__main__":
    os.environ["PATH"] += ":/usr/sbin"
    os.environ["no_proxy"] = "*"
    sandbox.enter()
    subprocess.run(["ip", "addr", "add", f"{REMOTE}.1/24", "dev", "lo"], check=True)
    sys.exit(run([Partitions, Prometheus, Links, Tools, RemoteClients, Load, TiedMembersWithoutUdp],
                 9, *sys.argv[1:]))
