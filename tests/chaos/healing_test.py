"""A cluster recovers from partitions and restarts quickly, and without needless events.

See scenario.py for the options.
"""

import collections
import statistics
import sys
import time

from scenario import case, main
from seeded_clusters import AgentCluster, SeededCluster
from support.harness import Missing, always, until

from cluster import PORT

SIDES = ((0, 1, 2), (3, 4, 5))
MERGE_TIMEOUT = 45  # seconds
REJOIN_GUARANTEE = 3  # seconds; the median of the restarts must meet it
REJOIN_TIMEOUT = 6  # seconds for each restart, which allows for a loaded machine
AFTERMATH = 5  # seconds in which late events could still arrive
NODE_EVENTS = ("join", "leave", "dead", "suspect", "alive")
AGENT_EVENTS = ("join", "leave", "dead")  # Serf's member-join, member-leave and member-failed


def alive(node):
    return {name for name, row in node.members().items() if row["state"] == "alive"}


def wait_until_whole(scenario, timeout):
    """Returns how long it took until all members list each other as alive."""
    start, nodes = time.monotonic(), scenario.cluster.running()
    names = {node.name for node in nodes}
    try:
        until(lambda: all(alive(node) == names for node in nodes), "the cluster is whole",
              patience=timeout, pause=0.3)
    except Missing:
        sizes = [len(alive(node)) for node in nodes]
        raise Missing(f"not whole after {timeout} s; the members see {sizes} alive") from None
    return time.monotonic() - start


# --- Partitions


def partition_and_remove(scenario):
    """Each side declares the other side dead, and then its first member removes them."""
    network, cluster = scenario.network, scenario.cluster
    left, right = (", ".join(map(network.address, side)) for side in SIDES)
    network.filter(f"ip saddr {{ {left} }} ip daddr {{ {right} }} drop",
                   f"ip saddr {{ {right} }} ip daddr {{ {left} }} drop")
    pairs = [([cluster.nodes[number] for number in own],
              [cluster.nodes[number].name for number in other])
             for own, other in (SIDES, reversed(SIDES))]
    for nodes, names in pairs:
        for node in nodes:
            for name in names:
                node.wait_kind("dead", scenario.marks[node], patience=60, node=name)
    for nodes, names in pairs:
        for name in names:
            cluster.remove(nodes[0], name)


def check_own_sides_quiet(scenario, kinds):
    found = collections.Counter()
    for side in SIDES:
        nodes = [scenario.cluster.nodes[number] for number in side]
        for node in nodes:
            neighbours = {other.name for other in nodes} - {node.name}
            found.update(line["kind"] for line in node.lines()[scenario.marks[node]:]
                         if line["kind"] in kinds and line["node"] in neighbours)
    if found:
        raise Missing(f"events about members of the observer's own side: {dict(found)}")


def heal_after_removal(scenario, delay, kinds):
    """With no delay, the removals are still being gossiped when the network heals."""
    scenario.no_deaths(2)
    scenario.marks = scenario.cluster.marks()  # after the last events of the start
    partition_and_remove(scenario)
    time.sleep(delay)
    scenario.network.filter()
    seconds = wait_until_whole(scenario, MERGE_TIMEOUT)
    time.sleep(AFTERMATH)
    check_own_sides_quiet(scenario, kinds)
    wait_until_whole(scenario, AFTERMATH)
    return f"whole after {seconds:.1f} s"


@case(6, cluster=SeededCluster)
def nodes_heal_at_once(scenario):
    return heal_after_removal(scenario, 0, NODE_EVENTS)


@case(6, cluster=SeededCluster)
def nodes_heal_later(scenario):
    return heal_after_removal(scenario, 8, NODE_EVENTS)


@case(6, cluster=AgentCluster)
def agents_heal_at_once(scenario):
    return heal_after_removal(scenario, 0, AGENT_EVENTS)


@case(6, cluster=AgentCluster)
def agents_heal_later(scenario):
    return heal_after_removal(scenario, 8, AGENT_EVENTS)


# --- Restarts


def start_without_seeds(scenario, number):
    until(lambda: scenario.network.port_is_free(number, PORT), "the port is free", pause=0.005)
    return scenario.cluster.start_with_seeds(number, [])


def restart_seed(scenario, after_death):
    """Three times, because a periodic state sync can reach the new process by chance."""
    times = []
    for _ in range(3):
        scenario.no_deaths(3, but=[0])
        scenario.crash(0, lose_host=False)
        if after_death:
            scenario.deaths()
            time.sleep(max(0, scenario.crashed_at + 2 - time.time()))
        others = scenario.cluster.running()
        start = time.time()
        node = start_without_seeds(scenario, 0)
        times.append(max(node.wait_kind("join", patience=MERGE_TIMEOUT, node=other.name)["t"]
                         for other in others) - start)
        report = f"knows all others after {', '.join(f'{each:.1f}' for each in times)} s"
        if times[-1] > REJOIN_TIMEOUT:
            raise Missing(f"{report}, which is more than {REJOIN_TIMEOUT} s")
        scenario.settle()
    if statistics.median(times) > REJOIN_GUARANTEE:
        raise Missing(f"{report}; the median is more than {REJOIN_GUARANTEE} s")
    return report


@case(4, cluster=SeededCluster)
def seed_node_restarts_at_once(scenario):
    return restart_seed(scenario, after_death=False)


@case(4, cluster=SeededCluster)
def seed_node_restarts_later(scenario):
    return restart_seed(scenario, after_death=True)


@case(4, cluster=AgentCluster)
def seed_agent_restarts_at_once(scenario):
    return restart_seed(scenario, after_death=False)


@case(4, cluster=AgentCluster)
def seed_agent_restarts_later(scenario):
    return restart_seed(scenario, after_death=True)


@case(4, cluster=AgentCluster)
def left_agent_stays_alone(scenario):
    """It is not the seed of any other agent."""
    leaver = scenario.cluster.nodes[3]
    leaver.command("leave")
    leaver.exit_code()
    scenario.cluster.kill(3)
    others = scenario.cluster.running()
    for other in others:
        other.wait_kind("leave", scenario.marks[other], node=leaver.name)
    node = start_without_seeds(scenario, 3)
    always(lambda: set(node.members()) == {node.name}, "it stays alone", node, seconds=35)
    if listing := [other.name for other in others if node.name in alive(other)]:
        raise Missing(f"{node.name} is alive again for {listing}")
    return "alone for 35 s"


@case(6, cluster=SeededCluster, spare_hosts=5, gossip_to_the_dead="10s")
def new_addresses(scenario):
    """Five members restart on other hosts. Their seeds are all the members that run by then."""
    cluster, movers, hosts = scenario.cluster, range(1, 6), [0]
    scenario.crash(*movers)
    for number in movers:
        cluster.start_with_seeds(number, hosts, host=number + len(movers))
        hosts.append(number + len(movers))
    report = f"whole after {wait_until_whole(scenario, 120):.0f} s"
    conflicts = collections.Counter((node.name, line["node"]) for node in cluster.running()
                                    for line in node.seen("conflict"))
    report += f", with {conflicts.total()} conflict events"
    for (observer, name), count in conflicts.most_common(1):
        if count > 1:
            raise Missing(f"{report}; {observer} reported {count} about {name}")
    return report


if __name__ == "__main__":
    sys.exit(main())
