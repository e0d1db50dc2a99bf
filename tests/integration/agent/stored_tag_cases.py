"""Tags that clients have changed, across restarts with a snapshot."""

import signal
import unittest

from support.agents import Agent
from support.paths import ROOT

STORED = (ROOT / "tests/released/client-tags.1").read_text()
FLAGS = ("-snapshot=s", "-tag=role=primary", "-tag=zone=a")


def tags_after_restart(agent, *flags):
    agent.stop(signal.SIGKILL)
    agent.flags = [*FLAGS, *flags]
    agent.start()
    return agent.members()["a"]["tags"]


class StoredTags(unittest.TestCase):
    def test_changes_outlast_a_crash(self):
        with Agent("a", *FLAGS) as a:
            a.ask("tags", "-set", "role=standby", "-set", "health=failing", "-delete", "zone")
            self.assertEqual(a.read("s.client-tags"), STORED)
            self.assertEqual(tags_after_restart(a), {"role": "standby", "health": "failing"})

    def test_a_change_counts_until_the_configuration_changes_that_tag(self):
        with Agent("a", *FLAGS, files={"s.client-tags": STORED}) as a:
            self.assertEqual(tags_after_restart(a, "-tag=role=db"),
                             {"role": "db", "health": "failing"})
            self.assertEqual(tags_after_restart(a), {"role": "primary", "health": "failing"})

    def test_a_start_that_fails_forgets_nothing(self):
        with Agent("a", *FLAGS, files={"s.client-tags": STORED}) as a:
            with Agent("a", f"-snapshot={a.folder}/s", address=a.address, ready=False) as copy:
                self.assertEqual(copy.wait(), 1)
            self.assertEqual(a.read("s.client-tags"), STORED)
