"""deployment_test.py [PART OF A NAME]: restarts, seeds and state files, in private namespaces."""

import sys

from joining_cases import BothFamilies, ClosingPorts, OwnAddresses, SharedSeedList
from key_usage_cases import KeyUsage
from restart_cases import NewAddress, Snapshot
from state_file_cases import KeySources, StateFiles
from support import sandbox
from support.runner import run

if __name__ == "__main__":
    sandbox.enter()
    sys.exit(run([NewAddress, Snapshot, SharedSeedList, OwnAddresses, BothFamilies, ClosingPorts,
                  StateFiles, KeySources, KeyUsage], 12, *sys.argv[1:]))
