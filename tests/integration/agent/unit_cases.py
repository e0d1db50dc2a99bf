"""What a service manager sees of the agent: its start, its status and the result of a reload."""

import os
import select
import subprocess

from readiness import Probed
from service_agent import ServiceCase, advertised, wait_for_tag
from support.agents import OURS, PATIENCE, Agent, free_address
from support.waiting import wait_until


def reload(process):
    return subprocess.run([OURS, "reload", str(process.pid)], capture_output=True, text=True,
                          timeout=PATIENCE, check=False)


class Unit(ServiceCase):
    def test_it_starts_without_a_peer_and_says_so(self):
        seed = free_address()
        a = self.enterContext(Probed("a", "-retry-join", seed, "-retry-interval=1s",
                                     "-systemd-join-wait=100ms"))
        wait_until(lambda: a.notifications().endswith("READY=1\nSTATUS=Joining"), a.notifications)
        self.assertEqual(a.readiness(), {True, False})
        self.enterContext(Agent("b", address=seed))
        wait_until(lambda: a.notifications().endswith("STATUS=Running"), a.notifications)

    def test_a_reload_reports_its_result(self):
        a = self.start("a", [])
        a.write("config.json", {"servcie": {"name": "web"}})
        failed = reload(a.process)
        self.assertEqual(failed.returncode, 1)
        self.assertIn("servcie", failed.stdout + failed.stderr)
        a.write("config.json", {"service": {"name": "web"}})
        self.assertEqual(reload(a.process).returncode, 0)
        wait_for_tag(a, "a", "web:0:p")

    def test_a_reload_refuses_what_a_restart_would(self):
        a = self.start("a", [], state=None, settings={"maintenance_file": "drained.json"})
        for setting in ({"advertise": "7001"}, {"http_addr": ["99999"]}, {"require_key": True},
                        {"keyring_file": "output"}, {"maintenance_file": "output"},
                        {"protocol": 2}):
            a.write("config.json", {"service": {"name": "web"}, **setting})
            self.assertEqual(reload(a.process).returncode, 1, setting)
        self.assertIsNone(advertised(a, "a"))
        key = "A" * 43 + "="
        for b in (self.start("b", [], f"-encrypt={key}"),
                  self.start("c", [], env={"GOSSIPOD_KEY": key})):
            b.write("config.json", {"require_key": True})
            self.assertEqual(reload(b.process).returncode, 0)

    def test_a_reload_refuses_files_that_were_damaged_since_the_start(self):
        files = {"keyring_file": ["A" * 43 + "="], "http_token_file": "t" * 32, "tags_file": "{}",
                 "maintenance_file": ""}
        a = self.start("a", [], "-http-addr=unix:http", state=None, files=files,
                       prefix=["sh", "-c", 'chmod 600 *_file; exec "$@"', "sh"],
                       settings={name: name for name in files})
        for name, content in files.items():
            a.write(name, "[1")
            self.assertEqual(reload(a.process).returncode, 1, name)
            a.write(name, content)
        (a.folder / "http_token_file").unlink(missing_ok=True)
        self.assertEqual(reload(a.process).returncode, 0)
        a.write("tags_file", {"x": "x" * 600})
        self.assertEqual(reload(a.process).returncode, 1)

    def test_a_reload_reports_a_wrong_setting_and_a_damaged_file_together(self):
        a = self.start("a", [])
        a.write("config.json", {"protocol": 99})
        a.write("drained.json", "[1")
        self.assertEqual(reload(a.process).returncode, 1)
        a.wait_for_line("version '99'")
        a.wait_for_line("Deleting the file ends all maintenance")

    def test_a_reload_reports_a_new_damaged_file_once(self):
        a = self.start("a", [], files={"bad": "{"})
        a.write("config.json", {"tags_file": "bad"})
        self.assertEqual(reload(a.process).returncode, 1)
        a.wait_for_line("Failed to reload")
        self.assertEqual(a.output().count("unexpected end of input"), 1)

    def test_a_reload_does_not_read_a_pipe_again(self):
        a = self.start("a", [], prefix=["bash", "-c", 'exec "$@" -tags-file <(echo {})', "bash"])
        a.write("config.json", {"retry_interval": "7s"})
        self.assertEqual(reload(a.process).returncode, 0)

    def test_a_reload_refuses_to_lose_the_only_key(self):
        a = self.start("a", [], settings={"keyring_file": "k"}, files={"k": ["A" * 43 + "="]})
        for setting in ({"keyring_file": "typo"}, {"require_key": True}):
            a.write("config.json", setting)
            self.assertEqual(reload(a.process).returncode, 1, setting)

    def test_a_reload_does_not_look_up_unchanged_names(self):
        script = 'mount --bind hosts /etc/hosts; exec "$@"'
        a = self.start("a", [], "-advertise=me.test", address="0.0.0.0:7946", rpc="unix:rpc",
                       prefix=["unshare", "-rnm", "sh", "-ec", script, "sh"],
                       files={"hosts": "127.0.0.1 me.test\n"})
        a.write("hosts", "")
        a.reload([{"name": "web"}], profile="wan")
        self.assertEqual([each["name"] for each in a.local()["services"]], ["web"])

    def test_a_reload_names_another_network_namespace(self):
        a = self.start("a", [], prefix=["unshare", "-rn"], address="0.0.0.0:7946", rpc="unix:rpc",
                       settings={"advertise": "127.0.0.1"})
        refused = reload(a.process)
        self.assertIn("another network namespace", refused.stdout + refused.stderr)

    def test_a_reload_does_not_kill_an_agent_that_is_starting(self):
        a = self.start("a", [])
        a.stop()
        os.mkfifo(a.folder / "slow")
        a.flags.append("-config-file=slow")
        with (a.folder / "slow").open("r+b", buffering=0) as config:
            config.write(b"{")
            a.start(ready=False)
            wait_until(lambda: not select.select([config], [], [], 0)[0], "the agent to read")
            refused = reload(a.process)
            self.assertIn("still starting", refused.stdout + refused.stderr)
            config.write(b"}")
        wait_until(lambda: a.ask("members", check=False).returncode == 0, a.output)

    def test_a_reload_signals_no_other_program(self):
        with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as other:
            self.assertEqual(reload(other).returncode, 1)
        self.assertEqual(other.returncode, 0)

    def test_a_reload_with_too_many_tags_changes_nothing(self):
        a = self.start("a", [])
        a.ask("tags", "-set", "x=" + "x" * 300)
        a.write("config.json", {"tags": {"y": "y" * 300}, "event_handlers": ["user=true"]})
        self.assertEqual(reload(a.process).returncode, 1)
        self.assertNotIn("user:", a.ask("info").stdout)
        self.assertIsNone(advertised(a, "a"))
