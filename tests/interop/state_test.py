"""Replicated state in clusters with members that lack the feature.

  state_test.py --member state_member --peer peer --serf serf

State must replicate between the members that have it. The others are memberlist, Serf and gossipod
with state off. They must log no warnings or errors, and receive no user messages.
"""

import argparse
import random
import re
import sys
import unittest

from serf_test import Agent
from support import runner, story
from support.harness import GOSSIP_PATIENCE, Node, until
from support.steady_ports import reserved

# late_turn reports an overloaded machine, and does not depend on what a member receives.
WARNING = re.compile(r"\[WARN|\[ERR|\bwarning\b(?! late_turn)|\berror\b")


def large_value(seed):
    """60,000 characters that do not compress into a datagram."""
    return random.Random(seed).randbytes(30_000).hex()


class MixedCluster(unittest.TestCase):
    member = None  # the path of state_member
    other = None  # "memberlist", "serf" or "off"
    program = None  # the path of that implementation
    key = None
    options = {}  # story.variants() reads it

    def keep(self, process):
        self.addCleanup(process.close)
        return process

    def start_ours(self, name, state="on", addr=None):
        layer = "serf" if self.other == "serf" else "plain"
        argv = [self.member, name, addr or reserved(), layer, state]
        return self.keep(Node(argv + ([self.key] if self.key else []), name))

    def start_other(self, name, addr=None):
        if self.other == "off":
            return self.start_ours(name, "off", addr)
        if self.other == "serf":
            return self.keep(Agent(self.program, name, self.key, addr))
        options = {"key": self.key} if self.key else {}
        kind = story.Kind([self.program], labels=False)
        return self.keep(kind.start(name, bind=addr or story.LOOPBACK, **options))

    def join(self, joiner, seed):
        if isinstance(joiner, Agent):
            answer = joiner.run("join", seed.addr)
            self.assertEqual(answer.returncode, 0, answer.stdout + answer.stderr)
        else:
            self.assertIsNone(joiner.join(seed)["error"], joiner.story())

    def command(self, node, line):
        self.assertIsNone(node.ask(line, "done")["error"], node.story())

    def expect_maps(self, readers, maps):
        for reader in readers:
            until(lambda node=reader: node.ask("states", "states")["maps"] == maps,
                  f"{reader.name} holds the expected maps", *readers, patience=GOSSIP_PATIENCE)

    def wait_for_members(self, ours, count):
        for node in ours:
            until(lambda each=node: each.ask("stats", "stats")["members"] == count,
                  f"{node.name} lists {count} members", node, patience=GOSSIP_PATIENCE)

    def replicate_changes(self, a, b):
        maps = {"a": {}, "b": {}}
        self.expect_maps([a, b], maps)
        for owner in (a, b):
            for key, value in (("small", owner.name), ("large", large_value(owner.name))):
                self.command(owner, f"set {key} {value}")
                maps[owner.name][key] = value
                self.expect_maps([a, b], maps)
        self.command(a, "erase large")
        del maps["a"]["large"]
        self.expect_maps([a, b], maps)
        for node in (a, b):
            self.command(node, "sync")

    def expect_undisturbed(self, ours, others, allowed=None):
        """Checks the logs of `others` after each of `ours` has probed all of them."""
        peers = len(ours) + len(others) - 1
        # Any 2n - 1 consecutive probes include one complete round of n members.
        goals = [node.ask("stats", "stats")["probes"] + 2 * peers - 1 for node in ours]
        for node, goal in zip(ours, goals, strict=True):
            until(lambda each=node, count=goal: each.ask("stats", "stats")["probes"] >= count,
                  f"{node.name} completes a probe round", node)
            for other in others:
                self.command(node, f"ping {other.name}")
        self.wait_for_members(ours, peers + 1)
        for node in others:
            node.kill()
        for node in others:
            node.exit_code()  # waits for the rest of its output
            log = node.stderr().splitlines()
            if isinstance(node, Agent):
                log += node.lines()
                messages = [line for line in log if re.search("Received event: (user|query)", line)]
            else:
                messages = node.seen("message")
            self.assertEqual(messages, [], node.story())
            warnings = [line for line in log
                        if WARNING.search(line) and not (allowed and re.search(allowed, line))]
            self.assertEqual(warnings, [], node.story())

    def test_the_seed_has_the_feature(self):
        a, b, other = self.start_ours("a"), self.start_ours("b"), self.start_other("other")
        self.join(other, a)
        self.join(b, a)
        self.wait_for_members([a, b], 3)
        self.replicate_changes(a, b)
        self.expect_undisturbed([a, b], [other])

    def test_the_only_seed_lacks_the_feature(self):
        a, b, seed = self.start_ours("a"), self.start_ours("b"), self.start_other("seed")
        self.join(a, seed)
        self.join(b, seed)
        self.wait_for_members([a, b], 3)
        self.replicate_changes(a, b)
        self.expect_undisturbed([a, b], [seed])

    def test_an_owner_restarts_without_the_feature(self):
        """Until it notices, our member sends updates and pulls to a member without the feature."""
        a, b = self.start_ours("a"), self.start_ours("b")
        self.join(b, a)
        self.replicate_changes(a, b)
        b.close_input()  # it stops without leaving, and releases its port before it exits
        self.assertEqual(b.exit_code(), 0, b.story())
        replacement = self.start_other("b", b.addr)
        a.ask("sync", "done")  # its result depends on whether `a` has noticed already
        self.command(a, "set small again")
        self.join(replacement, a)
        self.expect_maps([a], {"a": {"small": "again"}})
        # A restarted member refutes what the cluster remembers about its previous run.
        refutation = "Refuting an? (alive|suspect|dead)|warning refuted"
        self.expect_undisturbed([a], [replacement], allowed=refutation)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--member", required=True, type=story.executable)
    parser.add_argument("--peer", required=True, type=story.executable)
    parser.add_argument("--serf", required=True, type=story.executable)
    parser.add_argument("--only")
    arguments = parser.parse_args()
    MixedCluster.member = arguments.member
    programs = {"memberlist": arguments.peer, "serf": arguments.serf, "off": arguments.member}
    variants = {f"{other}_{suffix}": {"other": other, "program": program, "key": key}
                for other, program in programs.items()
                for suffix, key in (("plaintext", None), ("encrypted", story.KEY))}
    return runner.run(story.variants(MixedCluster, **variants), workers=12, only=arguments.only)


if __name__ == "__main__":
    sys.exit(main())
