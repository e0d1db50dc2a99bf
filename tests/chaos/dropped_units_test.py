"""A firewall drops datagrams that the kernel has combined into a unit, and passes single ones.

See scenario.py for the options.
"""

import base64
import os
import sys
import time

from scenario import case, main
from support.harness import Missing, until

MESSAGE_BYTES = 1000
BURST = 500
BURSTS = 30
# Per receiver: a window holds up to 12 units. Four windows are lost before the first pause, then
# one after each pause.
DROPPED_UNITS_MAX = 12 * 8
DROP_UNITS = "udp length > 1500 counter drop"
BACKLOG = 3000
SEND_BURST = 60  # a socket buffer holds that many


def write(sender, command, count):
    texts = (base64.b64encode(os.urandom(MESSAGE_BYTES * 3 // 4)).decode() for _ in range(count))
    sender.write("\n".join(f"{command} {text}" for text in texts))


def broadcast_through_firewall(scenario):
    scenario.network.filter(DROP_UNITS)
    sender, *receivers = scenario.cluster.running()
    for sent in range(BURST, BURST * BURSTS + 1, BURST):
        write(sender, "broadcast", BURST)
        until(lambda sent=sent: all(len(node.seen("message")) >= sent for node in receivers),
              "every message has arrived", sender)
    scenario.no_deaths()
    dropped = sum(scenario.network.counters())
    report = f"{dropped} units were dropped"
    if dropped > DROPPED_UNITS_MAX * len(receivers):
        raise Missing(report)
    return report


@case(2)
def one_receiver(scenario):
    return broadcast_through_firewall(scenario)


@case(4)
def three_receivers(scenario):
    return broadcast_through_firewall(scenario)


def send_through_firewall(scenario, rule):
    scenario.network.filter(rule)
    sender, receiver = scenario.cluster.running()
    for sent in range(SEND_BURST, SEND_BURST * BURSTS + 1, SEND_BURST):
        write(sender, f"send {receiver.name}", SEND_BURST)
        until(lambda sent=sent: len(receiver.seen("message")) >= sent,
              "every datagram has arrived", sender, pause=0.001)
    return f"{sum(scenario.network.counters())} trials were dropped"


@case(2)
def bursts_of_send(scenario):
    return send_through_firewall(scenario, DROP_UNITS)


@case(2)
def bursts_of_send_past_a_size_limit(scenario):
    return send_through_firewall(scenario, "udp length > 9000 counter drop")


@case(3)
def repair_by_a_peer(scenario):
    network = scenario.network
    sender, peer, behind = scenario.cluster.running()
    network.filter(f"ip saddr {network.address(0)} ip daddr {network.address(2)} "
                   "udp length > 300 drop")
    write(sender, "broadcast", BACKLOG)
    until(lambda: len(peer.seen("message")) >= BACKLOG, "the peer has every message", peer)
    scenario.crash(0)
    network.filter(DROP_UNITS)
    until(lambda: len(behind.seen("message")) >= BACKLOG, "the backlog has arrived", behind,
          patience=90)
    if dropped := sum(network.counters()):
        raise Missing(f"{dropped} units were dropped")
    return f"repaired in {time.time() - scenario.crashed_at:.1f} s"


if __name__ == "__main__":
    sys.exit(main())
