"""How the command handles signals, descriptor limits and readers of its output."""

import contextlib
import resource
import signal
import socket
import subprocess
import time

from command_story import CommandStory
from support.harness import PATIENCE, until
from support.steady_ports import reserved


class Host(CommandStory):
    def test_the_descriptor_limit_is_raised(self):
        hard = min(resource.getrlimit(resource.RLIMIT_NOFILE)[1], 4096)
        node = self.node("a", through=["prlimit", f"--nofile=256:{hard}"])
        with open(f"/proc/{node.pid()}/limits", encoding="ascii") as limits:
            files = next(line for line in limits if line.startswith("Max open files"))
        self.assertEqual(files.split()[3:5], [str(hard)] * 2)

    def test_too_few_descriptors_cause_neither_a_crash_nor_a_hang(self):
        for subcommand, *rest in (["node"], ["run", "--", "true"],
                                  ["run", "--wait-for=2", "--check=true", "--", "true"]):
            for limit in range(4, 21):
                done = subprocess.run(
                    ["prlimit", f"--nofile={limit}", self.command, subcommand,
                     "--bind", "127.0.0.1:0", *rest],
                    input="quit\n", capture_output=True, text=True, timeout=PATIENCE, check=False)
                self.assertIn(done.returncode, (0, 1, 126), (subcommand, limit, done.stderr))
                if done.returncode != 0:
                    self.assertIn("Too many open files", done.stderr)
            self.assertEqual(done.returncode, 0)

    def test_a_node_leaves_when_it_cannot_start_another_thread(self):
        # RLIMIT_NPROC does not apply to root, so leave no address space for another stack.
        stack = 1 << 28
        node = self.node("a", through=["prlimit", f"--stack={stack}"])
        node.ask("members", "members")
        with open(f"/proc/{node.pid()}/statm", encoding="ascii") as sizes:
            used = int(sizes.read().split()[0]) * resource.getpagesize()
        resource.prlimit(node.pid(), resource.RLIMIT_AS, (used + stack // 2,) * 2)
        node.signal(signal.SIGTERM)
        self.assertEqual(node.exit_code(), 0)
        node.wait_kind("left")

    def test_an_idle_node_exits_when_stdout_is_closed(self):
        child = subprocess.Popen(
            [self.command, "node", "--json", "--name", "a", "--bind", "127.0.0.1:0"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.addCleanup(terminate, child)
        self.assertIn(b"ready", child.stdout.readline() + child.stdout.readline())
        child.stdout.close()
        self.assertEqual(child.wait(PATIENCE), 0)

    def test_the_node_leaves_when_stdout_is_closed(self):
        first = self.node("first")
        child = subprocess.Popen(
            [self.command, "node", "--json", "--name", "child", "--bind", reserved(),
             "--profile", "local", "--join", first.addr],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.addCleanup(terminate, child)
        while b'"kind":"joined"' not in child.stdout.readline():
            self.assertIsNone(child.poll())
        child.stdout.close()
        first.write("meta changed")
        first.wait_kind("leave", node="child")
        self.assertEqual(child.wait(PATIENCE), 0)


class Signals(CommandStory):
    def test_a_signal_leaves_gracefully(self):
        for number in (signal.SIGINT, signal.SIGTERM):
            first, second = self.pair()
            second.signal(number)
            self.assertEqual(second.exit_code(), 0)
            first.wait_kind("leave", node="second")
            self.assertEqual(first.seen("dead"), [])

    def test_a_signal_cancels_a_blocking_command(self):
        with socket.socket() as silent:  # accepts connections but never responds
            silent.bind(("127.0.0.1", 0))
            silent.listen()
            first, second = self.pair()
            second.write(f"join 127.0.0.1:{silent.getsockname()[1]}")
            silent.accept()[0].setblocking(True)
            second.signal(signal.SIGTERM)
            first.wait_kind("leave", node="second")
            self.assertEqual(second.exit_code(), 0)

    def test_a_hangup_leaves_gracefully(self):
        first, second = self.pair()
        second.signal(signal.SIGHUP)
        self.assertEqual(second.exit_code(), 0)
        first.wait_kind("leave", node="second")

    def test_an_ignored_hangup_stays_ignored(self):
        node = self.node("a", through=["nohup"])
        node.signal(signal.SIGHUP)
        until(lambda: not pending(node.pid(), signal.SIGHUP), "the signal is consumed", node)
        node.members()
        self.assertEqual(node.seen("left"), [])

    def stuck(self):
        """Returns a node that is blocked writing to a full pipe."""
        child = subprocess.Popen(
            [self.command, "node", "--json", "--name", "a", "--bind", "127.0.0.1:0"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.addCleanup(terminate, child)
        self.assertIn(b"kind", child.stdout.readline())
        child.stdin.write(b"stats\n" * 200)
        child.stdin.flush()
        until(lambda: waits_for_pipe(child.pid), "the pipe is full")
        return child

    def signal_twice(self, child, number):
        """Returns an upper bound for the time between the two signals."""
        started = time.monotonic()
        for _ in range(2):
            child.send_signal(number)
            # Signals of one kind do not queue: each must be consumed before the next.
            until(lambda: not pending(child.pid, number), "the signal is consumed", pause=0.001)
        return time.monotonic() - started

    def test_two_quick_signals_count_as_one(self):
        for number in (signal.SIGINT, signal.SIGTERM):
            while True:
                child = self.stuck()
                if self.signal_twice(child, number) < 1:
                    break  # otherwise the machine was too slow; retry
            self.assertTrue(b'"kind":"left"' in child.stdout.read(), "it left gracefully")
            self.assertEqual(child.wait(PATIENCE), 0)

    def test_a_later_signal_exits_immediately(self):
        for number in (signal.SIGINT, signal.SIGTERM):
            child = self.stuck()

            def ended(child=child, number=number):
                child.send_signal(number)
                return child.poll() is not None
            until(ended, "it stops")
            self.assertEqual(child.returncode, 128 + number)


def terminate(child):
    child.kill()
    child.wait()
    child.stdout.close()
    with contextlib.suppress(BrokenPipeError):  # commands it never read
        child.stdin.close()


def waits_for_pipe(pid):
    """Whether the main thread is blocked writing to a full pipe."""
    with open(f"/proc/{pid}/wchan", encoding="ascii") as wchan:
        name = wchan.read()
    with open(f"/proc/{pid}/syscall", encoding="ascii") as call:
        return "pipe" in name or call.read().startswith("1 ")  # 1: write, on x86-64


def pending(pid, number):
    with open(f"/proc/{pid}/status", encoding="ascii") as status:
        masks = [int(line.split()[1], 16) for line in status
                 if line.startswith(("SigPnd:", "ShdPnd:"))]
    return any(mask >> (number - 1) & 1 for mask in masks)
