"""Converts events from C to Python."""

from typing import Any

from gossipod._library import bytes_at, lib, text, to_member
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
from gossipod.state import StateChanged, StateSnapshot


def to_event(event: Any) -> Event:
    """Converts a gossipod_event."""
    if event.kind == lib.GOSSIPOD_EVENT_MESSAGE:
        return Message(_from(event), bytes_at(event.data), bool(event.reliable),
                       text(bytes_at(event.sender_name)))
    if event.kind == lib.GOSSIPOD_EVENT_MISSED:
        return Missed(_from(event), event.missed)
    if event.kind == lib.GOSSIPOD_EVENT_STATE_CHANGED:
        return to_state_changed(event.state)
    member = to_member(event.member)
    by = text(bytes_at(event.by))
    cause = Cause(event.cause)
    match event.kind:
        case lib.GOSSIPOD_EVENT_JOIN:
            return Joined(member)
        case lib.GOSSIPOD_EVENT_LEAVE:
            return Left(member, by, cause)
        case lib.GOSSIPOD_EVENT_DEAD:
            accuser = text(bytes_at(event.accuser))
            evidence = Evidence(event.evidence)
            return Failed(member, by, accuser, cause, event.confirmations, evidence)
        case lib.GOSSIPOD_EVENT_SUSPECT:
            return Suspected(member, by, cause)
        case lib.GOSSIPOD_EVENT_ALIVE:
            return Recovered(member)
        case lib.GOSSIPOD_EVENT_UPDATE:
            return Updated(member)
        case lib.GOSSIPOD_EVENT_REFUTED:
            return Refuted(member.incarnation, by, cause)
        case lib.GOSSIPOD_EVENT_CONFLICT:
            return Conflict(member, _from(event))
        case lib.GOSSIPOD_EVENT_ISOLATED:
            return Isolated(member)
        case lib.GOSSIPOD_EVENT_RECONNECTED:
            return Reconnected(member)
    raise NotImplementedError(f"unknown event kind {event.kind}")


def to_state_changed(change: Any) -> StateChanged:
    """Converts a gossipod_state_change."""
    before = StateSnapshot._copy_of(change.before) if change.before else None
    after = StateSnapshot._copy_of(change.after) if change.after else None
    return StateChanged(text(bytes_at(change.member)), before, after)


def _from(event: Any) -> str:
    return text(bytes_at(getattr(event, "from")))  # `from` is a Python keyword
