"""Members find each other through DNS records that are empty, stale, partial, and then correct.

  names_test.py --command gossipod
"""

import argparse
import sys

from command_story import CommandStory
from support import runner, story
from support.harness import until
from support.names_server import NamesServer
from support.steady_ports import steady_port

CONVERGENCE_TIMEOUT = 10.0  # seconds to converge once the records are correct


class Names(CommandStory):
    def server(self, *services):
        server = NamesServer(*services)
        self.addCleanup(server.close)
        return server

    def members(self, server, port, lasts, seed):
        """Starts a member at each 127.0.0.`last`. `server` may be a list, one per member."""
        servers = server if isinstance(server, list) else [server] * len(lasts)
        return [self.node(f"n{last}", "--profile", "lan", "--dns-servers", names.addr,
                          "--join", seed, bind=f"127.0.0.{last}:{port}")
                for last, names in zip(lasts, servers, strict=True)]

    def wait_for_convergence(self, nodes, patience=CONVERGENCE_TIMEOUT):
        names = {node.name for node in nodes}

        def converged():
            return all({name for name, row in node.members().items()
                        if row["state"] == "alive"} == names for node in nodes)
        until(converged, "one cluster", *nodes, patience=patience)

    def wait_for_queries(self, *servers, count=4):
        """Waits until the members have queried the current records."""
        for server in servers:
            before = server.query_count()
            until(lambda server=server, goal=before + count: server.query_count() >= goal,
                  "DNS queries", server)

    def test_two_partitions_merge(self):
        port = steady_port()
        seed = f"dns+group.test:{port}"
        views = [self.server(), self.server()]
        nodes = self.members([views[0], views[0], views[1], views[1]], port, (2, 3, 4, 5), seed)
        self.wait_for_queries(*views)  # empty
        for view in views:
            view.set_hosts({"group.test": ["127.0.0.8", "127.0.0.9"]})  # stale
        self.wait_for_queries(*views)
        views[0].set_hosts({"group.test": ["127.0.0.2", "127.0.0.3"]})
        views[1].set_hosts({"group.test": ["127.0.0.4", "127.0.0.5"]})
        self.wait_for_convergence(nodes[:2])
        self.wait_for_convergence(nodes[2:])
        for view in views:
            view.set_hosts({"group.test": [f"127.0.0.{last}" for last in (2, 3, 4, 5)]})
        self.wait_for_convergence(nodes)

    def test_all_restart_with_new_addresses(self):
        port = steady_port()
        services = [f"_gossip._tcp.test,pod-{i}.test,{port}" for i in range(4)]
        server = self.server(*services)

        def publish(lasts):
            server.set_hosts({f"pod-{i}.test": [f"127.0.0.{last}"] for i, last in enumerate(lasts)})
        publish((2, 3, 4, 5))
        nodes = self.members(server, port, (2, 3, 4, 5), "dnssrv+_gossip._tcp.test")
        self.wait_for_convergence(nodes)
        for node in nodes:
            node.kill()
        nodes = self.members(server, port, (6, 7, 8, 9), "dnssrvnoa+_gossip._tcp.test")
        self.wait_for_queries(server, count=40)
        publish((6, 7, 8, 9))
        self.wait_for_convergence(nodes)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--command", required=True)
    parser.add_argument("--only", help="tests whose name contains this")
    options = parser.parse_args()
    CommandStory.command = story.executable(options.command)
    return runner.run([Names], 2, options.only)


if __name__ == "__main__":
    sys.exit(main())
