"""Replicated state: batches, snapshots and their changes. docs/state.md has the guarantees.

Keys and values are bytes. Arguments may also be str, which is encoded as UTF-8.
"""

from collections.abc import ItemsView, Iterator, KeysView, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Self, overload

from gossipod._library import Data, Handle, allocated, bytes_at, encoded, ffi, lib


class Stamp(NamedTuple):
    """Identifies one content of one member's map. A later content has a greater stamp."""

    generation: int  # changes when the owner restarts
    version: int  # incremented by each batch that changes the map


class StateBatch:
    """Changes to the local map that readers see all at once. They take effect in order.

        await node.update_state(StateBatch().set("shard/7", "primary").erase("shard/3"))
    """

    __slots__ = ("_edits",)

    def __init__(self) -> None:
        self._edits: list[tuple[int, bytes, bytes]] = []  # as in gossipod_state_edit

    def set(self, key: str | Data, value: str | Data) -> Self:
        self._edits.append((lib.GOSSIPOD_STATE_SET, _bytes("key", key), _bytes("value", value)))
        return self

    def erase(self, key: str | Data) -> Self:
        self._edits.append((lib.GOSSIPOD_STATE_ERASE, _bytes("key", key), b""))
        return self

    def clear(self) -> Self:
        """Erases all keys of the map, except those that are set afterwards."""
        self._edits = [(lib.GOSSIPOD_STATE_CLEAR, b"", b"")]
        return self


class StateSnapshot(Mapping[Any, bytes]):  # Any, so that type checkers accept `"key" in snapshot`
    """An immutable snapshot of one member's map, sorted by key. It is thread-safe and may outlive
    its node. Only the library creates snapshots.
    """

    __slots__ = ("_handle",)

    def __init__(self, handle: Handle) -> None:
        self._handle = handle

    @classmethod
    def _copy_of(cls, borrowed: Any) -> Self:
        return cls(Handle(allocated(lib.gossipod_state_copy(borrowed)), lib.gossipod_state_free))

    @property
    def stamp(self) -> Stamp:
        stamp = lib.gossipod_state_stamp(self._handle.pointer)
        return Stamp(stamp.generation, stamp.version)

    def prefix(self, start: str | Data) -> dict[bytes, bytes]:
        """The entries whose keys begin with `start`, in order."""
        data = _bytes("prefix", start)
        cursor = allocated(lib.gossipod_state_entries_take(self._handle.pointer, data, len(data)))
        try:
            found = {}
            while entry := lib.gossipod_state_entries_next(cursor):
                found[bytes_at(entry.key)] = bytes_at(entry.value)
            return found
        finally:
            lib.gossipod_state_entries_free(cursor)

    @overload
    def get(self, key: str | Data, /) -> bytes | None: ...
    @overload
    def get[T](self, key: str | Data, /, default: bytes | T) -> bytes | T: ...
    def get(self, key: str | Data, /, default: object = None) -> object:
        data, value = _bytes("key", key), ffi.new("gossipod_bytes*")
        found = lib.gossipod_state_get(self._handle.pointer, data, len(data), value)
        return bytes_at(value) if found else default

    def keys(self) -> KeysView[bytes]:
        return KeysView(self)

    def items(self) -> ItemsView[bytes, bytes]:
        return ItemsView(self)

    def __getitem__(self, key: str | Data) -> bytes:
        value = self.get(key)
        if value is None:
            raise KeyError(key)
        return value

    def __contains__(self, key: object) -> bool:
        return isinstance(key, str | Data) and self.get(key) is not None

    def __iter__(self) -> Iterator[bytes]:
        return iter(self.prefix(b""))

    def __len__(self) -> int:
        return int(lib.gossipod_state_count(self._handle.pointer))

    def __eq__(self, other: object) -> bool:
        """Compares the entries, and not the stamps."""
        return self.prefix(b"") == dict(other) if isinstance(other, Mapping) else NotImplemented

    def __repr__(self) -> str:
        return f"<StateSnapshot {self.prefix(b'')}, version {self.stamp.version}>"

    def __copy__(self) -> Self:
        return self

    def __deepcopy__(self, memo: object) -> Self:
        return self

    def __getstate__(self) -> object:
        raise TypeError("cannot pickle a StateSnapshot: convert it with dict()")


class StateDifference(NamedTuple):
    """One key that differs between two snapshots."""

    key: bytes
    before: bytes | None  # None: the key was added
    after: bytes | None  # None: the key was erased


@dataclass(frozen=True, slots=True)
class StateChanged:
    """A member's map appeared, changed or disappeared. Versions in between may be skipped."""

    member: str  # the owner's name, which may be this node's
    before: StateSnapshot | None = field(hash=False)  # None: this node held no map for the member
    after: StateSnapshot | None = field(hash=False)  # None: the map is gone, usually with its owner

    def differences(self, prefix: str | Data = b"") -> list[StateDifference]:
        """The keys that begin with `prefix` and differ, in order. An absent map counts as empty."""
        data = _bytes("prefix", prefix)
        before, after = _pointer(self.before), _pointer(self.after)
        cursor = allocated(lib.gossipod_state_differences_take(before, after, data, len(data)))
        try:
            found = []
            while each := lib.gossipod_state_differences_next(cursor):
                old = bytes_at(each.before) if each.before else None
                new = bytes_at(each.after) if each.after else None
                found.append(StateDifference(bytes_at(each.key), old, new))
            return found
        finally:
            lib.gossipod_state_differences_free(cursor)


def _pointer(snapshot: StateSnapshot | None) -> Any:
    return ffi.NULL if snapshot is None else snapshot._handle.pointer


def _bytes(what: str, data: str | Data) -> bytes:
    if isinstance(data, str):
        return encoded(data)
    if not isinstance(data, Data):
        raise TypeError(f"{what}: expected bytes or str, not {type(data).__name__}")
    return bytes(data)
