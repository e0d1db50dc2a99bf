"""deployment_test.py [PART OF A NAME]: restarts, seeds and state files, in private namespaces."""

import sys

from agents import TESTS
from joining_cases import BothFamilies, ClosingPorts, OwnAddresses, SharedSeedList
from key_usage_cases import KeyUsage
from restart_cases import NewAddress, Snapshot
from runner import run
from state_file_cases import KeySources, StateFiles

sys.path.append(str(TESTS / "chaos"))
import sandbox  # noqa: E402

if __name__ == "__main__":
    sandbox.enter()
    sys.exit(run([NewAddress, Snapshot, SharedSeedList, OwnAddresses, BothFamilies, ClosingPorts,
                  StateFiles, KeySources, KeyUsage], 12, *sys.argv[1:]))
