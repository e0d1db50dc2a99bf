"""Sends a MessageBatch in steps, between which the caller pauses, with or without asyncio.

Unlike broadcast_within, it leaves no message waiting inside the library. So a cancellation or an
exception from a signal handler has nothing to withdraw, and MessageBatch.sent is final at once.
"""

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from gossipod._core import Core
from gossipod._library import check, encoded, lib, new_error
from gossipod._waiting import Deadline
from gossipod.batches import MessageBatch
from gossipod.errors import AlreadyLeft
from gossipod.options import to_number

RETRY_SECONDS = 0.002  # the library retries broadcast_within at the same interval


def broadcasts(node: Core[Any], batch: MessageBatch, timeout: float | None) -> Iterator[float]:
    return _steps(node, partial(lib.gossipod_broadcast_many, node._own()), batch, timeout)


def user_events(
    node: Core[Any], name: str, batch: MessageBatch, timeout: float | None, coalesce: bool
) -> Iterator[float]:
    text = encoded(name)
    send = partial(lib.gossipod_send_event_many, node._own(), text, len(text), coalesce)
    return _steps(node, send, batch, timeout)


def _steps(
    node: Core[Any], send: Callable[..., int], batch: MessageBatch, timeout: float | None
) -> Iterator[float]:
    """Yields the seconds to pause before each step."""
    if not isinstance(batch, MessageBatch):
        raise TypeError(f"batch: expected a MessageBatch, not {type(batch).__name__}")
    deadline = Deadline(None if timeout is None else to_number("timeout", "time", timeout) / 1e9)
    error, pause = new_error(), 0.0
    while batch.sent < len(batch):
        yield pause
        if node._leave_called:  # the process may end after the leave, and lose later messages
            raise AlreadyLeft("the node began to leave before the whole batch was sent")
        status = batch._send_chunk(send, error)
        if status == lib.GOSSIPOD_BUSY and not deadline.passed():
            pause = min(RETRY_SECONDS, deadline.next_wait())
        else:
            check(status, error)
            pause = 0.0
