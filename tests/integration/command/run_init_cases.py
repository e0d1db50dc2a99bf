"""`gossipod run` and `gossipod node` with the duties of an init process: orphans and signals."""

import os
import signal
import sys
from pathlib import Path

from command_story import CommandStory
from support.harness import Process, until
from support.pid_namespace import REAPED_ORPHAN, as_init

FORWARDED = [signal.SIGUSR1, signal.SIGUSR2, signal.SIGQUIT, signal.SIGABRT, signal.SIGALRM,
             signal.SIGWINCH, signal.SIGTTIN, signal.SIGTTOU, signal.SIGCONT, signal.SIGPWR,
             signal.SIGRTMIN + 3, signal.SIGRTMAX]
# Prints its pid, and then the number of each signal until SIGTERM.
PRINT_SIGNALS = [sys.executable, "-uc", """
import os, signal
signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
print(os.getpid())
while (number := signal.sigwait(signal.valid_signals())) != signal.SIGTERM:
    print(int(number))
"""]


def before_exec(code):
    """A wrapper command that runs Python code first."""
    return [sys.executable, "-c",
            f"import ctypes, os, sys; {code}; os.execvp(sys.argv[1], sys.argv[1:])"]


def is_stopped(pid):
    return ") T " in Path(f"/proc/{pid}/stat").read_text()


class Init(CommandStory):
    def supervise(self, *arguments, through=()):
        process = Process([*through, self.command, "run", "--bind=127.0.0.1:0", *arguments], "run")
        self.addCleanup(process.close)
        return process

    def test_other_signals_are_forwarded(self):
        run = self.supervise("--", *PRINT_SIGNALS)
        run.wait(bool, "the service's start")
        for number in FORWARDED:
            since = run.mark()
            run.signal(number)
            self.assertEqual(run.wait(bool, f"signal {number}", since), f"{number:d}")
        run.signal(signal.SIGTERM)
        self.assertEqual(run.exit_code(), 0)

    def test_suspending_and_resuming_affects_both_processes(self):
        # The kernel discards SIGTSTP in a group that has no parent in its session.
        run = self.supervise("--", "sh", "-c", "echo $$; exec cat",
                             through=before_exec("os.setpgid(0, 0)"))
        both = [run.pid(), int(run.wait(bool, "the service's start"))]
        run.signal(signal.SIGTSTP)
        until(lambda: all(map(is_stopped, both)), "both stop", run)
        run.signal(signal.SIGCONT)
        run.close_input()
        self.assertEqual(run.exit_code(), 0)

    def test_the_hangup_of_our_own_terminal_is_forwarded(self):
        ours, terminal = os.openpty()
        self.addCleanup(os.close, terminal)
        with open(ours, "rb"):
            take = f"os.setsid(); os.open({os.ttyname(terminal)!r}, os.O_RDWR)"
            run = self.supervise("--", *PRINT_SIGNALS,
                                 through=["env", "--default-signal=HUP", *before_exec(take)])
            run.wait(bool, "the service's start")
        run.wait(lambda line: line == f"{signal.SIGHUP:d}", "the hangup", since=1)

    def test_run_as_pid_1_reaps_orphans_and_keeps_exit_statuses(self):
        run = self.supervise(
            "--check-interval=10ms", "--check-timeout=1000s", "--check", f"{REAPED_ORPHAN}; exit 5",
            "--", "sh", "-c", f"{REAPED_ORPHAN}; echo parent $PPID; read line; exit 7",
            through=as_init(self))
        self.assertEqual(run.wait(bool, "a reaped orphan"), "parent 1")
        until(lambda: "check: exited with status 5" in run.stderr(), "failed checks", run)
        run.write("end")
        self.assertEqual(run.exit_code(), 7)

    def test_run_as_pid_1_forwards_signals(self):
        script = "trap 'kill 1' USR1; trap 'exit 9' TERM; kill -USR1 1; while sleep 0.1; do :; done"
        self.assertEqual(self.supervise("--", "sh", "-c", script,
                                        through=as_init(self)).exit_code(), 9)

    def test_an_inherited_subreaper_attribute_reaps_too(self):
        set_child_subreaper = 36
        wrapper = before_exec(f"ctypes.CDLL(None).prctl({set_child_subreaper}, 1, 0, 0, 0)")
        run = self.supervise("--", "sh", "-c", f"{REAPED_ORPHAN}; exit 7", through=wrapper)
        self.assertEqual(run.exit_code(), 7)

    def test_node_as_pid_1_reaps_the_orphans_of_a_seed_command(self):
        seed = self.node("seed")
        node = self.node("node", "--join", f"exec:{REAPED_ORPHAN}; echo {seed.addr}",
                         through=as_init(self))
        node.wait_kind("join", node="seed")
        node.write("quit")
        self.assertEqual(node.exit_code(), 0)
