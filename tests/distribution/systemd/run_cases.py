"""A service behaves the same with and without `gossipod run`."""

import re
from pathlib import Path

from support.code_blocks import code_block
from systemd_fixture import KEY, SystemdCase

SERVER_SETTINGS = """Type=notify
WatchdogSec=5s
ExecReload=kill -HUP $MAINPID
DynamicUser=yes
LimitCORE=0
"""


class Run(SystemdCase):
    def setUp(self):
        super().setUp()
        self.install()
        self.start_peer()
        self.write("/etc/credstore/gossipod.key", KEY, 0o600)
        self.write("/usr/local/bin/server", Path(__file__).with_name("server.py").read_text(),
                   0o755)
        self.write("/etc/systemd/system/web.socket", "[Socket]\nListenStream=127.0.0.1:8080\n")

    def both_units(self, settings=""):
        """Activates the service through its socket, first without the wrapper."""
        wrapped = code_block("systemd-run") + SERVER_SETTINGS + settings
        for unit in (re.sub("gossipod run .* -- ", "", wrapped), wrapped):
            self.write("/etc/systemd/system/web.service", unit)
            self.sh("systemctl daemon-reload; systemctl start web.socket")
            self.assertEqual("served", self.sh("curl -sS 127.0.0.1:8080"))
            self.wait_for_property("ActiveState", "active", "web")
            if unit == wrapped:
                self.wait_for_member("web-host", "alive")
            yield unit

    def assert_ends(self, script, expected, settings=""):
        for unit in self.both_units(settings):
            self.sh(script)
            self.wait_for_property("ActiveState", "inactive|failed", "web")
            result = [self.show(name, "web") for name in ("Result", "ExecMainStatus")]
            self.assertEqual(expected, result, unit)

    def test_notifications_arrive(self):
        for _ in self.both_units():
            self.assertEqual("serving", self.show("StatusText", "web"))
            first = self.show("WatchdogTimestampMonotonic", "web")
            self.wait_for(f"systemctl show -p WatchdogTimestampMonotonic web | grep -v {first}")
            self.sh("systemctl reload web")
            self.wait_for_property("StatusText", "reloaded", "web")
            self.sh("systemctl stop web")

    def test_notify_access_decides_about_helpers(self):
        for access, errno in (("main", "0"), ("all", "5")):
            for unit in self.both_units(f"NotifyAccess={access}\nDelegate=yes\n"):
                self.sh("curl 127.0.0.1:8080/helper")
                self.wait_for_property("StatusText", "helped", "web")
                self.assertEqual(errno, self.show("StatusErrno", "web"), unit)
                self.sh("systemctl stop web")

    def test_a_new_main_process_takes_over(self):
        for unit in self.both_units():
            self.sh("curl 127.0.0.1:8080/upgrade")
            self.wait_for_property("StatusText", "upgraded", "web")
            self.sh("curl 127.0.0.1:8080; systemctl reload web")
            self.wait_for_property("StatusText", "reloaded", "web")
            self.sh("curl 127.0.0.1:8080/exit")
            self.wait_for_property("ActiveState", "failed", "web")
            self.assertEqual("3", self.show("ExecMainStatus", "web"), unit)
        self.wait_for_member("web-host", "failed")

    def assert_names_itself(self, path, settings):
        for _ in self.both_units(f"NotifyAccess=all\n{settings}\n"):
            self.sh(f"curl 127.0.0.1:8080/{path}")
            self.wait_for_property("StatusText", "upgraded", "web")
            self.sh("systemctl reload web")
            self.wait_for_property("StatusText", "reloaded", "web")
            self.sh("systemctl stop web")
        self.wait_for_member("web-host", "left")

    def test_a_successor_names_itself(self):
        self.assert_names_itself("succeed", "User=www-data")

    def test_a_successor_names_itself_without_d_bus(self):
        self.assert_names_itself("replace", "InaccessiblePaths=/run/dbus")

    def assert_successor_fails(self, path):
        for _ in self.both_units():
            self.sh(f"curl 127.0.0.1:8080/{path}")
            self.wait_for_property("StatusText", "upgraded", "web")
            self.sh("curl 127.0.0.1:8080/exit")
            self.wait_for_property("ActiveState", "inactive|failed", "web")
        self.assertEqual("3", self.show("ExecMainStatus", "web"))
        self.wait_for_member("web-host", "failed")

    def test_the_status_of_an_orphan_does_not_hide_a_failure(self):
        self.assert_successor_fails("supervise")

    def test_the_status_of_a_predecessor_does_not_hide_a_failure(self):
        self.assert_successor_fails("drain")

    def test_overlapping_predecessors_do_not_hide_a_failure(self):
        for _ in self.both_units("NotifyAccess=all\nUser=www-data\n"):
            self.sh("curl 127.0.0.1:8080/overlap")
            self.wait_for_property("ActiveState", "inactive|failed", "web")
        self.assertEqual("3", self.show("ExecMainStatus", "web"))

    def test_a_second_upgrade_is_rolled_back(self):
        for _ in self.both_units("NotifyAccess=all\nUser=www-data\n"):
            for path, status in (("upgrade", "upgraded"), ("rollback", "restored")):
                self.sh(f"curl 127.0.0.1:8080/{path}")
                self.wait_for_property("StatusText", status, "web")
            self.sh("systemctl reload web")
            self.wait_for_property("StatusText", "reloaded", "web")
            self.sh("systemctl stop web")
        self.wait_for_member("web-host", "left")

    def test_a_stop_succeeds_beside_a_former_or_false_main_process(self):
        for path, status in (("linger", "upgraded"), ("impostor", "reloaded")):
            for unit in self.both_units("TimeoutStopSec=20s\n"):
                self.sh(f"curl 127.0.0.1:8080/{path}")
                self.wait_for_property("StatusText", status, "web")
                self.sh("systemctl stop web")
                self.assertEqual("success", self.show("Result", "web"), unit)
            self.wait_for_member("web-host", "left")

    def test_a_stop(self):
        self.assert_ends("systemctl stop web", ["success", "15"], "TimeoutStopSec=1s\n")
        self.wait_for_member("web-host", "left")

    def test_a_hang(self):
        self.assert_ends("curl 127.0.0.1:8080/hang", ["watchdog", "6"])
        self.wait_for_member("web-host", "failed")

    def test_a_hang_beside_a_former_main_process(self):
        for unit in self.both_units("TimeoutStopSec=1h\n"):
            self.sh("curl 127.0.0.1:8080/linger; curl 127.0.0.1:8080/hang")
            self.wait_for_property("ActiveState", "failed", "web")
            self.assertEqual("watchdog", self.show("Result", "web"), unit)
        self.wait_for_member("web-host", "failed")

    def test_another_watchdog_signal_beside_a_former_main_process(self):
        for unit in self.both_units("TimeoutStopSec=1h\nWatchdogSignal=SIGUSR2\n"):
            self.sh("curl 127.0.0.1:8080/linger; curl 127.0.0.1:8080/hang")
            self.wait_for_property("ActiveState", "failed", "web")
            self.assertEqual("watchdog", self.show("Result", "web"), unit)
        self.wait_for_member("web-host", "failed")

    def test_another_stop_signal_beside_a_former_main_process(self):
        for name in ("SIGQUIT", "SIGPWR"):  # their numbers are below and above that of SIGCONT
            for _ in self.both_units(f"TimeoutStopSec=20s\nKillSignal={name}\n"):
                self.sh("curl 127.0.0.1:8080/linger")
                self.wait_for_property("StatusText", "upgraded", "web")
                self.sh("systemctl stop web")
            # systemd alone cannot wait for the successor, and may kill it before it has exited.
            self.assertEqual("success", self.show("Result", "web"), name)
            self.wait_for_member("web-host", "left")

    def test_signals_from_an_operator_are_no_stop(self):
        for _ in self.both_units("NotifyAccess=all\nUser=www-data\n"):
            self.sh("for name in WINCH CONT; do systemctl kill --kill-whom=main -s $name web; done")
            self.sh("curl 127.0.0.1:8080/rollback")
            self.wait_for_property("StatusText", "restored", "web")
            self.sh("systemctl reload web")
            self.wait_for_property("StatusText", "reloaded", "web")
            self.sh("systemctl stop web")

    def test_a_signal_that_cannot_be_forwarded_is_reported(self):
        self.sh("systemd-run --unit=web -p 'CapabilityBoundingSet=~CAP_KILL' gossipod run "
                "--bind 127.0.0.1:7001 -- setpriv --reuid=www-data sleep infinity")
        self.wait_for("pgrep -u www-data sleep")
        self.sh("systemctl kill --kill-whom=main -s HUP web")
        self.wait_for("journalctl --unit=web | grep 'needs CAP_KILL'")

    def test_an_exit_code(self):
        self.assert_ends("curl 127.0.0.1:8080/exit", ["exit-code", "3"])

    def test_a_crash(self):
        self.assert_ends("curl 127.0.0.1:8080/crash", ["signal", "9"])

    def test_below_another_main_process_the_exit_code_stays(self):
        self.write("/srv/parent.py", """import subprocess
print(subprocess.call("gossipod run --bind 127.0.0.1:7001 -- sh -c".split() + ["kill $$"]))""")
        self.sh("systemd-run --wait -p StandardOutput=file:/srv/code python3 /srv/parent.py")
        self.assertEqual("143", self.sh("cat code"))

    def test_wait_for_delays_readiness(self):
        for command, port, rest in (("node", 7001, ""), ("run", 7002, "-- sleep infinity")):
            self.sh(f"systemd-run --no-block --unit={command} -p Type=notify "
                    f"-p LoadCredential=gossipod.key gossipod {command} --json --name {command} "
                    f"--bind 10.0.0.3:{port} --join 10.0.0.3:7003 --wait-for 3 {rest}")
            self.wait_for(f"journalctl --unit={command} | grep kind")
            self.assertEqual("activating", self.show("ActiveState", command))
        self.sh(f"systemd-run gossipod node --key {KEY} --bind 10.0.0.3:7003")
        for unit in ("node", "run"):
            self.wait_for_property("ActiveState", "active", unit)
