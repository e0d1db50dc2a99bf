"""Interoperability tests of the Serf layer that need a running Serf agent."""

import base64
import json
import signal
import unittest

from support.agents import OURS, SERF, Agent
from support.paths import TESTS
from support.waiting import wait_until


class Peers(unittest.TestCase):
    def agent(self, *arguments, **named):
        return self.enterContext(Agent(*arguments, **named))

    def test_snapshots_are_compatible_in_both_directions(self):
        seed = self.agent("the seed")
        host = self.agent("host", "-snapshot=snapshot", "-event-handler=user=cat >> events",
                          config={"leave_on_terminate": False})
        host.ask("join", seed.address)
        with Agent("lost", "-join", host.address):
            host.wait_for_status("lost")
        wait_until(lambda: "# failed: lost" in host.read("snapshot"), "the failed member's line")
        sent = ""
        for number, program in enumerate((SERF, OURS, SERF)):
            host.stop(signal.SIGTERM)
            seed.ask("event", "-coalesce=false", "missed", str(number))
            sent += f"{number}\n"
            host.program = program
            host.start()
            host.wait_for_line("Re-joined to previously known node: the seed")
            wait_until(lambda sent=sent: host.read("events") == sent, lambda: host.read("events"))
            self.assertNotIn("snapshot line", host.output())

    def test_both_open_keyring_and_tags_of_the_first_format(self):
        files = {name: (TESTS / "released" / f"{name}.1").read_text()
                 for name in ("keyring", "tags")}
        for program in (OURS, SERF):
            host = self.agent("host", "-keyring-file=keyring", "-tags-file=tags", files=files,
                              program=program)
            self.assertEqual({"dc": "east", "role": "web"}, host.members()["host"]["tags"])
            for key in json.loads(files["keyring"]):
                self.assertIn(key, host.ask("keys", "-list").stdout)

    def test_a_rotation_reaches_a_member_that_has_just_joined_through_serf(self):
        old, new = (base64.b64encode(bytes([byte] * 32)).decode() for byte in (1, 2))
        files = {"keyring": json.dumps([old])}
        for program in (OURS, SERF):
            seed = self.agent("seed", "-keyring-file=keyring", files=files, program=SERF)
            source = self.agent("source", "-keyring-file=keyring", "-join", seed.address,
                                files=files)
            newcomer = self.agent("newcomer", "-keyring-file=keyring", files=files, program=program)
            source.wait_for_status("seed")
            newcomer.ask("join", seed.address)
            for step in (("-install", new), ("-use", new), ("-remove", old)):
                source.ask("keys", *step)
            self.assertEqual([new], json.loads(newcomer.read("keyring")))

    def test_serf_accepts_relays_coordinates_and_large_responses(self):
        theirs = self.agent("theirs", program=SERF)
        self.agent("relay", "-join", theirs.address, program=SERF)
        self.agent("ours", "-join", theirs.address, "-tag", "role=web",
                   "-event-handler=query=printf %05000d 7")

        def answered():  # retried, because Serf's gossip may miss our agent
            result = json.loads(theirs.ask("query", "-format=json", "-timeout=1s", "-tag=role=^w",
                                         "-relay-factor=1", "q").stdout)
            return result == {"Acks": ["ours"], "Responses": {"ours": "7".zfill(5000)}}
        wait_until(answered, "the answer")
        wait_until(lambda: theirs.ask("rtt", "ours", check=False).returncode == 0, "a coordinate")

    def test_a_force_leave_by_serf_is_refuted(self):
        theirs = self.agent("theirs", program=SERF)
        self.agent("ours", "-join", theirs.address)
        self.agent("third", "-join", theirs.address)  # or Serf gossips nothing until a push-pull
        theirs.wait_for_status("third")
        theirs.ask("force-leave", "ours")
        theirs.wait_for_status("ours")

    def test_our_vote_lets_serf_keep_its_name(self):
        holder = self.agent("twin", program=SERF)
        self.agent("voter", "-join", holder.address)
        holder.wait_for_status("voter")
        newcomer = self.agent("twin", "-join", holder.address, program=SERF)
        newcomer.wait_for_line("minority in name conflict resolution")
        holder.wait_for_line(r"majority in name conflict resolution \[1 / 1\]")


if __name__ == "__main__":
    unittest.main()
