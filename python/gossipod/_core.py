"""The non-blocking methods that all nodes share: plain or Serf, with or without asyncio."""

import asyncio
import inspect
import itertools
import os
import time
import warnings
import weakref
from collections.abc import Callable, Iterable, Mapping
from typing import Any, Unpack

from gossipod import _event_runs, _event_values, _library, _serf_values, options
from gossipod._library import Data, Handle, check, ffi, lib
from gossipod.errors import ConfigError, Error, Stopped, TimedOut
from gossipod.events import Event
from gossipod.members import Member, Members
from gossipod.serf import ClusterKeysFailed, SerfMember
from gossipod.state import Stamp, StateBatch, StateSnapshot

LEAVE_TIMEOUT = 10.0  # seconds; how long the end of a `with` block waits for a graceful leave

type MemberOrName = str | Member | SerfMember


def name_of(member: MemberOrName) -> bytes:
    return _library.encoded(member.name if isinstance(member, Member | SerfMember) else member)


def leaves_gracefully(ending: BaseException | None) -> bool:
    """Whether a `with` block ended normally or on request, and not because of an error."""
    if isinstance(ending, BaseExceptionGroup):
        return all(map(leaves_gracefully, ending.exceptions))
    if isinstance(ending, ConfigError) and ending.field in ("bind", "advertise"):
        return True  # a seed on this host may have admitted the node before the join was refused
    requests = (SystemExit, KeyboardInterrupt, asyncio.CancelledError, GeneratorExit)
    return ending is None or isinstance(ending, requests)


def listed[T](items: Iterable[T]) -> list[T | str]:
    """Treats a single string as one item, not as a sequence of characters."""
    return [items] if isinstance(items, str) else list(items)


def c_key(key: bytes | str) -> Any:
    """Converts a key to a gossipod_key."""
    made = ffi.new("gossipod_key*")
    if isinstance(key, str):
        error = _library.new_error()
        text = _library.c_text("key", key.strip())
        check(lib.gossipod_key_parse(text, made, error), error)
        return made
    if len(key) not in (16, 24, 32):
        raise ConfigError(f"{len(key)} bytes: must be 16, 24 or 32, or a str in hex or base64",
                          "key")
    made.size = len(key)
    ffi.buffer(made.bytes, len(key))[:] = key
    return made


class Done:
    """The result of an asynchronous operation."""

    def __init__(self, done: Any) -> None:
        self.tag: int = done.tag
        self.number: int = done.number
        self.reply = _serf_values.to_reply(lib.gossipod_done_reply(done))
        self.report = _serf_values.to_report(lib.gossipod_done_key_report(done))
        stamp = lib.gossipod_done_stamp(done)
        self.stamp = Stamp(stamp.generation, stamp.version) if stamp else None
        query = lib.gossipod_done_take_query(done)
        self.query = ffi.gc(query, lib.gossipod_query_free) if query else None
        self._error: Error | None = None
        if done.error.code != 0:
            error = self._error = _library.to_exception(done.error)
            if self.report is not None:
                self._error = ClusterKeysFailed(error.detail, error.field, error.code)
                self._error.report = self.report

    def checked(self) -> Done:
        if self._error is not None:
            raise self._error
        return self


def timed_out(timeout: float | None, cancelled: Done | None) -> TimedOut:
    """The error of an operation that was cancelled at its timeout, with the library's reason."""
    reason = f": {cancelled._error.detail}" if cancelled and cancelled._error else ""
    return TimedOut(f"timed out after {timeout} s{reason}")


def state_update(batch: StateBatch) -> Callable[[Any, int], None]:
    """Returns a function that starts the update, given the node and a tag."""
    if not isinstance(batch, StateBatch):
        raise TypeError(f"batch: expected a StateBatch, not {type(batch).__name__}")

    def begin(node: Any, tag: int) -> None:
        made = _serf_values.Arguments()
        rows = [(action, made.data(key), made.data(value)) for action, key, value in batch._edits]
        edits = made.array("gossipod_state_edit", rows)
        lib.gossipod_begin_update_state(node, edits, len(rows), tag)

    return begin


def stamp_of(done: Done) -> Stamp:
    assert done.stamp is not None
    return done.stamp


_started_nodes: weakref.WeakValueDictionary[int, Core[Any]] = weakref.WeakValueDictionary()


def running_nodes() -> list[Core[Any]]:
    """Excludes those that were inherited through fork()."""
    nodes = (reference() for reference in _started_nodes.valuerefs())
    return [node for node in nodes if node and node._process == os.getpid() and node.running]


def leave_all() -> None:
    """Makes the running nodes leave and stop, without an event loop. Ignores errors."""
    nodes, began = running_nodes(), time.monotonic()
    for node in nodes:  # so that a slow leave does not delay the others
        node._leave_called = True
        node._begin_leave(node._node, next(node._tags))
    for node in nodes:
        restarts = node._begin_leave is not lib.gossipod_begin_leave
        leave = lib.gossipod_leave_for_restart if restarts else lib.gossipod_leave
        remaining = max(0.0, began + node._leave_timeout - time.monotonic())
        leave(node._node, int(remaining * 1e9), _library.new_error())
        node.stop()


def ends_wait(verdict: object, expired: bool, timeout: float | None) -> bool:
    """Interprets what the condition of wait_until returned."""
    if inspect.iscoroutine(verdict):
        verdict.close()
        raise TypeError("the condition must not be a coroutine function")
    if expired and not verdict:
        raise timed_out(timeout, None)
    return bool(verdict)


class Core[E]:  # E: the type of its events
    """One member of one cluster."""

    name: str
    _leave_timeout = LEAVE_TIMEOUT
    _handle: Handle | None = None

    def _configure(
        self,
        name: str,
        bind: str | None,
        seeds: Iterable[str],
        keys: Iterable[bytes | str],
        more: Mapping[str, object],
    ) -> None:
        self._stopped = False
        self._leave_called = False
        self._begin_leave = lib.gossipod_begin_leave  # also for the end of a `with` block
        self._process = 0  # PID of the process that started the node
        self._tags = itertools.count(1)
        self._seeds = listed(seeds)
        self.name = name

        config = ffi.gc(lib.gossipod_config_new(), lib.gossipod_config_free)
        options.apply(config, "name", name)
        if bind is not None:
            options.apply(config, "bind", bind)
        for option, value in more.items():
            options.apply(config, option, value)
        error = _library.new_error()
        for key in [keys] if isinstance(keys, str | bytes) else keys:
            check(lib.gossipod_config_add_key(config, c_key(key), error), error)
        check(lib.gossipod_config_check(config, error), error)
        self._config: Any = config
        self._prepare()

    def _prepare(self) -> None:
        """Hook for initializing a subclass."""

    def _launch(self, node: Any, error: Any) -> int:
        """Calls the library's start function."""
        raise NotImplementedError

    def _event_descriptors(self) -> list[int]:
        """One of them is readable while an event is queued."""
        return [lib.gossipod_event_descriptor(self._own())]

    def _next_event(self) -> E | None:
        """Does not wait."""
        raise NotImplementedError

    def _next_events(self, limit: int) -> list[E]:
        """Does not wait."""
        raise NotImplementedError

    # --- Lifecycle

    def start(self) -> None:
        """Starts the node as a single-member cluster. Does not block."""
        if self._node is not None:
            raise RuntimeError(f"{self!r} was already started: create a new node")
        node, error = ffi.new("gossipod_node**"), _library.new_error()
        check(self._launch(node, error), error)
        self._handle = Handle(node[0], lib.gossipod_node_free)
        self._process = os.getpid()
        self._config = None
        _started_nodes[id(self)] = self

    def stop(self) -> None:
        """Stops the node without notifying peers, unlike leave(). Idempotent."""
        if self._node is not None:
            lib.gossipod_stop(self._node)
            self._stopped = True

    @property
    def running(self) -> bool:
        return self._node is not None and bool(lib.gossipod_is_running(self._node))

    @property
    def isolated(self) -> bool:
        """True while no other member answers; see the events Isolated and Reconnected."""
        return self._node is not None and bool(lib.gossipod_is_isolated(self._node))

    @property
    def address(self) -> str:
        """The advertised address, with the port that was bound."""
        text = ffi.new("char[]", 64)
        size = lib.gossipod_local_address(self._started(), text, len(text))
        if size >= len(text):
            text = ffi.new("char[]", size + 1)
            lib.gossipod_local_address(self._started(), text, len(text))
        return _library.text_at(text)

    @property
    def max_broadcast_bytes(self) -> int:
        """The size of the largest message that broadcast() accepts."""
        return int(lib.gossipod_max_broadcast_bytes(self._started()))

    def __repr__(self) -> str:
        if self._node is None:
            return f"<{type(self).__name__} {self.name}, not started>"
        return f"<{type(self).__name__} {self.name}{'' if self.running else ', stopped'}>"

    def __del__(self) -> None:
        if self.running:
            warnings.warn(
                f"{self!r} was never stopped", ResourceWarning, stacklevel=2, source=self
            )

    def set_seeds(self, seeds: Iterable[str]) -> None:
        """Replaces the seeds that the node uses to rejoin a lost cluster."""
        texts, kept = _library.c_texts("seeds", listed(seeds))
        error = _library.new_error()
        check(lib.gossipod_set_seeds(self._started(), texts, len(kept), error), error)

    # --- Messages

    def send(self, member: MemberOrName, data: Data) -> None:
        """Sends a packet to a member, by default over UDP. Delivery is best effort."""
        error, name = _library.new_error(), name_of(member)
        data = _library.bytes_of("data", data)
        check(lib.gossipod_send(self._started(), name, len(name), data, len(data), error), error)

    def send_to(self, address: str, data: Data) -> None:
        """Sends a packet to "ip:port", which need not be a member."""
        error, to = _library.new_error(), _library.c_text("address", address)
        data = _library.bytes_of("data", data)
        check(lib.gossipod_send_to(self._started(), to, data, len(data), error), error)

    def broadcast(self, data: Data) -> None:
        """Sends a message to all other members. It may have up to max_broadcast_bytes.
        Raises PeerBusy if this node sends too fast.
        """
        error = _library.new_error()
        data = _library.bytes_of("data", data)
        check(lib.gossipod_broadcast(self._started(), data, len(data), error), error)

    # --- Replicated state

    def state(self, member: MemberOrName) -> StateSnapshot | None:
        """The map of a live member, which may be this node, or None if this node holds none."""
        error, name = _library.new_error(), name_of(member)
        taken = ffi.new("gossipod_state**")
        check(lib.gossipod_state_take(self._started(), name, len(name), taken, error), error)
        return StateSnapshot(Handle(taken[0], lib.gossipod_state_free)) if taken[0] else None

    def states(self) -> dict[str, StateSnapshot]:
        """All maps that this node holds, by member name."""
        taken = _library.allocated(lib.gossipod_states_take(self._started()))
        try:
            found, name = {}, ffi.new("gossipod_bytes*")
            while state := lib.gossipod_states_next(taken, name):
                found[_library.text(_library.bytes_at(name))] = StateSnapshot._copy_of(state)
            return found
        finally:
            lib.gossipod_states_free(taken)

    # --- Key rotation

    def add_key(self, key: bytes | str) -> None:
        """Adds a key that is used for decryption."""
        error = _library.new_error()
        check(lib.gossipod_add_key(self._started(), c_key(key), error), error)

    def use_key(self, key: bytes | str) -> None:
        """Makes an installed key the primary key, which encrypts outgoing messages."""
        error = _library.new_error()
        check(lib.gossipod_use_key(self._started(), c_key(key), error), error)

    def remove_key(self, key: bytes | str) -> None:
        error = _library.new_error()
        check(lib.gossipod_remove_key(self._started(), c_key(key), error), error)

    def keys(self) -> list[bytes]:
        """All installed keys, the primary key first."""
        room = 0
        while True:
            keys = ffi.new("gossipod_key[]", room)
            count = lib.gossipod_keys(self._started(), keys, room)
            if count <= room:
                return [bytes(ffi.buffer(key.bytes, key.size)) for key in keys[0:count]]
            room = count

    # --- Counters

    def stats(self) -> dict[str, int]:
        """A snapshot of all counters and gauges; see docs/metrics.md."""
        taken = lib.gossipod_stats_take(self._started())
        if not taken:
            raise MemoryError
        taken = ffi.gc(taken, lib.gossipod_stats_free)
        found = {}
        while metric := lib.gossipod_stats_next(taken):
            found[_library.text_at(metric.name)] = metric.value
        ffi.release(taken)
        return found

    # --- Helpers for blocking calls

    @property
    def _node(self) -> Any:
        return self._handle.pointer if self._handle else None

    def _started(self) -> Any:
        if self._node is None:
            raise Stopped(f"{self.name} was not started: use it in `with`, or call start()")
        return self._node

    def _own(self) -> Any:
        """Like _started(), but also rejects a forked child, which shares the descriptors."""
        node = self._started()
        if self._process != os.getpid():
            raise Stopped(f"{self.name} belongs to the parent process: start a new node after fork")
        return node

    def _epoch(self) -> int:
        """Changes with the member list. Raises Stopped once no change can come."""
        taken = _library.allocated(lib.gossipod_members_take(self._own(), False))
        with ffi.gc(taken, lib.gossipod_members_free) as members:
            if not self.running:
                raise Stopped("the node has stopped")
            return int(lib.gossipod_members_epoch(members))

    def _over(self) -> bool:
        """True if no more events will arrive."""
        return self._stopped or self._process != os.getpid()

    def _next_plain_event(self) -> Event | None:
        event = lib.gossipod_next_event(self._started(), 0)
        if not event:
            return None
        try:
            return _event_values.to_event(event)
        finally:
            lib.gossipod_event_free(event)


class NodeCore(Core[Event]):
    """A plain member, without the Serf layer."""

    def __init__(
        self,
        name: str,
        *,
        bind: str | None = None,
        seeds: Iterable[str] = (),
        keys: Iterable[bytes | str] = (),
        metadata: Data = b"",
        **more: Unpack[options.Options],
    ) -> None:
        self._snapshots: dict[bool, Members] = {}
        metadata = _library.bytes_of("metadata", metadata)
        self._configure(name, bind, seeds, keys, {"metadata": metadata, **more})

    def members(self, *, everyone: bool = False) -> Members:
        """A snapshot of the alive and suspect members. `everyone` adds dead and left ones."""
        taken = lib.gossipod_members_take(self._started(), everyone)
        if not taken:
            raise MemoryError
        taken = ffi.gc(taken, lib.gossipod_members_free)
        epoch = lib.gossipod_members_epoch(taken)
        known = self._snapshots.get(everyone)
        if known is None or known.epoch != epoch:
            found = {}
            while member := lib.gossipod_members_next(taken):
                made = _library.to_member(member)
                found[made.name] = made
            known = self._snapshots[everyone] = Members(found, epoch)
        ffi.release(taken)
        return known

    def remove(self, member: MemberOrName) -> None:
        """Removes a permanently failed member from the whole cluster."""
        error, name = _library.new_error(), name_of(member)
        check(lib.gossipod_remove(self._started(), name, len(name), error), error)

    def _launch(self, node: Any, error: Any) -> int:
        return int(lib.gossipod_start(self._config, ffi.NULL, node, error))

    def _next_event(self) -> Event | None:
        return self._next_plain_event()

    def _next_events(self, limit: int) -> list[Event]:
        return _event_runs.take(self._started(), limit)
