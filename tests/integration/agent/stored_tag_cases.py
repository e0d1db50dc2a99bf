"""Tags that clients have changed, across restarts."""

import json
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

    def test_changes_need_no_snapshot_and_move_into_a_new_tags_file(self):
        with Agent("a") as a:
            a.ask("tags", "-set", "health=failing")
            for flags in ([], ["-config-dir=home/gossipod"], ["-snapshot=s"], ["-tags-file=t"]):
                a.stop(signal.SIGKILL)
                a.flags = flags
                a.start()
                self.assertEqual(a.members()["a"]["tags"], {"health": "failing"})
            self.assertEqual(json.loads(a.read("t")), {"health": "failing"})
            self.assertEqual(list(a.folder.glob("home/gossipod/client-tags*")), [])

    def test_an_existing_tags_file_takes_over_the_changes(self):
        with Agent("a", "-snapshot=s", "-tags-file=t",
                   files={"s.client-tags": STORED, "t": {"role": "primary", "rack": "7"}}) as a:
            tags = {"role": "standby", "health": "failing", "rack": "7"}
            self.assertEqual(a.members()["a"]["tags"], tags)
            self.assertEqual(json.loads(a.read("t")), tags)

    def test_tags_can_change_on_a_host_without_a_state_folder(self):
        for home in ("", "/dev/null"):
            with Agent("a", env={"HOME": home, "XDG_STATE_HOME": "", "STATE_DIRECTORY": ""}) as a:
                a.ask("tags", "-set", "role=db")
                self.assertEqual(a.members()["a"]["tags"], {"role": "db"})
