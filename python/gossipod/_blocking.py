"""Waits for a node's operations and events by blocking the calling thread."""

import contextlib
import math
import select
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from types import TracebackType
from typing import Any, Self

from gossipod import _library
from gossipod._core import Core, Done, E, leaves_gracefully, listed, stamp_of, state_update
from gossipod._library import Data, lib
from gossipod.errors import Stopped, TimedOut
from gossipod.options import to_number
from gossipod.state import Stamp, StateBatch

SLICE = 0.2  # seconds between checks for signals while waiting for events


class BlockingCore(Core[E]):
    """The blocking methods that sync.Node and sync.Serf share."""

    def _prepare(self) -> None:
        self._changed = threading.Condition()
        self._waiting: dict[int, Done | None] = {}
        self._polling = False

    def __enter__(self) -> Self:
        """Starts the node and joins its seeds, if any."""
        self.start()
        try:
            if self._seeds:
                self.join(self._seeds)
        except BaseException as error:
            self.__exit__(type(error), error, error.__traceback__)
            raise
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        exception: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        """Leaves gracefully. After an error, stops without notifying peers."""
        try:
            if leaves_gracefully(exception):
                with contextlib.suppress(Stopped, TimedOut):
                    self._run(self._leave_timeout, self._begin_leave)
        finally:
            self.stop()

    def join(self, seeds: Iterable[str], timeout: float | None = None) -> int:
        """Joins the seeds' cluster and returns the number of seeds that answered."""
        texts, kept = _library.c_texts("seeds", listed(seeds))
        return self._run(timeout, lib.gossipod_begin_join, texts, len(kept)).number

    def leave(self, timeout: float | None = None) -> None:
        """Leaves gracefully and waits until the leave message has been gossiped. Idempotent."""
        self._run(timeout, lib.gossipod_begin_leave)

    def send_reliable(self, member: str, data: Data, timeout: float | None = None) -> None:
        """Sends a message over TCP. Returns once the operating system has accepted it."""
        name, data = _library.encoded(member), _library.bytes_of("data", data)
        self._run(timeout, lib.gossipod_begin_send_reliable, name, len(name), data, len(data))

    def broadcast_within(self, data: Data, timeout: float) -> None:
        """Like broadcast(), but waits up to `timeout` seconds for capacity."""
        data, longest = _library.bytes_of("data", data), to_number("timeout", "time", timeout)
        self._run(None, lib.gossipod_begin_broadcast_within, data, len(data), longest)

    def ping(self, member: str, timeout: float | None = None) -> float:
        """Returns the round-trip time to a member, in seconds."""
        name = _library.encoded(member)
        return self._run(timeout, lib.gossipod_begin_ping, name, len(name)).number / 1e9

    def update_state(self, batch: StateBatch, timeout: float | None = None) -> Stamp:
        """Changes this node's map atomically, and returns once state() shows the result."""
        return stamp_of(self._run(timeout, state_update(batch)))

    def set_state(self, key: str | Data, value: str | Data, timeout: float | None = None) -> Stamp:
        return self.update_state(StateBatch().set(key, value), timeout)

    def erase_state(self, key: str | Data, timeout: float | None = None) -> Stamp:
        return self.update_state(StateBatch().erase(key), timeout)

    def sync_state(self, timeout: float | None = None) -> None:
        """Waits until this node has everything that one other member held at the call."""
        self._run(timeout, lib.gossipod_begin_sync_state)

    def events(self, timeout: float | None = None) -> Iterator[E]:
        """Yields all events from the node's start until it stops, or until no event has arrived for
        `timeout` seconds. Events are queued until they are read.
        """
        while True:
            deadline = _Deadline(timeout)
            while True:
                over = self._over()  # checked first, so that no final event is missed
                if event := self._next_event(round(min(deadline.left(), SLICE) * 1e9)):
                    break
                if over or deadline.left() <= 0:
                    return
            yield event

    def _run(self, timeout: float | None, begin: Callable[..., None], *arguments: Any) -> Done:
        """Starts an operation and waits for its result."""
        node = self._own()
        tag = next(self._tags)
        with self._changed:
            self._waiting[tag] = None
        try:
            begin(node, *arguments, tag)
            done = self._wait(tag, _Deadline(timeout))
            if done is None:
                raise TimedOut(f"timed out after {timeout} s")
            return done.checked()
        except BaseException:
            lib.gossipod_cancel(node, tag)  # ignored if it has completed
            raise
        finally:
            with self._changed:
                del self._waiting[tag]

    def _wait(self, tag: int, deadline: "_Deadline") -> Done | None:
        """One thread polls and hands results to the other waiting threads."""
        polled = select.poll()
        polled.register(lib.gossipod_done_descriptor(self._own()), select.POLLIN)
        while True:
            with self._changed:
                done = self._waiting[tag]
                left = deadline.left()
                if done is not None or left <= 0:
                    return done
                if self._polling:
                    self._changed.wait(None if left == math.inf else left)
                    continue
                self._polling = True
            try:
                polled.poll(None if left == math.inf else math.ceil(left * 1000))
            finally:
                with self._changed:
                    self._polling = False
                    for ended in self._completed():
                        if ended.tag in self._waiting:
                            self._waiting[ended.tag] = ended
                    self._changed.notify_all()


class _Deadline:
    def __init__(self, timeout: float | None) -> None:
        self._end = math.inf if timeout is None else time.monotonic() + timeout

    def left(self) -> float:
        return self._end - time.monotonic()
