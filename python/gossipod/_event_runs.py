"""Takes many events from the library at once, and converts them."""

import io
import operator
import sys
from collections import deque
from itertools import repeat
from typing import Any

from gossipod._event_values import to_event
from gossipod._library import allocated, bytes_at, ffi, lib
from gossipod.errors import ConfigError
from gossipod.events import Event, Message

DEFAULT_LIMIT = 1024
_SHARED_FIELDS = [field for field in Message.__slots__ if field != "data"]


def checked_limit(limit: int) -> int:
    if operator.index(limit) < 1:
        raise ConfigError(f"{limit}: must be greater than zero", "limit")
    return min(limit, sys.maxsize)


def take(node: Any, limit: int) -> list[Event]:
    """Does not wait."""
    runs = allocated(lib.gossipod_event_runs_take(node, limit))
    try:
        events = []
        while run := lib.gossipod_event_runs_next(runs):
            events.append(to_event(run.first))
            if run.count:
                events += _following_messages(events[-1], run)
        return events
    finally:
        lib.gossipod_event_runs_free(runs)


def _following_messages(first: Event, run: Any) -> list[Message]:
    """Fills the slots directly, in loops that run no bytecode. The constructor of a frozen
    dataclass would cost more than all other work on a message.
    """
    messages = list(map(object.__new__, repeat(Message, run.count)))
    payloads = map(io.BytesIO(bytes_at(run.data)).read, ffi.unpack(run.sizes, run.count))
    slots = vars(Message)
    deque(map(slots["data"].__set__, messages, payloads, strict=True), maxlen=0)
    for field in _SHARED_FIELDS:
        deque(map(slots[field].__set__, messages, repeat(getattr(first, field))), maxlen=0)
    return messages
