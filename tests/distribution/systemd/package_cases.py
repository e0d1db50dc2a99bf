"""Installing, upgrading and removing, with the package and with make install."""

import json

from systemd_fixture import AS_NOBODY, KEY, SECOND_KEY, UNIT, SystemdCase

NEEDS_THE_STATIC_USER = {"dbus": "systemctl is-active dbus"}
DROP_IN = f"/etc/systemd/system/{UNIT}.service.d/override.conf"


class Installation(SystemdCase):
    def assert_socket_only(self):
        self.assertEqual("", self.sh("ss -Hltn sport 7373"))
        for command in ("keys -list", "maint -enable"):
            self.assertRegex(self.sh(f"{AS_NOBODY} gossipod {command}", succeeds=False),
                             "rpc.sock.*permission denied.*sudo.*group gossipod")
        self.assertIn(KEY, self.sh("gossipod keys -list"))
        self.assertNotIn("7373", self.warnings())

    def start_released_agent(self):
        self.start_peer()
        self.start_agent()
        self.sh(f"gossipod keys -install {SECOND_KEY}; gossipod maint -enable -reason repairs")

    def assert_upgraded(self):
        self.wait_for_member("host", "alive")
        self.assertIn("repairs", self.sh("gossipod maint"))
        self.assert_socket_only()
        self.sh(f"gossipod keys -use {SECOND_KEY}; gossipod maint -disable")
        self.assertEqual([SECOND_KEY, KEY], json.loads(self.sh("cat /var/lib/gossipod/keyring")))
        self.wait_for_checks(NEEDS_THE_STATIC_USER, "passing")

    def test_a_fresh_package(self):
        self.install()
        self.assertEqual("inactive", self.show("ActiveState"))
        self.assertEqual("disabled", self.show("UnitFileState"))
        self.assertIn("127.0.0.1:7373", self.sh("gossipod members", succeeds=False))
        self.sh("useradd --groups gossipod anna")
        self.start_peer()
        self.assertRegex(self.start_agent(), "peer .* alive")
        self.assert_socket_only()
        self.sh("runuser -u anna gossipod members")

    def test_only_a_trusted_listener_takes_precedence_over_the_socket(self):
        self.start_cluster()
        for user, member in (("nobody", "peer"), ("root", "other")):
            self.sh(f"systemd-run --unit={user} --uid={user} -p Type=notify "
                    "gossipod agent -node=other -bind=127.0.0.1:7001")
            self.assertIn(member, self.sh("gossipod members"))
            self.assertIn("other", self.sh(
                f"runuser -u {user} -- gossipod members -rpc-addr 127.0.0.1:7373"))
            self.sh(f"systemctl stop {user}")

    def test_an_upgrade_with_an_invalid_configuration_leaves_the_agent_running(self):
        self.start_cluster()
        self.sh("useradd --groups gossipod anna")
        pid = self.show("MainPID")
        for path, text, mode, reason in (
                ("/etc/gossipod/more.json", '{"log_levle": "info"}', 0o644, "log_levle"),
                ("/etc/gossipod/more.json", "{}", 0o600, "more.json"),  # only root can read it
                (DROP_IN, "[Service]\nEnvironment=GOSSIPOD_PROFILE=moon\n", 0o644, "moon"),
                (DROP_IN, "[Service]\nExecStart=\nExecStart=true\n", 0o644, "ExecStart=")):
            self.write(path, text, mode)
            self.assertRegex(self.install(), f"(?s){reason}.*not restarted")
            self.assertEqual(pid, self.show("MainPID"))
            self.sh(f"runuser -u anna gossipod members; rm {path}")
        self.assertNotIn("validate", self.sh("systemctl list-units --all; ls /run/systemd/system"))

    def test_an_upgrade_validates_with_the_units_credentials_and_runs_no_hooks(self):
        self.start_cluster(keyring_file=None, require_key=True)
        self.write("/etc/credstore/token", KEY, 0o600)
        self.write("/etc/gossipod/more.json",
                   json.dumps({"http_token_file": f"/run/credentials/{UNIT}.service/token"}))
        self.write(DROP_IN, "[Service]\nLoadCredential=token\n"
                            "ExecStartPost=sh -c 'echo started >>hooks'\n")
        pid = self.show("MainPID")
        self.assertNotIn("not restarted", self.install())
        self.assertNotEqual(pid, self.show("MainPID"))
        self.assertEqual("started", self.sh("cat /var/lib/gossipod/hooks"))

    def test_a_package_installed_while_systemd_is_not_running(self):
        self.sh("mv /run/systemd/system /run/systemd/hidden")
        self.install()
        self.sh("mv /run/systemd/hidden /run/systemd/system; ! id gossipod")
        self.machine.reboot()
        self.sh("id gossipod")

    def test_a_fresh_make_install(self):
        for _ in range(2):
            self.current.make_install(self.machine.root)
        self.start_peer()
        self.start_agent()
        self.assert_socket_only()
        self.wait_for_checks(NEEDS_THE_STATIC_USER, "passing")

    def test_an_upgraded_package_keeps_its_state(self):
        self.install(self.released)
        self.start_released_agent()
        self.install()
        self.assert_upgraded()

    def test_an_upgraded_make_install_keeps_its_state(self):
        self.released.make_install(self.machine.root)
        self.start_released_agent()
        self.current.make_install(self.machine.root)
        self.sh(f"systemctl daemon-reload; systemctl restart {UNIT}")
        self.assert_upgraded()

    def test_removal_stops_the_agent_and_keeps_its_state(self):
        self.start_cluster()
        self.sh(f"gossipod keys -install {SECOND_KEY}; dpkg --remove gossipod")
        self.assertEqual("inactive", self.show("ActiveState"))
        self.wait_for_member("host", "left")
        self.install()
        self.sh(f"systemctl start {UNIT}; grep -F {SECOND_KEY} /var/lib/gossipod/keyring")
        self.assert_socket_only()

    def test_a_purge_leaves_only_the_files_of_the_administrator(self):
        self.install(self.released)
        self.start_cluster()
        self.sh("dpkg --purge gossipod")
        self.sh("pgrep -u gossipod", succeeds=False)
        self.wait_for_member("host", "left")
        self.assertCountEqual(
            ["/etc/gossipod", "/etc/gossipod/agent.json", "/etc/credstore/gossipod.key"],
            self.sh("find /etc /usr /var -path '*gossipod*'").split())
