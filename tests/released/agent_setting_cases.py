"""Agent settings that are both a key and a flag. Each test runs once in each form."""

import json
import socket
from pathlib import Path

from agents import PATIENCE, free_address, wait_until
from patterns import expect
from released_case import ReleasedCase, members, port_of, wait_for_file, wait_for_status
from rpc_case import KEY, NEW_KEY

HERE = Path(__file__).resolve().parent


class AgentKeys(ReleasedCase):
    def test_identity(self):
        advertised = free_address()
        a = self.start("a", advertise=advertised, protocol=4, role="web", tags={"x": "1", "y": "2"})
        expect(members(a)["a"], {"Port": port_of(advertised), "DelegateCur": 4,
                                 "Tags": {"role": "web", "x": "1", "y": "2"}})

    def test_interface(self):
        self.start("a", interface="lo")
        self.assert_rejected(interface="absent0")

    def test_profile(self):
        for profile in ("lan", "wan", "local"):
            self.start("a", profile=profile).wait_for_line(f"Profile: {profile}$")

    def test_log_level(self):
        for level in ("trace", "debug", "info"):
            self.start("a", log_level=level).wait_for_line(r"\[INFO\]")
        for level in ("warn", "err"):
            log = self.assert_rejected(log_level=level, retry_join=[free_address()],
                                       retry_max_attempts=1)
            self.assertEqual(["[INFO]" in log, "[WARN]" in log, "[ERR]" in log],
                             [False, level == "warn", True], log)

    def test_tags_file(self):
        stored = json.loads((HERE / "tags.1").read_text())
        a = self.start("a", tags_file="tags", files={"tags": (HERE / "tags.1").read_bytes()})
        expect(members(a)["a"]["Tags"], stored)
        self.connect(a).call("tags", Tags={"new": "1"})
        wait_until(lambda: json.loads(a.read("tags")) == {**stored, "new": "1"}, "the new tag")

    def test_encrypt_key(self):
        expect(self.connect(self.start("a", encrypt_key=KEY)).call("list-keys")["Keys"], {KEY: 1})

    def test_keyring_file(self):
        a = self.start("a", keyring_file="keys", files={"keys": [KEY]})
        self.connect(a).call("install-key", Key=NEW_KEY)
        wait_until(lambda: json.loads(a.read("keys")) == [KEY, NEW_KEY], "the new key")

    def test_snapshot_and_rejoin(self):
        b = self.agent("b")
        a = self.start("a", snapshot_path="snapshot", rejoin_after_leave=True,
                       files={"snapshot": f"alive: b {b.address}\nleave\n"})
        wait_for_status(a, "b", "alive")

    def test_join_and_replay(self):
        b = self.agent("b")
        self.connect(b).call("event", Name="past")
        a = self.start("a", start_join=[b.address], replay_on_join=True,
                       event_handlers=["user:past=touch replayed"])
        wait_for_file(a, "replayed")
        self.assert_rejected(start_join=[free_address()])

    def test_retry_join(self):
        seed = free_address()
        a = self.start("a", retry_join=[seed], retry_interval="1s")
        a.wait_for_line("agent: joining", 4)  # times out with the default interval
        self.agent("b", address=seed)
        wait_for_status(a, "b", "alive")

    def test_rpc_socket(self):
        a = self.start("a", rpc_socket="rpc.sock")
        a.rpc = "unix:rpc.sock"
        self.assertIn("a", a.members())

    def test_script_timeout(self):
        a = self.start("a", script_timeout="500ms", event_handlers=[
            "user=test $SERF_USER_EVENT = slow && exec sleep 100; touch next"])
        rpc = self.connect(a)
        rpc.call("event", Name="slow")
        wait_until(lambda: rpc.call("event", Name="quick") and (a.folder / "next").exists(),
                   "the slow script to be stopped")

    def test_broadcast_timeout(self):
        self.start("a", broadcast_timeout="1m30s")
        self.assert_rejected(broadcast_timeout="soon")

    def test_syslog(self):
        path = str(self.folder() / "log")
        daemon = self.enterContext(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        daemon.bind(path)
        daemon.settimeout(PATIENCE)
        self.start("a", "-config-file=log.json", enable_syslog=True,
                   files={"log.json": {"syslog_socket": path, "syslog_facility": "DAEMON"}})
        self.assertRegex(daemon.recv(65536), rb"^<(2[4-9]|3[01])>.* serf\[")

    def test_mdns(self):
        """Discovery never starts here, so nothing is multicast."""
        self.start("a", mdns={"disable_ipv4": True, "disable_ipv6": True})
        self.assertIn("absent0", self.assert_rejected(discover="test", interface="lo",
                                                      mdns={"interface": "absent0"}))


class AgentFlags(AgentKeys):
    use_flags = True
