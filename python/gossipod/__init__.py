"""gossipod: cluster membership and failure detection for any process.

    async with gossipod.Node("anna", bind="10.0.0.1:7946", seeds=["10.0.0.2"]) as node:
        async for event in node.events():
            match event:
                case gossipod.Joined(member): print(member.name, "is here")
                case gossipod.Failed(member): print(member.name, "is gone")

`gossipod.sync.Node` offers the same API without asyncio.
"""

from gossipod import sync
from gossipod._library import version
from gossipod._node import Node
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
    Reconnected,
    Recovered,
    Refuted,
    Suspected,
    Updated,
)
from gossipod.members import Member, Members, State, Versions
from gossipod.options import Option

__all__ = [
    "AddressInUse",
    "AlreadyLeft",
    "Cause",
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
    "KeyInUse",
    "Left",
    "Member",
    "Members",
    "Message",
    "NameTaken",
    "NoSeedAnswered",
    "Node",
    "Option",
    "PeerBusy",
    "PeerRefused",
    "ProtocolError",
    "Reconnected",
    "Recovered",
    "Refuted",
    "State",
    "Stopped",
    "Suspected",
    "SystemFailure",
    "TimedOut",
    "TooLarge",
    "UnknownMember",
    "Unresolved",
    "Unsupported",
    "Updated",
    "Versions",
    "sync",
]
__version__ = version()
