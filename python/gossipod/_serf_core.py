"""What the asyncio Serf member and the synchronous one share: methods that need no waiting, and
functions that prepare the operations that each waits for in its own way.
"""

from collections import deque
from collections.abc import Callable, Iterable, Mapping
from typing import Any, TypeGuard, Unpack, get_args

from gossipod import _event_runs, _library, _serf_values, options
from gossipod._core import Core, Done, MemberOrName, c_key, listed, name_of
from gossipod._library import Data, check, encoded, ffi, lib
from gossipod._serf_values import Arguments
from gossipod.errors import ConfigError
from gossipod.events import Event, Isolated, Message, Missed, Reconnected
from gossipod.serf import (
    KeyAction,
    KeyReport,
    NameLost,
    Query,
    SerfEvent,
    SerfMember,
    Status,
)

type Begin = Callable[[Any, int], None]  # starts an operation, given the node and a tag


class SerfCore(Core[SerfEvent]):
    """A member with the Serf layer."""

    def __init__(
        self,
        name: str,
        *,
        bind: str | None = None,
        seeds: Iterable[str] = (),
        keys: Iterable[bytes | str] = (),
        tags: Mapping[str, str] | None = None,
        **more: Unpack[options.SerfOptions],
    ) -> None:
        if "metadata" in more:
            raise TypeError("a Serf member has no option 'metadata': use tags")
        self._pending: deque[SerfEvent] = deque()
        own = options.kinds(serf=True)
        shared = {option: value for option, value in more.items() if option not in own}
        self._configure(name, bind, seeds, keys, shared)
        for option, value in more.items():
            if option in own:
                options.apply(self._config, option, value, serf=True)
        self._leave_timeout = lib.gossipod_config_serf_leave_timeout(self._config) / 1e9
        error = _library.new_error()
        for key, text in _serf_values.encoded_tags({} if tags is None else tags):
            check(lib.gossipod_config_set_tag(self._config, key, len(key), text, len(text), error),
                  error)
        check(lib.gossipod_config_check(self._config, error), error)

    def members(self, *, everyone: bool = False) -> dict[str, SerfMember]:
        """The alive members by name. `everyone` adds those that are leaving, left or failed."""
        taken = lib.gossipod_serf_members_take(self._started())
        if not taken:
            raise MemoryError
        try:
            found = []
            while member := lib.gossipod_serf_members_next(taken):
                if everyone or member.status == Status.ALIVE:
                    found.append(_serf_values.to_member(member))
            return {member.name: member for member in found}
        finally:
            lib.gossipod_serf_members_free(taken)

    def rtt(self, member: MemberOrName, other: MemberOrName = "") -> float:
        """Estimates the round-trip time in seconds between `member` and `other`, or this node.
        Sends nothing. Raises UnknownMember until this node has probed them.
        """
        one, two = name_of(member), name_of(other)
        time, error = ffi.new("int64_t*"), _library.new_error()
        check(lib.gossipod_rtt(self._started(), one, len(one), two, len(two), time, error), error)
        return float(time[0] / 1e9)

    def _choose_leave(self, restart: bool) -> Begin:
        """Remembers the choice, because a later plain leave would clear the snapshot."""
        begin: Begin = lib.gossipod_begin_leave_for_restart if restart else lib.gossipod_begin_leave
        self._begin_leave = begin
        return begin

    def _launch(self, node: Any, error: Any) -> int:
        return int(lib.gossipod_serf_start(self._config, ffi.NULL, ffi.NULL, node, error))

    def _event_descriptors(self) -> list[int]:
        return [*super()._event_descriptors(), lib.gossipod_serf_event_descriptor(self._own())]

    def _next_event(self) -> SerfEvent | None:
        """Merges the library's two event queues."""
        if event := self._next_serf_event():
            return event
        while plain := self._next_plain_event():
            if _is_reported(plain):
                return plain
        return None

    def _next_events(self, limit: int) -> list[SerfEvent]:
        events: list[SerfEvent] = []
        while len(events) < limit and (event := self._next_serf_event()):
            events.append(event)
        while plain := _event_runs.take(self._started(), limit - len(events)):
            events += filter(_is_reported, plain)
        return events

    def _next_serf_event(self) -> SerfEvent | None:
        if not self._pending and (event := lib.gossipod_next_serf_event(self._started(), 0)):
            try:
                self._pending.extend(_serf_values.to_events(event))
            finally:
                lib.gossipod_serf_event_free(event)
        try:
            oldest = self._pending.popleft()  # another thread may have taken it
        except IndexError:
            return None
        if isinstance(oldest, NameLost):
            self.stop()
        return oldest


def _is_reported(plain: Event) -> TypeGuard[SerfEvent]:
    """Whether the application gets this event of the underlying node."""
    if isinstance(plain, Message):
        return True
    assert isinstance(plain, Missed | Isolated | Reconnected)
    return not (isinstance(plain, Missed) and plain.sender)  # Serf's queue reports it by name


# --- Operations


def _call(begin: Callable[..., None], *arguments: Any, kept: object = None) -> Begin:
    """`kept` owns the memory that the arguments point to."""
    def start(node: Any, tag: int, _kept: object = kept) -> None:
        begin(node, *arguments, tag)

    return start


def _sized(data: bytes) -> tuple[bytes, int]:
    return data, len(data)


def _payload(payload: Data) -> tuple[bytes, int]:
    return _sized(_library.bytes_of("payload", payload))


def join(seeds: Iterable[str], replay: bool) -> Begin:
    texts, kept = _library.c_texts("seeds", listed(seeds))
    begin = lib.gossipod_begin_join_replaying if replay else lib.gossipod_begin_join
    return _call(begin, texts, len(kept), kept=kept)


def force_leave(member: MemberOrName, prune: bool) -> Begin:
    return _call(lib.gossipod_begin_force_leave, *_sized(name_of(member)), prune)


def set_tags(tags: Mapping[str, str]) -> Begin:
    made = Arguments()
    return _call(lib.gossipod_begin_set_tags, made.tags(tags), len(tags), kept=made)


def send_event(name: str, payload: Data, coalesce: bool) -> Begin:
    return _call(lib.gossipod_begin_send_event, *_sized(encoded(name)), *_payload(payload),
                 coalesce)


def send_event_within(name: str, payload: Data, coalesce: bool, timeout: float) -> Begin:
    return _call(lib.gossipod_begin_send_event_within, *_sized(encoded(name)), *_payload(payload),
                 coalesce, options.to_number("timeout", "time", timeout))


def query(
    name: str,
    payload: Data,
    nodes: Iterable[MemberOrName],
    tags: Mapping[str, str] | None,
    acks: bool,
    relay_factor: int,
    timeout: float | None,
) -> Begin:
    if not 0 <= relay_factor <= 255:
        raise ConfigError(f"{relay_factor}: must be between 0 and 255", "relay_factor")
    duration = 0 if timeout is None else options.to_number("timeout", "time", timeout)
    if timeout is not None and duration <= 0:
        raise ConfigError(f"{timeout}: must be greater than zero", "timeout")
    made = Arguments()
    names = [made.data(name_of(node)) for node in listed(nodes)]
    patterns = made.tags({} if tags is None else tags)
    settings = ffi.new("gossipod_query_options*", {
        "struct_size": ffi.sizeof("gossipod_query_options"),
        "nodes": made.array("gossipod_bytes", names),
        "node_count": len(names),
        "tags": patterns,
        "tag_count": len(patterns),
        "timeout": duration,
        "acks": acks,
        "relay_factor": relay_factor,
    })
    return _call(lib.gossipod_begin_send_query, *_sized(encoded(name)), *_payload(payload),
                 settings, kept=made)


def respond(asked: Query, payload: Data) -> Begin:
    return _call(lib.gossipod_begin_respond, asked.id, *_payload(payload))


def cluster_keys(action: KeyAction, key: bytes | str | None) -> Begin:
    if action not in get_args(KeyAction):
        raise ConfigError(f"{action!r}: must be one of {', '.join(get_args(KeyAction))}", "action")
    if (key is None) != (action == "list"):
        raise TypeError(f"{action!r} {'needs a' if key is None else 'takes no'} key")
    number = getattr(lib, f"GOSSIPOD_KEYS_{action.upper()}")
    return _call(lib.gossipod_begin_cluster_keys, number, ffi.NULL if key is None else c_key(key))


def report_of(done: Done) -> KeyReport:
    assert done.report is not None
    return done.report
