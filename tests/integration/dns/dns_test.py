"""Tests the DNS server with dig, raw sockets and the programs in docs/services.md."""

import os
import sys

from balancer_cases import Balancers
from dig_cases import Dig
from forwarder_cases import Forwarders
from instance_cases import Instances
from socket_cases import Sockets
from support import sandbox
from support.runner import run

if __name__ == "__main__":
    os.environ["PATH"] += ":/usr/sbin"
    sandbox.enter()
    sys.exit(run([Balancers, Sockets, Forwarders, Instances, Dig], 6, *sys.argv[1:]))
