"""The names that programs catch, match and import."""

import gossipod
import pytest

ERRORS = {
    ValueError: "ConfigError InvalidAddress TooLarge KeyInUse",
    OSError: "AddressInUse SystemFailure",
    ConnectionError: "NoSeedAnswered ConnectionFailed ProtocolError PeerRefused Unresolved "
                     "PeerBusy",
    TimeoutError: "TimedOut",
    LookupError: "UnknownMember KeyAbsent",
    gossipod.Error: "Stopped Unsupported NameTaken AlreadyLeft ClusterKeysFailed",
}
# The attributes in the order of a `case` pattern. Releases may add more at the end.
EVENTS = {
    "Joined": "member", "Left": "member by cause", "Suspected": "member by cause",
    "Failed": "member by accuser cause confirmations evidence", "Recovered": "member",
    "Updated": "member", "Refuted": "incarnation by cause", "Conflict": "member other",
    "Message": "sender data reliable", "Isolated": "member", "Reconnected": "member",
    "Missed": "sender count", "StateChanged": "member before after",
}
SERF_EVENTS = {
    "MemberJoined": "member", "MemberLeft": "member", "MemberFailed": "member",
    "MemberUpdated": "member", "MemberReaped": "member", "UserEvent": "name payload ltime coalesce",
    "Query": "name payload sender timeout ltime id", "NameLost": "",
}
VALUES = {
    "Member": "name address metadata state incarnation protocol delegate",
    "SerfMember": "name address tags status protocol delegate", "Versions": "least most current",
    "KeyReport": "nodes responses errors messages silent keys primary_keys holders",
    "Reply": "sender payload ack", "Stamp": "generation version",
    "StateDifference": "key before after",
}


@pytest.mark.parametrize("base", ERRORS)
def test_errors_derive_from_the_fitting_builtin(base: type[Exception]) -> None:
    for name in ERRORS[base].split():
        assert {base, gossipod.Error} <= set(getattr(gossipod, name).__mro__), name
        assert name in gossipod.__all__


@pytest.mark.parametrize(("name", "fields"), (EVENTS | SERF_EVENTS | VALUES).items())
def test_patterns_match_by_position(name: str, fields: str) -> None:
    kind, first = getattr(gossipod, name), tuple(fields.split())
    assert name in gossipod.__all__
    assert kind.__match_args__[:len(first)] == first
    assert issubclass(kind, gossipod.Event) == (name in EVENTS)
    assert issubclass(kind, gossipod.SerfEvent) or name not in SERF_EVENTS


def test_enumerators() -> None:
    for enum, names in ((gossipod.Evidence, "NONE SILENCE REFUSED BOND_ENDED"),
                        (gossipod.Status, "NONE ALIVE LEAVING LEFT FAILED")):
        assert [enum(number).name for number in range(len(names.split()))] == names.split()
