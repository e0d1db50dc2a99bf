#!/usr/bin/env python3
"""Broadcasts from one Python process to several others, as fast as the slowest one reads.

A full event queue does not slow down a sender, so the receivers share their counts with it, and it
stays at most WINDOW messages ahead. Needs the package gossipod, for example through PYTHONPATH.
Prints one line of JSON.
"""

import argparse
import contextlib
import itertools
import json
import multiprocessing
import os
import random
import time
from collections.abc import Iterable
from typing import Any

from gossipod import Error, Event, Message, MessageBatch, Missed, PeerBusy, sync

MESSAGE_BYTES = 100
POOL = 4096  # distinct random messages, generated before the clock starts
WINDOW = 20_000  # messages; they fit into an event queue of the default size
BANDWIDTH = 4_000_000_000  # the largest that is allowed
TIMEOUT = 30.0  # seconds for joining, and for a wait for capacity or for the receivers
POLL_SECONDS = 0.001
PROCESSES = multiprocessing.get_context("spawn")


class RunFailedError(Exception):
    """The run has no valid result."""


def node_options(label: str) -> dict[str, Any]:
    return {"port": 0, "label": label, "broadcast_bandwidth": BANDWIDTH}


class Receiver:
    """A member in a process of its own, which counts messages in shared memory."""

    def __init__(self) -> None:
        self.delivered = PROCESSES.RawValue("q")
        self.missed = PROCESSES.RawValue("q")
        self.cpu_seconds = PROCESSES.RawValue("d")  # of the whole process

    def run(self, name: str, seed: str, label: str, batch: int) -> None:
        parent = os.getppid()
        with sync.Node(name, seeds=[seed], **node_options(label)) as node:
            while os.getppid() == parent:
                self.count(node.next_events(batch, 1) if batch > 1
                           else itertools.islice(node.events(0.01), POOL))

    def count(self, events: Iterable[Event]) -> None:
        delivered = 0
        for event in events:
            if isinstance(event, Message):
                delivered += len(event.data) == MESSAGE_BYTES
            elif isinstance(event, Missed):
                self.missed.value += event.count
        self.cpu_seconds.value = time.process_time()
        self.delivered.value += delivered


def wait_for_deliveries(receivers: list[Receiver], count: int) -> None:
    deadline = time.monotonic() + TIMEOUT
    while (slowest := min(each.delivered.value for each in receivers)) < count:
        if any(each.missed.value for each in receivers) or time.monotonic() > deadline:
            raise RunFailedError(f"a receiver has only {slowest} of {count} messages")
        time.sleep(POLL_SECONDS)


def send_singly(node: sync.Node, messages: list[bytes]) -> None:
    for message in messages:
        try:
            node.broadcast(message)
        except PeerBusy:
            node.broadcast_within(message, TIMEOUT)


def send(node: sync.Node, receivers: list[Receiver], seconds: float,
         batch: int) -> dict[str, float]:
    def cpu_seconds() -> float:
        return time.process_time() + sum(float(each.cpu_seconds.value) for each in receivers)

    pool = [random.randbytes(MESSAGE_BYTES) for _ in range(batch * max(1, POOL // batch))]
    sent, cpu, begin = 0, cpu_seconds(), time.monotonic()
    while time.monotonic() - begin < seconds:
        wait_for_deliveries(receivers, sent + len(pool) - WINDOW)
        if batch == 1:
            send_singly(node, pool)
        else:
            for first in range(0, len(pool), batch):
                node.broadcast_batch(MessageBatch(pool[first:first + batch]), TIMEOUT)
        sent += len(pool)
    wait_for_deliveries(receivers, sent)
    elapsed, deliveries = time.monotonic() - begin, sum(each.delivered.value for each in receivers)
    if deliveries > sent * len(receivers):
        raise RunFailedError("a receiver got a message twice")
    return {"messages_per_second": sent / elapsed,
            "cpu_us_per_delivery": 1e6 * (cpu_seconds() - cpu) / deliveries,
            "delivered_percent": 100 * deliveries / (sent * len(receivers))}


def measure(args: argparse.Namespace) -> dict[str, float]:
    label = f"python messages {os.getpid()}"
    receivers = [Receiver() for _ in range(args.receivers)]
    node = sync.Node("sender", **node_options(label))
    with contextlib.ExitStack() as stack:
        node.start()
        stack.callback(node.stop)
        for number, receiver in enumerate(receivers):
            process = PROCESSES.Process(target=receiver.run,
                                        args=(f"node-{number}", node.address, label, args.batch))
            process.start()
            stack.callback(process.join)
            stack.callback(process.kill)
        node.wait_until(lambda members: len(members) > args.receivers, TIMEOUT)
        # The first delivery shows that each receiver reads, and has reported its start-up CPU time.
        node.broadcast(random.randbytes(MESSAGE_BYTES))
        wait_for_deliveries(receivers, 1)
        for receiver in receivers:
            receiver.delivered.value = 0
        return send(node, receivers, args.seconds, args.batch)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--receivers", type=int, default=1)
    parser.add_argument("--seconds", type=float, default=5)
    parser.add_argument("--batch", type=int, default=1000,
                        help="messages per call; 1 uses broadcast() and events()")
    args = parser.parse_args()
    if min(args.receivers, args.seconds, args.batch) <= 0 or args.batch > WINDOW:
        parser.error(f"needs positive numbers, and a batch of at most {WINDOW}")
    try:
        print(json.dumps(measure(args)))
    except (RunFailedError, Error) as error:
        print(json.dumps({"failed": str(error)}))


if __name__ == "__main__":
    main()
