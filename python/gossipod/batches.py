"""MessageBatch: messages that one call sends, and how many of them have been sent."""

from collections.abc import Callable, Iterable
from typing import Any

from gossipod._library import Data, bytes_of, ffi

# Messages per call of the library. Other tasks and signal handlers run between two such calls.
_CHUNK = 256


class MessageBatch:
    """Messages for broadcast_batch() or send_event_batch(). Pass it to one call at a time.

    However that call ends, exactly the first `sent` messages have been sent. Another call continues
    with the rest.
    """

    def __init__(self, messages: Iterable[Data]) -> None:
        if isinstance(messages, str | Data):
            raise TypeError(f"messages: expected a list of bytes, not {type(messages).__name__}")
        given: tuple[Any, ...] = tuple(messages)
        if set(map(type, given)) != {bytes}:
            given = tuple(bytes_of("messages", message) for message in given)
        self._messages: tuple[bytes, ...] = given
        # The library counts here, so no exception can come between sending and counting.
        self._sent = ffi.new("size_t*")

    @property
    def sent(self) -> int:
        return int(self._sent[0])

    def __len__(self) -> int:
        return len(self._messages)

    def __repr__(self) -> str:
        return f"<MessageBatch, {self.sent} of {len(self)} sent>"

    def _send_chunk(self, send: Callable[..., int], error: Any) -> int:
        """Passes the next messages to a function like gossipod_broadcast_many."""
        first = self.sent
        chunk = self._messages[first:first + _CHUNK]
        return send(b"".join(chunk), list(map(len, chunk)), len(chunk), self._sent, error)
