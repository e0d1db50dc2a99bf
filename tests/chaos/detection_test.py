"""Failure detection, false positives and evidence on real sockets, with one fault per cluster.

  detection_test.py --command gossipod [--only CASE...] [--whole] [--logs FOLDER]

Each case has its own cluster and network, and applies a fault to one member. The outcome is
asserted; latencies are only printed. Exit code 77: the kernel does not permit namespaces here.
"""

import argparse
import concurrent.futures
import contextlib
import json
import os
import signal
import subprocess
import sys
import threading
import time

from support import sandbox, story
from support.harness import PAUSE, RESUME, Missing, Process, always, until
from support.network import Network

from cluster import LOSSES, PORT, Cluster

SQUATTER = os.path.join(os.path.dirname(os.path.abspath(__file__)), "squatter.py")
MEMBERS = 7
VICTIM = 3
BONDS = 2  # per member
CRASH_EVIDENCE = {"refused", "bond_ended"}  # evidence that a process has exited
DOWNTIME_MAX = 0.25  # seconds; on a slow machine, a longer downtime may be detected


class Scenario:
    """A cluster, and the events that its members report after the fault starts."""

    def __init__(self, case, place, options, stack):
        self.case = case
        self.title = f"{place}.{case.__name__}"
        self.whole = options.whole
        self.network = Network(MEMBERS, place)
        self.stack = stack
        self.begun = threading.Event()  # lets the next case start
        self.cluster = Cluster(self.network, "ours", options, stack)
        self.settle()
        self.victim = self.cluster.nodes[VICTIM]
        self.others = [number for number in range(MEMBERS) if number != VICTIM]

    def begin(self):
        self.began = time.time()
        self.marks = self.cluster.marks()
        if self.case not in TIME_CRITICAL:
            self.begun.set()

    def since(self):
        return time.time() - self.began

    def settle(self):
        """Waits until the cluster has converged and all bonds are open."""
        self.cluster.whole()
        nodes = self.cluster.running()
        until(lambda: sum(map(accepted, nodes)) >= BONDS * len(nodes), "all bonds are open", *nodes)

    def removals(self, about=None):
        """Returns the removal events, optionally only those for the member `about`."""
        return [line for line in self.cluster.removals(self.marks)
                if about is None or line["node"] == about]

    # --- Expected outcomes

    def detected(self, evidence):
        """All others declare only the victim dead, with this evidence. Returns a summary."""
        name = self.victim.name
        lines = [node.wait_kind("dead", since=mark, node=name)
                 for node, mark in self.marks.items() if node.number != VICTIM]
        found = {(line["by"], line["evidence"]) for line in lines if "evidence" in line}
        if not found or not {why for _, why in found} <= evidence:
            raise Missing(f"{name} was declared dead with {found}, expected {evidence}")
        self.no_other_removals()
        times = [line["t"] - self.began for line in lines]
        finders = ", ".join(sorted(f"{who} ({why})" for who, why in found))
        return (f"first detected after {min(times):.2f} s, by all after {max(times):.2f} s; "
                f"found by {finders}")

    def no_other_removals(self):
        wrong = [line for line in self.removals() if line["node"] != self.victim.name]
        if wrong:
            raise Missing(f"others were removed: {describe(wrong)}")

    def rejoins(self):
        start = time.monotonic()
        self.cluster.whole()
        self.no_other_removals()
        return f"rejoined {time.monotonic() - start:.1f} s after the fault ended"

    def stays(self, seconds=0):
        """No member is removed for this long, or before the cluster has converged."""
        nodes = self.cluster.running()
        always(lambda: not self.removals(), "nobody is removed", *nodes, seconds=seconds)
        self.cluster.whole()
        if self.removals():
            raise Missing(f"removed: {describe(self.removals())}")
        return f"stays; {self.suspicions()}"

    def suspicions(self):
        times = len(self.victim.seen("refuted", since=self.marks.get(self.victim, 0)))
        suspected = sum(len(node.seen("suspect", since=mark)) for node, mark in self.marks.items())
        return f"suspected {suspected} times in total, refuted {times} times"

    def outcome(self, seconds):
        """For cases with no required outcome: waits for the removal or the timeout."""
        with contextlib.suppress(Missing):
            until(lambda: len(self.removals(self.victim.name)) >= len(self.others), "all remove it",
                  patience=seconds)
        self.no_other_removals()
        lines = self.removals(self.victim.name)
        if not lines:
            return f"stays; {self.suspicions()}"
        why = sorted({line["evidence"] for line in lines if "evidence" in line})
        last = max(line["t"] for line in lines) - self.began
        return f"removed by {len(lines)} after {last:.2f} s ({', '.join(why)})"

    # --- Faults

    def pause(self, seconds):
        self.begin()
        self.victim.signal(PAUSE)
        time.sleep(seconds)
        self.victim.signal(RESUME)

    def restart(self, seconds, port=PORT):
        """Kills the victim and restarts it after the delay. Returns the downtime."""
        self.begin()
        self.cluster.kill(VICTIM)
        self.marks.pop(self.victim)
        time.sleep(seconds)
        self.victim = self.cluster.start(VICTIM, port=port)
        downtime = self.since()
        self.marks[self.victim] = 0
        self.cluster.join(VICTIM)
        self.begun.set()
        return downtime

    def firewall(self, others, **how):
        """Enables the firewall, makes all members send to the victim, returns the time to watch."""
        self.begin()
        self.network.reject(VICTIM, others, PORT, **how)
        for number in self.others:
            self.cluster.nodes[number].ask(f"send-reliable {self.victim.name} hello", "sent")
        return 60 if self.whole else 25

    def stays_behind(self, others, **how):
        stays = self.stays(self.firewall(others, **how))
        rejected = self.network.rejected(VICTIM)
        if rejected == 0:
            raise Missing("the firewall rejected no packets")
        return f"{stays}; {rejected} packets rejected"


def describe(removals):
    return ", ".join(sorted({f"{line['node']}, {line['kind']} by {line.get('by')}, "
                             f"{line.get('evidence', 'gossip')}, seen by {line['witness']}"
                             for line in removals}))


def accepted(node):
    """Counts the node's inbound TCP connections."""
    with open(f"/proc/{node.pid()}/net/tcp") as table:
        rows = [line.split() for line in table]
    established = "01"
    return sum(row[1].endswith(f":{PORT:04X}") and row[3] == established for row in rows)


# --- Cases. Each returns a summary, or raises Missing if it fails


def killed(scenario):
    scenario.begin()
    scenario.cluster.kill(VICTIM)
    scenario.marks.pop(scenario.victim)
    return scenario.detected(CRASH_EVIDENCE)


def unplugged(scenario):
    scenario.begin()
    scenario.network.unplug(VICTIM)
    gone = scenario.detected({"silence"})
    scenario.network.plug_in(VICTIM)
    return f"{gone}; {scenario.rejoins()}"


def silenced(scenario):
    scenario.begin()
    scenario.network.silence(VICTIM)
    gone = scenario.detected({"silence"})
    scenario.network.heal()
    return f"{gone}; {scenario.rejoins()}"


def some_rejected(scenario):
    return scenario.stays_behind(scenario.others[:3])


def most_rejected(scenario):
    return scenario.stays_behind(scenario.others[:-1])


def all_rejected(scenario):
    """Replies to the victim's own traffic still pass."""
    return scenario.stays_behind(scenario.others, stateful=True)


def answers_rejected(scenario):
    """Replies to its datagrams are rejected too. It can still open TCP connections."""
    outcome = scenario.outcome(scenario.firewall(scenario.others))
    scenario.network.heal()
    return f"{outcome}; {scenario.rejoins()}"


def datagrams_rejected(scenario):
    return scenario.stays_behind(scenario.others, protocols=["udp"])


def streams_rejected(scenario):
    return scenario.stays_behind(scenario.others, protocols=["tcp"])


def stopped_2(scenario):
    scenario.pause(2)
    return scenario.stays(8)


def stopped_8(scenario):
    scenario.pause(8)
    return f"{scenario.outcome(2)}; {scenario.rejoins()}"


def stopped_16(scenario):
    scenario.pause(16)
    gone = scenario.detected({"silence"})
    return f"{gone}; {scenario.rejoins()}"


def restarted_0_1(scenario):
    downtime = scenario.restart(0.1)
    if downtime > DOWNTIME_MAX:
        return f"not checked (slow machine): down for {downtime:.2f} s; {scenario.outcome(5)}"
    return f"down for {downtime:.2f} s; {scenario.stays(8)}"


def restarted_0_3(scenario):
    downtime = scenario.restart(0.3)
    return f"down for {downtime:.2f} s; {scenario.outcome(5)}; {scenario.rejoins()}"


def restarted_1(scenario):
    scenario.restart(1)
    return f"{scenario.detected(CRASH_EVIDENCE)}; {scenario.rejoins()}"


def restarted_5(scenario):
    scenario.restart(5)
    return f"{scenario.detected(CRASH_EVIDENCE)}; {scenario.rejoins()}"


def port_taken(scenario):
    """Another program binds the port and never replies."""
    where = scenario.victim.addr.rsplit(":", 1)
    squatter = Process([*scenario.network.inside(VICTIM), sys.executable, "-B", SQUATTER, *where],
                       "squatter")
    scenario.stack.callback(squatter.close)
    squatter.wait(lambda line: line == "waiting", "it has started")
    scenario.begin()
    scenario.cluster.kill(VICTIM)
    scenario.marks.pop(scenario.victim)
    squatter.wait(lambda line: line == "bound", "it has the port")
    taken = scenario.since()
    return f"taken after {taken:.3f} s; {scenario.outcome(40)}"


def moved(scenario):
    """The victim restarts immediately on another port, with the same name."""
    downtime = scenario.restart(0, port=PORT + 1)
    others = [scenario.cluster.nodes[number] for number in scenario.others]
    lines = [node.wait(lambda line: line.get("node") == scenario.victim.name
                       and line.get("addr") == scenario.victim.addr
                       and line["kind"] in ("join", "update"), "it is at its new port",
                       scenario.marks[node]) for node in others]
    last = max(line["t"] for line in lines) - scenario.began
    result = {kind: sum(len(node.seen(kind, since=scenario.marks[node])) for node in others)
            for kind in ("dead", "join", "update", "conflict")}
    return f"restarted after {downtime:.2f} s, seen by all after {last:.2f} s; events {result}"


def left(scenario):
    """Members leave and rejoin in turn. Each process exits or is killed right after leaving."""
    times = 20
    scenario.begin()
    for turn in range(times):
        node = scenario.cluster.nodes[1 + turn % 5]  # each of them exits in both ways
        scenario.marks.pop(node)
        marks = {other: other.mark() for other in scenario.marks}
        if turn % 2:
            node.write("quit")
            node.exit_code()
        else:
            node.ask("leave", "left")
        scenario.cluster.kill(node.number)
        for other, mark in marks.items():
            other.wait(lambda line, name=node.name: line["kind"] in LOSSES
                       and line["node"] == name, f"{node.name} is gone", mark)
        scenario.marks[scenario.cluster.start(node.number)] = 0
        scenario.cluster.join(node.number)
        scenario.cluster.whole()
    wrong = [line for line in scenario.removals() if line["kind"] != "leave"]
    if wrong:
        raise Missing(f"declared dead after a graceful leave: {describe(wrong)}")
    return f"{times} leaves, none reported as a failure"


def loaded(scenario):
    """Other processes keep all cores busy."""
    seconds = 60 if scenario.whole else 20
    for _ in range(os.cpu_count()):
        busy = subprocess.Popen([sys.executable, "-c", "while True: pass"])
        scenario.stack.callback(busy.wait)
        scenario.stack.callback(busy.kill)
    scenario.begin()
    return scenario.stays(seconds)


TIME_CRITICAL = (killed, restarted_0_1, restarted_0_3)  # the other cases wait while these start
CASES = (*TIME_CRITICAL, unplugged, silenced, some_rejected, most_rejected, all_rejected,
         answers_rejected, datagrams_rejected, streams_rejected, stopped_2, stopped_8, stopped_16,
         restarted_1, restarted_5, port_taken, moved, left, loaded)


# --- Running the cases


def write_logs(folder, scenario):
    """Writes each member's output and log."""
    os.makedirs(os.path.join(folder, scenario.title), exist_ok=True)
    for node in scenario.cluster.started:
        with open(os.path.join(folder, scenario.title, f"{node.name}.{node.pid()}"), "w") as log:
            log.writelines(f"{json.dumps(line)}\n" for line in node.lines())
            log.write(node.stderr())


def run_case(scenario, options):
    """Runs one case and returns whether it passed."""
    start = time.monotonic()
    try:
        result, passed = scenario.case(scenario), True
    except (Missing, BrokenPipeError) as missing:  # the latter: a node has exited
        result, passed = f"FAILED: {missing}", False
        print(f"{scenario.title}: {result}", file=sys.stderr, flush=True)
    finally:
        scenario.begun.set()
    took = time.monotonic() - start
    line = f"{scenario.case.__name__:18} {result.splitlines()[0]}; {took:.0f} s in total\n"
    print(line, end="", flush=True)  # one write, so that threads do not interleave
    if options.logs:
        write_logs(options.logs, scenario)
    return passed


def run_cases(cases, options, stack):
    """Runs the cases concurrently, except the CPU load case, which runs last."""
    start = time.monotonic()
    with concurrent.futures.ThreadPoolExecutor(len(cases)) as pool:
        scenarios = list(pool.map(lambda place, case: Scenario(case, place, options, stack),
                               range(len(cases)), cases))
        print(f"{len(cases)} clusters are ready after {time.monotonic() - start:.0f} s", flush=True)
        running = []
        for scenario in scenarios:
            if scenario.case is loaded:
                concurrent.futures.wait(running)
            running.append(pool.submit(run_case, scenario, options))
            scenario.begun.wait()
        passed = [each.result() for each in running]
    print(f"all cases {time.monotonic() - start:.0f} s", flush=True)
    return all(passed)


def main():
    named = {case.__name__: case for case in CASES}
    parser = argparse.ArgumentParser()
    parser.add_argument("--command", required=True, help="the gossipod executable")
    parser.add_argument("--only", nargs="*", choices=named, help="run only these cases")
    parser.add_argument("--whole", action="store_true", help="apply firewalls and load for 60 s")
    parser.add_argument("--logs", help="write the members' output into this folder")
    options = parser.parse_args()
    sandbox.enter()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    options.command = os.path.abspath(story.executable(options.command))
    options.patience = 75
    options.dead_seconds = 30
    options.our_settings = {"log": "debug", "trace": True} if options.logs else {}
    cases = [named[name] for name in options.only or named]
    with contextlib.ExitStack() as stack:
        try:
            return 0 if run_cases(cases, options, stack) else 1
        except Missing as missing:
            print(missing, file=sys.stderr)
            return 1


if __name__ == "__main__":
    sys.exit(main())
