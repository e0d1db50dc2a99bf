"""The failure detector's guarantees on real sockets, behind firewalls and on slow networks.

See scenario.py for the options.
"""

import sys
import threading
import time

from detection_test import BONDS
from scenario import Scenario, case, main
from support.harness import PAUSE, RESUME, Missing, until

from cluster import PORT

KEEPALIVE_TIMEOUT = 40  # seconds until a half-open connection fails: src/runtime/keepalive.h


class BondedScenario(Scenario):
    """A cluster on a direct network, where both ends of each bond can be identified."""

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


if __name__ == "__main__":
    sys.exit(main(BondedScenario))
