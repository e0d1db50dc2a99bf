"""Key rotations across restarts and failures, and the places where a key could leak."""

import json
import os
import re
import shutil
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

from files_cases import KEYS
from support.agents import OURS, PATIENCE, Agent, free_address
from support.harness import Process
from support.paths import ROOT
from support.waiting import wait_until

OLD, NEW, THIRD = KEYS
OTHER = "q6urq6urq6urq6urq6urqw=="  # GOSSIPOD_KEY would read THIRD as hex


def rotate(agent, old=OLD, new=NEW):
    for action in (f"-install={new}", f"-use={new}", f"-remove={old}"):
        agent.ask("keys", action)


def keys_of(agent):
    listed = agent.ask("keys", "-list").stdout
    return [key for key in (*KEYS, OTHER) if key in listed]


def restart(agent, *flags):
    agent.stop(signal.SIGKILL)
    agent.flags = list(flags) or agent.flags
    agent.start()


def assert_refused(agent, reason):
    """Restarts the agent, which must fail."""
    agent.stop()
    agent.start(ready=False)
    assert agent.wait() == 1 and reason in agent.output(), agent.output()


class StoredKeys(unittest.TestCase):
    def test_a_rotation_lasts_whatever_the_source_of_the_key(self):
        with (Agent("a", "-encrypt", OLD) as a,
              Agent("b", "-join", a.address, env={"GOSSIPOD_KEY": OLD}) as b,
              Agent("c", "-join", a.address, "-snapshot=snapshot", files={"gossipod.key": OLD},
                    env={"CREDENTIALS_DIRECTORY": "."}) as c):
            for name in "bc":
                a.wait_for_status(name)
            for path in a.folder.glob("home/*/*"):
                self.assertNotIn(OLD, path.read_text())
            rotate(a)
            for agent in (a, b, c):
                agent.stop(signal.SIGKILL)
            for agent in (a, b, c):
                agent.start()
            self.assertIn(f"{NEW}  [3/3]", c.ask("keys", "-list").stdout)
            self.assertEqual(keys_of(c), [NEW])
            (in_state_folder,) = a.folder.glob("home/gossipod/keys-a-*.json")
            for stored in (in_state_folder, c.folder / "snapshot.keys"):
                self.assertEqual(stored.stat().st_mode & 0o777, 0o600)
                self.assertEqual(stored.read_text(), (ROOT / "tests/released/keys.1").read_text())

    def test_stored_keys_count_until_a_key_is_new(self):
        with Agent("a", "-encrypt", OLD) as a:
            rotate(a)
            restart(a, "-encrypt", THIRD)
            self.assertEqual(keys_of(a), [THIRD])
            restart(a, "-encrypt", OLD)
            rotate(a, NEW, THIRD)
            for configured in KEYS:
                restart(a, "-encrypt", configured)
                self.assertEqual(keys_of(a), [THIRD])

    def test_a_new_snapshot_or_keyring_file_undoes_no_rotation(self):
        with Agent("a", env={"GOSSIPOD_KEY": OLD}) as a:
            rotate(a)
            for flag in ("-snapshot=snapshot", "-keyring-file=ring"):
                restart(a, flag)
                self.assertEqual(keys_of(a), [NEW])

    def test_an_agent_that_has_lost_its_stored_keys_refuses_a_removed_one(self):
        for before, after in (([], ["-node=b"]), ([], ["-bind", free_address()]),
                              (["-snapshot=s"], ["-snapshot=t"]), (["-snapshot=s"], []),
                              (["-keyring-file=ring"], ["-keyring-file=other"]),
                              (["-keyring-file=ring"], [])):
            with self.subTest((before, after)), Agent("a", env={"GOSSIPOD_KEY": OLD}) as a:
                a.stop()
                if "-snapshot=s" in before:  # or the file in the state folder would stay in use
                    shutil.rmtree(a.folder / "home")
                a.flags = before
                a.start()
                rotate(a)
                a.stop()
                a.flags = after
                a.start(ready=False)
                self.assertEqual(a.wait(), 1)
                self.assertRegex(a.output(), "was removed by a key rotation.*removed-keys")
                a.env["GOSSIPOD_KEY"] = NEW
                a.start()
                self.assertEqual(keys_of(a), [NEW])
                a.env["GOSSIPOD_KEY"] = OLD  # a rollback of the configuration
                assert_refused(a, "was removed by a key rotation")

    def test_a_rotation_does_not_affect_another_cluster_on_the_host(self):
        with Agent("a", "-encrypt", OLD) as a, Agent("b", "-encrypt", OLD, env=a.env) as b:
            rotate(a)
            restart(b)
            self.assertEqual(keys_of(b), [OLD])
            self.assertIn("another member on this host has removed", b.output())
            b.ask("keys", "-install", THIRD)
            a.flags = ["-encrypt", OLD, "-node=renamed"]
            assert_refused(a, "was removed by a key rotation")

    def test_a_damaged_record_is_not_reported_as_a_removal(self):
        with Agent("a", "-encrypt", OLD) as a:
            a.write("home/gossipod/removed-keys", "{")
            restart(a)
            self.assertNotIn("has removed", a.output())

    def test_a_rotation_of_only_a_keyring_file_is_not_undone(self):
        with Agent("a", "-keyring-file=ring", files={"ring": [OLD]}) as a:
            rotate(a)
            a.write("ring", [NEW, OLD])
            assert_refused(a, "'ring' contains a key that a rotation has removed from it")
            a.write("ring", [NEW])
            a.start()
            a.ask("keys", "-install", OLD)
            restart(a)
            a.ask("keys", "-remove", OLD)
            a.flags = ["-encrypt", OLD]
            assert_refused(a, "was removed by a key rotation")
            done = subprocess.run([OURS, "run", "--fleet", f"--bind={a.address}", "--", "true"],
                                  env={**a.env, "GOSSIPOD_KEY": OLD}, capture_output=True,
                                  text=True, timeout=PATIENCE, check=False)
            self.assertEqual(done.returncode, 1)
            self.assertIn("was removed by a key rotation", done.stderr)

    def test_a_key_that_was_installed_again_is_not_refused(self):
        with Agent("a", "-encrypt", OLD) as a:
            rotate(a)
            rotate(a, NEW, OLD)
            restart(a, "-encrypt", OLD, "-node=b")
            self.assertEqual(keys_of(a), [OLD])

    def test_a_keyring_file_counts_until_a_key_is_new(self):
        with Agent("a", "-keyring-file=ring", env={"GOSSIPOD_KEY": OLD}) as a:
            rotate(a)
            self.assertEqual(a.read("ring.held"), (ROOT / "tests/released/held.1").read_text())
            for configured, used in ((OLD, NEW), (OTHER, OTHER), (OLD, NEW), (OTHER, OTHER)):
                a.env["GOSSIPOD_KEY"] = configured
                restart(a)
                self.assertEqual(keys_of(a), [used])
            self.assertIn("'ring' is ignored, because it has never held", a.output())
            rotate(a, OTHER, OLD)
            restart(a)
            self.assertEqual(keys_of(a), [OLD])

    def test_a_new_key_replaces_the_keyring_file_once_it_has_admitted_the_agent(self):
        with (Agent("a", "-keyring-file=ring", env={"GOSSIPOD_KEY": OLD}) as a,
              Agent("b", "-encrypt", NEW) as b):
            a.env["GOSSIPOD_KEY"] = NEW
            restart(a, "-keyring-file=ring", "-join", b.address)
            b.wait_for_status("a")
            a.stop()  # while its member events are being coalesced
            del a.env["GOSSIPOD_KEY"]
            a.start()
            self.assertEqual(keys_of(a), [NEW])

    def test_a_new_key_replaces_the_keyring_file_of_a_fleet_member(self):
        with Agent("a", "-encrypt", NEW) as a:
            def command(key, *words):
                return ["env", f"XDG_STATE_HOME={a.folder}", f"GOSSIPOD_KEY={key}", OURS, "run",
                        "--fleet", f"--keyring-file={a.folder}/ring", *words]

            subprocess.run(command(OLD, "--", "true"), timeout=PATIENCE, check=True)
            self.assertEqual(json.loads(a.read("ring")), [OLD])
            self.addCleanup(Process(command(NEW, f"--join={a.address}", "--", "cat"), "web").close)
            wait_until(lambda: json.loads(a.read("ring")) == [NEW], "the new key in the file")

    def test_a_join_does_not_undo_a_rotation_of_a_new_key(self):
        with Agent("a", "-keyring-file=ring", env={"GOSSIPOD_KEY": OTHER}) as a:
            a.env["GOSSIPOD_KEY"] = OLD
            restart(a, "-keyring-file=ring", "-event-handler=member-join=cat >>joined")
            rotate(a)
            with Agent("bert", "-encrypt", NEW, "-join", a.address):
                wait_until(lambda: "bert" in a.read("joined"), "the join event")
            restart(a)
            self.assertEqual(keys_of(a), [NEW])

    def test_a_member_that_has_missed_a_step_is_told_which_file_to_delete(self):
        with Agent("a", "-encrypt", OLD, "-snapshot=s") as a:
            a.ask("keys", "-install", NEW)
            restart(a, "-encrypt", NEW, "-snapshot=s")
            (stored,) = re.findall("has missed a key change, so delete '(.*)'", a.output())
            (a.folder / stored).unlink()
            restart(a)
            self.assertEqual(keys_of(a), [NEW])

    def test_a_keyring_file_from_an_earlier_release_keeps_its_rotation(self):
        with Agent("a", "-keyring-file=ring", env={"GOSSIPOD_KEY": OLD},
                   files={"ring": [NEW]}) as a:
            restart(a)
            self.assertEqual(keys_of(a), [NEW])
            a.env["GOSSIPOD_KEY"] = OTHER
            restart(a)
            self.assertEqual(keys_of(a), [OTHER])

    def test_format_1_opens_and_a_damaged_file_stops_the_start(self):
        stored = (ROOT / "tests/released/keys.1").read_text()
        with Agent("a", "-encrypt", OLD, "-snapshot=s", files={"s.keys": stored}) as a:
            self.assertEqual(keys_of(a), [NEW])
            a.stop()
            for text in ("", stored[:40], stored.replace(": 1,", ": 2,"), json.dumps([NEW])):
                a.write("s.keys", text)
                a.start(ready=False)
                self.assertEqual(a.wait(), 1)
                self.assertIn("s.keys", a.output())

    def test_a_change_that_cannot_be_stored_is_refused(self):
        for home in ("", "/dev/null"):
            with Agent("a", "-encrypt", OLD,
                       env={"HOME": home, "XDG_STATE_HOME": "", "STATE_DIRECTORY": ""}) as a:
                done = a.ask("keys", "-install", NEW, check=False)
                self.assertEqual(done.returncode, 1)
                self.assertIn("keyring_file", done.stderr)
                self.assertEqual(keys_of(a), [OLD])

    def test_a_fleet_member_keeps_a_rotation(self):
        with Agent("a", "-encrypt", OLD) as a:
            def join_and_leave(meanwhile):
                member = Process(
                    ["env", f"XDG_STATE_HOME={a.folder}", f"GOSSIPOD_KEY={OLD}", OURS, "run",
                     "--fleet", "--name=web", f"--bind={address}", f"--join={a.address}", "--",
                     "cat"], "web")
                self.addCleanup(member.close)
                a.wait_for_status("web")
                meanwhile(a)
                member.signal(signal.SIGTERM)
                member.exit_code()
                a.wait_for_status("web", "left")

            address = free_address()
            join_and_leave(rotate)
            join_and_leave(lambda agent: self.assertEqual(keys_of(agent), [NEW]))


class AbsentMembers(unittest.TestCase):
    def assert_refused(self, agent, *words):
        done = agent.ask("keys", *words, check=False)
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, "could not return afterwards: bert.*-force")

    def with_failed_member(self, *flags):
        a = self.enterContext(Agent("a", "-encrypt", OLD, "-profile=local", *flags))
        with Agent("bert", "-encrypt", OLD, "-profile=local", "-join", a.address):
            a.wait_for_status("bert")
        a.wait_for_status("bert", "failed")
        return a

    def test_use_and_remove_name_a_failed_member(self):
        a = self.with_failed_member("-snapshot=snapshot")
        a.ask("keys", "-install", NEW)
        self.assert_refused(a, "-use", NEW)
        self.assert_refused(a, "-remove", NEW)
        self.assertRegex(a.ask("keys", "-list").stdout, f"{OLD}.*primary on 1")
        a.stop()
        a.start()  # now the snapshot supplies bert
        self.assert_refused(a, "-use", NEW)
        a.ask("keys", "-force", "-remove", NEW)
        a.ask("force-leave", "bert")
        rotate(a)

    def test_a_later_member_names_a_failed_one_too(self):
        a = self.with_failed_member("-gossip-to-the-dead=0s")
        with Agent("c", "-encrypt", OLD, "-profile=local", "-join", a.address) as c:
            self.assertNotIn("bert", c.members())
            c.ask("keys", "-install", NEW)
            self.assert_refused(c, "-use", NEW)

    def test_remove_names_a_member_that_left_during_the_rotation(self):
        with (Agent("a", "-encrypt", OLD) as a,
              Agent("earlier", "-encrypt", OLD, "-join", a.address) as earlier,
              Agent("bert", "-encrypt", OLD, "-join", a.address) as bert):
            a.wait_for_status("earlier")
            earlier.stop()
            a.wait_for_status("earlier", "left")
            a.wait_for_status("bert")
            a.ask("keys", "-install", NEW)
            bert.stop()
            a.wait_for_status("bert", "left")
            a.ask("keys", "-use", NEW)
            done = a.ask("keys", "-remove", OLD, check=False)
            self.assertEqual(done.returncode, 1)
            self.assertRegex(done.stderr, "left during the rotation.*: bert\\. .*-force")
            bert.start()
            a.wait_for_status("bert")
            a.ask("keys", "-use", NEW)
            self.assertIn("before they return: earlier\n", a.ask("keys", "-remove", OLD).stderr)
            self.assertEqual(keys_of(a), [NEW])

    def test_a_restarted_member_names_one_that_left_too(self):
        with (Agent("a", "-encrypt", OLD, "-gossip-to-the-dead=0s") as a,
              Agent("bert", "-encrypt", OLD, "-join", a.address) as bert,
              Agent("c", "-encrypt", OLD, "-join", a.address) as c):
            for name in ("bert", "c"):
                a.wait_for_status(name)
            a.ask("keys", "-install", NEW)
            a.ask("keys", "-use", NEW)
            bert.stop()
            a.wait_for_status("bert", "left")
            restart(c)
            c.wait_for_status("a")
            self.assertRegex(c.ask("keys", "-remove", OLD, check=False).stderr, "left.*: bert")
            c.ask("keys", "-force", "-remove", OLD)
            rotate(c, NEW, THIRD)

    def test_a_failed_member_that_was_removed_does_not_block_a_removal(self):
        with Agent("a", "-encrypt", OLD, "-profile=local") as a:
            with Agent("bert", "-encrypt", OLD, "-profile=local", "-join", a.address):
                a.wait_for_status("bert")
                a.ask("keys", "-install", NEW)
            a.wait_for_status("bert", "failed")
            a.ask("force-leave", "bert")
            rotate(a)

    def test_a_key_stays_while_it_is_one_members_primary_key(self):
        with (Agent("a", env={"GOSSIPOD_KEY": f"{NEW} {OLD}"}) as a,
              Agent("bert", "-join", a.address, env={"GOSSIPOD_KEY": f"{OLD} {NEW}"})):
            a.wait_for_status("bert")
            done = a.ask("keys", "-remove", OLD, check=False)
            self.assertIn("primary key of bert", done.stderr)
            self.assertIn(f"{OLD}  [2/2]", a.ask("keys", "-list").stdout)
            rotate(a)

    def test_an_agent_that_has_not_joined_keeps_its_primary_key(self):
        seed = free_address()
        with Agent("a", "-encrypt", OLD, "-retry-join", seed, "-retry-interval=1s") as a:
            a.ask("keys", "-install", NEW)
            self.assertIn("has not joined", a.ask("keys", "-use", NEW, check=False).stderr)
            with Agent("seed", "-encrypt", OLD, address=seed):
                a.wait_for_status("seed")
                a.ask("keys", "-install", NEW)
                wait_until(lambda: a.ask("keys", "-use", NEW, check=False).returncode == 0, "use")


class KeysOnTheHost(unittest.TestCase):
    def test_a_keyring_file_is_closed_to_others(self):
        with Agent("a", "-keyring-file=ring", files={"ring": [OLD]}) as a:
            ring = a.folder / "ring"
            ring.chmod(0o644)
            a.ask("keys", "-install", NEW)
            self.assertEqual(ring.stat().st_mode & 0o777, 0o640)
            ring.chmod(0o606)
            os.link(ring, a.folder / "link")  # so it is overwritten in place
            a.ask("keys", "-install", THIRD)
            self.assertEqual(ring.stat().st_mode & 0o777, 0o600)

    def test_keygen_closes_its_file_to_others(self):
        with tempfile.NamedTemporaryFile() as file:
            os.chmod(file.name, 0o644)
            subprocess.run([OURS, "keygen"], stdout=file, timeout=PATIENCE, check=True)
            self.assertEqual(os.stat(file.name).st_mode & 0o777, 0o600)
            self.assertEqual(len(Path(file.name).read_text()), 45)

    def test_a_client_hides_its_secrets_and_reads_a_key_from_stdin(self):
        with Agent("a", "-encrypt", OLD, config={"rpc_auth": "hunter2"}) as a:
            def client(*words):
                return self.enterContext(subprocess.Popen(
                    [OURS, "keys", f"-rpc-addr={a.rpc}", "-rpc-auth", "hunter2", *words],
                    stdin=subprocess.PIPE, stdout=subprocess.DEVNULL))

            def arguments(process):
                return Path(f"/proc/{process.pid}/cmdline").read_text()

            reading = client("-install", "-")
            wait_until(lambda: "\0xxxxxxx\0" in arguments(reading), "the token to be hidden")
            reading.communicate(f"{NEW}\r\n".encode(), PATIENCE)
            self.assertEqual(reading.returncode, 0)
            a.signal(signal.SIGSTOP)
            waiting = client(f"--use={NEW}")
            wait_until(lambda: f"--use={'x' * len(NEW)}" in arguments(waiting), "a hidden key")
            a.signal(signal.SIGCONT)
            self.assertEqual(waiting.wait(PATIENCE), 0)
