"""How blocking calls wait for events and results.

They wait only in `select.poll` and on a `threading.Lock`, which gevent makes cooperative. A signal
handler may interrupt a call between any two bytecodes, and then block, call the node or raise. So
no call holds a lock that another one needs, and no wait is longer than SLICE.
"""

import contextlib
import itertools
import math
import select
import threading
import time
from collections.abc import Callable, Iterable
from functools import partial
from typing import Any

from gossipod._library import ffi, lib

SLICE = 0.2  # seconds between checks for a stop, a pending signal or an interrupted poller


class Deadline:
    def __init__(self, timeout: float | None) -> None:
        self._end = math.inf if timeout is None else time.monotonic() + timeout

    def passed(self) -> bool:
        return time.monotonic() >= self._end

    def next_wait(self) -> float:
        """In seconds."""
        return max(0.0, min(self._end - time.monotonic(), SLICE))


def wait_readable(descriptors: Iterable[int], deadline: Deadline) -> None:
    """May return early."""
    polled = select.poll()
    for descriptor in descriptors:
        if descriptor >= 0:  # otherwise the process has run out of descriptors
            polled.register(descriptor, select.POLLIN)
    polled.poll(math.ceil(deadline.next_wait() * 1000))


class _Call:
    def __init__(self) -> None:
        self.thread = threading.get_ident()
        self.done: Any = None  # a gossipod_done
        self.polls_until = 0.0
        self._woken = threading.Lock()
        self._woken.acquire()

    def sleep(self, deadline: Deadline) -> None:
        self._woken.acquire(timeout=deadline.next_wait())

    def wake(self) -> None:
        with contextlib.suppress(RuntimeError):  # it was woken already
            self._woken.release()


class Results:
    """The results of one node's operations. One call polls and hands them to the others."""

    def __init__(self) -> None:
        self._calls: dict[int, _Call] = {}  # by tag
        self._poller: _Call | None = None
        self._fetched: list[Any] = []  # results that have not been handed over yet

    def run(self, node: Any, tag: int, begin: Callable[[], None],
            deadline: Deadline) -> tuple[Any, bool]:
        """Calls `begin`, and returns the gossipod_done of that tag and whether it came in time. At
        the deadline it cancels the operation. The result is then that of the cancellation, or None.
        """
        call = _Call()
        try:
            self._calls[tag] = call
            begin()
            self._wait(node, call, deadline)
            if call.done is not None:
                return call.done, True
            lib.gossipod_cancel(node, tag)
            self._wait(node, call, Deadline(3 * SLICE))  # enough to replace an interrupted poller
            return call.done, False
        finally:
            self._calls.pop(tag, None)
            if self._poller is call:
                self._poller = None
            if self._poller is None:
                for successor in list(self._calls.values())[:1]:
                    successor.wake()

    def _wait(self, node: Any, call: _Call, deadline: Deadline) -> None:
        while call.done is None and not deadline.passed():
            if self._becomes_poller(call):
                if not self._fetched:
                    wait_readable([lib.gossipod_done_descriptor(node)], deadline)
                self._hand_over(node)
            else:
                call.sleep(deadline)

    def _becomes_poller(self, call: _Call) -> bool:
        """Replaces a poller that is on this thread or overdue: a signal has interrupted it."""
        now = time.monotonic()
        poller = self._poller
        if poller is not None and poller.thread != call.thread and now < poller.polls_until:
            return False
        call.polls_until = now + 2 * SLICE
        self._poller = call
        return True

    def _hand_over(self, node: Any) -> None:
        """Another call can repeat or complete this, wherever it is interrupted."""
        # These iterators run no bytecode, so no signal handler runs between fetching and storing.
        fetched = iter(partial(lib.gossipod_next_done, node), ffi.NULL)
        self._fetched.extend(map(ffi.gc, fetched, itertools.repeat(lib.gossipod_done_free)))
        for done in self._fetched.copy():
            if call := self._calls.get(done.tag):
                call.done = done
                call.wake()
            with contextlib.suppress(ValueError):
                self._fetched.remove(done)
