"""service_test.py [PART OF A NAME]: tests the agent's own services. Cases run in parallel."""

import sys

from check_cases import DeadMounts, HangingChecks, HangingChildren, HangingCommands, ManyChecks
from maintenance_cases import Maintenance
from service_cases import ServiceDefinitions, ServiceEvents, Services
from support.runner import run
from unit_cases import Unit

if __name__ == "__main__":
    cases = [HangingCommands, HangingChildren, HangingChecks, DeadMounts, ManyChecks, Services,
             ServiceEvents, Maintenance, ServiceDefinitions, Unit]
    sys.exit(run(cases, 8, *sys.argv[1:]))
