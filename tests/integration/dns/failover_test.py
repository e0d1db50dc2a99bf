"""Tests health-checked services behind real load balancers, and the tutorials."""

import os
import sys

from failover_cases import Failover
from partition_cases import SmallPartitions
from support import sandbox
from support.runner import run
from tutorial_cases import Tutorial

if __name__ == "__main__":
    os.environ["PATH"] += ":/usr/sbin"
    sandbox.enter()
    sys.exit(run([Failover, SmallPartitions, Tutorial], 3, *sys.argv[1:]))
