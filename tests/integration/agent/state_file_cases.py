"""Keyring, tags and snapshot files as deployments provide them. Runs in a mount namespace."""

import base64
import json
import os
import struct
import subprocess
import unittest

from files_cases import KEYS
from support.agents import Agent
from support.waiting import wait_until

FILES = {"state/ring": KEYS[:1], "state/tags": {"old": "x" * 100}, "state/snap": ""}
FLAGS = ["-keyring-file=state/ring", "-tags-file=state/tags", "-snapshot=state/snap"]
UNPRIVILEGED = ["setpriv", "--bounding-set=-all", "--inh-caps=-all"]
ACL = "system.posix_acl_access"
# Owner rw, user 0 r, group nothing, mask r, others nothing.
ACL_VALUE = struct.pack("<I" + "HHi" * 5, 2, 1, 6, -1, 2, 4, 0, 4, 0, -1, 16, 4, -1, 32, 0, -1)


def attributes(path):
    status = path.lstat()
    return (status.st_uid, status.st_gid, status.st_mode, status.st_nlink,
            {name: os.getxattr(path, name)
             for name in os.listxattr(path, follow_symlinks=False)})


class StateFiles(unittest.TestCase):
    def agent(self, script, prefix=()):
        """Returns a stopped agent after `script` has run in its folder `state`."""
        a = self.enterContext(Agent("a", *FLAGS, files=FILES, prefix=prefix))
        a.stop()
        (a.folder / "state/ring").chmod(0o640)
        a.write("state/snap", "clock: 1\n" * 20000)  # the next line triggers a compaction
        subprocess.run(["sh", "-ec", script], cwd=a.folder / "state", check=True)
        self.addCleanup(subprocess.run, ["umount", "-q", *a.folder.glob("state/*")],
                        capture_output=True, check=False)
        return a

    def check_changes_are_stored(self, a):
        paths = [a.folder / name for name in FILES]
        before = list(map(attributes, paths))
        a.start()
        for action, key in (("-install", KEYS[1]), ("-use", KEYS[1]), ("-remove", KEYS[0])):
            a.ask("keys", action, key)
        a.ask("tags", "-delete", "old", "-set", "new=1")
        wait_until(lambda: len(a.read("state/snap")) < 1000, "the compaction")
        a.stop()
        self.assertEqual(json.loads(a.read("state/ring")), KEYS[1:2])
        self.assertEqual(a.read("state/tags"), '{\n  "new": "1"\n}')
        self.assertEqual(list(map(attributes, paths)), before)
        self.assertEqual(list(a.folder.glob("**/*.gossipod-new")), [])
        self.assertNotRegex(a.output(), r"Warning|\[ERR\]")

    def test_bind_mounts(self):
        self.check_changes_are_stored(self.agent("for f in *; do mount --bind $f $f; done"))

    def test_a_folder_that_is_not_writable(self):
        self.check_changes_are_stored(self.agent("chmod 555 .", UNPRIVILEGED))

    def test_a_target_file_in_a_folder_that_is_not_writable(self):
        a = self.agent("touch targets.json; chmod 555 .", UNPRIVILEGED)
        a.flags += ["-sd-file=state/targets.json", "-sd-port=9100"]
        a.start()
        wait_until(lambda: "127.0.0.1:9100" in a.read("state/targets.json"), "the target file")

    def test_hard_links(self):
        a = self.agent("for f in *; do ln $f ../$f; done")
        self.check_changes_are_stored(a)
        self.assertEqual(a.read("ring"), a.read("state/ring"))

    def test_symbolic_links(self):
        self.check_changes_are_stored(self.agent("for f in *; do mv $f ..; ln -s ../$f $f; done"))

    def test_a_link_to_a_file_that_does_not_exist_yet(self):
        a = self.agent("rm tags; ln -s ../tags tags")
        self.check_changes_are_stored(a)
        self.assertIn("new", a.read("tags"))

    def test_an_access_control_list(self):
        a = self.agent("true")
        for name in FILES:
            os.setxattr(a.folder / name, ACL, ACL_VALUE)
        self.check_changes_are_stored(a)

    def test_another_owner(self):
        with open("/proc/self/uid_map") as users:
            if users.read().split()[2] == "1":
                self.skipTest("the user namespace has only one user")
        self.check_changes_are_stored(self.agent("chown 4242:4343 *; chmod 640 *"))
        self.check_changes_are_stored(self.agent("chown 4242:0 *; chmod 660 *", UNPRIVILEGED))

    def test_what_cannot_be_stored_does_not_change(self):
        a = self.agent("for f in ring tags; do mount -o bind,ro $f $f; done")
        a.start()
        self.assertIn("Warning: 'state/ring' is not writable", a.output())
        done = a.ask("keys", "-install", KEYS[1], check=False)
        self.assertIn("state/ring: Read-only file system", done.stdout + done.stderr)
        self.assertNotIn(KEYS[1], a.ask("keys", "-list").stdout)
        a.ask("keys", "-install", KEYS[0])  # changes nothing
        self.assertEqual(a.ask("tags", "-set", "new=1", check=False).returncode, 1)
        self.assertEqual(a.members()["a"]["tags"], FILES["state/tags"])

    def test_a_disk_without_room_for_a_copy(self):
        a = self.agent("mkdir small; mount -t tmpfs -o size=4k none small; mv ring small;"
                       "ln -s small/ring ring")
        self.check_changes_are_stored(a)

    def test_a_full_disk_keeps_the_old_content(self):
        a = self.agent("mkdir ../small; mount -t tmpfs -o size=4k none ../small;"
                       "touch ../small/ring; mount --bind ../small/ring ring; umount ../small")
        keys = [base64.b64encode(bytes([number]) * 32).decode() for number in range(82)]
        a.write("state/ring", keys[:-1])  # almost 4 KiB
        before = a.read("state/ring")
        a.start()
        done = a.ask("keys", "-install", keys[-1], check=False)
        self.assertIn("No space left", done.stdout + done.stderr)
        self.assertEqual(a.read("state/ring"), before)
        self.assertNotIn(keys[-1], a.ask("keys", "-list").stdout)


class KeySources(unittest.TestCase):
    def test_a_corrected_key_is_used_and_reported(self):
        with Agent("a", "-keyring-file=ring", env={"GOSSIPOD_KEY": KEYS[0]}) as a:
            self.assertNotIn("Warning", a.output())
            a.stop()
            a.env["GOSSIPOD_KEY"] = KEYS[1]
            a.start()
            self.assertRegex(a.output(), "Warning: .*file 'ring' is ignored.*GOSSIPOD_KEY")
            self.assertIn(KEYS[1], a.ask("keys", "-list").stdout)
            self.assertNotIn(KEYS[1], a.output())

    def test_an_empty_keyring_file_is_filled(self):
        with Agent("a", "-keyring-file=ring", files={"ring": ""},
                   env={"GOSSIPOD_KEY": KEYS[0]}) as a:
            self.assertEqual(json.loads(a.read("ring")), KEYS[:1])

    def test_a_key_that_encrypt_key_overrides_is_reported(self):
        with Agent("a", "-encrypt", KEYS[0], env={"GOSSIPOD_KEY": KEYS[1]}) as a:
            self.assertRegex(a.output(), "Warning: .*GOSSIPOD_KEY.* ignored.*encrypt_key")

    def test_require_key(self):
        with Agent("a", "-require-key", env={"CREDENTIALS_DIRECTORY": "."}, ready=False) as a:
            self.assertEqual(a.wait(), 1)
            self.assertIn("No encryption key, but require_key is set", a.output())
            a.write("gossipod.key", KEYS[0])
            a.start()
            self.assertIn("Encrypted: true", a.output())
