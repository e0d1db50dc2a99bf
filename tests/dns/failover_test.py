"""Tests health-checked services behind real load balancers, and the tutorials."""

import os
import sys
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parent.parent / folder)
             for folder in ("agent", "interop", "rpc", "hostile", "chaos", "outlets", "support")]
import sandbox  # noqa: E402
from failover_cases import Failover  # noqa: E402
from runner import run  # noqa: E402
from tutorial_cases import Tutorial  # noqa: E402

if __name__ == "__main__":
    os.environ["PATH"] += ":/usr/sbin"
    sandbox.enter()
    sys.exit(run([Failover, Tutorial], 3, *sys.argv[1:]))
