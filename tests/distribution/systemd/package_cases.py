"""Installing, upgrading and removing, with the package and with make install."""

import json

from systemd_fixture import AS_NOBODY, KEY, SECOND_KEY, SOCKET, UNIT, SystemdCase

NEEDS_THE_STATIC_USER = {"dbus": "systemctl is-active dbus"}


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
        self.assertIn("repairs", self.sh(f"{AS_NOBODY} gossipod maint"))
        self.sh(f"gossipod keys -use {SECOND_KEY}; gossipod maint -disable")
        self.assertEqual([SECOND_KEY, KEY], json.loads(self.sh("cat /var/lib/gossipod/keyring")))
        self.wait_for_checks(NEEDS_THE_STATIC_USER, "passing")
        self.assertRegex(self.warnings(), "7373.*rpc_auth")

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
            self.assertIn("other", self.sh(f"{AS_NOBODY} gossipod members"))
            self.sh(f"systemctl stop {user}")

    def test_clients_prefer_the_port_on_a_host_that_keeps_it(self):
        self.start_cluster()
        self.sh("install -D -t /etc/systemd/system/gossipod-agent.service.d "
                "/usr/share/gossipod/keep-rpc-port.conf")
        self.sh("systemd-run --uid=nobody -p Type=notify "
                "gossipod agent -node=other -bind=127.0.0.1:7001")
        self.assertIn("other", self.sh("gossipod members"))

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

    def test_an_upgraded_package_keeps_its_port_and_state(self):
        self.install(self.released)
        self.start_released_agent()
        drop_in = self.install().split("to close it, see ")[1].split()[0]
        self.assert_upgraded()
        self.sh(f"rm {drop_in}")
        self.install()
        self.assert_socket_only()

    def test_an_upgraded_make_install_keeps_its_port_and_state(self):
        self.released.make_install(self.machine.root)
        self.start_released_agent()
        self.current.make_install(self.machine.root)
        self.sh(f"systemctl daemon-reload; systemctl restart {UNIT}")  # without the static user
        self.sh(f"systemctl stop {UNIT}; systemd-sysusers; systemctl start {UNIT}")
        self.assert_upgraded()
        self.write("/etc/gossipod/rpc.json", json.dumps({"rpc_addr": SOCKET}))
        self.sh(f"gossipod agent -validate -config-file /etc/gossipod/rpc.json\n"
                f"systemctl restart {UNIT}")
        self.assert_socket_only()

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
