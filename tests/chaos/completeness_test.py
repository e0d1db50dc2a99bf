"""The failure detector's guarantees on real sockets, behind firewalls and on slow networks.

  completeness_test.py --command gossipod [--only CASE...] [--logs FOLDER] [--memberlist PEER]

Each case has its own cluster and router, and uses the defaults of `lan`. The cases run at the same
time. Timeouts are generous; the measured times are printed. With --memberlist all members are that
Go peer, for comparison. Exit code 77: the kernel does not permit namespaces here.
"""

import argparse
import concurrent.futures
import contextlib
import os
import signal
import sys
import threading
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "interop"))

import sandbox
import story
from detection_test import BONDS, describe, write_logs
from harness import PAUSE, RESUME, Missing, always, until
from routed_network import RoutedNetwork

from cluster import LOSSES, PORT, Cluster

DETECTION_TIMEOUT = 25  # seconds; memberlist needs 5 to 8
KEEPALIVE_TIMEOUT = 40  # seconds until a half-open connection fails: src/runtime/keepalive.h
CASES = {}


def case(members, *, bonds=False, relayed=False, conntrack_seconds=None):
    """Registers a case. `bonds`: it is about bonds, which memberlist does not have."""
    def register(function):
        function.members = members
        function.bonds = bonds
        function.relayed = relayed
        function.conntrack_seconds = conntrack_seconds
        CASES[function.__name__] = function
        return function
    return register


class Scenario:
    """A converged cluster, and the faults that can be applied to it."""

    def __init__(self, function, place, options, stack):
        self.case = function
        self.title = f"{place}.{function.__name__}"
        self.ours = options.peer is None
        self.network = RoutedNetwork(function.members, place)
        stack.callback(self.network.close)
        if function.relayed:
            self.network.start_relay()
        if function.conntrack_seconds:
            self.network.track_connections(function.conntrack_seconds)
        self.cluster = Cluster(self.network, "ours" if self.ours else "theirs", options, stack,
                               function.relayed)
        self.settle()
        self.marks = self.cluster.marks()

    def settle(self):
        self.cluster.whole()
        if self.ours:
            until(self.fully_bonded, "all bonds are open", *self.cluster.running())

    def connections(self):
        """Each end of each established TCP connection, as (local, remote) in the kernel's hex."""
        ends = set()
        for node in self.cluster.running():
            with open(f"/proc/{node.pid()}/net/tcp", encoding="ascii") as table:
                ends |= {(row[1], row[2]) for row in map(str.split, table) if row[3] == "01"}
        return ends

    def fully_bonded(self):
        nodes = self.cluster.running()
        each = min(BONDS, len(nodes) - 1)
        return len(self.connections()) == 2 * each * len(nodes) and all(
            node.ask("stats", "stats")["bonds"] >= each for node in nodes)

    def bonds(self):
        """The ends of the connections that stay open, once the ring has stopped changing."""
        seen = [None]

        def unchanged():
            seen.append(self.connections() if self.fully_bonded() else None)
            return seen[-1] is not None and seen[-1] == seen[-2]
        until(unchanged, "the bonds are stable", *self.cluster.running(), pause=1.5)
        return seen[-1]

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

    def detected(self, timeout=DETECTION_TIMEOUT):
        """Every survivor declares the crashed members dead, and no other. Returns the times."""
        times = []
        for node in self.cluster.running():
            for name in self.crashed.values():
                line = node.wait(
                    lambda line, name=name: line["kind"] in LOSSES and line["node"] == name,
                    f"{name} is not dead after {timeout} s", self.since[node],
                    patience=self.crashed_at + timeout - time.time())
                times.append(line["t"] - self.crashed_at)
        self.no_deaths(but=self.crashed)
        return f"{min(times):.1f} to {max(times):.1f} s"

    def reboot(self, number):
        self.network.plug_in(number)
        self.marks[self.cluster.start(number)] = 0
        self.cluster.join(number)


def kill_behind_forgetful_firewall(scenario):
    until(lambda: scenario.network.tracked_connections() == 0, "the firewall forgets the bonds")
    scenario.crash(1, lose_host=False)
    return f"dead after {scenario.detected()}"


@case(3, conntrack_seconds=3)
def forgetful_firewall_3(scenario):
    return kill_behind_forgetful_firewall(scenario)


@case(5, conntrack_seconds=3)
def forgetful_firewall_5(scenario):
    return kill_behind_forgetful_firewall(scenario)


@case(6)
def brief_resets(scenario):
    """For 2 s the router resets TCP and drops UDP to and from one member. Three times."""
    for number in (1, 3, 5):
        address = scenario.network.address(number)
        scenario.network.filter(*(
            f"ip {side} {address} meta l4proto {action}" for side in ("saddr", "daddr")
            for action in ("tcp reject with tcp reset", "udp drop")))
        scenario.no_deaths(2)
        scenario.network.filter()
        scenario.no_deaths(10)
    scenario.cluster.whole()
    return "no deaths"


@case(3)
def udp_blocked(scenario):
    scenario.network.filter("meta l4proto udp drop")
    scenario.no_deaths(10)
    scenario.crash(1)
    return f"dead after {scenario.detected()}"


@case(4, relayed=True)
def slow_network(scenario):
    """Round trips take 400 to 460 ms."""
    scenario.network.weather(delay_ms_least=200, delay_ms_most=230)
    scenario.no_deaths(10)
    scenario.crash(1)
    return f"dead after {scenario.detected()}"


@case(3)
def majority_lost(scenario):
    """The survivor cannot tell this from being cut off, and reports that it is isolated."""
    survivor = scenario.cluster.nodes[0]
    scenario.crash(1, 2)
    report = f"dead after {scenario.detected(timeout=40)}"
    if not scenario.ours:
        return report
    isolated = survivor.wait_kind("isolated", scenario.since[survivor], patience=0)
    delay = isolated["t"] - scenario.crashed_at
    if delay > 10:
        raise Missing(f"isolation was reported only after {delay:.1f} s")
    mark = survivor.mark()
    scenario.reboot(1)
    survivor.wait_kind("reconnected", mark)
    return f"{report}; isolated after {delay:.1f} s"


@case(4)
def stalled_survivors(scenario):
    """The survivors are stopped for 0.7 s of every second."""
    survivors = [node for node in scenario.cluster.running() if node.number != 1]
    over = threading.Event()

    def stall():
        while not over.is_set():
            for number, seconds in ((PAUSE, 0.7), (RESUME, 0.3)):
                for node in survivors:
                    node.signal(number)
                over.wait(seconds)
    staller = threading.Thread(target=stall)
    staller.start()
    try:
        scenario.no_deaths(5)
        scenario.crash(1)
        return f"dead after {scenario.detected(timeout=35)}"
    finally:
        over.set()
        staller.join()


@case(5)
def host_lost(scenario):
    scenario.crash(1)
    return f"dead after {scenario.detected(timeout=12)}"


@case(5)
def power_losses(scenario):
    """A new process does not inherit the flap penalty of the one before it."""
    times = []
    for _ in range(4):
        scenario.crash(1)
        times.append(scenario.detected(timeout=12))
        scenario.reboot(1)
        scenario.cluster.whole()
        scenario.no_deaths(2, but=[1])
    return f"dead after {', '.join(times)}"


def replace_broken_bonds(scenario, action):
    old = scenario.bonds()
    ports = {int(local.split(":")[1], 16) for local, _ in old} - {PORT}
    listed = ", ".join(map(str, ports))
    scenario.network.filter(*(f"tcp {side} {{ {listed} }} {action}" for side in ("sport", "dport")))
    start = time.monotonic()
    until(lambda: old.isdisjoint(scenario.connections()) and scenario.fully_bonded(),
          "the bonds are replaced at both ends", *scenario.cluster.running(),
          patience=KEEPALIVE_TIMEOUT + 20, pause=0.5)
    scenario.no_deaths()
    return f"replaced after {time.monotonic() - start:.0f} s"


@case(4, bonds=True)
def half_open_bonds(scenario):
    return replace_broken_bonds(scenario, "drop")


@case(4, bonds=True)
def reset_bonds(scenario):
    return replace_broken_bonds(scenario, "reject with tcp reset")


@case(4, bonds=True, conntrack_seconds=30)
def idle_timeout(scenario):
    """Bonds outlive a firewall's idle timeout of 30 s, and still reveal a killed process."""
    old = scenario.bonds()
    scenario.no_deaths(KEEPALIVE_TIMEOUT + 5)
    if not old <= scenario.connections():
        raise Missing("bonds have ended")
    if scenario.network.tracked_connections() < len(old) // 2:
        raise Missing("the firewall has forgotten bonds")
    scenario.crash(1, lose_host=False)
    return f"bonds survive; dead after {scenario.detected(timeout=12)}"


def run_case(scenario, options):
    """Prints the result; returns whether the case passed."""
    try:
        report, passed = scenario.case(scenario), True
    except (Missing, BrokenPipeError) as failure:  # the latter: a node has ended
        report, passed = f"FAILED: {failure}", False
        print(f"{scenario.title}: {report}", file=sys.stderr, flush=True)
    print(f"{scenario.case.__name__:22} {report.splitlines()[0]}\n", end="", flush=True)
    if options.logs:
        write_logs(options.logs, scenario)
    return passed


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--command", required=True, help="our command")
    parser.add_argument("--memberlist", dest="peer", help="run this Go peer instead")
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
    cases = [CASES[name] for name in options.only or CASES
             if not (options.peer and CASES[name].bonds)]
    with contextlib.ExitStack() as stack, concurrent.futures.ThreadPoolExecutor(len(cases)) as pool:
        # All clusters start before the first fault, so that start-up load does not skew the times.
        scenarios = list(pool.map(lambda place, each: Scenario(each, place, options, stack),
                                  range(len(cases)), cases))
        passed = list(pool.map(lambda scenario: run_case(scenario, options), scenarios))
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())
