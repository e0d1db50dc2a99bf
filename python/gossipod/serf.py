"""The values of a Serf member: members with tags, events, replies and key reports."""

from dataclasses import dataclass, field
from enum import IntEnum
from typing import Any, Literal

from gossipod.errors import Error
from gossipod.events import Isolated, Message, Missed, Reconnected
from gossipod.members import Versions
from gossipod.state import StateChanged


class Status(IntEnum):
    """A Serf member's status as this node sees it. A suspect counts as alive."""

    NONE = 0
    ALIVE = 1
    LEAVING = 2
    LEFT = 3
    FAILED = 4


@dataclass(frozen=True, slots=True)
class SerfMember:
    """A snapshot of one member of a fleet."""

    name: str
    address: str  # "10.0.0.1:7946", "[::1]:7946"
    tags: dict[str, str] = field(hash=False)
    status: Status
    protocol: Versions
    delegate: Versions  # versions of the Serf protocol


@dataclass(frozen=True, slots=True)
class MemberJoined:
    """A member joined or came back. The first such event is for the node itself."""

    member: SerfMember


@dataclass(frozen=True, slots=True)
class MemberLeft:
    """A member left gracefully or by a force-leave."""

    member: SerfMember


@dataclass(frozen=True, slots=True)
class MemberFailed:
    """A member was declared dead."""

    member: SerfMember


@dataclass(frozen=True, slots=True)
class MemberUpdated:
    """A member's tags changed."""

    member: SerfMember


@dataclass(frozen=True, slots=True)
class MemberReaped:
    """A member that failed or left was removed from the member list."""

    member: SerfMember


@dataclass(frozen=True, slots=True)
class UserEvent:
    """An event that a member sent to the whole fleet."""

    name: str
    payload: bytes
    ltime: int = 0  # Lamport time
    coalesce: bool = False


@dataclass(frozen=True, slots=True)
class Query:
    """A query that this node may answer with `respond`."""

    name: str
    payload: bytes
    sender: str  # a member's name
    timeout: float  # seconds left to respond when it was read; expired queries are skipped
    ltime: int
    id: int


@dataclass(frozen=True, slots=True)
class NameLost:
    """Another member with this node's name won the vote on it. This node has stopped."""


SerfEvent = (
    MemberJoined
    | MemberLeft
    | MemberFailed
    | MemberUpdated
    | MemberReaped
    | UserEvent
    | Query
    | NameLost
    | Message
    | Isolated
    | Reconnected
    | Missed
    | StateChanged
)


@dataclass(frozen=True, slots=True)
class Reply:
    """A member's response to a query, or its acknowledgement."""

    sender: str  # a member's name
    payload: bytes
    ack: bool = False


# "use" first checks that all members have the key, and "force_use" does not.
KeyAction = Literal["install", "use", "force_use", "remove", "list"]


@dataclass(frozen=True, slots=True)
class KeyReport:
    """The members' responses to a keyring operation. Keys are in base64."""

    nodes: int  # live members
    responses: int
    errors: int
    messages: dict[str, str]  # by member name
    silent: list[str]  # the members that did not respond
    keys: dict[str, int]  # for "list": how many members have each key
    primary_keys: dict[str, int]  # for "list": how many members encrypt with each key
    holders: dict[str, list[str]]  # for "list": the members that have each key


class ClusterKeysFailed(Error):
    """A keyring operation did not succeed on all members. It may have succeeded on some."""

    report: KeyReport

    def __reduce__(self) -> Any:  # for pickling
        return *super().__reduce__(), self.__dict__
