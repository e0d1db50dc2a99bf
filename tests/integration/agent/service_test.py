"""service_test.py [PART OF A NAME]: tests the agent's own services. Cases run in parallel."""

import sys

from check_cases import DeadMounts, HangingChecks, HangingChildren, HangingCommands, ManyChecks
from maintenance_cases import Maintenance
from readiness import has_http
from service_cases import ServiceDefinitions, ServiceEvents, Services
from support.runner import run
from unit_cases import Unit

if __name__ == "__main__":
    events = [ServiceEvents] if has_http() else []  # they come from service discovery
    cases = [HangingCommands, HangingChildren, HangingChecks, DeadMounts, ManyChecks, Services,
             *events, Maintenance, ServiceDefinitions, Unit]
    sys.exit(run(cases, 8, *sys.argv[1:]))
