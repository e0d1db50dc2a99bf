"""Runs the cases of a test program at the same time, each with its own cluster and router.

  PROGRAM --command gossipod [--only CASE...] [--logs FOLDER]
          [--memberlist PEER | --memberlist-detector]

Members use the defaults of `lan`. Timeouts are generous; the measured times are printed. For
comparison, --memberlist runs that Go peer, and --memberlist-detector runs our command with that
option. Both omit the cases that they cannot run. Exit code 77: the kernel does not permit
namespaces here.
"""

import argparse
import concurrent.futures
import contextlib
import os
import signal
import sys
import time

from detection_test import BONDS, accepted, describe, write_logs
from support import sandbox, story
from support.harness import Missing, always, until
from support.routed_network import RoutedNetwork

from cluster import LOSSES, Cluster

DETECTION_TIMEOUT = 25  # seconds; memberlist needs 5 to 8
CASES = {}


def case(members, *, cluster=Cluster, bonds=False, relayed=False, conntrack_seconds=None,
         spare_hosts=0, **settings):
    """Registers a case, which returns a report or raises Missing.

    `bonds`: it is about bonds, which memberlist does not have. `settings` go to every member.
    """
    def register(function):
        function.members = members
        function.cluster = cluster
        function.bonds = bonds
        function.relayed = relayed
        function.conntrack_seconds = conntrack_seconds
        function.spare_hosts = spare_hosts
        function.settings = settings
        CASES[function.__name__] = function
        return function
    return register


class Scenario:
    """A converged cluster, and the faults that can be applied to it."""

    def __init__(self, function, place, options, stack):
        self.case = function
        self.title = f"{place}.{function.__name__}"
        self.ours = options.peer is None
        self.network = RoutedNetwork(function.members + function.spare_hosts, place)
        stack.callback(self.network.close)
        if function.relayed:
            self.network.start_relay()
        if function.conntrack_seconds:
            self.network.track_connections(function.conntrack_seconds)
        self.cluster = function.cluster(self.network, "ours" if self.ours else "theirs", options,
                                        stack, function.relayed, size=function.members,
                                        **function.settings)
        self.settle()
        self.marks = self.cluster.marks()

    def settle(self):
        self.cluster.whole()
        if self.cluster.options.bonds:
            until(self.fully_bonded, "all bonds are open", *self.cluster.running())

    def fully_bonded(self):
        nodes = self.cluster.running()
        return sum(map(accepted, nodes)) >= min(BONDS, len(nodes) - 1) * len(nodes)

    def no_deaths(self, seconds=0, but=()):
        """No member declares another dead, except those numbered in `but`."""
        def false_positives():
            return self.cluster.removals(self.marks, lambda _line, _witness, about: about in but)
        with contextlib.suppress(Missing):
            always(lambda: not false_positives(), "no deaths", seconds=seconds)
        if found := false_positives():
            raise Missing(f"{len(found)} false positives: {describe(found)}")

    def crash(self, *numbers, lose_host=True):
        """Kills these members, by default together with their hosts."""
        self.crashed = {number: self.cluster.nodes[number].name for number in numbers}
        self.since = self.cluster.marks()
        self.crashed_at = time.time()
        for number in numbers:
            if lose_host:
                (self.network.silence if self.case.relayed else self.network.unplug)(number)
            self.cluster.kill(number)

    def deaths(self, timeout=DETECTION_TIMEOUT):
        """Every survivor declares the crashed members dead, and no other. Returns the events."""
        lines = [node.wait(lambda line, name=name: line["kind"] in LOSSES and line["node"] == name,
                           f"{name} is not dead after {timeout} s", self.since[node],
                           patience=self.crashed_at + timeout - time.time())
                 for node in self.cluster.running() for name in self.crashed.values()]
        self.no_deaths(but=self.crashed)
        return lines

    def detected(self, timeout=DETECTION_TIMEOUT):
        """Like deaths(), but returns the range of the detection times as text."""
        times = [line["t"] - self.crashed_at for line in self.deaths(timeout)]
        return f"{min(times):.1f} to {max(times):.1f} s"

    def reboot(self, number):
        self.network.plug_in(number)
        self.marks[self.cluster.start(number)] = 0
        self.cluster.join(number)


def applies(function, options):
    return (options.bonds or not function.bonds) and (
        options.peer is None or function.cluster.supports_peer)


def run_case(scenario, options):
    """Prints the result; returns whether the case passed."""
    try:
        report, passed = scenario.case(scenario), True
    except (Missing, BrokenPipeError) as failure:  # the latter: a node has ended
        report, passed = f"FAILED: {failure}", False
        print(f"{scenario.title}: {report}", file=sys.stderr, flush=True)
    print(f"{scenario.case.__name__:28} {report.splitlines()[0]}\n", end="", flush=True)
    if options.logs:
        write_logs(options.logs, scenario)
    return passed


def main(scenario_class=Scenario):
    """Runs the registered cases, and returns the exit code."""
    parser = argparse.ArgumentParser()
    parser.add_argument("--command", required=True, help="our command")
    parser.add_argument("--memberlist", dest="peer", help="run this Go peer instead")
    parser.add_argument("--memberlist-detector", action="store_true",
                        help="run our command with this option")
    parser.add_argument("--only", nargs="*", choices=CASES, help="these cases")
    parser.add_argument("--logs", help="write the members' output into this folder")
    story.add_transport(parser)
    options = parser.parse_args()
    sandbox.enter()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    options.command = os.path.abspath(story.executable(options.command))
    options.peer = options.peer and os.path.abspath(story.executable(options.peer))
    options.patience = 75
    options.dead_seconds = 30
    options.our_settings = {"log": "debug", "trace": True} if options.logs else {}
    options.our_settings["transport"] = options.transport
    if options.memberlist_detector:
        options.our_settings["memberlist_detector"] = True
    options.bonds = not (options.peer or options.memberlist_detector)
    cases = [CASES[name] for name in options.only or CASES if applies(CASES[name], options)]
    if not cases:
        sys.exit("none of these cases can run with these options")
    with contextlib.ExitStack() as stack, concurrent.futures.ThreadPoolExecutor(len(cases)) as pool:
        # All clusters start before the first fault, so that start-up load does not skew the times.
        scenarios = list(pool.map(lambda place, each: scenario_class(each, place, options, stack),
                                  range(len(cases)), cases))
        passed = list(pool.map(lambda scenario: run_case(scenario, options), scenarios))
    return 0 if all(passed) else 1
