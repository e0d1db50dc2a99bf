"""Members and snapshots of the member list."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from enum import IntEnum
from typing import NamedTuple


class State(IntEnum):
    """A member's state as this node sees it. A suspect still counts as a member."""

    ALIVE = 0
    SUSPECT = 1
    DEAD = 2
    LEFT = 3


class Versions(NamedTuple):
    """The minimum, maximum and current protocol version of a member."""

    least: int
    most: int
    current: int


@dataclass(frozen=True, slots=True)
class Member:
    """A snapshot of one member."""

    name: str
    address: str  # "10.0.0.1:7946", "[::1]:7946"
    metadata: bytes
    state: State
    incarnation: int
    protocol: Versions
    delegate: Versions  # versions of the layer on top, such as Serf


class Members(Mapping[str, Member]):
    """An immutable snapshot of the members by name, including this node."""

    __slots__ = ("_by_name", "epoch")

    epoch: int  # increases with each change

    def __init__(self, by_name: Mapping[str, Member], epoch: int) -> None:
        self._by_name = dict(by_name)
        self.epoch = epoch

    def __getitem__(self, name: str) -> Member:
        return self._by_name[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._by_name)

    def __len__(self) -> int:
        return len(self._by_name)

    def __repr__(self) -> str:
        return f"<Members {', '.join(self)}>"
