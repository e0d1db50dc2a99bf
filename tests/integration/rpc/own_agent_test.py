"""own_agent_test.py [PART OF A NAME]: runs the tests that need no Serf agent, in parallel."""

import resource
import sys
from pathlib import Path

from command_cases import Commands, OddAgents
from limit_cases import Limits, NoDescriptors
from server_cases import Requests, UnixSocket
from state_cases import StateCommands, StateWatches
from support import runner
from support.agents import OURS
from vector_cases import Vectors

if __name__ == "__main__":
    most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    cases = [Limits, Vectors, OddAgents, Requests, Commands, UnixSocket, StateCommands,
             StateWatches]
    # UBSan needs a pipe to check a virtual call, and reports an error if it cannot open one.
    if b"__ubsan_handle_dynamic_type" not in Path(OURS).read_bytes():
        cases.append(NoDescriptors)
    sys.exit(runner.run(cases, 16, *sys.argv[1:]))
