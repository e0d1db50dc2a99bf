"""`gossipod run`: a service and its member, as seen by gossipod, memberlist and Serf nodes.

  run_test.py --command gossipod [--peer PEER --serf serf]

With --peer and --serf, only the interoperability cases run.
"""

import argparse
import contextlib
import http.server
import os
import signal
import socket
import subprocess
import sys
import tempfile
import threading

from command_story import CommandStory
from interop.serf_test import Agent
from run_init_cases import Init
from support import runner, story
from support.harness import PATIENCE, Process, alive, until
from support.steady_ports import reserved, steady_port

SLEEP = "exec sleep 1000"


class RunCase(CommandStory):
    def run_service(self, seed, script, *arguments, name="service", bind="127.0.0.1:0", through=()):
        """Runs a shell script as the service. Scripts print "up" when they are ready."""
        process = Process([*through, self.command, "run", "--name", name, "--bind", reserved(bind),
                           "--profile", "local", "--join", seed.addr, *arguments, "--",
                           "/bin/sh", "-c", script], name)
        self.addCleanup(process.close)
        return process

    def joined(self, script, *arguments, **more):
        """Returns an observer node and a service that has joined it."""
        watcher = self.node("watcher")
        service = self.run_service(watcher, script, *arguments, **more)
        watcher.wait_kind("join", node="service")
        return watcher, service


def trapping(name, action):
    """Runs until stdin has a line. It uses `wait`, because `read` can miss a signal."""
    return f"trap '{action}' {name}; exec 3<&0; (echo up; read x <&3) & until wait; do :; done"


def is_up(line):
    return line.startswith("up")


class Exits(RunCase):
    def test_success_is_a_graceful_leave(self):
        watcher, service = self.joined("read line; exit 0")
        service.write("end")
        watcher.wait_kind("leave", node="service", by="service")
        self.assertEqual(service.exit_code(), 0)
        self.assertEqual(watcher.seen("dead"), [])
        self.assertEqual(service.stderr(), "")

    def test_a_failure_is_announced_immediately(self):
        watcher, service = self.joined("read line; exit 3")
        service.write("end")
        watcher.wait_kind("dead", node="service", by="gossipod run")
        self.assertEqual(service.exit_code(), 3)
        self.assertEqual(watcher.seen("leave") + watcher.seen("suspect"), [])
        self.assertEqual(watcher.members()["service"]["state"], "dead")

    def test_as_the_main_process_of_a_unit_it_stands_in_for_the_service(self):
        manager = self.enterContext(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        manager.setsockopt(socket.SOL_SOCKET, socket.SO_PASSCRED, 1)
        manager.bind("")
        manager.settimeout(PATIENCE)
        unit = (f"export NOTIFY_SOCKET=@{manager.getsockname()[1:].decode()} LISTEN_PID=$$ "
                'WATCHDOG_PID=$$ SYSTEMD_EXEC_PID=$$; exec "$@"')
        notify = ("import socket, sys; socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)"
                  ".sendto(sys.argv[1].encode(), chr(0) + sys.argv[2][1:]); input()")
        watcher, service = self.joined(
            f"""exec '{sys.executable}' -c '{notify}' "$PPID $$ $LISTEN_PID $WATCHDOG_PID" """
            "$NOTIFY_SOCKET", through=("sh", "-c", unit, "sh"))
        text, ((_, _, sender),), _, _ = manager.recvmsg(100, 100)
        wrapper, own, *named = map(int, text.split())
        self.assertEqual(int.from_bytes(sender[:4], sys.byteorder), wrapper)
        self.assertEqual(named, [own, own])
        service.signal(signal.SIGTERM)
        watcher.wait_kind("leave", node="service")
        self.assertEqual(service.exit_code(), -signal.SIGTERM)

    def test_an_immediate_exit_is_announced(self):
        watcher = self.node("watcher")
        for code, kind in ((0, "leave"), (1, "dead")):
            name = f"short {code}"
            service = self.run_service(watcher, f"exit {code}", name=name)
            watcher.wait_kind(kind, node=name)
            self.assertEqual(service.exit_code(), code)
        self.assertEqual(watcher.seen("suspect"), [])

    def test_an_external_kill_is_a_failure(self):
        watcher = self.node("watcher")
        for number in (signal.SIGKILL, signal.SIGTERM):
            name = number.name
            service = self.run_service(watcher, f"echo up $$; {SLEEP}", name=name)
            pid = int(service.wait(is_up, "up").split()[1])
            watcher.wait_kind("join", node=name)
            os.kill(pid, number)
            watcher.wait_kind("dead", node=name)
            self.assertEqual(service.exit_code(), 128 + number)

    def test_a_member_named_like_the_reporter_can_fail(self):
        watcher = self.node("watcher")
        self.run_service(watcher, "exit 1", name="gossipod run")
        watcher.wait_kind("dead", node="gossipod run", by="gossipod")

    def test_it_rejoins_after_a_failure(self):
        bind = reserved()
        watcher, service = self.joined("read line; exit 3", bind=bind)
        service.write("end")
        watcher.wait_kind("dead", node="service")
        service.exit_code()
        since = watcher.mark()
        self.run_service(watcher, SLEEP, bind=bind)
        watcher.wait_kind("join", since=since, node="service")

    def test_it_runs_without_a_cluster(self):
        with contextlib.closing(Process([self.command, "run", "--bind", "127.0.0.1:0", "--", "sh",
                                         "-c", "exit 4"], "alone")) as alone:
            self.assertEqual(alone.exit_code(), 4)


class Signals(RunCase):
    def test_stop_signals_are_forwarded(self):
        for number in (signal.SIGTERM, signal.SIGINT):
            watcher, service = self.joined(f"echo up; {SLEEP}")
            service.wait(is_up, "up")
            service.signal(number)
            watcher.wait_kind("leave", node="service")
            self.assertEqual(service.exit_code(), 128 + number)
            self.assertEqual(watcher.seen("dead"), [])

    def test_the_exit_code_after_a_signal_decides(self):
        for code, kind in ((0, "leave"), (128 + signal.SIGTERM, "leave"), (5, "dead")):
            watcher, service = self.joined(trapping("TERM", f"kill $!; exit {code}"))
            service.wait(is_up, "up")
            service.signal(signal.SIGTERM)
            watcher.wait_kind(kind, node="service")
            self.assertEqual(service.exit_code(), code)

    def test_a_handled_hangup_keeps_the_member_alive(self):
        watcher, service = self.joined(trapping("HUP", "echo again"))
        service.wait(is_up, "up")
        for _ in range(2):
            since = service.mark()
            service.signal(signal.SIGHUP)
            service.wait(lambda line: line == "again", "the trap", since)
        self.assertEqual(watcher.members()["service"]["state"], "alive")
        service.write("end")
        self.assertEqual(service.exit_code(), 0)

    def test_a_terminal_signal_is_delivered_once(self):
        ours, terminal = os.openpty()
        self.addCleanup(os.close, ours)
        watcher = self.node("watcher")
        script = trapping("INT", "echo typed")
        service = subprocess.Popen(
            ["setsid", "--ctty", self.command, "run", "--name=service", f"--bind={reserved()}",
             "--profile=local", "--join", watcher.addr, "--", "sh", "-c", script],
            stdin=terminal, stdout=terminal, stderr=terminal)
        os.close(terminal)
        self.addCleanup(service.wait)
        self.addCleanup(service.kill)
        output = b""
        for awaited, typed in ((b"up", b"\x03"), (b"typed", b"end\n"), (b"end", b"")):
            while awaited not in output:
                output += os.read(ours, 4096)
            os.write(ours, typed)
        self.assertEqual(service.wait(PATIENCE), 0)
        self.assertEqual(output.count(b"typed"), 1, output)
        watcher.wait_kind("leave", node="service")

    def test_a_whole_group_is_stopped(self):
        # As systemd does: the service may receive the signal first.
        watcher, service = self.joined(f"echo up $$; {SLEEP}")
        pid = int(service.wait(is_up, "up").split()[1])
        os.kill(pid, signal.SIGTERM)
        service.signal(signal.SIGTERM)
        watcher.wait_kind("leave", node="service")
        self.assertEqual(service.exit_code(), 128 + signal.SIGTERM)

    def test_the_service_stops_when_run_is_killed(self):
        watcher, service = self.joined(f"echo up $$; {SLEEP}")
        pid = int(service.wait(is_up, "up").split()[1])
        service.kill()
        until(lambda: not alive(pid), "the service ends", watcher)
        watcher.wait_kind("dead", node="service")


class Service(RunCase):
    def test_it_inherits_streams_and_arguments(self):
        seed = self.node("seed")
        done = subprocess.run(
            [self.command, "run", f"--bind={reserved()}", "--profile=local", "--name=service",
             "--join", seed.addr, "--", "sh", "-c", 'cat; echo "$@" >&2', "sh", "--name",
             "two  words"],
            input="grüße\n", capture_output=True, text=True, timeout=PATIENCE, check=False)
        self.assertEqual((done.returncode, done.stdout, done.stderr),
                         (0, "grüße\n", "--name two  words\n"))

    def test_it_inherits_limits_and_signal_settings(self):
        script = "ulimit -Sn; grep -E 'Sig(Blk|Ign)' /proc/self/status; echo ${GOSSIPOD_KEY-none}"
        plain = subprocess.run(["prlimit", "--nofile=256:1024", "sh", "-c", script],
                               capture_output=True, text=True, timeout=PATIENCE, check=True)
        ours = subprocess.run(
            ["prlimit", "--nofile=256:1024", "env", "GOSSIPOD_KEY=" + story.KEY, self.command,
             "run", "--bind=127.0.0.1:0", "--", "sh", "-c", script],
            capture_output=True, text=True, timeout=PATIENCE, check=True)
        self.assertEqual(ours.stdout, plain.stdout)

    def test_json_output_goes_to_stderr(self):
        seed = self.node("seed")
        service = self.run_service(seed, "read line", "--json", "--wait-for=2")
        until(lambda: '"kind":"gathered"' in service.stderr(), "gathered", service)
        service.write("end")
        self.assertEqual(service.exit_code(), 0)
        for kind in ("ready", "joined", "join", "left"):
            self.assertIn(f'"kind":"{kind}"', service.stderr())
        self.assertEqual(service.lines(), [])

    def test_a_command_that_cannot_be_started(self):
        with tempfile.NamedTemporaryFile("w", suffix=".txt") as text:
            for command, code in (("no-such-command", 127), ("/no/such/command", 127),
                                  (text.name, 126), ("/", 126)):
                answer = self.run_command("run", "--bind", "127.0.0.1:0", "--", command)
                self.assertEqual((answer.returncode, answer.stdout), (code, ""), answer)
                self.assertEqual(answer.stderr.count("\n"), 1, answer.stderr)
                self.assertIn(command, answer.stderr)

    def test_a_script_without_its_interpreter(self):
        with tempfile.TemporaryDirectory() as folder:
            script = os.path.join(folder, "script")
            with open(script, "w", encoding="ascii") as file:
                file.write("#!/no/such/shell\n")
            os.chmod(script, 0o755)
            answer = self.run_command("run", "--bind", "127.0.0.1:0", "--", script)
            self.assertEqual(answer.returncode, 127, answer)
            self.assertIn("#! line", answer.stderr)

    def test_a_command_that_is_missing(self):
        for arguments in ((), ("--bind", "127.0.0.1:0"), ("--bind", "127.0.0.1:0", "--")):
            answer = self.run_command("run", *arguments)
            self.assertEqual((answer.returncode, answer.stderr.count("\n")), (2, 1), answer)
            self.assertIn("command to start is missing", answer.stderr)
            self.assertIn("-- ./server", answer.stderr)

    def test_the_service_does_not_start_if_the_node_cannot(self):
        taken = self.node("taken")
        answer = self.run_command("run", "--bind", taken.addr, "--", "echo", "started")
        self.assertEqual((answer.returncode, answer.stdout), (1, ""), answer)
        self.assertIn("use", answer.stderr)


class StatusHandler(http.server.BaseHTTPRequestHandler):
    """Responds with the server's current status code."""

    def do_GET(self):
        self.server.requests.append((self.path, self.headers["Host"]))
        self.send_response(self.server.code)
        self.send_header("Location", "/healthy")
        self.end_headers()
        self.wfile.write(b"x" * 100_000)

    def log_message(self, *_):
        pass


class Checks(RunCase):
    OFTEN = ("--check-interval", "50ms")

    def wait_for_meta(self, watcher, meta):
        until(lambda: watcher.members()["service"]["meta"] == meta, repr(meta), watcher)

    def check_reason(self, watcher, service, reason):
        until(lambda: "advertising" in service.stderr(), "a failure", service)
        self.assertIn(reason, service.stderr())
        self.assertEqual(watcher.members()["service"]["meta"], "health=failing")

    def test_a_service_is_not_healthy_before_its_check_passes(self):
        with tempfile.TemporaryDirectory() as folder:
            ready = os.path.join(folder, "ready")
            watcher, service = self.joined(SLEEP, "--meta=web", "--check-interval=1h", "--check",
                                           f"test -e '{ready}'")
            self.assertEqual(watcher.members()["service"]["meta"], "web health=failing")
            with open(ready, "w", encoding="ascii"):
                self.wait_for_meta(watcher, "web")
        self.assertEqual(service.stderr(), "")

    def test_a_check_command_sets_the_health(self):
        with tempfile.TemporaryDirectory() as folder:
            bad = os.path.join(folder, "is bad")
            watcher, service = self.joined(
                SLEEP, "--meta", "role=web", *self.OFTEN, "--check",
                f"echo checked; test ! -e '{bad}' || {{ echo no disk >&2; exit 2; }}")
            self.wait_for_meta(watcher, "role=web")
            for _ in range(2):
                since = watcher.mark()
                with open(bad, "w", encoding="ascii"):
                    watcher.wait_kind("update", since=since, meta="role=web health=failing")
                os.unlink(bad)
                watcher.wait_kind("update", since=since, meta="role=web")
            self.assertEqual(watcher.members()["service"]["state"], "alive")
        self.assertEqual(watcher.seen("suspect") + watcher.seen("dead"), [])
        self.assertIn("gossipod: check: exited with status 2: no disk; advertising health=failing",
                      service.stderr())
        self.assertIn("gossipod: check: the service is healthy again\n", service.stderr())
        self.assertEqual(service.lines(), [])

    def test_the_reason_of_a_failure_is_the_last_line_however_it_is_written(self):
        for check in ("echo a long first line >&2; echo b >/dev/stderr; echo why >&2",
                      "seq 100000 >&2; (sleep 0.1; echo why >&2) & :"):
            watcher, service = self.joined(SLEEP, *self.OFTEN, "--check", f"{check}; exit 2")
            self.check_reason(watcher, service, "exited with status 2: why;")
            service.kill()

    def test_a_command_that_hangs(self):
        watcher, service = self.joined(SLEEP, *self.OFTEN, "--check", "exec sleep 1000",
                                       "--check-timeout=100ms")
        self.check_reason(watcher, service, "timed out after 100ms")

    def test_a_timeout_kills_the_whole_process_group(self):
        _, service = self.joined(SLEEP, *self.OFTEN, "--check-failures=1", "--check-timeout=1s",
                                 "--check", "sleep 1000 & echo $! >&2; wait")
        until(lambda: "advertising" in service.stderr(), "a timeout", service)
        pid = int(service.stderr().split("timed out after 1s: ")[1].split(";")[0])
        until(lambda: not alive(pid), "the check's child ends", service)
        service.signal(signal.SIGTERM)
        service.exit_code()

    def test_a_check_inherits_neither_the_service_manager_nor_blocked_signals(self):
        _, service = self.joined(
            SLEEP, *self.OFTEN, "--check",
            "echo $NOTIFY_SOCKET $WATCHDOG_USEC $KEPT $(grep SigBlk /proc/self/status) >&2; exit 1",
            through=("env", "NOTIFY_SOCKET=/nonexistent", "WATCHDOG_USEC=1", "KEPT=kept"))
        until(lambda: "advertising" in service.stderr(), "a failure", service)
        self.assertRegex(service.stderr(), "status 1: kept SigBlk: 0+;")

    def test_a_running_check_does_not_delay_the_exit(self):
        with tempfile.TemporaryDirectory() as folder:
            started = os.path.join(folder, "started")
            watcher, service = self.joined("read line", *self.OFTEN, "--check-timeout=1000s",
                                           "--check", f": > '{started}'; exec sleep 1000")
            until(lambda: os.path.exists(started), "a check", service)
            service.write("end")
            watcher.wait_kind("leave", node="service")
            self.assertEqual(service.exit_code(), 0)

    def server(self):
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), StatusHandler)
        server.code = 200
        server.requests = []
        thread = threading.Thread(target=server.serve_forever, args=(0.05,))
        thread.start()
        self.addCleanup(server.server_close)
        self.addCleanup(thread.join)
        self.addCleanup(server.shutdown)
        return server

    def test_an_http_check_sets_the_health(self):
        server = self.server()
        host = f"127.0.0.1:{server.server_port}"
        watcher, service = self.joined(SLEEP, *self.OFTEN, "--check-http",
                                       f"http://{host}/health?a=b")
        self.wait_for_meta(watcher, "")
        for code in (503, 302, 404):
            since = watcher.mark()
            server.code = code
            watcher.wait_kind("update", since=since, meta="health=failing")
            server.code = 204 if code == 302 else 200
            watcher.wait_kind("update", since=since, meta="")
            self.assertIn(f"gossipod: check: answered {code};", service.stderr())
        self.assertEqual(set(server.requests), {("/health?a=b", host)})  # no redirect was followed

    def test_a_refused_http_check_fails(self):
        port = steady_port()
        watcher, service = self.joined(SLEEP, *self.OFTEN, "--check-http",
                                       f"http://127.0.0.1:{port}")
        self.check_reason(watcher, service, "Connection refused")


class Peers(RunCase):
    peer = None
    serf = None

    def watcher(self):
        peer = story.Kind([self.peer], labels=False).start("watcher")
        self.addCleanup(peer.close)
        return peer

    def test_memberlist_sees_a_failure(self):
        watcher = self.watcher()
        service = self.run_service(watcher, "read line; exit 3")
        watcher.wait_kind("join", node="service")
        service.write("end")
        watcher.wait_kind("dead", node="service")
        self.assertEqual(service.exit_code(), 3)
        self.assertEqual(watcher.seen("leave"), [])
        self.assertNotIn("Suspect service", watcher.stderr())  # not detected by probing

    def test_memberlist_sees_a_graceful_leave(self):
        watcher = self.watcher()
        service = self.run_service(watcher, "read line")
        watcher.wait_kind("join", node="service")
        service.write("end")
        watcher.wait_kind("leave", node="service")
        self.assertEqual(service.exit_code(), 0)
        self.assertEqual(watcher.seen("dead"), [])

    def test_serf_sees_a_failure(self):
        agent = Agent(self.serf, "agent")
        self.addCleanup(agent.close)
        service = self.run_service(agent, "read line; exit 3", "--delegate-protocol=2:5:5")
        until(lambda: agent.status("service") == "alive", "alive", service, agent)
        service.write("end")
        until(lambda: agent.status("service") == "failed", "failed", service, agent)
        self.assertEqual(service.exit_code(), 3)
        self.assertNotIn("Suspect service", agent.stderr() + "".join(agent.lines()))


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--command", required=True)
    parser.add_argument("--peer", help="the Go peer")
    parser.add_argument("--serf", help="Serf's command")
    parser.add_argument("--workers", type=int, default=6)
    parser.add_argument("--only", help="tests whose name contains this")
    options = parser.parse_args()
    CommandStory.command = story.executable(options.command)
    cases = [Exits, Signals, Service, Checks, Init]
    if options.peer or options.serf:
        Peers.peer, Peers.serf = story.executable(options.peer), story.executable(options.serf)
        cases = [Peers]
    return runner.run(cases, options.workers, options.only)


if __name__ == "__main__":
    sys.exit(main())
