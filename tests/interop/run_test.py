"""`gossipod run`: a service and its member, as other members see them: ours, memberlist's, Serf's.

  run_test.py --command gossipod [--peer PEER --serf serf]

With peers only these are asked.
"""

import argparse
import contextlib
import http.server
import os
import signal
import subprocess
import sys
import tempfile
import threading

import runner
import story
from command_story import CommandStory
from harness import PATIENCE, Process, alive, until
from serf_test import Agent
from steady_ports import reserved, steady_port

SLEEP = "exec sleep 1000"


class RunStory(CommandStory):
    def run_service(self, seed, script, *arguments, name="service", bind="127.0.0.1:0", through=()):
        """A shell script as the service. It says "up" when it is ready for what comes."""
        process = Process([*through, self.command, "run", "--name", name, "--bind", reserved(bind),
                           "--profile", "local", "--join", seed.addr, *arguments, "--",
                           "/bin/sh", "-c", script], name)
        self.addCleanup(process.close)
        return process

    def met(self, script, *arguments, **more):
        """A witness, and a service that it has met."""
        witness = self.node("witness")
        service = self.run_service(witness, script, *arguments, **more)
        witness.wait_kind("join", node="service")
        return witness, service


def trapping(name, action):
    """Runs until a line comes. A shell about to `read` can miss a signal; one that waits cannot."""
    return f"trap '{action}' {name}; exec 3<&0; (echo up; read x <&3) & until wait; do :; done"


def is_up(line):
    return line.startswith("up")


class Ends(RunStory):
    def test_success_is_a_goodbye(self):
        witness, service = self.met("read line; exit 0")
        service.write("end")
        witness.wait_kind("leave", node="service", by="service")
        self.assertEqual(service.exit_code(), 0)
        self.assertEqual(witness.seen("dead"), [])
        self.assertEqual(service.stderr(), "")

    def test_anything_else_is_a_death_that_all_hear_at_once(self):
        witness, service = self.met("read line; exit 3")
        service.write("end")
        witness.wait_kind("dead", node="service", by="gossipod run")
        self.assertEqual(service.exit_code(), 3)
        self.assertEqual(witness.seen("leave") + witness.seen("suspect"), [])
        self.assertEqual(witness.members()["service"]["state"], "dead")

    def test_who_ends_at_once_is_heard_too(self):
        witness = self.node("witness")
        for code, kind in ((0, "leave"), (1, "dead")):
            name = f"short {code}"
            service = self.run_service(witness, f"exit {code}", name=name)
            witness.wait_kind(kind, node=name)
            self.assertEqual(service.exit_code(), code)
        self.assertEqual(witness.seen("suspect"), [])

    def test_killed_by_somebody(self):
        witness = self.node("witness")
        for number in (signal.SIGKILL, signal.SIGTERM):
            name = number.name
            service = self.run_service(witness, f"echo up $$; {SLEEP}", name=name)
            pid = int(service.wait(is_up, "up").split()[1])
            witness.wait_kind("join", node=name)
            os.kill(pid, number)
            witness.wait_kind("dead", node=name)
            self.assertEqual(service.exit_code(), 128 + number)

    def test_a_service_of_our_own_name_dies_too(self):
        witness = self.node("witness")
        self.run_service(witness, "exit 1", name="gossipod run")
        witness.wait_kind("dead", node="gossipod run", by="gossipod")

    def test_it_comes_back_after_its_death(self):
        bind = reserved()
        witness, service = self.met("read line; exit 3", bind=bind)
        service.write("end")
        witness.wait_kind("dead", node="service")
        service.exit_code()
        since = witness.mark()
        self.run_service(witness, SLEEP, bind=bind)
        witness.wait_kind("join", since=since, node="service")

    def test_nobody_is_there(self):
        with contextlib.closing(Process([self.command, "run", "--bind", "127.0.0.1:0", "--", "sh",
                                         "-c", "exit 4"], "alone")) as alone:
            self.assertEqual(alone.exit_code(), 4)


class Signals(RunStory):
    def test_the_service_is_asked_to_stop(self):
        for number in (signal.SIGTERM, signal.SIGINT):
            witness, service = self.met(f"echo up; {SLEEP}")
            service.wait(is_up, "up")
            service.signal(number)
            witness.wait_kind("leave", node="service")
            self.assertEqual(service.exit_code(), 128 + number)
            self.assertEqual(witness.seen("dead"), [])

    def test_how_it_stops_is_its_own_affair(self):
        for code, kind in ((0, "leave"), (128 + signal.SIGTERM, "leave"), (5, "dead")):
            witness, service = self.met(trapping("TERM", f"kill $!; exit {code}"))
            service.wait(is_up, "up")
            service.signal(signal.SIGTERM)
            witness.wait_kind(kind, node="service")
            self.assertEqual(service.exit_code(), code)

    def test_a_hangup_may_mean_something_else(self):
        witness, service = self.met(trapping("HUP", "echo again"))
        service.wait(is_up, "up")
        for _ in range(2):
            since = service.mark()
            service.signal(signal.SIGHUP)
            service.wait(lambda line: line == "again", "the trap", since)
        self.assertEqual(witness.members()["service"]["state"], "alive")
        service.write("end")
        self.assertEqual(service.exit_code(), 0)

    def test_what_is_typed_comes_once(self):
        ours, terminal = os.openpty()
        self.addCleanup(os.close, ours)
        witness = self.node("witness")
        script = trapping("INT", "echo typed")
        service = subprocess.Popen(
            ["setsid", "--ctty", self.command, "run", "--name=service", f"--bind={reserved()}",
             "--profile=local", "--join", witness.addr, "--", "sh", "-c", script],
            stdin=terminal, stdout=terminal, stderr=terminal)
        os.close(terminal)
        self.addCleanup(service.wait)
        self.addCleanup(service.kill)
        said = b""
        for awaited, typed in ((b"up", b"\x03"), (b"typed", b"end\n"), (b"end", b"")):
            while awaited not in said:
                said += os.read(ours, 4096)
            os.write(ours, typed)
        self.assertEqual(service.wait(PATIENCE), 0)
        self.assertEqual(said.count(b"typed"), 1, said)
        witness.wait_kind("leave", node="service")

    def test_a_whole_group_is_stopped(self):
        # As systemd does: the service may be the first to hear of it.
        witness, service = self.met(f"echo up $$; {SLEEP}")
        pid = int(service.wait(is_up, "up").split()[1])
        os.kill(pid, signal.SIGTERM)
        service.signal(signal.SIGTERM)
        witness.wait_kind("leave", node="service")
        self.assertEqual(service.exit_code(), 128 + signal.SIGTERM)

    def test_the_service_does_not_outlive_us(self):
        witness, service = self.met(f"echo up $$; {SLEEP}")
        pid = int(service.wait(is_up, "up").split()[1])
        service.kill()
        until(lambda: not alive(pid), "the service ends", witness)
        witness.wait_kind("dead", node="service")


class Service(RunStory):
    def test_it_has_our_streams_and_arguments(self):
        seed = self.node("seed")
        done = subprocess.run(
            [self.command, "run", f"--bind={reserved()}", "--profile=local", "--name=service",
             "--join", seed.addr, "--", "sh", "-c", 'cat; echo "$@" >&2', "sh", "--name",
             "two  words"],
            input="grüße\n", capture_output=True, text=True, timeout=PATIENCE, check=False)
        self.assertEqual((done.returncode, done.stdout, done.stderr),
                         (0, "grüße\n", "--name two  words\n"))

    def test_it_inherits_what_we_inherited(self):
        script = "ulimit -Sn; grep -E 'Sig(Blk|Ign)' /proc/self/status; echo ${GOSSIPOD_KEY-none}"
        plain = subprocess.run(["prlimit", "--nofile=256:1024", "sh", "-c", script],
                               capture_output=True, text=True, timeout=PATIENCE, check=True)
        ours = subprocess.run(
            ["prlimit", "--nofile=256:1024", "env", "GOSSIPOD_KEY=" + story.KEY, self.command,
             "run", "--bind=127.0.0.1:0", "--", "sh", "-c", script],
            capture_output=True, text=True, timeout=PATIENCE, check=True)
        self.assertEqual(ours.stdout, plain.stdout)

    def test_lines_for_who_wants_them(self):
        seed = self.node("seed")
        service = self.run_service(seed, "read line", "--json", "--wait-for=2")
        until(lambda: '"kind":"gathered"' in service.stderr(), "gathered", service)
        service.write("end")
        self.assertEqual(service.exit_code(), 0)
        for kind in ("ready", "joined", "join", "left"):
            self.assertIn(f'"kind":"{kind}"', service.stderr())
        self.assertEqual(service.lines(), [])

    def test_what_cannot_be_started(self):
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
            self.assertIn("first line", answer.stderr)

    def test_a_command_that_is_missing(self):
        for arguments in ((), ("--bind", "127.0.0.1:0"), ("--bind", "127.0.0.1:0", "--")):
            answer = self.run_command("run", *arguments)
            self.assertEqual((answer.returncode, answer.stderr.count("\n")), (2, 1), answer)
            self.assertIn("command to start is missing", answer.stderr)
            self.assertIn("-- ./server", answer.stderr)

    def test_without_a_member_there_is_no_service(self):
        taken = self.node("taken")
        answer = self.run_command("run", "--bind", taken.addr, "--", "echo", "started")
        self.assertEqual((answer.returncode, answer.stdout), (1, ""), answer)
        self.assertIn("use", answer.stderr)


class Answers(http.server.BaseHTTPRequestHandler):
    """Answers with the code that the server has at the moment."""

    def do_GET(self):
        self.server.asked.append((self.path, self.headers["Host"]))
        self.send_response(self.server.code)
        self.send_header("Location", "/well")
        self.end_headers()
        self.wfile.write(b"x" * 100_000)

    def log_message(self, *_):
        pass


class Checks(RunStory):
    OFTEN = ("--check-interval", "50ms")

    def test_a_command_says_how_it_is(self):
        with tempfile.TemporaryDirectory() as folder:
            bad = os.path.join(folder, "is bad")
            witness, service = self.met(
                SLEEP, "--meta", "role=web", *self.OFTEN, "--check",
                f"echo checked; test ! -e '{bad}' || {{ echo no disk >&2; exit 2; }}")
            self.assertEqual(witness.members()["service"]["meta"], "role=web")
            for _ in range(2):
                since = witness.mark()
                with open(bad, "w", encoding="ascii"):
                    witness.wait_kind("update", since=since, meta="role=web health=failing")
                os.unlink(bad)
                witness.wait_kind("update", since=since, meta="role=web")
            self.assertEqual(witness.members()["service"]["state"], "alive")
        self.assertEqual(witness.seen("suspect") + witness.seen("dead"), [])
        self.assertIn("gossipod: check: ended with 2: no disk; the others see", service.stderr())
        self.assertIn("gossipod: check: all is well again\n", service.stderr())
        self.assertEqual(service.lines(), [])

    def test_a_command_that_hangs(self):
        witness, service = self.met(SLEEP, *self.OFTEN, "--check", "exec sleep 1000",
                                    "--check-timeout=100ms")
        witness.wait_kind("update", node="service", meta="health=failing")
        self.assertIn("has not ended after 0.1 s", service.stderr())

    def test_a_check_does_not_hold_the_end(self):
        with tempfile.TemporaryDirectory() as folder:
            begun = os.path.join(folder, "begun")
            witness, service = self.met("read line", *self.OFTEN, "--check-timeout=1000s",
                                        "--check", f": > '{begun}'; exec sleep 1000")
            until(lambda: os.path.exists(begun), "a check", service)
            service.write("end")
            witness.wait_kind("leave", node="service")
            self.assertEqual(service.exit_code(), 0)

    def server(self):
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Answers)
        server.code = 200
        server.asked = []
        thread = threading.Thread(target=server.serve_forever, args=(0.05,))
        thread.start()
        self.addCleanup(server.server_close)
        self.addCleanup(thread.join)
        self.addCleanup(server.shutdown)
        return server

    def test_http_says_how_it_is(self):
        server = self.server()
        host = f"127.0.0.1:{server.server_port}"
        witness, service = self.met(SLEEP, *self.OFTEN, "--check-http", f"http://{host}/health?a=b")
        for code in (503, 302, 404):
            since = witness.mark()
            server.code = code
            witness.wait_kind("update", since=since, meta="health=failing")
            server.code = 204 if code == 302 else 200
            witness.wait_kind("update", since=since, meta="")
            self.assertIn(f"gossipod: check: answered {code};", service.stderr())
        self.assertEqual(set(server.asked), {("/health?a=b", host)})  # no redirect was followed

    def test_nobody_answers_http(self):
        port = steady_port()
        witness, service = self.met(SLEEP, *self.OFTEN, "--check-http", f"http://127.0.0.1:{port}")
        witness.wait_kind("update", node="service", meta="health=failing")
        self.assertIn("Connection refused", service.stderr())


class Peers(RunStory):
    peer = None
    serf = None

    def witness(self):
        peer = story.Kind([self.peer], labels=False).start("witness")
        self.addCleanup(peer.close)
        return peer

    def test_memberlist_sees_a_death(self):
        witness = self.witness()
        service = self.run_service(witness, "read line; exit 3")
        witness.wait_kind("join", node="service")
        service.write("end")
        witness.wait_kind("dead", node="service")
        self.assertEqual(service.exit_code(), 3)
        self.assertEqual(witness.seen("leave"), [])
        self.assertNotIn("Suspect service", witness.stderr())  # else probes had to find out

    def test_memberlist_sees_a_goodbye(self):
        witness = self.witness()
        service = self.run_service(witness, "read line")
        witness.wait_kind("join", node="service")
        service.write("end")
        witness.wait_kind("leave", node="service")
        self.assertEqual(service.exit_code(), 0)
        self.assertEqual(witness.seen("dead"), [])

    def test_serf_sees_a_death(self):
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
    RunStory.command = story.executable(options.command)
    cases = [Ends, Signals, Service, Checks]
    if options.peer or options.serf:
        Peers.peer, Peers.serf = story.executable(options.peer), story.executable(options.serf)
        cases = [Peers]
    return runner.run(cases, options.workers, options.only)


if __name__ == "__main__":
    sys.exit(main())
