"""One fleet of every kind of full member: Serf, our agent, `run --fleet`, C++, C and Python.

  fleet_test.py --command gossipod --serf serf --cpp PROGRAM --c PROGRAM --python python3

The last three run the fleet_member examples. PYTHONPATH must contain the Python package.
"""

import argparse
import base64
import re
import secrets
import sys
import unittest
from contextlib import closing

from support.agents import Agent
from support.harness import Process, until
from support.paths import ROOT
from support.steady_ports import reserved

NAMES = ["agent", "c", "cpp", "python", "run", "serf"]


def new_key():
    return base64.b64encode(secrets.token_bytes(32)).decode()


class Fleet(unittest.TestCase):
    programs = None

    def setUp(self):
        self.key = new_key()
        self.outputs = {}  # by member: a function that returns what it has printed
        self.processes = []
        self.sent = []
        self.agent = self.start_agent("agent", self.programs.command)
        self.serf = self.start_agent("serf", self.programs.serf, "-join", self.agent.address)

        self.agent.write("key", self.key + "\n")
        (self.agent.folder / "key").chmod(0o600)
        run = self.start("run", [
            self.programs.command, "run", "--fleet", "--json", "--name", "run", "--bind",
            reserved(), "--join", self.serf.address, "--key-file", str(self.agent.folder / "key"),
            "--", "cat"])  # the service ends when its input closes
        self.outputs["run"] = run.stderr

        example = str(ROOT / "python" / "examples" / "fleet_member.py")
        for name, program, seed in (("cpp", [self.programs.cpp], self.agent),
                                    ("c", [self.programs.c], self.serf),
                                    ("python", [self.programs.python, "-B", example], self.serf)):
            member = self.start(name, [*program, name, reserved(), seed.address, self.key])
            self.outputs[name] = lambda member=member: "\n".join(member.lines())
        for agent in (self.agent, self.serf):
            self.until(lambda agent=agent: sorted(agent.members()) == NAMES, "all have joined")

    def start_agent(self, name, program, *flags):
        handler = "user=echo $SERF_USER_EVENT >>events"
        agent = self.enterContext(Agent(name, "-encrypt", self.key, "-event-handler", handler,
                                        *flags, program=program))
        self.outputs[name] = lambda: agent.read("events")
        return agent

    def start(self, name, argv):
        self.processes.append(self.enterContext(closing(Process(argv, name))))
        return self.processes[-1]

    def until(self, true, what):
        until(true, what, *self.processes)

    def received(self, name):
        return re.findall(r"\bdeploy-\d+", self.outputs[name]())

    def send_event(self, sender):
        event = f"deploy-{len(self.sent)}"
        self.sent.append(event)
        sender.ask("event", "-coalesce=false", event, "v42")
        for name in NAMES:
            self.until(lambda name=name: event in self.received(name), f"{name} gets {event}")

    def change_keys(self, agent, *words):
        """The command fails unless every member confirms."""
        agent.ask("keys", *words)
        self.send_event(agent)

    def check_reachability(self, agent):
        said = agent.ask("reachability", "-verbose", program=self.programs.command).stdout
        self.assertIn("Successfully contacted all live nodes", said)
        self.assertEqual(sorted(re.findall(r"Ack from '(\w+)'", said)), NAMES)

    def test_two_key_rotations(self):
        for driver, other in ((self.agent, self.serf), (self.serf, self.agent)):
            old, self.key = self.key, new_key()
            self.change_keys(driver, "-install", self.key)
            self.change_keys(driver, "-use", self.key)
            self.change_keys(driver, "-remove", old)
            listed = other.ask("keys", "-list").stdout
            self.assertEqual(re.findall(r"(\S{44}) +\[(\d+/\d+)\]", listed), [(self.key, "6/6")])
            self.check_reachability(other)

        # A push-pull offers each member all events again.
        addresses = [row["addr"] for name, row in self.serf.members().items() if name != "serf"]
        self.assertIn("contacting 5 nodes", self.serf.ask("join", *addresses).stdout)
        self.send_event(self.serf)
        self.assertEqual({name: self.received(name) for name in NAMES},
                         dict.fromkeys(NAMES, self.sent))
        for agent in (self.agent, self.serf):
            self.assertEqual({name: row["status"] for name, row in agent.members().items()},
                             dict.fromkeys(NAMES, "alive"))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    for flag in ("command", "serf", "cpp", "c", "python"):
        parser.add_argument(f"--{flag}", required=True)
    Fleet.programs = parser.parse_args()
    unittest.main(argv=sys.argv[:1])
