#!/usr/bin/env python3
"""Measures one cluster of separate processes: updates, idle cost, crashes and a frozen member.

Takes `measure`, `measure_memberlist` or `measure_alertmanager`, and prints one line of JSON. The
members record the times of their events, and this program asks for them afterwards, so it does not
delay the events.
"""

import argparse
import contextlib
import json
import os
import resource
import signal
import statistics
import subprocess
import time

from compare.figures import percentile
from usage import anonymous_kib, available_kib, cpu_ms_per_second, resident_mib

POLL_SECONDS = 0.25
PAUSE_SECONDS = 1.5  # for the gossip about one event to end before the next
BUSY_MS_MAX = 700 * len(os.sched_getaffinity(0))  # per second, of all members
STATUS = ("members", "deaths", "packets", "bytes", "connections", "handshakes")
CONNECTION_KIB = 48  # an estimate for one end, only to refuse a mesh that would exhaust the memory


class RunError(Exception):
    """Ends the run. The arguments are "failed" or "absent", and the reason."""


class Member:
    """A process that runs the commands of bench/ours/member_run.cc. It ends with its input."""

    def __init__(self, stack: contextlib.ExitStack, command: list[str], name: str) -> None:
        self.name = name
        self.process = stack.enter_context(subprocess.Popen(
            [*command, "--name", name], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0))
        stack.callback(self.process.kill)
        self.address, _, self.backend = self.read().partition(" ")
        self.initial_kib = anonymous_kib(self.process.pid)

    def read(self) -> str:
        assert self.process.stdout
        line = self.process.stdout.readline().decode().strip()
        if not line:
            raise RunError("failed", f"{self.name} has ended")
        if line.startswith("{"):
            raise RunError(*json.loads(line).popitem())
        return line

    def ask(self, command: str) -> str:
        assert self.process.stdin
        with contextlib.suppress(BrokenPipeError):  # read() reports it
            self.process.stdin.write(f"{command}\n".encode())
        return self.read()

    def status(self) -> dict[str, int]:
        return dict(zip(STATUS, map(int, self.ask("status").split()), strict=True))


class Cluster:
    def __init__(self, stack: contextlib.ExitStack, args: argparse.Namespace) -> None:
        self.patience: float = args.patience
        self.stopped = 0
        self.created = time.monotonic()
        command = [args.program, "member", "--patience", str(args.patience),
                   *(["--body", args.body] if args.body else []),
                   *(["--wan", "1"] if args.wan else []),
                   *(["--tls", args.tls] if args.tls else [])]
        self.members = [Member(stack, command, "node-0")]
        for number in range(1, args.nodes):
            time.sleep(1 / args.nodes)  # spreads the probes over their interval
            self.members.append(Member(stack, command, f"node-{number}"))
            self.members[-1].ask(f"join {self.members[0].address}")
            if args.tls:
                self.await_handshakes()
        self.started = time.monotonic()
        time.sleep(2 * PAUSE_SECONDS)
        for member in self.members[1:]:
            if member.status()["members"] < args.nodes:  # saves the wait for a push-pull
                member.ask(f"join {self.members[0].address}")

    def total(self, counter: str) -> int:
        return sum(member.status()[counter] for member in self.members)

    def await_handshakes(self) -> None:
        """Waits for spare CPU time. All members share a few CPUs, so work must not pile up."""
        begin = time.monotonic()
        pids = [member.process.pid for member in self.members]
        while sum(cpu_ms_per_second(pids, POLL_SECONDS / 2)) > BUSY_MS_MAX:
            if time.monotonic() - begin > self.patience:
                raise RunError("failed", f"the CPUs are saturated by {len(self.members)} members")

    def connect(self, member: Member) -> None:
        """Waits until the member has a packet connection to every other.

        Probes open one per second. A broadcast of gossipod opens all of them at once.
        """
        def is_connected() -> bool:
            return member.status()["connections"] >= len(self.members) - 1

        begin = time.monotonic()
        if member.backend and not is_connected():
            member.ask("broadcast connect")
        while not is_connected():
            if time.monotonic() - begin > self.patience:
                raise RunError("failed", f"no full mesh within {self.patience:g} s")
            time.sleep(POLL_SECONDS / 10)

    def complete_mesh(self) -> dict[str, float]:
        for member in self.members:
            self.connect(member)
            self.await_handshakes()
        time.sleep(PAUSE_SECONDS)
        return {"mesh_s": time.monotonic() - self.created,
                "mesh_false_positives": self.total("deaths"),
                "mesh_handshakes": self.total("handshakes") / 2}  # both ends count each

    def delays(self, text: str, since_ns: int, author: Member) -> list[float]:
        """Waits until all other members have seen `text`. Returns the seconds that each took."""
        delays = []
        time.sleep(PAUSE_SECONDS)
        for member in self.members:
            if member is author:
                continue
            while (seen_ns := int(member.ask(f"seen {text}"))) < since_ns:
                if (time.monotonic_ns() - since_ns) / 1e9 > self.patience:
                    raise RunError("failed", f"no result within {self.patience:g} s")
                time.sleep(POLL_SECONDS)
            delays.append((seen_ns - since_ns) / 1e9)
        return delays

    def updates(self, count: int) -> dict[str, float]:
        delays = []
        for number in range(count):
            author, text = self.members[number % len(self.members)], f"metadata, version {number}"
            delays += self.delays(text, int(author.ask(f"update {text}")), author)
        return {"change_ms_p50": 1000 * percentile(delays, 50),
                "change_ms_p99": 1000 * percentile(delays, 99),
                "change_ms_max": 1000 * max(delays)}

    def idle(self, warm_up: float, seconds: float) -> dict[str, float]:
        time.sleep(max(self.started + warm_up - time.monotonic(), 0))
        pids = [member.process.pid for member in self.members]
        before = {counter: self.total(counter) for counter in ("packets", "bytes", "handshakes")}
        cpu = statistics.mean(cpu_ms_per_second(pids, seconds))
        traffic = {f"idle_{counter}": (self.total(counter) - start) / seconds / len(pids)
                   for counter, start in before.items()}
        growth_kib = statistics.mean(anonymous_kib(member.process.pid) - member.initial_kib
                                     for member in self.members)
        return {"idle_cpu_ms": cpu, "resident_mib": statistics.mean(map(resident_mib, pids)),
                "peer_kib": growth_kib / (len(pids) - 1),
                "connections": self.total("connections") / len(pids), **traffic}

    def stop_one(self, how: signal.Signals) -> float:
        """Returns the seconds until all others have declared the member dead."""
        victim = self.members.pop()
        self.stopped += 1
        since_ns = time.monotonic_ns()
        victim.process.send_signal(how)
        seconds = max(self.delays(victim.name, since_ns, victim))
        time.sleep(PAUSE_SECONDS)
        return seconds


def measure(args: argparse.Namespace) -> dict[str, float | str]:
    if args.tls and (needed_kib := args.nodes ** 2 * CONNECTION_KIB) > available_kib():
        raise RunError("absent", f"needs {needed_kib / (1 << 20):.0f} GiB of free memory")
    # This process has two pipes per member, and each member a connection per peer.
    descriptors_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (descriptors_max, descriptors_max))
    with contextlib.ExitStack() as stack:
        cluster = Cluster(stack, args)
        backend = cluster.members[0].backend
        return {
            **({"body": backend} if backend else {}),
            **(cluster.complete_mesh() if args.tls else {}),
            **cluster.updates(args.changes),
            **cluster.idle(args.warm_up, args.idle),
            "kill_all_s": statistics.mean(cluster.stop_one(signal.SIGKILL)
                                          for _ in range(args.kill)),
            **({"freeze_all_s": cluster.stop_one(signal.SIGSTOP)} if args.freeze else {}),
            "false_positives": cluster.total("deaths") - cluster.stopped * len(cluster.members)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="the path of the measuring program")
    parser.add_argument("--body", choices=("asio", "io_uring"), help="gossipod's I/O backend")
    parser.add_argument("--nodes", type=int, default=50)
    parser.add_argument("--changes", type=int, default=10, help="metadata updates")
    parser.add_argument("--warm-up", type=float, default=30,
                        help="the least seconds from the last join to the idle window")
    parser.add_argument("--idle", type=float, default=60, help="seconds of the idle window")
    parser.add_argument("--kill", type=int, default=2, help="crashes")
    parser.add_argument("--freeze", type=int, choices=(0, 1), default=1, help="frozen members")
    parser.add_argument("--wan", type=int, choices=(0, 1), default=0, help="gossipod's wan profile")
    parser.add_argument("--tls", metavar="FOLDER",
                        help="use mutual TLS, with ca.pem, cert.pem and key.pem in this folder")
    parser.add_argument("--patience", type=float, default=180, help="seconds for each wait")
    args = parser.parse_args()
    if min(args.changes, args.kill, args.idle) <= 0 or args.nodes < args.kill + 3:
        parser.error("needs a positive --changes, --kill and --idle, and 3 more nodes than crashes")
    try:
        print(json.dumps(measure(args)))
    except RunError as error:
        print(json.dumps(dict([error.args])))


if __name__ == "__main__":
    main()
