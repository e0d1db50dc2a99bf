"""Measures when an overloaded machine holds up a member, and records that as a pause.

The kernel counts how long each thread has waited for a processor. A stall of the whole machine
shows as a late sample instead.
"""

import os
import threading

from history import now

INTERVAL = 0.5
THRESHOLD = 0.1  # seconds of waiting per sample


class WaitingTime:
    """How long the threads of one process were runnable without running."""

    def __init__(self, pid):
        self._folder = f"/proc/{pid}/task"
        self._totals = {}

    def longest_since_last_call(self):
        longest = 0
        try:
            for thread in os.listdir(self._folder):
                with open(f"{self._folder}/{thread}/schedstat", "rb", buffering=0) as file:
                    total = int(file.read().split()[1]) / 1e9
                longest = max(longest, total - self._totals.get(thread, 0))
                self._totals[thread] = total
        except (FileNotFoundError, ProcessLookupError):
            pass  # the thread or the process has ended
        return longest


class StallMonitor:
    def __init__(self, history):
        if not os.path.exists("/proc/self/schedstat"):
            raise RuntimeError("the kernel lacks /proc/PID/schedstat (CONFIG_SCHED_INFO)")
        self._history = history
        self._members = {}
        self._harness = WaitingTime(os.getpid())
        self._sampled = threading.Condition()
        self._sampled_at = now()
        self._closed = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def watch(self, member):
        self._members[member] = WaitingTime(member.process.pid())

    def wait_for_sample(self, after):
        with self._sampled:
            self._sampled.wait_for(lambda: self._sampled_at > after)

    def close(self):
        self._closed.set()
        self._thread.join()

    def _run(self):
        while not self._closed.wait(INTERVAL):
            previous, start = self._sampled_at, now()
            harness = self._harness.longest_since_last_call()
            for member, waiting in self._members.copy().items():
                waited = max(waiting.longest_since_last_call(), now() - previous - INTERVAL,
                             harness if member.timed_by_harness else 0)
                # The kernel counts a wait when it ends, so it may have begun before `previous`.
                if waited > THRESHOLD:
                    self._history.add_stall(member.id, previous - waited, now())
                if member.stopped:
                    del self._members[member]
            with self._sampled:
                self._sampled_at = start
                self._sampled.notify_all()
