"""Tests of the asyncio node."""

import asyncio
import gc
import socket
from typing import Any

import gossipod
import pytest
from conftest import PATIENCE, await_event, next_event, until
from gossipod import Failed, Joined, Left, Message, Updated

Options = dict[str, Any]


async def test_join_and_leave(options: Options) -> None:
    async with gossipod.Node("anna", **options) as anna:
        assert (await await_event(anna, Joined)).member.name == "anna"
        async with gossipod.Node("bert", seeds=[anna.address], metadata=b"b", **options) as bert:
            joined = await await_event(anna, Joined)
            assert joined.member.name == "bert"
            assert joined.member.address == bert.address
            assert joined.member.metadata == b"b"
            assert joined.member.state is gossipod.State.ALIVE
            assert sorted(bert.members()) == ["anna", "bert"]
        match await await_event(anna, Left):
            case Left(member, by, cause):
                assert (member.name, by, cause) == ("bert", "bert", gossipod.Cause.GOODBYE)
        assert list(anna.members()) == ["anna"]
        assert anna.members(everyone=True)["bert"].state is gossipod.State.LEFT


async def test_messages(options: Options) -> None:
    async with (
        gossipod.Node("anna", **options) as anna,
        gossipod.Node("bert", seeds=[anna.address], **options) as bert,
    ):
        bert.send("anna", b"one")
        assert await await_event(anna, Message) == Message(bert.address, b"one")
        bert.send_to(anna.address, memoryview(b"\0two"))
        assert (await await_event(anna, Message)).data == b"\0two"
        await bert.send_reliable("anna", b"x" * 100_000)
        message = await await_event(anna, Message)
        assert message.reliable and message.data == b"x" * 100_000
        bert.broadcast(b"all")
        assert (await await_event(anna, Message)).data == b"all"
        assert 0 < await bert.ping("anna") < PATIENCE
        assert bert.stats()["packets_sent"] > 0


async def test_metadata_reaches_others(options: Options) -> None:
    async with (
        gossipod.Node("anna", **options) as anna,
        gossipod.Node("bert", seeds=[anna.address], **options) as bert,
    ):
        before = anna.members()
        assert anna.members() is before  # as long as nothing changes
        await bert.set_metadata(b"new")
        assert (await await_event(anna, Updated)).member.metadata == b"new"
        assert anna.members()["bert"].metadata == b"new"
        assert before["bert"].metadata == b""
        assert anna.members().epoch > before.epoch


async def test_key_rotation(options: Options) -> None:
    old, new = b"0" * 16, b"1" * 32
    async with gossipod.Node("anna", keys=[old], **options) as anna:
        anna.add_key(new.hex())
        anna.use_key(new)
        with pytest.raises(gossipod.KeyInUse):
            anna.remove_key(new)
        anna.remove_key(old)
        with pytest.raises(gossipod.KeyAbsent):
            anna.remove_key(old)
        assert anna.keys() == [new]
        with pytest.raises(gossipod.NoSeedAnswered):
            await gossipod.Node("bert", keys=[old], seeds=[anna.address], **options).__aenter__()


async def test_an_exception_is_a_crash(fast: Options) -> None:
    async with gossipod.Node("anna", **fast) as anna:
        with pytest.raises(ZeroDivisionError):
            async with gossipod.Node("bert", seeds=[anna.address], **fast) as bert:
                raise ZeroDivisionError
        assert not bert.running
        assert (await await_event(anna, Failed)).member.name == "bert"


async def test_cancellation_leaves_gracefully(options: Options) -> None:
    is_in = asyncio.Event()

    async def member(seed: str) -> None:
        async with gossipod.Node("bert", seeds=[seed], **options) as bert:
            is_in.set()
            async for _ in bert.events():
                pass

    async with gossipod.Node("anna", **options) as anna:
        task = asyncio.create_task(member(anna.address))
        await is_in.wait()
        task.cancel()
        with pytest.raises(asyncio.CancelledError):
            await task
        assert (await await_event(anna, Left)).member.name == "bert"


async def test_a_cancelled_call_leaks_nothing(options: Options) -> None:
    """Uses a seed that accepts connections and never responds."""
    with socket.create_server(("127.0.0.1", 0)) as mute:
        seed = f"127.0.0.1:{mute.getsockname()[1]}"
        async with gossipod.Node("anna", **options) as anna:
            for _ in range(3):
                with pytest.raises(TimeoutError):
                    async with asyncio.timeout(0.05):
                        await anna.join([seed])
            task = asyncio.create_task(anna.join([seed]))
            await asyncio.sleep(0)
            assert await anna.ping("anna") >= 0  # concurrently
            task.cancel()
            with pytest.raises(asyncio.CancelledError):
                await task
            assert not anna._waiting
            # With no waiters, the descriptor must be unregistered from the loop.
            assert not asyncio.get_running_loop().remove_reader(
                gossipod._library.lib.gossipod_done_descriptor(anna._node))


async def test_no_event_is_lost_by_a_timeout(options: Options) -> None:
    async with (
        gossipod.Node("anna", **options) as anna,
        gossipod.Node("bert", seeds=[anna.address], **options) as bert,
    ):
        await until(lambda: len(anna.members()) == 2)
        sent = [str(number).encode() for number in range(200)]

        async def send() -> None:
            for data in sent:
                await bert.send_reliable("anna", data)

        sending = asyncio.create_task(send())
        heard: list[bytes] = []
        async with asyncio.timeout(PATIENCE):
            while len(heard) < len(sent):
                try:
                    async with asyncio.timeout(0.001):
                        event = await anext(anna.events())
                except TimeoutError:
                    continue
                if isinstance(event, Message):
                    heard.append(event.data)
        await sending
        assert sorted(heard) == sorted(sent)


async def test_ten_thousand_messages(options: Options) -> None:
    async with (
        gossipod.Node("anna", **options) as anna,
        gossipod.Node("bert", seeds=[anna.address], **options) as bert,
    ):
        await until(lambda: len(anna.members()) == 2)
        heard = set()

        async def hear() -> None:
            async for event in anna.events():
                if isinstance(event, Message):
                    heard.add(int(event.data))
                    if len(heard) == 10_000:
                        break

        async def send(first: int) -> None:
            for number in range(first, 10_000, 50):
                await bert.send_reliable("anna", str(number).encode())

        async with asyncio.timeout(2 * PATIENCE), asyncio.TaskGroup() as tasks:
            tasks.create_task(hear())
            for first in range(50):
                tasks.create_task(send(first))
        assert heard == set(range(10_000))


async def test_stop_ends_the_events(options: Options) -> None:
    async with gossipod.Node("anna", **options) as anna:
        async def names() -> list[str]:
            return [event.member.name async for event in anna.events() if isinstance(event, Joined)]

        waiting = asyncio.create_task(names())
        await until(lambda: anna._event_waiter is not None)
        with pytest.raises(RuntimeError, match="another task"):
            await anext(anna.events())
        await asyncio.to_thread(anna.stop)  # from any thread
        assert await waiting == ["anna"]
        anna.stop()
        assert not anna.running
        with pytest.raises(gossipod.Stopped):
            await anna.ping("anna")
        with pytest.raises(gossipod.Stopped):
            anna.broadcast(b"x")


async def test_a_node_cannot_be_restarted(options: Options) -> None:
    node = gossipod.Node("anna", **options)
    with pytest.raises(gossipod.Stopped, match="not started"):
        node.members()
    node.stop()
    async with node:
        pass
    with pytest.raises(RuntimeError, match="create a new node"):
        node.start()


def test_it_outlives_its_event_loop(options: Options) -> None:
    anna = gossipod.Node("anna", **options)
    anna.start()
    loop = asyncio.new_event_loop()
    loop.run_until_complete(next_event(anna))
    forgotten: list[Any] = [loop.create_task(next_event(anna))]
    loop.run_until_complete(asyncio.sleep(0.01))
    assert anna._event_waiter is not None
    forgotten[0]._log_destroy_pending = False  # the task is abandoned on purpose
    loop.close()

    async def again() -> float:
        joined = asyncio.create_task(await_event(anna, Joined))
        await until(lambda: anna._event_waiter is not None)
        forgotten.clear()
        gc.collect()
        async with gossipod.Node("bert", seeds=[anna.address], **options):
            assert (await joined).member.name == "bert"
            return await anna.ping("bert")

    assert asyncio.run(again()) > 0
    anna.stop()
    anna.stop()


async def test_one_event_loop_at_a_time(options: Options) -> None:
    async with gossipod.Node("anna", **options) as anna:
        await await_event(anna, Joined)
        waiting = asyncio.create_task(next_event(anna))
        await until(lambda: anna._event_waiter is not None)
        with pytest.raises(RuntimeError, match="another event loop"):
            await asyncio.to_thread(asyncio.run, anna.ping("anna"))
        waiting.cancel()
        await asyncio.wait([waiting])
