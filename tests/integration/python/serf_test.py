"""The Serf member, with and without asyncio."""

import asyncio
import base64
import json
import pickle
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import gossipod
import pytest
from conftest import PATIENCE, await_event, until
from gossipod import (
    MemberFailed,
    MemberJoined,
    MemberLeft,
    MemberReaped,
    MemberUpdated,
    Message,
    Query,
    Reply,
    Serf,
    Status,
    UserEvent,
    sync,
)
from gossipod.options import Options as NodeOptions
from gossipod.options import SerfOptions, kinds
from support.steady_ports import reserved
from support.waiting import wait_until

Options = dict[str, Any]
Pair = tuple[Serf, Serf]
OLD, NEW = b"0" * 16, b"1" * 32


@pytest.fixture
def fleet(options: Options) -> Options:
    return {**options, "leave_propagate_delay": 0.01, "keys": [OLD], "probing_interval": 0.5}


@pytest.fixture
async def pair(fleet: Options) -> AsyncIterator[Pair]:
    async with (
        Serf("anna", tags={"role": "web"}, **fleet) as anna,
        Serf("bert", tags={"role": "db"}, seeds=[anna.address], **fleet) as bert,
    ):
        await until(lambda: len(anna.members()) == 2)
        yield anna, bert


def next_of[T](node: sync.Serf, kind: type[T]) -> T:
    return next(event for event in node.events(PATIENCE) if isinstance(event, kind))


def b64(key: bytes) -> str:
    return base64.b64encode(key).decode()


async def test_members_and_tags(pair: Pair) -> None:
    anna, bert = pair
    assert (await await_event(anna, MemberJoined)).member.name == "anna"
    joined = (await await_event(anna, MemberJoined)).member
    assert (joined.address, joined.tags, joined.status) == (bert.address, {"role": "db"},
                                                            Status.ALIVE)
    assert set(anna.members().values()) > {joined}

    tags = {"zoë": "a\0b", "empty": "", "candidate": str(gossipod.candidacy(bert.members()))}
    await bert.set_tags(tags)
    assert (await await_event(anna, MemberUpdated)).member.tags == tags
    assert gossipod.leader_hint(anna.members()) == anna.members()["bert"]
    with pytest.raises(gossipod.TooLarge):
        await bert.set_tags({"long": "x" * 600})
    assert bert.members()["bert"].tags == tags

    await bert.leave()
    assert (await await_event(anna, MemberLeft)).member.name == "bert"
    assert list(anna.members()) == ["anna"]
    assert anna.members(everyone=True)["bert"].status is Status.LEFT


async def test_a_sender_can_wait_for_capacity(fleet: Options) -> None:
    async with Serf("anna", **{**fleet, "broadcast_bandwidth": 4096}) as anna, \
            Serf("bert", **fleet) as bert:
        await bert.join(anna.address)
        await until(lambda: "bert" in anna.members())
        sent = 0
        with pytest.raises(gossipod.PeerBusy, match="broadcast_bandwidth"):
            for sent in range(10_000):  # noqa: B007
                await anna.send_event("fill", bytes(400))
        await anna.send_event_within("last", b"", 60)
        await anna.broadcast_within(b"x", 60)
        due: dict[type, int] = {UserEvent: sent + 1, Message: 1}
        while any(due.values()):
            if (kind := type(await await_event(bert, object))) in due:
                due[kind] -= 1
                assert due[kind] >= 0


async def test_a_full_event_queue_reports_what_it_dropped(fleet: Options) -> None:
    async with Serf("anna", **{**fleet, "event_queue_bytes": 4096}) as anna:
        for _ in range(100):
            await anna.send_event("fill", bytes(400))
        delivered = 0
        while not isinstance(event := await await_event(anna, object), gossipod.Missed):
            delivered += isinstance(event, UserEvent)
        assert event == gossipod.Missed("", 100 - delivered)


async def test_each_event_arrives_once(pair: Pair, fleet: Options) -> None:
    anna, _ = pair
    sent = [bytes([number, 0, 255]) for number in range(20)]
    for payload in sent:
        await anna.send_event("deploy", payload)
    async with Serf("carl", **fleet) as carl:
        await carl.join(anna.address, replay=True)
        for node in (*pair, carl):
            assert sorted([(await await_event(node, UserEvent)).payload for _ in sent]) == sent
        await until(lambda: "carl" in anna.members())
        await anna.send_event("last", coalesce=True)
        for node in (*pair, carl):
            last = await await_event(node, UserEvent)
            assert last == UserEvent("last", b"", last.ltime, coalesce=True)
    with pytest.raises(gossipod.TooLarge):
        await anna.send_event("deploy", b"x" * 600)


async def test_queries(pair: Pair) -> None:
    anna, bert = pair
    replies = await anna.query("load", b"?", tags={"role": "^d"}, acks=True, timeout=PATIENCE)
    assert await anext(replies) == Reply("bert", b"", ack=True)
    query = await await_event(bert, Query)
    assert (query.name, query.payload, query.sender) == ("load", b"?", "anna")
    assert 0 < query.timeout <= PATIENCE
    await bert.respond(query, b"x" * 5000)
    assert await anext(replies) == Reply("bert", b"x" * 5000)
    with pytest.raises(gossipod.TimedOut):
        await bert.respond(query, b"again")

    await anna.query("own", nodes="anna")
    assert (await await_event(anna, Query)).name == "own"  # the filter skipped "load"
    assert [reply async for reply in await anna.query("none", nodes=["x"], timeout=0.05)] == []
    anna.stop()
    assert [reply async for reply in replies] == []


async def test_no_reply_is_lost_by_a_cancellation(pair: Pair) -> None:
    anna, bert = pair
    replies = await anna.query("load", nodes=["bert"], timeout=2 * PATIENCE)
    query = await await_event(bert, Query)
    with pytest.raises(TimeoutError):
        await asyncio.wait_for(anext(replies), 0.01)
    waiting = asyncio.ensure_future(anext(replies))
    await asyncio.sleep(0)
    # Without the reader, the reply stays in the library's queue of results.
    descriptor = gossipod._library.lib.gossipod_done_descriptor(anna._node)
    asyncio.get_running_loop().remove_reader(descriptor)
    await bert.respond(query, b"0.4")
    await bert.send_event("after")
    await await_event(anna, UserEvent)
    waiting.cancel()
    await asyncio.wait([waiting])
    assert await asyncio.wait_for(anext(replies), PATIENCE) == Reply("bert", b"0.4")


async def test_messages_and_round_trips(pair: Pair) -> None:
    anna, bert = pair
    bert.send("anna", b"one")
    assert await await_event(anna, Message) == Message(bert.address, b"one")
    await bert.send_reliable("anna", b"two")
    assert (await await_event(anna, Message)).data == b"two"
    with pytest.raises(gossipod.Error):
        bert.send("anna", b"\x03 is reserved")
    assert await bert.ping("anna") > 0

    def estimated() -> bool:
        try:
            return anna.rtt("bert") > 0 and anna.rtt("anna", "bert") > 0
        except gossipod.UnknownMember:
            return False

    await until(estimated)
    with pytest.raises(gossipod.UnknownMember):
        anna.rtt("nobody")


async def test_force_leave(pair: Pair) -> None:
    anna, bert = pair
    bert.stop()
    assert (await await_event(anna, MemberFailed)).member.status is Status.FAILED
    await anna.force_leave("bert", prune=True)
    assert (await await_event(anna, MemberReaped)).member.name == "bert"
    assert list(anna.members(everyone=True)) == ["anna"]


async def test_key_rotation(pair: Pair) -> None:
    anna, bert = pair
    assert (await anna.cluster_keys("install", NEW)).responses == 2
    report = await bert.cluster_keys()
    assert (report.keys, report.primary_keys) == ({b64(OLD): 2, b64(NEW): 2}, {b64(OLD): 2})
    assert sorted(report.holders[b64(NEW)]) == ["anna", "bert"]
    await anna.cluster_keys("use", b64(NEW))
    await anna.cluster_keys("remove", OLD)
    assert anna.keys() == bert.keys() == [NEW]

    with pytest.raises(gossipod.ClusterKeysFailed) as raised:
        await anna.cluster_keys("remove", NEW)
    report = raised.value.report
    assert (report.nodes, report.errors, sorted(report.messages)) == (2, 2, ["anna", "bert"])
    assert pickle.loads(pickle.dumps(raised.value)).report == report


async def test_coalesced_members_get_one_event_each(fleet: Options) -> None:
    async with (
        Serf("anna", member_coalesce_period=1, member_quiescent_period="0.5s", **fleet) as anna,
        Serf("bert", seeds=[anna.address], **fleet),
    ):
        names = {(await await_event(anna, MemberJoined)).member.name for _ in range(2)}
        assert names == {"anna", "bert"}


async def test_sys_exit_is_a_graceful_leave(pair: Pair) -> None:
    anna, bert = pair
    await bert.__aexit__(SystemExit, SystemExit(0), None)
    assert (await await_event(anna, MemberLeft)).member.name == "bert"


def test_without_asyncio(fleet: Options) -> None:
    with sync.Serf("anna", **fleet) as anna:
        with sync.Serf("bert", seeds=[anna.address], **fleet) as bert:
            bert.set_tags({"role": "db"}, PATIENCE)
            assert next_of(anna, MemberUpdated).member.tags == {"role": "db"}
            bert.send_event("deploy", b"v42", PATIENCE)
            assert next_of(anna, UserEvent).payload == b"v42"
            bert.send_reliable("anna", b"hello")
            assert next_of(anna, Message).data == b"hello"
            replies = anna.query("load", tags={"role": "db"}, timeout=PATIENCE)
            bert.respond(next_of(bert, Query), b"0.4")
            assert next(replies) == Reply("bert", b"0.4")
            assert list(anna.query("none", timeout=0.05)) == []
            assert anna.cluster_keys().keys == {b64(OLD): 2}
        assert next_of(anna, MemberLeft).member.name == "bert"
        anna.force_leave("bert", prune=True)
        assert next_of(anna, MemberReaped).member.name == "bert"
    assert list(replies) == []
    assert [type(event) for event in anna.events()] == [MemberLeft]  # its own


def test_a_restart_keeps_keys_and_members(fleet: Options, tmp_path: Path) -> None:
    stored = {**fleet, "snapshot_path": tmp_path / "snapshot", "keyring_path": tmp_path / "keys",
              "port": int(reserved().rpartition(":")[2])}
    with sync.Serf("anna", **fleet) as anna:
        with sync.Serf("bert", seeds=[anna.address], **stored) as bert:
            bert.cluster_keys("install", NEW)
            bert.cluster_keys("use", NEW)
            bert.cluster_keys("remove", OLD)
            bert.leave(restart=True)
        assert json.loads((tmp_path / "keys").read_text()) == [b64(NEW)]
        with sync.Serf("bert", **stored) as bert:  # no seeds, and the old key
            wait_until(lambda: len(anna.members()) == len(bert.members()) == 2, "the join",
                       PATIENCE)


@pytest.mark.parametrize("content", ["", "[]", "{}", "[1]", '["short"]'])
def test_a_bad_keyring_file(tmp_path: Path, content: str) -> None:
    (tmp_path / "keys").write_text(content)
    with pytest.raises(gossipod.ConfigError, match="keyring_path: cannot read .*keys"):
        Serf("anna", keyring_path=tmp_path / "keys")


@pytest.mark.parametrize(
    ("wrong", "says"),
    [
        ({"tags": {"port": 8080}}, "tags: expected a str"),
        ({"tags": "role=web"}, "tags: expected a dict"),
        ({"metadata": b"x"}, "use tags"),
        ({"coordinates": 1}, "coordinates: expected True or False"),
    ],
)
def test_wrong_types(wrong: Options, says: str) -> None:
    with pytest.raises(TypeError, match=says):
        Serf("anna", **wrong)


def test_wrong_arguments(fleet: Options) -> None:
    wrong: list[Options] = [{"relay_factor": 256}, {"timeout": 0}, {"timeout": float("nan")},
                            {"tags": {"role": "web("}}]
    with sync.Serf("anna", **fleet) as anna:
        for each in wrong:
            with pytest.raises(gossipod.ConfigError, match=next(iter(each))):
                anna.query("load", **each)
        with pytest.raises(TypeError, match="needs a key"):
            anna.cluster_keys("install")
        with pytest.raises(gossipod.ConfigError, match="must be one of"):
            anna.cluster_keys("add", NEW)  # type: ignore[arg-type]


def test_python_has_every_serf_option() -> None:
    added = set(SerfOptions.__annotations__) - set(NodeOptions.__annotations__)
    assert added == set(kinds(serf=True))


async def test_a_lost_name_ends_the_events(pair: Pair, fleet: Options) -> None:
    anna, _ = pair
    async with Serf("carl", seeds=[anna.address], **fleet), Serf("bert", **fleet) as second:
        await anna.join(second.address)
        async with asyncio.timeout(PATIENCE):
            events = [event async for event in second.events()]
        assert events[-1] == gossipod.NameLost()
        assert not second.running
