"""A node in a cluster of Debian's Alertmanager, as docs/migrating.md and docs/transports.md
describe it.

  alertmanager_test.py --command gossipod [--tls]
"""

import argparse
import contextlib
import http.client
import json
import re
import shlex
import shutil
import signal
import sys
import tempfile
import unittest
from datetime import UTC, datetime, timedelta
from pathlib import Path

from support import runner, story
from support.certificates import Authority
from support.code_blocks import code_block
from support.harness import PATIENCE, Node, Process, until
from support.steady_ports import reserved

ARGS = argparse.Namespace()
PROGRAM = "prometheus-alertmanager"


class Alertmanager(Process):
    def __init__(self, folder, peer, flags):
        self.addr, self.web = reserved(), reserved()
        config = Path(folder, "config.yml")
        config.write_text("route: {receiver: nobody}\nreceivers: [{name: nobody}]\n")
        super().__init__(
            [PROGRAM, f"--config.file={config}", f"--storage.path={folder}",
             f"--web.listen-address={self.web}", f"--cluster.listen-address={self.addr}",
             "--cluster.pushpull-interval=2s",  # repairs missed gossip before a wait times out
             *([f"--cluster.peer={peer.addr}"] if peer else []), *flags], "alertmanager")
        with self.closed_on_failure():
            until(lambda: "Listening on" in self.stderr(), "Alertmanager listens", self)
            self.name = self.api("status")["cluster"]["name"]

    def request(self, path, body=None):
        with contextlib.closing(http.client.HTTPConnection(self.web, timeout=PATIENCE)) as client:
            client.request("POST" if body else "GET", path, body and json.dumps(body),
                           {"Content-Type": "application/json"})
            response = client.getresponse()
            text = response.read().decode()
            assert response.status == 200, text
            return text

    def api(self, resource, body=None):
        return json.loads(self.request(f"/api/v2/{resource}", body))

    def metric(self, name):
        return int(re.search(rf"^alertmanager_{name} (\d+)$", self.request("/metrics"), re.M)[1])

    def peers(self):
        return {peer["name"]: peer["address"] for peer in self.api("status")["cluster"]["peers"]}

    def add_silence(self, comment):
        now = datetime.now(UTC)
        return self.api("silences", {
            "matchers": [{"name": "job", "value": "web", "isRegex": False}],
            "startsAt": now.isoformat(), "endsAt": (now + timedelta(hours=1)).isoformat(),
            "createdBy": "test", "comment": comment})["silenceID"]

    def silences(self):
        return {silence["id"] for silence in self.api("silences")}


class Cluster(unittest.TestCase):
    alertmanager_flags = ()
    node_flags = ()

    def setUp(self):
        self.first = self.start_alertmanager()
        self.second = self.start_alertmanager(self.first)
        self.node = self.start_node()
        self.wait_for_peers(self.node)
        for instance in (self.first, self.second):
            self.node.wait_kind("join", node=instance.name, addr=instance.addr)

    def start_alertmanager(self, peer=None, *flags):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        return self.enterContext(contextlib.closing(
            Alertmanager(folder, peer, [*self.alertmanager_flags, *flags])))

    def start_node(self, name=None):
        argv = [ARGS.command, *shlex.split(code_block("alertmanager-join"))[1:]]
        name = name or argv[argv.index("--name") + 1]
        for flag, value in (("--name", name), ("--bind", reserved()), ("--join", self.first.addr)):
            argv[argv.index(flag) + 1] = value
        return self.enterContext(contextlib.closing(Node([*argv, *self.node_flags], name)))

    def wait_for_peers(self, *nodes):
        members = (self.first, self.second, *nodes)
        expected = {member.name: member.addr for member in members}
        until(lambda: self.first.peers() == self.second.peers() == expected,
              f"both instances list {expected}", *members)

    def positions(self):
        return {instance.metric("peer_position") for instance in (self.first, self.second)}

    def check_replication(self, source, target, comment):
        silence = source.add_silence(comment)
        until(lambda: silence in target.silences(), "the silence arrives", source, target)

    def test_both_sides_list_and_probe_each_other(self):
        self.assertEqual({name: row["addr"] for name, row in self.node.members().items()},
                         self.first.peers())
        self.assertEqual(self.first.metric("cluster_members"), 3)
        until(lambda: self.node.ask(f"ping {self.first.name}", "pinged")["error"] is None,
              "the node's ping is answered", self.node, self.first)
        answered = f'cluster_pings_seconds_count{{peer="{self.node.name}"}}'
        until(lambda: answered in self.first.request("/metrics"),
              "Alertmanager's ping is answered", self.node, self.first)

    def test_silences_replicate(self):
        self.check_replication(self.first, self.second, "small enough for gossip")
        self.check_replication(self.second, self.first, "sent over TCP " * 100)
        self.node.wait_kind("message", reliable=True)
        for instance in (self.first, self.second):
            self.assertNotRegex(instance.stderr(), "decode broadcast|merge remote state")

    def test_only_a_name_that_sorts_first_changes_the_positions(self):
        self.assertEqual(self.positions(), {0, 1})
        self.wait_for_peers(self.node, self.start_node("00"))
        self.assertEqual(self.positions(), {1, 2})

    def test_the_node_leaves(self):
        self.node.signal(signal.SIGTERM)
        self.assertEqual(self.node.exit_code(), 0)
        self.wait_for_peers()
        self.assertEqual(self.first.metric("cluster_failed_peers"), 1)

    def test_the_node_crashes(self):
        self.node.kill()
        self.wait_for_peers()
        self.check_replication(self.first, self.second, "after the crash")

    def test_an_instance_leaves(self):
        self.second.signal(signal.SIGTERM)
        self.node.wait_kind("leave", node=self.second.name)

    def test_an_instance_crashes(self):
        self.second.kill()
        self.node.wait_kind("dead", node=self.second.name)


class TlsCluster(Cluster):
    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        ca = Authority(folder)
        member = ca.issue("member", ["DNS:gossip.example"])
        for name, path in (("ca.pem", ca.cert), ("member.pem", member.cert),
                           ("member.key", member.key)):
            shutil.copy(path, folder / name)
        (folder / "tls.yml").write_text(code_block("alertmanager-tls-config"))
        self.alertmanager_flags = [f"--cluster.tls-config={folder / 'tls.yml'}",
                                   "--log.level=debug"]  # shows memberlist's log
        self.node_flags = ["--packet-transport=tls", "--tls-server-name=gossip.example",
                           f"--tls-ca-file={ca.cert}", f"--tls-cert-file={member.cert}",
                           f"--tls-key-file={member.key}"]
        super().setUp()

    def test_the_node_crashes(self):
        """Over TLS, Alertmanager abandons a probe whose connection is refused, so only another
        node is certain to detect the crash.
        """
        witness = self.start_node("witness")
        self.wait_for_peers(self.node, witness)
        witness.wait_kind("join", node=self.node.name)
        self.node.kill()
        self.wait_for_peers(witness)
        self.check_replication(self.first, self.second, "after the crash")

    def test_an_instance_joins_the_node_and_many_probes_succeed(self):
        node = self.node
        third = self.start_alertmanager(node, "--cluster.probe-interval=500ms")
        node.wait_kind("join", node=third.name, addr=third.addr)
        self.wait_for_peers(node, third)
        self.assertEqual(third.peers(), self.first.peers())
        instances = (self.first, self.second, third)
        for instance in instances * 20:
            self.assertIsNone(node.ask(f"ping {instance.name}", "pinged")["error"], node.story())
        answered = f'cluster_pings_seconds_count{{peer="{node.name}"}}'
        until(lambda: node.ask("stats", "stats")["probes"] > 9 and third.metric(answered) > 5,
              "three rounds of probes", node, third)
        counters = node.ask("stats", "stats")
        self.assertEqual({name: count for name, count in counters.items() if count and re.search(
            "^drop_|^stream_drop|_failed|fallbacks|refutations|claims_suspect", name)}, {})
        self.assertNotRegex(node.stderr(), "(warning|error) (?!late_turn)")
        for instance in instances:
            self.assertNotRegex(instance.stderr(), r"(?i)level=(warn|error)|\[ERR|\[WARN|failed")


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--command", required=True, type=story.executable)
    parser.add_argument("--tls", action="store_true", help="the command was built with TLS")
    parser.add_argument("--only", help="tests whose name contains this")
    parser.parse_args(namespace=ARGS)
    story.executable(shutil.which(PROGRAM) or PROGRAM)
    return runner.run([Cluster, *[TlsCluster] * ARGS.tls], 15, ARGS.only)


if __name__ == "__main__":
    sys.exit(main())
