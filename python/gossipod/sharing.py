"""Rendezvous hashing and the leader hint, for the members of a Node or a Serf.

The library computes the results, so they equal those in C and C++. Neither is a lock; see
docs/sharing_work.md.
"""

import operator
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from gossipod import _library
from gossipod._library import check, encoded, ffi, lib
from gossipod._serf_values import Arguments
from gossipod.errors import ConfigError
from gossipod.members import Member, State
from gossipod.serf import SerfMember, Status

UINT32_MAX = 2**32 - 1


class Rendezvous[M: Member | SerfMember]:
    """Assigns keys to the alive and suspect members. It is immutable and thread-safe.

    `weight` returns a member's relative share of the keys, which is capped at 1,000, or 0 to
    exclude it. It must depend only on the member's name and its metadata or tags.
    """

    def __init__(
        self, members: Mapping[str, M] | Iterable[M], weight: Callable[[M], int] | None = None
    ) -> None:
        self._members = _participants(members)
        weigh = ffi.NULL
        if weight is not None:
            # Computed here, because an exception cannot pass through the library.
            weights = {name: _unsigned("weight", min(weight(member), UINT32_MAX))
                       for name, member in self._members.items()}
            weigh = ffi.callback("gossipod_weigh", lambda _, member: weights[_name(member)])
        made = lib.gossipod_rendezvous_new(_snapshot(self._members.values()), weigh, ffi.NULL)
        if not made:
            raise MemoryError
        self._rendezvous = ffi.gc(made, lib.gossipod_rendezvous_free)

    def owner(self, key: str | bytes) -> M | None:
        """The owner of a key, or None if no member takes part."""
        data = _key(key)
        found = lib.gossipod_rendezvous_owner(self._rendezvous, data, len(data))
        return self._members[_name(found)] if found else None

    def owners(self, key: str | bytes, count: int) -> list[M]:
        """The owner followed by its successors, for replication: at most `count` members."""
        data, room = _key(key), _unsigned("count", min(count, len(self._members)))
        found = ffi.new("gossipod_member*[]", room)
        size = lib.gossipod_rendezvous_owners(self._rendezvous, data, len(data), found, room)
        return [self._members[_name(member)] for member in found[0:size]]

    def partitions(self, count: int, slack: int = 25) -> list[M]:
        """The owner of each partition, or an empty list if no member takes part. No member gets
        more than its fair share plus `slack` percent.
        """
        count, slack = _unsigned("count", count), _unsigned("slack", slack)
        found, error = ffi.new("gossipod_member*[]", count), _library.new_error()
        check(lib.gossipod_rendezvous_partitions(self._rendezvous, count, slack, found, error),
              error)
        return [self._members[_name(member)] for member in found if member]

    @staticmethod
    def score(member: str, key: str | bytes, place: int = 0) -> int:
        """The score that include/gossipod/rendezvous.h specifies."""
        name, data, place = encoded(member), _key(key), _unsigned("place", place)
        return int(lib.gossipod_rendezvous_score(name, len(name), data, len(data), place))


def candidacy[M: Member | SerfMember](members: Mapping[str, M] | Iterable[M]) -> int:
    """The number N that ranks this node behind all current candidates for the leader hint.

    A Node puts "candidate=N" in its metadata. A Serf member sets its tag "candidate" to N.
    """
    number = int(lib.gossipod_candidacy(_snapshot(_participants(members).values())))
    if number == 0:
        raise MemoryError
    return number


def leader_hint[M: Member | SerfMember](members: Mapping[str, M] | Iterable[M]) -> M | None:
    """The oldest candidate among the alive and suspect members, or None if there is none."""
    by_name = _participants(members)
    snapshot = _snapshot(by_name.values())  # owns the result
    found = lib.gossipod_leader_hint(snapshot)
    return by_name[_name(found)] if found else None


def _participants[M: Member | SerfMember](members: Mapping[str, M] | Iterable[M]) -> dict[str, M]:
    each: Iterable[M] = members.values() if isinstance(members, Mapping) else members
    return {member.name: member for member in each if _takes_part(member)}


def _takes_part(member: Member | SerfMember) -> bool:
    if isinstance(member, SerfMember):
        return member.status is Status.ALIVE
    return member.state in (State.ALIVE, State.SUSPECT)


def _snapshot(members: Iterable[Member | SerfMember]) -> Any:
    """Makes a gossipod_members."""
    made, rows = Arguments(), []
    for member in members:
        row: dict[str, Any] = {"name": made.data(encoded(member.name))}
        if isinstance(member, SerfMember):
            row.update(tags=made.tags(member.tags), tag_count=len(member.tags))
        else:
            row.update(metadata=made.data(member.metadata))
        rows.append(row)
    array = made.array("gossipod_participant", rows)
    snapshot, error = ffi.new("gossipod_members**"), _library.new_error()
    check(lib.gossipod_members_from(array, len(rows), snapshot, error), error)
    return ffi.gc(snapshot[0], lib.gossipod_members_free)


def _name(member: Any) -> str:
    return _library.text(_library.bytes_at(member.name))


def _key(key: str | bytes) -> bytes:
    return encoded(key) if isinstance(key, str) else _library.bytes_of("key", key)


def _unsigned(what: str, value: int) -> int:
    if not 0 <= operator.index(value) <= UINT32_MAX:
        raise ConfigError(f"{value}: must be between 0 and {UINT32_MAX}", what)
    return value
