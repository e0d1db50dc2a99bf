"""gossipod: cluster membership and failure detection for any process.

    async with gossipod.Node("anna", bind="10.0.0.1:7946", seeds=["10.0.0.2"], keys=[key]) as node:
        async for event in node.events():
            match event:
                case gossipod.Joined(member): print(member.name, "is here")
                case gossipod.Failed(member): print(member.name, "is gone")

`gossipod.Serf` is a full member of a fleet of agents, with tags, user events and queries.
`gossipod.sync` offers both classes without asyncio.
"""

from gossipod import sync
from gossipod._library import version
from gossipod._node import Node, Serf
from gossipod._signals import exit_on_sigterm
from gossipod.batches import MessageBatch
from gossipod.errors import (
    AddressInUse,
    AlreadyLeft,
    Code,
    ConfigError,
    ConnectionFailed,
    Error,
    InvalidAddress,
    KeyAbsent,
    KeyInUse,
    NameTaken,
    NoSeedAnswered,
    PeerBusy,
    PeerRefused,
    ProtocolError,
    Stopped,
    SystemFailure,
    TimedOut,
    TooLarge,
    UnknownMember,
    Unresolved,
    Unsupported,
)
from gossipod.events import (
    Cause,
    Conflict,
    Event,
    Evidence,
    Failed,
    Isolated,
    Joined,
    Left,
    Message,
    Missed,
    Reconnected,
    Recovered,
    Refuted,
    Suspected,
    Updated,
)
from gossipod.members import Member, Members, State, Versions
from gossipod.options import Option
from gossipod.serf import (
    ClusterKeysFailed,
    KeyAction,
    KeyReport,
    MemberFailed,
    MemberJoined,
    MemberLeft,
    MemberReaped,
    MemberUpdated,
    NameLost,
    Query,
    Reply,
    SerfEvent,
    SerfMember,
    Status,
    UserEvent,
)
from gossipod.sharing import Rendezvous, candidacy, leader_hint
from gossipod.state import Stamp, StateBatch, StateChanged, StateDifference, StateSnapshot

__all__ = [
    "AddressInUse",
    "AlreadyLeft",
    "Cause",
    "ClusterKeysFailed",
    "Code",
    "ConfigError",
    "Conflict",
    "ConnectionFailed",
    "Error",
    "Event",
    "Evidence",
    "Failed",
    "InvalidAddress",
    "Isolated",
    "Joined",
    "KeyAbsent",
    "KeyAction",
    "KeyInUse",
    "KeyReport",
    "Left",
    "Member",
    "MemberFailed",
    "MemberJoined",
    "MemberLeft",
    "MemberReaped",
    "MemberUpdated",
    "Members",
    "Message",
    "MessageBatch",
    "Missed",
    "NameLost",
    "NameTaken",
    "NoSeedAnswered",
    "Node",
    "Option",
    "PeerBusy",
    "PeerRefused",
    "ProtocolError",
    "Query",
    "Reconnected",
    "Recovered",
    "Refuted",
    "Rendezvous",
    "Reply",
    "Serf",
    "SerfEvent",
    "SerfMember",
    "Stamp",
    "State",
    "StateBatch",
    "StateChanged",
    "StateDifference",
    "StateSnapshot",
    "Status",
    "Stopped",
    "Suspected",
    "SystemFailure",
    "TimedOut",
    "TooLarge",
    "UnknownMember",
    "Unresolved",
    "Unsupported",
    "Updated",
    "UserEvent",
    "Versions",
    "candidacy",
    "exit_on_sigterm",
    "leader_hint",
    "sync",
]
__version__ = version()
