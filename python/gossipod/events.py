"""What a node tells: classes for `match`."""

from dataclasses import dataclass
from enum import IntEnum
from typing import TypeAlias

from gossipod.members import Member


class Cause(IntEnum):
    """Why a node came to believe what an event tells."""

    UNKNOWN = 0
    OWN_PROBE = 1  # it did not answer our own probe, directly or by others
    CLAIM = 2  # another member said so
    SUSPICION = 3  # it was suspected, and did not contradict in time
    GOODBYE = 4  # it said so itself
    REMOVAL = 5  # remove() was called here


class Evidence(IntEnum):
    """What showed a node that a member is dead."""

    NONE = 0  # it did not find that out itself
    SILENCE = 1  # the member did not answer, nor contradict
    REFUSED = 2  # its host answered: nobody listens there
    BOND_ENDED = 3  # the same, looked at because an idle stream to it had ended


@dataclass(frozen=True, slots=True)
class Joined:
    """A new member, or one that was lost is back. The first one is the node itself."""

    member: Member


@dataclass(frozen=True, slots=True)
class Left:
    """It said goodbye, or was removed."""

    member: Member
    by: str = ""  # who said so, if known
    cause: Cause = Cause.UNKNOWN


@dataclass(frozen=True, slots=True)
class Failed:
    """It is believed to be dead."""

    member: Member
    by: str = ""
    accuser: str = ""  # who was the first to suspect it, if anybody did
    cause: Cause = Cause.UNKNOWN
    confirmations: int = 0  # how many others suspected it too
    evidence: Evidence = Evidence.NONE


@dataclass(frozen=True, slots=True)
class Suspected:
    """It may have failed. It still counts as a member."""

    member: Member
    by: str = ""
    cause: Cause = Cause.UNKNOWN


@dataclass(frozen=True, slots=True)
class Recovered:
    """A suspect that is well again."""

    member: Member


@dataclass(frozen=True, slots=True)
class Updated:
    """Its metadata or address changed."""

    member: Member


@dataclass(frozen=True, slots=True)
class Refuted:
    """Somebody accused this node, and it contradicted."""

    incarnation: int  # our new one
    by: str = ""
    cause: Cause = Cause.UNKNOWN


@dataclass(frozen=True, slots=True)
class Conflict:
    """A claim for the name of `member` came from another address."""

    member: Member
    other: str


@dataclass(frozen=True, slots=True)
class Message:
    """What somebody sent."""

    sender: str  # the address it came from; of a broadcast, of whoever passed it on
    data: bytes
    reliable: bool = False  # it came by stream


@dataclass(frozen=True, slots=True)
class Isolated:
    """No other member answers: this node is cut off, or all others have failed."""

    member: Member  # this node


@dataclass(frozen=True, slots=True)
class Reconnected:
    """The isolation has ended: a member answered, or none is expected to any more."""

    member: Member  # this node


Event: TypeAlias = (
    Joined
    | Left
    | Failed
    | Suspected
    | Recovered
    | Updated
    | Refuted
    | Conflict
    | Message
    | Isolated
    | Reconnected
)
