"""The agent's unit: readiness, reloads, access control and restrictions."""

import json

from manual import remedies
from support.code_blocks import code_block
from systemd_fixture import AS_NOBODY, PEER, SOCKET, UNIT, SystemdCase

STATUS_OF = "curl -s -o /dev/null -w '%{http_code}' http://127.0.0.1:7374"


class Lifecycle(SystemdCase):
    def assert_status(self, status, readyz):
        self.wait_for_property("StatusText", status)
        self.assertEqual(readyz, self.sh(f"{STATUS_OF}/readyz"))
        self.assertEqual(("active", "0"), (self.show("ActiveState"), self.show("NRestarts")))

    def test_boot_reload_and_upgrade_do_not_wait_for_a_peer(self):
        self.start_cluster(retry_interval="1s")
        self.machine.reboot()
        self.sh("systemctl is-active multi-user.target")
        self.assert_status("Joining", "503")
        self.sh(f"systemctl reload {UNIT}")
        self.assert_status("Joining", "503")
        self.install()
        self.assert_status("Joining", "503")
        self.start_peer()
        self.assert_status("Running", "200")

    def test_the_status_follows_a_partition(self):
        self.start_cluster(reconnect_interval="1s", systemd_join_wait="4m")
        for host in (4, 5):
            self.start_peer(f"peer-{host}", f"10.0.0.{host}")
            self.wait_for(f"gossipod members | grep peer-{host}")
        self.assert_status("Running", "200")
        self.sh("ip -n peer link set eth0 down")
        self.assert_status("Isolated", "503")
        self.sh("ip -n peer link set eth0 up")
        self.assert_status("Running", "200")

    def test_a_reload_reports_its_result(self):
        self.start_cluster()
        self.write("/etc/gossipod/more.json", '{"tags": {"zone": "z1"}, "log_levle": "info"}')
        self.sh(f"systemctl reload {UNIT}", succeeds=False)
        self.wait_for(f"journalctl -u {UNIT} | grep log_levle")
        self.assertNotIn("z1", self.sh("gossipod members"))
        self.assert_status("Running", "200")
        self.write("/etc/gossipod/more.json", '{"tags": {"zone": "z1"}}')
        self.assertIn("z1", self.sh(f"systemctl reload {UNIT}; gossipod members"))

    def test_the_watchdog_restarts_a_frozen_agent(self):
        self.start_cluster()
        self.edit_unit("[Service]\nWatchdogSec=5s\nWatchdogSignal=KILL\nRestartSec=0\n")
        first = self.show("WatchdogTimestampMonotonic")
        self.wait_for(f"systemctl show -p WatchdogTimestampMonotonic {UNIT} | grep -v {first}")
        self.assert_status("Running", "200")
        self.sh(f"systemctl kill --signal=STOP {UNIT}")
        self.wait_for_property("NRestarts", "1")
        self.wait_for("gossipod members")


class Access(SystemdCase):
    def test_a_port_with_a_token(self):
        self.start_cluster()
        self.write("/srv/rpc.json", json.dumps({"rpc_addr": "127.0.0.1:7373", "rpc_auth": "t0"}))
        self.sh(code_block("systemd-rpc") + f"systemctl restart {UNIT}; systemctl reload {UNIT}")
        self.sh(f"{AS_NOBODY} gossipod members -rpc-auth t0")
        self.sh(f"{AS_NOBODY} gossipod members", succeeds=False)
        self.sh(f"{AS_NOBODY} cat /etc/gossipod/rpc.json", succeeds=False)
        self.assertNotIn("7373", self.warnings())

    def test_the_client_prefers_a_given_address_and_then_the_port(self):
        self.start_cluster()
        self.sh("gossipod members -rpc-addr 127.0.0.1:7373", succeeds=False)
        self.sh("SERF_RPC_ADDR=127.0.0.1:7373 gossipod members", succeeds=False)
        self.sh("systemd-run -p Type=notify gossipod agent -node other -bind 127.0.0.1:7001")
        self.assertIn("other", self.sh("gossipod members"))
        self.assertIn("rpc_auth", self.sh(f"{AS_NOBODY} gossipod members", succeeds=False))
        self.assertIn("peer", self.sh(f"SERF_RPC_ADDR={SOCKET} gossipod members"))

    def test_other_users_read_no_check_output(self):
        self.start_cluster()
        self.assertEqual("200", self.sh(f"{STATUS_OF}/v1/checks"))
        self.assertEqual("401", self.sh(f"{AS_NOBODY} {STATUS_OF}/v1/checks"))
        self.assertEqual("200", self.sh(f"{AS_NOBODY} {STATUS_OF}/metrics"))

    def test_a_handler_can_call_the_client(self):
        self.start_cluster(event_handlers=["user:mark=gossipod tags -set marked=yes"])
        self.wait_for(f"{PEER} event -coalesce=false mark; {PEER} members | grep marked=yes")

    def test_an_http_token_as_a_credential(self):
        self.start_cluster()
        token = self.sh("gossipod keygen")
        self.write("/etc/credstore/gossipod-http.token", token, 0o600)
        self.edit_unit(code_block("systemd-token"))
        write = STATUS_OF + """/v1/user-events --json '{"name": "e"}'"""
        self.assertEqual("401", self.sh(write))
        self.assertEqual("202", self.sh(f"{write} -H 'Authorization: Bearer {token}'"))


class Restrictions(SystemdCase):
    def test_checks_see_other_processes_and_units(self):
        self.start_cluster()
        self.sh("systemd-run --unit=app sleep infinity")
        checks = {"pgrep": "pgrep -x sleep", "pidof": "pidof sleep",
                  "unit": "systemctl is-active app",
                  "proc": f"test -d /proc/{self.show('MainPID', 'app')}"}
        self.wait_for_checks(checks, "passing")
        self.sh("systemctl stop app")
        self.wait_for_checks(checks, "failing")

    def test_what_is_blocked_and_the_remedies(self):
        self.start_cluster()
        self.sh("install -d -o gossipod /srv/app /tmp/app\n"
                "install -d -m 750 -g www-data /srv/www\n"
                "echo 'gossipod ALL=NOPASSWD: /usr/bin/true' >/etc/sudoers.d/test")
        checks = {"write": "touch /srv/app/file", "group": "ls /srv/www", "home": "ls /home",
                  "tmp": "ls /tmp/app", "ping": "ping -c 1 10.0.0.1",
                  "jit": "python3 -c 'import mmap; mmap.mmap(-1, 1, prot=7)'"}
        self.wait_for_checks(checks | {"sudo": "sudo true", "signal": "kill -0 1"}, "failing")
        self.edit_unit("\n".join(["[Service]", *remedies()]))
        self.wait_for_checks(checks, "passing")
