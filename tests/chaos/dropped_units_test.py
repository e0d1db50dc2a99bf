"""A firewall drops datagrams that the kernel has combined into a unit, and passes single ones.

See scenario.py for the options.
"""

import base64
import os
import sys

from scenario import case, main
from support.harness import Missing, until

MESSAGE_BYTES = 1000
BURST = 500
BURSTS = 30
# Per receiver: a window holds up to 12 units. Four windows are lost before the first pause, then
# one after each pause.
DROPPED_UNITS_MAX = 12 * 8


def broadcast_through_firewall(scenario):
    scenario.network.filter("udp length > 1500 counter drop")
    sender, *receivers = scenario.cluster.running()
    for sent in range(BURST, BURST * BURSTS + 1, BURST):
        for _ in range(BURST):
            text = base64.b64encode(os.urandom(MESSAGE_BYTES * 3 // 4)).decode()
            sender.write(f"broadcast {text}")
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


if __name__ == "__main__":
    sys.exit(main())
