"""Replicated state on plain and Serf members, with and without asyncio."""

import asyncio
import copy
import gc
import pickle
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import gossipod
import pytest
from conftest import PATIENCE
from gossipod import Stamp, StateBatch, StateChanged, StateSnapshot, sync
from processes_test import in_child
from support.waiting import wait_until

Options = dict[str, Any]
AsyncNode = gossipod.Node | gossipod.Serf
SyncNode = sync.Node | sync.Serf


@pytest.fixture
def anna(options: Options) -> Iterator[sync.Node]:
    with sync.Node("anna", state=True, **options) as node:
        yield node


def with_state(kind: type, options: Options) -> Options:
    serf = {"leave_propagate_delay": 0.01} if kind in (gossipod.Serf, sync.Serf) else {}
    return {**options, **serf, "state": True}


def snapshot(node: AsyncNode | SyncNode, member: str = "anna") -> StateSnapshot:
    state = node.state(member)
    assert state is not None
    return state


async def change_to(node: AsyncNode, entries: Mapping[bytes, bytes] | None) -> StateChanged:
    """Skips to the event after which anna's map has these entries."""
    async with asyncio.timeout(PATIENCE):
        async for event in node.events():
            match event:
                case StateChanged("anna", _, after) if after == entries:
                    return event
    raise AssertionError("the node was stopped")


@pytest.mark.parametrize("kind", [gossipod.Node, gossipod.Serf])
async def test_changes_reach_other_members(kind: type[AsyncNode], options: Options) -> None:
    options = with_state(kind, options)
    async with kind("anna", **options) as anna:
        first = await anna.update_state(StateBatch().set("a", "1").set("b", ""))
        async with kind("bert", seeds=[anna.address], **options) as bert:
            await bert.sync_state()
            assert bert.states() == {"anna": {b"a": b"1", b"b": b""}, "bert": {}}
            assert snapshot(bert).stamp == first
            appeared = await change_to(bert, {b"a": b"1", b"b": b""})
            assert appeared.before is None
            assert appeared.differences() == [(b"a", None, b"1"), (b"b", None, b"")]

            await anna.update_state(StateBatch().set("a", "2").erase("b").set("c", "3"))
            changed = await change_to(bert, {b"a": b"2", b"c": b"3"})
            assert changed.before == appeared.after
            assert changed.differences() == [
                (b"a", b"1", b"2"), (b"b", b"", None), (b"c", None, b"3")]
            assert changed.differences("b") == [(b"b", b"", None)]

            await anna.set_state("d", "4")
            assert await anna.erase_state("a") == Stamp(first.generation, first.version + 3)
            await change_to(bert, {b"c": b"3", b"d": b"4"})
            await anna.leave()
            gone = await change_to(bert, None)
            assert gone.differences() == [(b"c", b"3", None), (b"d", b"4", None)]
            assert bert.state("anna") is None
            with pytest.raises(gossipod.AlreadyLeft):
                await anna.set_state("e", "5")


@pytest.mark.parametrize("kind", [sync.Node, sync.Serf])
def test_blocking_members(kind: type[SyncNode], options: Options) -> None:
    options = with_state(kind, options)
    with kind("anna", **options) as anna:
        anna.set_state("a", "1", timeout=PATIENCE)
        with kind("bert", seeds=[anna.address], **options) as bert:
            bert.sync_state(timeout=PATIENCE)
            changes = (event for event in bert.events(PATIENCE)
                       if isinstance(event, StateChanged) and event.member == "anna")
            assert next(changes).after == {b"a": b"1"}
            stamp = anna.erase_state("a", timeout=PATIENCE)
            erased = next(changes)
            assert erased.differences() == [(b"a", b"1", None)]
            assert erased.after is not None
            assert (len(erased.after), erased.after.stamp) == (0, stamp)
            assert bert.stats()["state_maps"] == 2


def test_a_batch_applies_in_order_as_one_version(anna: sync.Node) -> None:
    first = anna.set_state("old", "0")
    batch = StateBatch().set("lost", "1").clear().set("b", "2").set("a", "3").erase("b")
    second = anna.update_state(batch)
    assert second == (first.generation, first.version + 1)
    assert snapshot(anna) == {b"a": b"3"}
    assert anna.update_state(batch) == anna.update_state(StateBatch()) == second


def test_a_snapshot_is_a_read_only_mapping(anna: sync.Node) -> None:
    assert anna.state("nobody") is None
    assert snapshot(anna) == {}
    anna.update_state(StateBatch().set("s/2", "b").set("t", "").set("s/1", "a"))
    state = snapshot(anna)
    assert isinstance(state, Mapping)
    assert list(state.items()) == [(b"s/1", b"a"), (b"s/2", b"b"), (b"t", b"")]
    assert len(state) == 3
    assert "s/1" in repr(state)
    with pytest.raises(TypeError):
        state[b"u"] = b""  # type: ignore[index]


def test_lookups(anna: sync.Node) -> None:
    anna.update_state(StateBatch().set("s/2", "b").set("t", "").set("s/1", "a"))
    state = snapshot(anna)
    assert (state["s/1"], state[b"t"], state.get("t", 5)) == (b"a", b"", b"")
    assert (state.get("u"), state.get("u", 5), state.get("u" * 1000)) == (None, 5, None)
    assert "t" in state and b"t" in state
    assert not any(key in state for key in ("u", "", 5))
    with pytest.raises(KeyError, match="u"):
        state["u"]
    assert list(state.prefix("s/").items()) == [(b"s/1", b"a"), (b"s/2", b"b")]
    assert state.prefix("u") == state.prefix("s" * 1000) == {}


def test_keys_and_values_are_arbitrary_bytes(anna: sync.Node, options: Options) -> None:
    entries = {b"\0": b"\0\0", b"a\0b": bytes(range(256)), b"\xff\xfe": b"\x80"}
    buffer = bytearray(b"mutable")
    batch = StateBatch().set("zoë", "🦀").set(buffer, memoryview(buffer)[:2])
    buffer[:] = b"changed"
    for key, value in entries.items():
        batch.set(key, value)
    anna.update_state(batch)
    with sync.Node("bert", seeds=anna.address, state=True, **options) as bert:
        bert.sync_state(PATIENCE)
        assert snapshot(bert) == {**entries, "zoë".encode(): "🦀".encode(), b"mutable": b"mu"}
        assert snapshot(bert).prefix(b"\xff") == {b"\xff\xfe": b"\x80"}


@pytest.mark.parametrize(
    ("entries", "error"),
    [
        ({"k" * 256: ""}, gossipod.TooLarge),
        ({"k": "v" * 65_537}, gossipod.TooLarge),
        (dict.fromkeys("abcd", "v" * 65_536), gossipod.TooLarge),
        (dict.fromkeys(map(str, range(4097)), ""), gossipod.TooLarge),
        ({"": "v"}, gossipod.ConfigError),
    ],
)
def test_an_invalid_batch_is_refused_whole(
    anna: sync.Node, entries: dict[str, str], error: type[gossipod.Error]
) -> None:
    stamp = anna.set_state("k" * 255, "v" * 65_536)
    batch = StateBatch().clear()
    for key, value in entries.items():
        batch.set(key, value)
    with pytest.raises(error):
        anna.update_state(batch)
    assert snapshot(anna) == {b"k" * 255: b"v" * 65_536}
    assert snapshot(anna).stamp == stamp


@pytest.mark.parametrize("wrong", [5, None, [1], {"a": "1"}])
def test_wrong_types(anna: sync.Node, wrong: Any) -> None:
    with pytest.raises(TypeError, match="key: expected bytes or str"):
        anna.erase_state(wrong)
    with pytest.raises(TypeError, match="value: expected bytes or str"):
        anna.set_state("a", wrong)
    with pytest.raises(TypeError, match="batch: expected a StateBatch"):
        anna.update_state(wrong)
    with pytest.raises(TypeError, match="expected str"):
        anna.state(wrong)


def test_snapshots_and_events_outlive_the_node(options: Options) -> None:
    with sync.Node("anna", state=True, **options) as anna:
        anna.set_state("a", "1")
        state, states = snapshot(anna), anna.states()
        event = next(event for event in anna.events(PATIENCE)
                     if isinstance(event, StateChanged) and event.after)
        anna.set_state("a", "2")
    assert (anna.state("anna"), anna.states()) == (None, {})
    with pytest.raises(gossipod.Stopped):
        anna.set_state("a", "3")
    del anna
    gc.collect()
    assert state == states["anna"] == event.after == {b"a": b"1"}
    assert event.differences() == [(b"a", None, b"1")]
    assert copy.copy(state) == state
    assert {event} == {copy.deepcopy(event)}
    with pytest.raises(TypeError, match="dict"):
        pickle.dumps(state)


def test_readers_never_see_part_of_a_batch(anna: sync.Node, options: Options) -> None:
    def write(number: int) -> Stamp:
        return anna.update_state(StateBatch().set("a", str(number)).set("b", str(number)))

    with (
        sync.Node("bert", seeds=anna.address, state=True, **options) as bert,
        ThreadPoolExecutor(4) as pool,
    ):
        writes = pool.map(write, range(200))
        last = snapshot(anna).stamp
        for stamp in writes:
            last = max(last, stamp)
            assert all(each.get("a") == each.get("b") for each in bert.states().values())
        wait_until(lambda: bert.state("anna") == snapshot(anna), "the state", PATIENCE)
        assert snapshot(bert).stamp == last


def test_a_forked_child_keeps_snapshots_but_not_the_node(anna: sync.Node) -> None:
    anna.set_state("a", "1")
    state = snapshot(anna)

    def child() -> None:
        assert state == {b"a": b"1"}
        assert (anna.state("anna"), anna.states()) == (None, {})
        with pytest.raises(gossipod.Stopped):
            anna.set_state("a", "2")

    in_child(child)
    assert snapshot(anna) == {b"a": b"1"}


async def test_state_is_off_by_default(options: Options) -> None:
    async with gossipod.Node("anna", **options) as anna:
        assert (anna.state("anna"), anna.states()) == (None, {})
        with pytest.raises(gossipod.Unsupported):
            await anna.set_state("a", "1")
        with pytest.raises(gossipod.Unsupported):
            await anna.sync_state()


def test_a_map_beyond_state_bytes_reads_as_absent(anna: sync.Node, options: Options) -> None:
    anna.set_state("key", "v" * 100)
    with sync.Node("bert", seeds=anna.address, state=True, state_bytes=100, **options) as bert:
        wait_until(lambda: bert.stats()["state_maps_refused"] > 0, "a refusal", PATIENCE)
        assert bert.state("anna") is None
