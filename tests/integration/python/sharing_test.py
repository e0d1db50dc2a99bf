"""Rendezvous hashing and the leader hint. The expected values are those of the C++ tests."""

from collections.abc import Callable, Iterable
from dataclasses import replace

import gossipod
import pytest
from gossipod import Member, Rendezvous, SerfMember, State, Status, Versions, leader_hint

AnyMember = Member | SerfMember
Make = Callable[..., AnyMember]
VERSIONS = Versions(2, 5, 5)


def plain(name: str, candidate: object = None) -> Member:
    metadata = b"" if candidate is None else f"web candidate={candidate}".encode()
    return Member(name, "10.0.0.1:1", metadata, State.ALIVE, 1, VERSIONS, VERSIONS)


def serf(name: str, candidate: object = None) -> SerfMember:
    tags = {} if candidate is None else {"candidate": str(candidate), "role": "web"}
    return SerfMember(name, "10.0.0.1:1", tags, Status.ALIVE, VERSIONS, VERSIONS)


def initials(members: Iterable[AnyMember]) -> str:
    return "".join(member.name[0] for member in members)


def test_scores() -> None:
    assert Rendezvous.score("anna", "customer 17") == 0xB69D86FF26BC2871
    assert Rendezvous.score("bert", b"customer 17") == 0x394E43A57DDAD5B5
    assert Rendezvous.score("anna", "customer 17", 1) == 0xEE35A0232D3353E9
    assert Rendezvous.score("", "") == 0xEA1C9CE2E12225EB
    assert Rendezvous.score("zoë", "ÿ") == 0x7057315ED8F9F732


@pytest.mark.parametrize("make", [plain, serf])
def test_assignments(make: Make) -> None:
    members = {name: make(name) for name in ("dora", "bert", "carl", "anna")}
    four = Rendezvous(members)
    assert four.owner("customer 17") is members["anna"]
    assert initials(four.owners("customer 17", 2**70)) == "adcb"
    assert initials(four.partitions(32)) == "dccabcccbcadcdddcadadabbccdaadbd"
    assert initials(four.partitions(32, slack=0)) == "dccabcccbcadcdddcadadabbdbbaaabb"

    weights = {"anna": 3, "carl": 0}
    weighted = Rendezvous(members.values(), lambda member: weights.get(member.name, 1))
    assert initials(weighted.owners("customer 17", 4)) == "adb"
    assert initials(weighted.partitions(32)) == "daaabababaaaaadaaadadabadadaadbd"


def test_only_live_members_take_part() -> None:
    gone: list[AnyMember] = [replace(plain(each.name, 1), state=each)
                             for each in (State.DEAD, State.LEFT)]
    gone += [replace(serf(each.name, 1), status=each) for each in set(Status) - {Status.ALIVE}]
    nobody = Rendezvous(gone)
    assert (nobody.owner("key"), nobody.owners("key", 2), nobody.partitions(2)) == (None, [], [])
    assert leader_hint(gone) is None
    suspect = replace(plain("anna", 2), state=State.SUSPECT)
    assert Rendezvous([*gone, suspect]).owner("key") is leader_hint([*gone, suspect]) is suspect


def test_bad_arguments() -> None:
    members = [plain("anna")]
    with pytest.raises(gossipod.ConfigError, match="weight"):
        Rendezvous(members, lambda _: -1)
    with pytest.raises(ZeroDivisionError):
        Rendezvous(members, lambda _: 1 // 0)
    with pytest.raises(gossipod.ConfigError, match="count"):
        Rendezvous(members).partitions(-1)


@pytest.mark.parametrize("make", [plain, serf])
def test_the_oldest_candidate_leads(make: Make) -> None:
    members = [make("anna"), make("dora", 7), make("carl", 7), make("bert", 2**62), make("e", "1x")]
    assert leader_hint(members) is members[2]
    assert leader_hint(members[:1]) is None
    assert gossipod.candidacy(members) == 2**62 + 1
