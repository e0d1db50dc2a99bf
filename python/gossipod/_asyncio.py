"""Waits for a node's operations and events on an asyncio event loop."""

import asyncio
import contextlib
import inspect
from collections import deque
from collections.abc import AsyncIterator, Callable, Iterable, Iterator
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
from gossipod._waiting import Deadline
from gossipod.batches import MessageBatch
from gossipod.errors import Stopped
from gossipod.options import to_number
from gossipod.serf import Reply
from gossipod.state import Stamp, StateBatch

EVENT_BATCH = 64  # yield to other tasks after this many events


class AsyncCore[E](Core[E]):
    """The coroutines that Node and Serf share."""

    def _prepare(self) -> None:
        self._loop: asyncio.AbstractEventLoop | None = None  # the loop of the waiters below
        self._waiting: dict[int, asyncio.Future[Done]] = {}
        self._event_waiter: asyncio.Future[None] | None = None
        # Where the reply of an operation goes, by tag, even if its caller no longer waits.
        self._inboxes: dict[int, deque[Reply]] = {}

    async def __aenter__(self) -> Self:
        """Starts the node and joins its seeds, if any."""
        self.start()
        try:
            if self._seeds:
                await self.join(self._seeds)
        except BaseException as error:
            await self.__aexit__(type(error), error, error.__traceback__)
            raise
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        exception: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        """Leaves gracefully and ignores a timeout. After an error, only stops."""
        try:
            if leaves_gracefully(exception) and _may_await(exception, traceback):
                with contextlib.suppress(Stopped, TimeoutError):
                    await self._leave_despite_cancellation()
        finally:
            self.stop()

    def stop(self) -> None:
        super().stop()
        waiter = self._event_waiter
        if waiter is not None:
            with contextlib.suppress(RuntimeError):  # its event loop is closed
                waiter.get_loop().call_soon_threadsafe(_wake, waiter)

    async def join(self, seeds: Iterable[str]) -> int:
        """Joins the seeds' cluster and returns the number of seeds that answered."""
        texts, kept = _library.c_texts("seeds", listed(seeds))
        return (await self._run(lib.gossipod_begin_join, texts, len(kept))).number

    async def leave(self, timeout: float | None = None) -> None:
        """Leaves gracefully. Raises TimedOut with the reason unless a member has acknowledged that,
        and all live members have this node's broadcasts. Idempotent.
        """
        await self._leave(lib.gossipod_begin_leave, timeout)

    async def send_reliable(self, member: MemberOrName, data: Data) -> None:
        """Sends a message over TCP. Returns once the operating system has accepted it."""
        name, data = name_of(member), _library.bytes_of("data", data)
        await self._run(lib.gossipod_begin_send_reliable, name, len(name), data, len(data))

    async def broadcast_within(self, data: Data, timeout: float) -> None:
        """Like broadcast(), but waits up to `timeout` seconds for capacity."""
        data, longest = _library.bytes_of("data", data), to_number("timeout", "time", timeout)
        await self._run(lib.gossipod_begin_broadcast_within, data, len(data), longest)

    async def broadcast_batch(self, batch: MessageBatch, timeout: float | None = None) -> None:
        """Broadcasts each unsent message of the batch, and waits for capacity. Raises PeerBusy if
        there is none after `timeout` seconds. However it ends, `batch.sent` is exact.
        """
        await self._run_steps(_batch_sending.broadcasts(self, batch, timeout))

    async def ping(self, member: MemberOrName) -> float:
        """Returns the round-trip time to a member, in seconds."""
        name = name_of(member)
        return (await self._run(lib.gossipod_begin_ping, name, len(name))).number / 1e9

    async def update_state(self, batch: StateBatch) -> Stamp:
        """Changes this node's map atomically, and returns once state() shows the result."""
        return stamp_of(await self._run(state_update(batch)))

    async def set_state(self, key: str | Data, value: str | Data) -> Stamp:
        return await self.update_state(StateBatch().set(key, value))

    async def erase_state(self, key: str | Data) -> Stamp:
        return await self.update_state(StateBatch().erase(key))

    async def sync_state(self) -> None:
        """Waits until this node has the map of every member that it listed at the call."""
        await self._run(lib.gossipod_begin_sync_state)

    def events(self) -> AsyncIterator[E]:
        """Yields all events from the node's start until it stops. Only one task may wait at a time.
        Events are queued until they are read.
        """
        return _Events(self)

    async def next_events(self, limit: int = _event_runs.DEFAULT_LIMIT) -> list[E]:
        """Waits like events(), and returns up to `limit` queued events. The list is empty once the
        node has stopped. A cancelled call takes no events.
        """
        limit = _event_runs.checked_limit(limit)
        await asyncio.sleep(0)  # lets other tasks run even if the queue is never empty
        while True:
            over = self._over()  # checked first, so that no final event is missed
            if (events := self._next_events(limit)) or over:
                return events
            await self._event_or_stop()

    async def _run_steps(self, pauses: Iterator[float]) -> None:
        for pause in pauses:
            await asyncio.sleep(pause)

    async def _leave(self, begin: Callable[..., None], timeout: float | None) -> None:
        """Has a timeout of its own, because asyncio.timeout would discard the reason."""
        self._leave_called = True
        tag = next(self._tags)
        with self._operation(begin, tag=tag) as done:
            await asyncio.wait([done], timeout=timeout)
            if not done.done():
                lib.gossipod_cancel(self._own(), tag)
                raise timed_out(timeout, await done)
            done.result().checked()

    async def _leave_despite_cancellation(self) -> None:
        """Defers cancellation, because asyncio.run also cancels tasks that are already leaving."""
        loop = asyncio.get_running_loop()
        deadline = loop.time() + self._leave_timeout
        cancelled = None
        self._leave_called = True
        with self._operation(self._begin_leave) as done:
            while not done.done() and (left := deadline - loop.time()) > 0:
                try:
                    await asyncio.wait([done], timeout=left)
                except asyncio.CancelledError as error:
                    cancelled = error
        if cancelled is not None:
            raise cancelled
        if done.done():
            done.result().checked()

    async def _wait_until[M](
        self, members: Callable[[], M], condition: Callable[[M], object], timeout: float | None
    ) -> M:
        """Waits in slices, because a Serf member's status can change within an epoch."""
        deadline = Deadline(timeout)
        while True:
            epoch = self._epoch()
            if ends_wait(condition(current := members()), deadline.passed(), timeout):
                return current
            with self._operation(lib.gossipod_begin_wait_for_change, epoch) as done:
                await asyncio.wait([done], timeout=deadline.next_wait())

    async def _run(self, begin: Callable[..., None], *arguments: Any) -> Done:
        """Starts an operation and waits for its result."""
        with self._operation(begin, *arguments) as done:
            return (await done).checked()

    async def _await_cancelled(self, tag: int) -> None:
        """Waits for a cancelled operation whose result has not been collected yet."""
        with self._operation(lambda *_: None, tag=tag) as done:
            await done

    @contextlib.contextmanager
    def _operation(
        self, begin: Callable[..., None], *arguments: Any, tag: int = 0
    ) -> Iterator[asyncio.Future[Done]]:
        """Starts an operation, and cancels it if it has not completed at the end of the block."""
        node, loop = self._own(), self._running_loop()
        descriptor = lib.gossipod_done_descriptor(node)
        tag = tag or next(self._tags)
        done: asyncio.Future[Done] = loop.create_future()
        if not self._waiting:
            loop.add_reader(descriptor, self._collect_results)
        self._waiting[tag] = done
        try:
            begin(node, *arguments, tag)
            yield done
        finally:
            if done.cancelled() or not done.done():
                lib.gossipod_cancel(node, tag)
            self._waiting.pop(tag, None)
            if not self._waiting:
                loop.remove_reader(descriptor)

    def _collect_results(self) -> None:
        while fetched := lib.gossipod_next_done(self._started()):
            done = Done(fetched)
            lib.gossipod_done_free(fetched)
            inbox = self._inboxes.pop(done.tag, None)
            if inbox is not None and done.reply is not None:
                inbox.append(done.reply)
            waiting = self._waiting.get(done.tag)
            if waiting is not None and not waiting.done():
                waiting.set_result(done)

    async def _event_or_stop(self) -> None:
        descriptors, loop = self._event_descriptors(), self._running_loop()
        if self._event_waiter is not None:
            raise RuntimeError(f"another task is already waiting for the events of {self!r}")
        waiter = self._event_waiter = loop.create_future()
        for descriptor in descriptors:
            loop.add_reader(descriptor, _wake, waiter)
        try:
            if not self._over():  # stop() may have run before the waiter was set
                await waiter
        finally:
            if self._event_waiter is waiter:  # a later event loop may have replaced it
                self._event_waiter = None
            for descriptor in descriptors:
                loop.remove_reader(descriptor)

    def _running_loop(self) -> asyncio.AbstractEventLoop:
        """Binds the node to the running loop, unless tasks are waiting on another loop."""
        loop = asyncio.get_running_loop()
        if self._loop is not loop:
            waits = bool(self._waiting) or self._event_waiter is not None
            if waits and self._loop is not None and not self._loop.is_closed():
                raise RuntimeError(f"{self!r} is used by another event loop")
            self._loop = loop
            self._waiting = {}
            self._event_waiter = None
        return loop


class _Events[E](AsyncIterator[E]):
    def __init__(self, node: AsyncCore[E]) -> None:
        self._node = node
        self._taken = 0

    async def __anext__(self) -> E:
        self._taken += 1
        if self._taken % EVENT_BATCH == 0:
            await asyncio.sleep(0)
        while True:
            over = self._node._over()  # checked first, so that no final event is missed
            if event := self._node._next_event():
                return event
            if over:
                raise StopAsyncIteration
            await self._node._event_or_stop()


def _may_await(exception: BaseException | None, traceback: TracebackType | None) -> bool:
    """An asynchronous generator may await while it is being closed, but a coroutine may not."""
    if not isinstance(exception, GeneratorExit):
        return True
    flags = traceback.tb_frame.f_code.co_flags if traceback else 0
    return bool(flags & inspect.CO_ASYNC_GENERATOR)


def _wake(waiter: asyncio.Future[None]) -> None:
    if not waiter.done():
        waiter.set_result(None)
