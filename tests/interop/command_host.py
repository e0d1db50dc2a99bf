"""The command as a guest of its host: signals, descriptors, and whoever reads its output."""

import contextlib
import resource
import signal
import socket
import subprocess
import time

from command_story import CommandStory
from harness import PATIENCE, until
from steady_ports import reserved


class Host(CommandStory):
    def test_all_descriptors_that_it_may_have(self):
        hard = min(resource.getrlimit(resource.RLIMIT_NOFILE)[1], 4096)
        node = self.node("a", through=["prlimit", f"--nofile=256:{hard}"])
        with open(f"/proc/{node.pid()}/limits", encoding="ascii") as limits:
            files = next(line for line in limits if line.startswith("Max open files"))
        self.assertEqual(files.split()[3:5], [str(hard)] * 2)

    def test_nobody_reads_and_there_is_nothing_to_say(self):
        child = subprocess.Popen(
            [self.command, "node", "--json", "--name", "a", "--bind", "127.0.0.1:0"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.addCleanup(end, child)
        self.assertIn(b"ready", child.stdout.readline() + child.stdout.readline())
        child.stdout.close()
        self.assertEqual(child.wait(PATIENCE), 0)

    def test_nobody_reads_any_more(self):
        first = self.node("first")
        child = subprocess.Popen(
            [self.command, "node", "--json", "--name", "child", "--bind", reserved(),
             "--profile", "local", "--join", first.addr],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.addCleanup(end, child)
        while b'"kind":"joined"' not in child.stdout.readline():
            self.assertIsNone(child.poll())
        child.stdout.close()
        first.write("meta something to tell")
        first.wait_kind("leave", node="child")
        self.assertEqual(child.wait(PATIENCE), 0)


class Signals(CommandStory):
    def test_a_signal_leaves_in_good_order(self):
        for number in (signal.SIGINT, signal.SIGTERM):
            first, second = self.pair()
            second.signal(number)
            self.assertEqual(second.exit_code(), 0)
            first.wait_kind("leave", node="second")
            self.assertEqual(first.seen("dead"), [])

    def test_a_signal_cuts_a_long_wait_short(self):
        with socket.socket() as silent:  # connects, and never says a word
            silent.bind(("127.0.0.1", 0))
            silent.listen()
            first, second = self.pair()
            second.write(f"join 127.0.0.1:{silent.getsockname()[1]}")
            silent.accept()[0].setblocking(True)
            second.signal(signal.SIGTERM)
            first.wait_kind("leave", node="second")
            self.assertEqual(second.exit_code(), 0)

    def test_a_hangup_leaves_in_good_order(self):
        first, second = self.pair()
        second.signal(signal.SIGHUP)
        self.assertEqual(second.exit_code(), 0)
        first.wait_kind("leave", node="second")

    def test_a_hangup_that_is_ignored(self):
        node = self.node("a", through=["nohup"])
        node.signal(signal.SIGHUP)
        until(lambda: not pending(node.pid(), signal.SIGHUP), "the signal is taken", node)
        node.members()
        self.assertEqual(node.seen("left"), [])

    def stuck(self):
        """Nobody reads what it says, so that it hangs in the middle of saying it."""
        child = subprocess.Popen(
            [self.command, "node", "--json", "--name", "a", "--bind", "127.0.0.1:0"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.addCleanup(end, child)
        self.assertIn(b"kind", child.stdout.readline())
        child.stdin.write(b"stats\n" * 200)
        child.stdin.flush()
        until(lambda: waits_for_pipe(child.pid), "the pipe is full")
        return child

    def signal_twice(self, child, number):
        """How long that took at most."""
        begun = time.monotonic()
        for _ in range(2):
            child.send_signal(number)
            # Signals of one kind do not queue: each must be taken before the next.
            until(lambda: not pending(child.pid, number), "the signal is taken", pause=0.001)
        return time.monotonic() - begun

    def test_two_signals_at_once_are_one_wish(self):
        for number in (signal.SIGINT, signal.SIGTERM):
            while True:
                child = self.stuck()
                if self.signal_twice(child, number) < 1:
                    break  # else the machine was too slow to tell
            self.assertTrue(b'"kind":"left"' in child.stdout.read(), "it said goodbye")
            self.assertEqual(child.wait(PATIENCE), 0)

    def test_a_later_signal_stops_at_once(self):
        for number in (signal.SIGINT, signal.SIGTERM):
            child = self.stuck()

            def ended(child=child, number=number):
                child.send_signal(number)
                return child.poll() is not None
            until(ended, "it stops")
            self.assertEqual(child.returncode, 128 + number)


def end(child):
    child.kill()
    child.wait()
    child.stdout.close()
    with contextlib.suppress(BrokenPipeError):  # commands it never read
        child.stdin.close()


def waits_for_pipe(pid):
    """Whether the main thread hangs in writing to a full pipe."""
    with open(f"/proc/{pid}/wchan", encoding="ascii") as wchan:
        name = wchan.read()
    with open(f"/proc/{pid}/syscall", encoding="ascii") as call:
        return "pipe" in name or call.read().startswith("1 ")  # 1: write, on x86-64


def pending(pid, number):
    with open(f"/proc/{pid}/status", encoding="ascii") as status:
        masks = [int(line.split()[1], 16) for line in status
                 if line.startswith(("SigPnd:", "ShdPnd:"))]
    return any(mask >> (number - 1) & 1 for mask in masks)
