"""http_test.py [PART OF A NAME]: tests the agent's HTTP interface with a hand-written client."""

import sys

from access_cases import Access
from diagnosis_cases import Explain, Reach
from event_cases import Events
from health_cases import Health, IsolatedState, Isolation
from host_cases import SharedHosts
from metric_cases import Metrics
from origin_cases import Origins
from protocol_cases import Protocol
from resource_cases import Reads, Writes
from service_cases import Services
from start_cases import Start
from state_cases import ReplicatedState
from support.runner import run
from target_cases import Targets
from text_cases import OddText
from tied_cases import TiedMembers
from token_file_cases import TokenFiles

if __name__ == "__main__":
    sys.exit(run([TiedMembers, SharedHosts, Writes, Reach, Explain, Targets, Isolation,
                  IsolatedState, Health, OddText, Metrics, Events, Start, Reads, Access, Origins,
                  Protocol, TokenFiles, Services, ReplicatedState], 6, *sys.argv[1:]))
