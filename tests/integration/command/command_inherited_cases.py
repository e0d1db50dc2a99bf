"""The command under unusual inherited state: signal settings, and full or closed streams."""

import contextlib
import json
import os
import signal
import subprocess
import threading
from pathlib import Path

from command_story import CommandStory
from support.harness import PATIENCE, Process, until

NO_SIGCHLD = ["env", "--ignore-signal=CHLD"]
NO_SIGNALS = ["env", "--ignore-signal", "--block-signal"]
NODE = ["node", "--json", "--name=a", "--bind=127.0.0.1:0"]
RUN = ["run", "--bind=127.0.0.1:0"]
SIGNAL_STATE = ["grep", "-E", "Sig(Blk|Ign)", "/proc/self/status"]


def execute(*argv, **options):
    return subprocess.run(argv, capture_output=True, text=True, timeout=PATIENCE, check=False,
                          **options)


class InheritedSignals(CommandStory):
    def test_run_returns_the_exit_code_of_the_service(self):
        for prefix in (NO_SIGCHLD, NO_SIGNALS):
            for service, code in ((["true"], 0), (["sh", "-c", "exit 3"], 3), (["/no/such"], 127)):
                done = execute(*prefix, self.command, *RUN, "--", *service)
                self.assertEqual(done.returncode, code, done)

    def test_the_service_inherits_the_signal_settings(self):
        prefix = [*NO_SIGCHLD, "--block-signal=USR2"]
        done = execute(*prefix, self.command, *RUN, "--", *SIGNAL_STATE)
        self.assertEqual((done.returncode, done.stdout),
                         (0, execute(*prefix, *SIGNAL_STATE).stdout))

    def test_a_health_check_has_an_exit_status_and_default_signals(self):
        for prefix in (NO_SIGCHLD, NO_SIGNALS):
            service = Process([*prefix, self.command, *RUN, "--check-interval=10ms",
                               "--check=kill -USR2 $$", "--", "cat"], "service")
            self.addCleanup(service.close)
            until(service.stderr, "the check fails", service)
            self.assertIn(f"exited with status {128 + signal.SIGUSR2}", service.stderr())

    def test_exec_seeds_are_used(self):
        seed = self.node("seed")
        node = self.node("a", "--join", f"exec:echo {seed.addr}", through=NO_SIGCHLD)
        node.wait_kind("joined", contacted=1)

    def test_the_demo_completes(self):
        demo = Process([*NO_SIGNALS, self.command, "demo"], "demo")
        self.addCleanup(demo.close)
        self.assertEqual(demo.exit_code(60), 0, demo.story())


def is_waiting_after_a_write(pid):
    """True if the process has called write() and all of its threads are asleep."""
    try:
        return ("syscw: 0\n" not in Path(f"/proc/{pid}/io").read_text()
                and all(") S " in stat.read_text()
                        for stat in Path(f"/proc/{pid}/task").glob("*/stat")))
    except OSError:
        return False


class InheritedStreams(CommandStory):
    def through_full_pipe(self, stream, *arguments, stdin=b""):
        """Returns the exit code and the output when `stream` starts as a full non-blocking pipe."""
        reader, writer = os.pipe()
        pipe = self.enterContext(open(reader, "rb"))  # noqa: SIM115
        os.set_blocking(writer, False)
        with contextlib.suppress(BlockingIOError):
            while True:
                os.write(writer, bytes(4096))
        child = subprocess.Popen([self.command, *arguments], stdin=subprocess.PIPE,
                                 **{stream: writer})
        os.close(writer)
        self.addCleanup(child.wait)
        self.addCleanup(child.kill)
        with contextlib.suppress(BrokenPipeError), child.stdin:
            child.stdin.write(stdin)
        until(lambda: child.poll() is not None or is_waiting_after_a_write(child.pid), "a write")
        limit = threading.Timer(3 * PATIENCE, child.kill)
        limit.start()
        self.addCleanup(limit.cancel)
        text = pipe.read().lstrip(b"\0").decode()
        return child.wait(PATIENCE), text

    def test_node_waits_for_a_full_stdout(self):
        code, text = self.through_full_pipe("stdout", *NODE, stdin=b"stats\n" * 200 + b"quit\n")
        kinds = [json.loads(line)["kind"] for line in text.splitlines()]
        self.assertEqual((code, [kinds.count(kind) for kind in ("ready", "stats", "left")]),
                         (0, [1, 200, 1]))

    def test_run_waits_for_a_full_stderr(self):
        for arguments, code, expected in ((["--json", "--", "true"], 0, '"kind":"ready"'),
                                          (["--log=info", "--", "true"], 0, "started"),
                                          (["--", "/no/such"], 127, "/no/such")):
            status, text = self.through_full_pipe("stderr", *RUN, *arguments)
            self.assertEqual(status, code)
            self.assertIn(expected, text)

    def test_the_demo_waits_for_a_full_stdout(self):
        code, text = self.through_full_pipe("stdout", "demo")
        self.assertIn("five nodes start", text)
        self.assertEqual(code, 0, text)

    def test_clients_wait_for_a_full_stream(self):
        for stream, arguments in (("stdout", ["version"]), ("stderr", ["members", "-unknown"]),
                                  ("stdout", ["--help"]), ("stdout", ["help", "--json"]),
                                  ("stderr", ["fly"])):
            plain = execute(self.command, *arguments)
            self.assertEqual(self.through_full_pipe(stream, *arguments),
                             (plain.returncode, getattr(plain, stream)))

    def test_node_reports_a_failed_write(self):
        done = execute("sh", "-c", 'exec "$@" > /dev/full', "sh", self.command, *NODE, input="")
        self.assertEqual(done.returncode, 1)
        self.assertIn("cannot write the output: No space left on device", done.stderr)

    def test_node_runs_with_a_closed_stdout(self):
        seed = self.node("seed")
        node = Process(["sh", "-c", 'exec "$@" >&-', "sh", self.command, *NODE, "--profile=local",
                        "--join", seed.addr], "node")
        self.addCleanup(node.close)
        seed.wait_kind("join", node="a")
        node.write("meta running")
        seed.wait_kind("update", node="a", meta="running")
