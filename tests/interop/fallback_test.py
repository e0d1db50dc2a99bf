"""The fallback to TCP, in clusters with members that lack it.

  fallback_test.py --command gossipod --peer peer --serf serf

Each member has a network namespace, and receives no datagrams for a while. Two gossipod members
must keep their broadcasts. The third is memberlist or Serf. It must receive nothing that it does
not understand.
"""

import argparse
import contextlib
import re
import sys
import unittest

from serf_test import VERSIONS, Agent
from support import runner, sandbox, story
from support.harness import until
from support.network import Network

WARNING = re.compile(r"\[WARN|\[ERR|\bwarning\b|\berror\b")
# What blocked datagrams and a busy machine cause in any cluster. Serf also takes the first letter
# of this test's broadcasts for a message type.
EXPECTED = re.compile("Was able to connect to|warning stream_fallback|warning late_turn|"
                      f"serf: Received message of unknown type: {ord('o')}$")


def stats(node):
    return node.ask("stats", "stats")


class BlockedUdp(unittest.TestCase):
    command = None
    other = None  # "memberlist" or "serf"
    program = None
    place = None
    options = {}

    def setUp(self):
        self.network = self.enterContext(contextlib.closing(Network(3, self.place)))

    def address(self, number):
        return f"{self.network.address(number)}:7946"

    def start(self, number, name, argv, **more):
        kind = story.Kind([*self.network.inside(number), *argv], labels=False)
        return self.enterContext(contextlib.closing(
            kind.start(name, bind=self.address(number), **self.options, **more)))

    def start_other(self):
        if self.other != "serf":
            return self.start(2, "other", [self.program])
        return self.enterContext(contextlib.closing(Agent(
            self.program, "other", self.options.get("key"), self.address(2),
            prefix=self.network.inside(2))))

    def check_broadcasts(self, a, b, text):
        for sender, receiver in ((a, b), (b, a)):
            self.assertIsNone(sender.ask(f"broadcast {text}", "sent")["error"])
            receiver.wait_kind("message", data=text)

    def test_only_members_with_the_fallback_use_it(self):
        versions = {"delegate_protocol": VERSIONS} if self.other == "serf" else {}
        a, b = (self.start(number, name, [self.command, "node"], log="info", **versions)
                for number, name in enumerate("ab"))
        other = self.start_other()
        for node, seed in ((a, other), (b, other), (a, b)):
            self.assertIsNone(node.join(seed)["error"], node.story())
        until(lambda: all(stats(node)["acks_received"] >= 3 for node in (a, b)), "probes", a, b)

        self.network.deafen(range(3))
        self.check_broadcasts(a, b, "over TCP")
        until(lambda: "transport=tcp" in a.stderr() + b.stderr(), "the warning", a, b)
        goal = stats(a)["probes"] + 4  # any three in a row include the other member
        until(lambda: stats(a)["probes"] >= goal, "a probes the other member", a)
        self.network.heal()
        until(lambda: stats(a)["packet_connections"] == stats(b)["packet_connections"] == 0,
              "the return to UDP", a, b)
        self.assertIn("transport=udp", a.stderr() + b.stderr())
        self.check_broadcasts(a, b, "over UDP")

        for node in (a, b):
            self.assertEqual(node.seen("dead") + node.seen("missed"), [], node.story())
        other.kill()
        other.exit_code()  # waits for the rest of its output
        log = other.stderr().splitlines() + (other.lines() if self.other == "serf" else [])
        self.assertEqual([line for line in log if WARNING.search(line)
                          and not EXPECTED.search(line)], [])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("command", "peer", "serf"):
        parser.add_argument(f"--{name}", required=True, type=story.executable)
    parser.add_argument("--only")
    arguments = parser.parse_args()
    sandbox.enter()
    BlockedUdp.command = arguments.command
    programs = {"memberlist": arguments.peer, "serf": arguments.serf}
    variants = {f"{other}_{suffix}": {"other": other, "program": program, "options": options}
                for other, program in programs.items()
                for suffix, options in (("plaintext", {}), ("encrypted", {"key": story.KEY}))}
    for place, variant in enumerate(variants.values()):
        variant["place"] = place
    return runner.run(story.variants(BlockedUdp, **variants), len(variants), arguments.only)


if __name__ == "__main__":
    sys.exit(main())
