"""Waits for a node's operations and events by blocking the calling thread."""

import contextlib
import time
from collections.abc import Callable, Iterable, Iterator
from types import TracebackType
from typing import Any, Self

from gossipod import _batch_sending, _event_runs, _library
from gossipod._core import (
    Core,
    Done,
    MemberOrName,
    ends_wait,
    leaves_gracefully,
    listed,
    name_of,
    stamp_of,
    state_update,
    timed_out,
)
from gossipod._library import Data, lib
from gossipod._waiting import Deadline, Results, wait_readable
from gossipod.batches import MessageBatch
from gossipod.errors import Stopped, TimedOut
from gossipod.options import to_number
from gossipod.state import Stamp, StateBatch


class BlockingCore[E](Core[E]):
    """The blocking methods that sync.Node and sync.Serf share."""

    def _prepare(self) -> None:
        self._results = Results()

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
        """Leaves gracefully and ignores a timeout. After an error, only stops."""
        try:
            if leaves_gracefully(exception):
                with contextlib.suppress(Stopped, TimedOut):
                    self._leave(self._begin_leave, self._leave_timeout)
        finally:
            self.stop()

    def join(self, seeds: Iterable[str], timeout: float | None = None) -> int:
        """Joins the seeds' cluster and returns the number of seeds that answered."""
        texts, kept = _library.c_texts("seeds", listed(seeds))
        return self._run(timeout, lib.gossipod_begin_join, texts, len(kept)).number

    def leave(self, timeout: float | None = None) -> None:
        """Leaves gracefully. Raises TimedOut with the reason unless a member has acknowledged that,
        and all live members have this node's broadcasts. Idempotent.
        """
        self._leave(lib.gossipod_begin_leave, timeout)

    def send_reliable(self, member: MemberOrName, data: Data, timeout: float | None = None) -> None:
        """Sends a message over TCP. Returns once the operating system has accepted it."""
        name, data = name_of(member), _library.bytes_of("data", data)
        self._run(timeout, lib.gossipod_begin_send_reliable, name, len(name), data, len(data))

    def broadcast_within(self, data: Data, timeout: float) -> None:
        """Like broadcast(), but waits up to `timeout` seconds for capacity."""
        data, longest = _library.bytes_of("data", data), to_number("timeout", "time", timeout)
        self._run(None, lib.gossipod_begin_broadcast_within, data, len(data), longest)

    def broadcast_batch(self, batch: MessageBatch, timeout: float | None = None) -> None:
        """Broadcasts each unsent message of the batch, and waits for capacity. Raises PeerBusy if
        there is none after `timeout` seconds. However it ends, `batch.sent` is exact.
        """
        self._run_steps(_batch_sending.broadcasts(self, batch, timeout))

    def ping(self, member: MemberOrName, timeout: float | None = None) -> float:
        """Returns the round-trip time to a member, in seconds."""
        name = name_of(member)
        return self._run(timeout, lib.gossipod_begin_ping, name, len(name)).number / 1e9

    def update_state(self, batch: StateBatch, timeout: float | None = None) -> Stamp:
        """Changes this node's map atomically, and returns once state() shows the result."""
        return stamp_of(self._run(timeout, state_update(batch)))

    def set_state(self, key: str | Data, value: str | Data, timeout: float | None = None) -> Stamp:
        return self.update_state(StateBatch().set(key, value), timeout)

    def erase_state(self, key: str | Data, timeout: float | None = None) -> Stamp:
        return self.update_state(StateBatch().erase(key), timeout)

    def sync_state(self, timeout: float | None = None) -> None:
        """Waits until this node has the map of every member that it listed at the call."""
        self._run(timeout, lib.gossipod_begin_sync_state)

    def events(self, timeout: float | None = None) -> Iterator[E]:
        """Yields all events from the node's start until it stops, or until no event has arrived for
        `timeout` seconds. Events are queued until they are read.
        """
        while event := self._wait_for_events(self._next_event, timeout):
            yield event

    def next_events(
        self, limit: int = _event_runs.DEFAULT_LIMIT, timeout: float | None = None
    ) -> list[E]:
        """Waits like events(), and returns up to `limit` queued events. The list is empty once the
        node has stopped, or if no event has arrived for `timeout` seconds.
        """
        limit = _event_runs.checked_limit(limit)
        return self._wait_for_events(lambda: self._next_events(limit), timeout)

    def _wait_for_events[T](self, take: Callable[[], T], timeout: float | None) -> T:
        """Repeats `take` until it returns something, the node stops or the timeout expires."""
        deadline = Deadline(timeout)
        while True:
            over = self._over()  # checked first, so that no final event is missed
            if (taken := take()) or over or deadline.passed():
                return taken
            wait_readable(self._event_descriptors(), deadline)

    def _run_steps(self, pauses: Iterator[float]) -> None:
        for pause in pauses:
            if pause:
                time.sleep(pause)

    def _leave(self, begin: Callable[..., None], timeout: float | None) -> None:
        self._leave_called = True
        self._run(timeout, begin)

    def _wait_until[M](
        self, members: Callable[[], M], condition: Callable[[M], object], timeout: float | None
    ) -> M:
        """Waits in slices, because a Serf member's status can change within an epoch."""
        deadline = Deadline(timeout)
        while True:
            epoch = self._epoch()
            if ends_wait(condition(current := members()), deadline.passed(), timeout):
                return current
            with contextlib.suppress(TimedOut):
                self._run(deadline.next_wait(), lib.gossipod_begin_wait_for_change, epoch)

    def _run(self, timeout: float | None, begin: Callable[..., None], *arguments: Any) -> Done:
        """Starts an operation and waits for its result."""
        node = self._own()
        tag = next(self._tags)
        try:
            done, in_time = self._results.run(node, tag, lambda: begin(node, *arguments, tag),
                                              Deadline(timeout))
            if not in_time:
                raise timed_out(timeout, None if done is None else Done(done))
            return Done(done).checked()
        except BaseException:
            lib.gossipod_cancel(node, tag)  # ignored if it has completed
            raise
