"""Tests the DNS server with dig, raw sockets and the programs in docs/services.md."""

import os
import sys
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parent.parent / folder)
             for folder in ("agent", "interop", "rpc", "hostile", "chaos", "outlets", "support")]
import sandbox  # noqa: E402
from balancer_cases import Balancers  # noqa: E402
from dig_cases import Dig  # noqa: E402
from forwarder_cases import Forwarders  # noqa: E402
from instance_cases import Instances  # noqa: E402
from runner import run  # noqa: E402
from socket_cases import Sockets  # noqa: E402

if __name__ == "__main__":
    os.environ["PATH"] += ":/usr/sbin"
    sandbox.enter()
    sys.exit(run([Balancers, Sockets, Forwarders, Instances, Dig], 6, *sys.argv[1:]))
