#!/usr/bin/env python3
"""Offers user events at a fixed rate to a cluster of agents over RPC, and counts the deliveries.

Takes gossipod's command or Serf's. Prints one line of JSON, as `measure broadcast` does.
"""

import argparse
import base64
import contextlib
import json
import os
import random
import re
import select
import socket
import sys
import time
from collections import deque
from pathlib import Path

from compare.figures import percentile
from usage import backend_of, cpu_ms, peak_mib

sys.path.append(str(Path(__file__).resolve().parent.parent / "tests"))
from support.agents import Agent
from support.rpc_wire import Connection, request
from support.waiting import wait_until

TICK_SECONDS = 0.002
GRACE_SECONDS = 0.25  # for a sender that is behind when the time is up
RETRY_SECONDS = 0.01  # the pause after a refusal
WINDOW = 16  # unanswered requests per agent
# Searching the streams for these patterns is much faster than decoding MessagePack in Python.
NUMBER = re.compile(rb"<event (\d{9})>")
NUMBER_BYTES = len("<event 000000000>")
ERROR = re.compile(rb"\xa5Error(.)", re.S)
EMPTY_STRING = b"\xa0"


class Stream:
    """Finds a pattern of a fixed length in the bytes that arrive on a socket."""

    def __init__(self, link: socket.socket, pattern: re.Pattern[bytes], length: int) -> None:
        self.link, self.pattern, self.length, self.tail = link, pattern, length, b""
        link.setblocking(False)

    def read(self) -> list[bytes]:
        try:
            received = self.link.recv(1 << 20)
        except BlockingIOError:
            return []
        if not received:
            raise ConnectionError("an agent closed its RPC connection")
        data = self.tail + received
        self.tail = data[1 - self.length:]
        return self.pattern.findall(data)


class Member:
    """One agent, with a connection for its events and one for a subscription to all events."""

    def __init__(self, stack: contextlib.ExitStack, agent: Agent, numbers: range) -> None:
        self.requests = stack.enter_context(Connection(agent))
        subscription = stack.enter_context(Connection(agent))
        subscription.call("stream", Type="user")
        self.replies = Stream(self.requests.socket, ERROR, len(b"\xa5Error") + 1)
        self.events = Stream(subscription.socket, NUMBER, NUMBER_BYTES)
        self.unsent = deque(numbers)
        self.unanswered: deque[int] = deque()
        self.received: set[int] = set()
        self.paused_until = 0.0


class Load:
    """Event number n comes from member n modulo the number of members."""

    def __init__(self, members: list[Member], rate: float, size: int) -> None:
        self.members, self.rate, self.size = members, rate, size
        self.sent_at: dict[int, float] = {}
        self.accepted: set[int] = set()
        self.latencies: list[float] = []
        self.duplicates = self.refusals = 0

    def send(self, member: Member, due: float) -> None:
        while (member.unsent and member.unsent[0] <= due and len(member.unanswered) < WINDOW
               and time.monotonic() >= member.paused_until):
            number = member.unsent.popleft()
            payload = b"<event %09d>" % number + base64.b64encode(random.randbytes(self.size))
            member.unanswered.append(number)
            member.requests.seq += 1
            self.sent_at[number] = time.monotonic()
            member.requests.socket.sendall(request(
                "event", member.requests.seq, Name="load", Payload=payload[:self.size],
                Coalesce=False))

    def take_replies(self, member: Member) -> None:
        for error in member.replies.read():
            number = member.unanswered.popleft()
            if error == EMPTY_STRING:
                self.accepted.add(number)
            else:
                self.refusals += 1
                member.unsent.appendleft(number)
                member.paused_until = time.monotonic() + RETRY_SECONDS

    def take_events(self, member: Member) -> None:
        numbers, now = member.events.read(), time.monotonic()
        for number in map(int, numbers):
            if number in member.received:
                self.duplicates += 1
            elif self.members[number % len(self.members)] is not member:
                member.received.add(number)
                self.latencies.append(now - self.sent_at[number])

    def missed(self) -> int:
        return len(self.accepted) * (len(self.members) - 1) - len(self.latencies)

    def run(self, seconds: float, drain: float) -> None:
        begin = time.monotonic()
        links = [stream.link for each in self.members for stream in (each.replies, each.events)]
        while (elapsed := time.monotonic() - begin) < seconds + GRACE_SECONDS + drain:
            ready = set(select.select(links, [], [], 0)[0])
            for member in self.members:
                if member.replies.link in ready:
                    self.take_replies(member)
                if member.events.link in ready:
                    self.take_events(member)
                if elapsed < seconds + GRACE_SECONDS:
                    self.send(member, elapsed * self.rate)
            if (elapsed > seconds + GRACE_SECONDS and not self.missed()
                    and not any(member.unanswered for member in self.members)):
                return
            time.sleep(TICK_SECONDS)

    def figures(self, seconds: float) -> dict[str, float]:
        others = len(self.members) - 1
        receivers = [sum(number in member.received for member in self.members)
                     for number in self.accepted]
        figures = {"accepted_per_s": len(receivers) / seconds, "refusals": self.refusals,
                   "complete_per_s": receivers.count(others) / seconds,
                   "missed": len(receivers) * others - sum(receivers),
                   "duplicates": self.duplicates}
        if any(receivers):
            figures |= {"delivered_percent": 100 * sum(receivers) / (len(receivers) * others),
                        "latency_ms_p50": 1000 * percentile(self.latencies, 50),
                        "latency_ms_p99": 1000 * percentile(self.latencies, 99)}
        return figures


def measure(args: argparse.Namespace) -> dict[str, float | str]:
    with contextlib.ExitStack() as stack:
        # The agents must end even if this program is killed.
        agents = [stack.enter_context(Agent(f"node-{number}", "-log-level=err",
                                            program=args.command,
                                            prefix=("setpriv", "--pdeathsig", "KILL")))
                  for number in range(args.nodes)]
        for agent in 2 * agents[1:]:  # the second join fetches the complete member list
            agent.ask("join", agents[0].address)
        wait_until(lambda: all(len(each.members()) == args.nodes for each in agents), "the cluster")
        time.sleep(args.idle)
        offered = int(args.rate * args.seconds)
        load = Load([Member(stack, agent, range(number, offered, args.nodes))
                     for number, agent in enumerate(agents)], args.rate, args.bytes)
        pids = [agent.process.pid for agent in agents]
        cpu, own_cpu = sum(map(cpu_ms, pids)), time.process_time()
        load.run(args.seconds, args.drain)
        return {**backend_of(pids[0], args.command),
                "cpu_cores": (sum(map(cpu_ms, pids)) - cpu) / 1000 / args.seconds,
                "client_cores": (time.process_time() - own_cpu) / args.seconds,
                "peak_mib": sum(map(peak_mib, pids)), **load.figures(args.seconds)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", type=os.path.abspath, help="the path of gossipod or serf")
    parser.add_argument("--nodes", type=int, default=10)
    parser.add_argument("--rate", type=float, default=1000, help="events per second, in total")
    parser.add_argument("--bytes", type=int, default=400, help="of each payload")
    parser.add_argument("--seconds", type=float, default=60)
    parser.add_argument("--idle", type=float, default=1, help="seconds to wait before the load")
    parser.add_argument("--drain", type=float, default=3, help="seconds to wait for deliveries")
    args = parser.parse_args()
    if args.nodes < 2 or args.bytes < NUMBER_BYTES or min(args.rate, args.seconds) <= 0:
        parser.error(f"needs 2 nodes, {NUMBER_BYTES} bytes, and a positive rate and duration")
    print(json.dumps(measure(args)))


if __name__ == "__main__":
    main()
