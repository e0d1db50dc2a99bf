"""Converts the values of the Serf layer between C and Python."""

from collections.abc import Callable, Mapping
from typing import Any

from gossipod import serf
from gossipod._event_values import to_state_changed
from gossipod._library import bytes_at, encoded, ffi, lib, text
from gossipod.events import Missed
from gossipod.members import Versions

MEMBER_EVENTS: dict[int, Callable[[serf.SerfMember], serf.SerfEvent]] = {
    lib.GOSSIPOD_SERF_EVENT_MEMBER_JOIN: serf.MemberJoined,
    lib.GOSSIPOD_SERF_EVENT_MEMBER_LEAVE: serf.MemberLeft,
    lib.GOSSIPOD_SERF_EVENT_MEMBER_FAILED: serf.MemberFailed,
    lib.GOSSIPOD_SERF_EVENT_MEMBER_UPDATE: serf.MemberUpdated,
    lib.GOSSIPOD_SERF_EVENT_MEMBER_REAP: serf.MemberReaped,
}


class Arguments:
    """Builds C arguments, and owns their memory. It must outlive the call that receives them."""

    def __init__(self) -> None:
        self._kept: list[Any] = []

    def array(self, kind: str, items: Any) -> Any:
        self._kept.append(ffi.new(f"{kind}[]", items))
        return self._kept[-1]

    def data(self, value: bytes) -> tuple[Any, int]:
        """The initializer of a gossipod_bytes."""
        return self.array("char", value), len(value)

    def tags(self, tags: Mapping[str, str]) -> Any:
        pairs = [(self.data(key), self.data(value)) for key, value in encoded_tags(tags)]
        return self.array("gossipod_tag", pairs)


def encoded_tags(tags: Mapping[str, str]) -> list[tuple[bytes, bytes]]:
    if not isinstance(tags, Mapping):
        raise TypeError(f"tags: expected a dict, not {tags!r}")
    for key, value in tags.items():
        if not isinstance(key, str) or not isinstance(value, str):
            raise TypeError(f"tags: expected a str for each key and value, not {key!r}: {value!r}")
    return [(encoded(key), encoded(value)) for key, value in tags.items()]


def to_member(member: Any) -> serf.SerfMember:
    return serf.SerfMember(
        name=_text(member.name),
        address=_text(member.address),
        tags=_pairs(member.tags, member.tag_count),
        status=serf.Status(member.status),
        protocol=Versions(*member.protocol),
        delegate=Versions(*member.delegate),
    )


def to_events(event: Any) -> list[serf.SerfEvent]:
    """Converts a gossipod_serf_event. Coalesced members get one event each."""
    if kind := MEMBER_EVENTS.get(event.kind):
        return [kind(to_member(member)) for member in _items(event.members, event.member_count)]
    name, payload = _text(event.name), bytes_at(event.payload)
    match event.kind:
        case lib.GOSSIPOD_SERF_EVENT_USER:
            return [serf.UserEvent(name, payload, event.ltime, bool(event.coalesce))]
        case lib.GOSSIPOD_SERF_EVENT_QUERY:
            timeout = event.timeout / 1e9
            return [serf.Query(name, payload, _sender(event), timeout, event.ltime, event.query)]
        case lib.GOSSIPOD_SERF_EVENT_NAME_LOST:
            return [serf.NameLost()]
        case lib.GOSSIPOD_SERF_EVENT_MISSED:
            return [Missed(_sender(event), event.missed)]
        case lib.GOSSIPOD_SERF_EVENT_STATE_CHANGED:
            return [to_state_changed(event.state)]
    raise NotImplementedError(f"unknown event kind {event.kind}")


def to_reply(reply: Any) -> serf.Reply | None:
    return serf.Reply(_sender(reply), bytes_at(reply.payload), bool(reply.ack)) if reply else None


def to_report(report: Any) -> serf.KeyReport | None:
    if not report:
        return None
    usage = {_text(each.key): each for each in _items(report.keys, report.key_count)}
    return serf.KeyReport(
        nodes=report.nodes,
        responses=report.responses,
        errors=report.errors,
        messages=_pairs(report.messages, report.message_count),
        silent=_texts(report.silent, report.silent_count),
        keys={key: each.members for key, each in usage.items()},
        primary_keys={key: each.primary for key, each in usage.items() if each.primary},
        holders={key: _texts(each.holders, each.holder_count) for key, each in usage.items()},
    )


def _items(array: Any, count: int) -> list[Any]:
    return [array[index] for index in range(count)]  # an empty array may be NULL


def _text(value: Any) -> str:
    return text(bytes_at(value))


def _texts(array: Any, count: int) -> list[str]:
    return [_text(each) for each in _items(array, count)]


def _pairs(array: Any, count: int) -> dict[str, str]:
    return {_text(each.key): _text(each.value) for each in _items(array, count)}


def _sender(value: Any) -> str:
    return _text(getattr(value, "from"))  # `from` is a Python keyword
