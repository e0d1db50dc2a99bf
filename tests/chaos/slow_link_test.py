"""Members broadcast faster than a slow link can carry.

See scenario.py for the options.
"""

import base64
import contextlib
import json
import os
import socket
import subprocess
import sys
import threading
import time

from scenario import case, main
from support.harness import Missing, until
from support.network import run
from support.sandbox import entered

MESSAGE_BYTES = 400
SECONDS = 20
TCP_PORT = 5201


class Link:
    """A token bucket on the sender's own interface."""

    bytes_per_second = 250_000
    settling_seconds = 0

    def __init__(self, network, latency):
        self._limit(network.inside(0), "eth0", "burst", "4kb", "latency", latency)

    def _limit(self, inside, device, *queue):
        self.inside, self.device = inside, device
        run(*inside, "tc", "qdisc", "add", "dev", device, "root", "tbf",
            "rate", f"{self.bytes_per_second}bps", *queue)

    def counters(self):
        """The packets that were sent into the link, and those that it dropped."""
        text = subprocess.run([*self.inside, "tc", "-s", "-j", "qdisc", "show", "dev", self.device],
                              stdout=subprocess.PIPE, text=True, check=True).stdout
        counters = json.loads(text)[0]
        return counters["packets"] + counters["drops"], counters["drops"]


class Downlink(Link):
    """A token bucket in the router, in front of the second host. Three frames fill its queue."""

    bytes_per_second = 125_000

    def __init__(self, network):
        self._limit(("ip", "netns", "exec", network.router), network.plug(1),
                    "burst", "1600", "latency", "20ms")


class Policer:
    """A token bucket in the router that drops the sender's excess without queueing it."""

    settling_seconds = 10

    def __init__(self, network, kbytes):
        self.network, self.bytes_per_second = network, kbytes * 1024
        sender = f"ip saddr {network.address(0)}"
        network.filter(f"{sender} counter",
                       f"{sender} limit rate over {kbytes} kbytes/second counter drop")

    def counters(self):
        return self.network.counters()


class Transfer:
    """A TCP connection that sends from the first host to the second as fast as it can."""

    def __init__(self, network, algorithm, stack):
        self.received = 0
        with entered(network.namespace(1)):
            listener = stack.enter_context(socket.create_server((network.address(1), TCP_PORT)))
        with entered(network.namespace(0)):
            self.sender = stack.enter_context(socket.socket())
        self.sender.setsockopt(socket.IPPROTO_TCP, socket.TCP_CONGESTION, algorithm.encode())
        self.sender.connect(listener.getsockname())
        self.receiver = stack.enter_context(listener.accept()[0])
        stack.callback(self.sender.shutdown, socket.SHUT_RDWR)
        for work in (self._send, self._receive):
            threading.Thread(target=work, daemon=True).start()

    def _send(self):
        with contextlib.suppress(OSError):
            while True:
                self.sender.sendall(bytes(16384))

    def _receive(self):
        with contextlib.suppress(OSError):
            while data := self.receiver.recv(65536):
                self.received += len(data)


def deliveries(receivers):
    return sum(len(node.seen("message")) for node in receivers)


def broadcast(sender):
    sender.write("broadcast " + base64.b64encode(os.urandom(MESSAGE_BYTES * 3 // 4)).decode())


def no_suspicions(scenario):
    for node in scenario.cluster.running():
        if suspicions := node.seen("suspect", since=scenario.marks[node]):
            raise Missing(f"{node.name} reported {suspicions}")


def overload(scenario, link, algorithm=None):
    """Returns the broadcasts' share of the link, the loss in its queue, and the share of TCP."""
    sender, *receivers = scenario.cluster.running()
    per_second = 1.25 * link.bytes_per_second / MESSAGE_BYTES / len(receivers)
    with contextlib.ExitStack() as stack:
        transfer = algorithm and Transfer(scenario.network, algorithm, stack)
        start, sent, before = time.monotonic(), 0, None
        while (elapsed := time.monotonic() - start) < SECONDS:
            if not before and elapsed >= link.settling_seconds:
                before = link.counters()
            while sent < elapsed * per_second:
                broadcast(sender)
                sent += 1
            time.sleep(0.01)  # paces the load
        capacity = link.bytes_per_second * elapsed
        use = deliveries(receivers) * MESSAGE_BYTES / capacity
        tcp_use = transfer.received / capacity if transfer else 0
        packets, dropped = (new - old for new, old in zip(link.counters(), before, strict=True))
    until(lambda: deliveries(receivers) >= sent * len(receivers), "every message has arrived",
          sender, patience=90)
    no_suspicions(scenario)
    if deliveries(receivers) != sent * len(receivers):
        raise Missing("a message arrived twice")
    return use, dropped / packets, tcp_use


def alone(scenario, link):
    use, loss, _ = overload(scenario, link)
    report = f"payload {use:.0%} of the link, loss {loss:.1%}"
    if use < 0.7 or loss >= 0.1:
        raise Missing(report)
    return report


def beside_tcp(scenario, latency, algorithm):
    use, loss, tcp_use = overload(scenario, Link(scenario.network, latency), algorithm)
    report = f"payload {use:.0%} of the link, TCP {tcp_use:.0%}, loss of both {loss:.1%}"
    if tcp_use < 0.25 or use < 0.1:
        raise Missing(report)
    return report


@case(2)
def one_receiver(scenario):
    return alone(scenario, Link(scenario.network, "50ms"))


@case(10)
def nine_receivers(scenario):
    return alone(scenario, Link(scenario.network, "50ms"))


@case(4)
def long_queue(scenario):
    return alone(scenario, Link(scenario.network, "1s"))


@case(2)
def policer(scenario):
    return alone(scenario, Policer(scenario.network, 100))


@case(4)
def beside_reno(scenario):
    """Every kernel has this algorithm, and no common one yields more readily."""
    return beside_tcp(scenario, "50ms", "reno")


@case(4)
def beside_reno_short_queue(scenario):
    return beside_tcp(scenario, "20ms", "reno")


@case(10)
def beside_reno_long_queue(scenario):
    return beside_tcp(scenario, "200ms", "reno")


@case(5)
def three_senders_to_a_slow_receiver(scenario):
    _, slow, *senders = scenario.cluster.running()
    link = Downlink(scenario.network)
    per_second = 1.5 * link.bytes_per_second / MESSAGE_BYTES
    start, sent = time.monotonic(), 0
    while (elapsed := time.monotonic() - start) < SECONDS:
        while sent < elapsed * per_second:
            broadcast(senders[sent % len(senders)])
            sent += 1
        time.sleep(0.01)  # paces the load
    use = deliveries([slow]) * MESSAGE_BYTES / (link.bytes_per_second * elapsed)
    packets, dropped = link.counters()
    until(lambda: deliveries([slow]) >= sent, "every message has arrived", slow, patience=90)
    no_suspicions(scenario)
    report = f"payload {use:.0%} of the link, loss {dropped / packets:.1%}"
    if use < 0.7 or dropped / packets >= 0.2:
        raise Missing(report)
    return report


if __name__ == "__main__":
    sys.exit(main())
