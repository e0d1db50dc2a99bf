"""Event classes, designed for `match` statements."""

from dataclasses import dataclass, field
from enum import IntEnum

from gossipod.members import Member
from gossipod.state import StateChanged


class Cause(IntEnum):
    """What triggered an event."""

    UNKNOWN = 0
    OWN_PROBE = 1  # it did not answer this node's direct or indirect probes
    CLAIM = 2  # another member reported it
    SUSPICION = 3  # it did not refute a suspicion in time
    GOODBYE = 4  # it left gracefully
    REMOVAL = 5  # remove() was called on this node


class Evidence(IntEnum):
    """How this node detected a failure."""

    NONE = 0  # this node did not detect it itself
    SILENCE = 1  # the member neither answered nor refuted the suspicion
    REFUSED = 2  # its host refused a TCP connection
    BOND_ENDED = 3  # the same, after an idle TCP connection (bond) to it had closed


@dataclass(frozen=True, slots=True)
class Joined:
    """A member joined or came back. The first such event is for the node itself."""

    member: Member


@dataclass(frozen=True, slots=True)
class Left:
    """A member left gracefully or was removed."""

    member: Member
    by: str = ""  # the member that reported it, if known
    cause: Cause = Cause.UNKNOWN


@dataclass(frozen=True, slots=True)
class Failed:
    """A member was declared dead."""

    member: Member
    by: str = ""
    accuser: str = ""  # the first member to suspect it, if any
    cause: Cause = Cause.UNKNOWN
    confirmations: int = 0  # how many others suspected it too
    evidence: Evidence = Evidence.NONE


@dataclass(frozen=True, slots=True)
class Suspected:
    """A member may have failed. It still counts as a member."""

    member: Member
    by: str = ""
    cause: Cause = Cause.UNKNOWN


@dataclass(frozen=True, slots=True)
class Recovered:
    """A suspect member is alive again."""

    member: Member


@dataclass(frozen=True, slots=True)
class Updated:
    """A member's metadata or address changed."""

    member: Member


@dataclass(frozen=True, slots=True)
class Refuted:
    """This node refuted a report that it had failed."""

    incarnation: int  # this node's new incarnation
    by: str = ""
    cause: Cause = Cause.UNKNOWN


@dataclass(frozen=True, slots=True)
class Conflict:
    """A node at another address announced the name of `member`."""

    member: Member
    other: str


@dataclass(frozen=True, slots=True)
class Message:
    """An application message."""

    sender: str  # the sender's address; for a broadcast, that of the last hop
    data: bytes
    reliable: bool = False  # True if it arrived over TCP
    # The member that sent it; for a broadcast its origin. Empty if that is unknown.
    sender_name: str = field(default="", compare=False)


@dataclass(frozen=True, slots=True)
class Isolated:
    """No other member answers: this node is cut off, or all others have failed."""

    member: Member  # this node


@dataclass(frozen=True, slots=True)
class Reconnected:
    """The isolation has ended: a member answered, or no other member remains."""

    member: Member  # this node


@dataclass(frozen=True, slots=True)
class Missed:
    """Up to `count` messages, user events or queries will never be delivered to this node."""

    sender: str  # an address, or a Serf member's name; empty if the local event queue was full
    count: int


Event = (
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
    | Missed
    | StateChanged
)
