"""Proxies, sidecars, NAT, firewalls and slow links cause no false positive, and hide no crash.

See scenario.py for the options.
"""

import sys
import time

from middleboxes import NatCluster, ProxiedCluster, SidecarCluster, require_proxies
from scenario import case, main
from support.harness import PAUSE, RESUME, Missing

AFTERMATH = 8  # seconds in which a verdict could still follow a fault
SLOW_VERDICT_MIN = 3  # seconds that a member gets if there is no evidence that its process ended
NO_UDP = "meta l4proto udp drop"


def survived(scenario):
    """Waits until no suspicion remains, because one could still end in a verdict."""
    try:
        scenario.settle()
    finally:
        scenario.no_deaths()
    return "no deaths"


def restart_proxies(scenario, *outages):
    """`outages` are pairs of a host and a number of seconds."""
    measured = []
    for host, seconds in outages:
        measured.append(f"{scenario.cluster.proxies[host].restart(seconds):.1f}")
        scenario.no_deaths(AFTERMATH)
        survived(scenario)
    return f"no deaths after outages of {', '.join(measured)} s"


@case(4, cluster=ProxiedCluster)
def proxy_restarts(scenario):
    return restart_proxies(scenario, (1, 0.3), (2, 1), (3, 0.6), (1, 1))


@case(4, cluster=SidecarCluster)
def sidecar_away_1s(scenario):
    scenario.no_deaths(5)
    return restart_proxies(scenario, (1, 1), (2, 1), (3, 1))


@case(4, cluster=SidecarCluster)
def sidecar_away_3s(scenario):
    scenario.no_deaths(5)
    report = restart_proxies(scenario, (1, 3))
    scenario.no_deaths(AFTERMATH)
    return report


@case(5, relayed=True)
def slow_member(scenario):
    """The round trips of one member take 3.2 s, and no packet is lost."""
    scenario.network.weather(delay_ms_least=1600, delay_ms_most=1600, delay_only=3)
    scenario.no_deaths(40)
    scenario.network.weather()
    scenario.no_deaths(AFTERMATH)
    return survived(scenario)


def pause_behind_firewall(scenario, action):
    """The first pauses begin while bonds look open. Keepalive ends them before the last one."""
    scenario.network.filter(f"meta l4proto tcp {action}")
    for node in scenario.cluster.running():
        node.signal(PAUSE)
        time.sleep(3)
        node.signal(RESUME)
        scenario.no_deaths(AFTERMATH)
    scenario.cluster.whole()  # no bond can be opened
    scenario.no_deaths()
    return "no deaths"


@case(5)
def paused_tcp_rejected(scenario):
    return pause_behind_firewall(scenario, "reject with tcp reset")


@case(5)
def paused_tcp_dropped(scenario):
    return pause_behind_firewall(scenario, "drop")


@case(2)
def pair_without_udp(scenario):
    """Three outages of 2.5 s."""
    scenario.network.filter(NO_UDP)
    scenario.no_deaths(5)
    for _ in range(3):
        scenario.network.filter("drop")
        time.sleep(2.5)
        scenario.network.filter(NO_UDP)
        scenario.no_deaths(AFTERMATH)
    return survived(scenario)


def kill_without_evidence(scenario):
    scenario.no_deaths(5)
    scenario.crash(1, lose_host=False)
    first = min(line["t"] for line in scenario.deaths()) - scenario.crashed_at
    report = f"dead after {scenario.detected()}"
    if first < SLOW_VERDICT_MIN:
        raise Missing(f"{report}, which is sooner than {SLOW_VERDICT_MIN} s")
    return report


@case(4, cluster=ProxiedCluster)
def killed_behind_proxy(scenario):
    return kill_without_evidence(scenario)


@case(4, cluster=NatCluster)
def killed_behind_nat(scenario):
    return kill_without_evidence(scenario)


@case(4, bonds=True)
def killed_on_direct_network(scenario):
    scenario.no_deaths(5)
    scenario.crash(1, lose_host=False)
    evidence = {line["evidence"] for line in scenario.deaths() if "evidence" in line}
    report = f"dead after {scenario.detected()}"
    if "bond_ended" not in evidence:
        raise Missing(f"{report} with the evidence {sorted(evidence)}, expected bond_ended")
    return f"{report} (bond_ended)"


if __name__ == "__main__":
    require_proxies()
    sys.exit(main())
