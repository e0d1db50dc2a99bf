"""Sending and receiving in batches, with and without asyncio."""

import asyncio
import itertools
import json
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any

import gossipod
import pytest
from conftest import PATIENCE, until
from gossipod import Joined, Message, MessageBatch, Missed, UserEvent, sync
from signals_test import signal_at
from support.code_blocks import code_block
from support.paths import ROOT
from support.waiting import wait_until

Options = dict[str, Any]
Blocking = sync.Node | sync.Serf
SLOW: Options = {"broadcast_bandwidth": 4096}
FAST: Options = {"broadcast_bandwidth": 1 << 30}
END = b"end"


def numbered(count: int) -> list[bytes]:
    """Distinct messages of different sizes."""
    return [b"message %d " % number + bytes(number % 90) for number in range(count)]


@contextmanager
def pair(options: Options, kind: Any = sync.Node, **sender: Any) -> Iterator[tuple[Any, Any]]:
    """A sender and a receiver."""
    quick = {"leave_propagate_delay": 0} if kind is sync.Serf else {}
    with kind("bert", **options, **quick) as bert, \
            kind("anna", seeds=[bert.address], **options, **quick, **sender) as anna:
        yield anna, bert


def receive(node: Blocking, count: int, kind: Any = Message) -> list[Any]:
    found: list[Any] = []
    while len(found) < count:
        events = node.next_events(timeout=PATIENCE)
        assert events, f"only {len(found)} of {count} arrived"
        found += [event for event in events if isinstance(event, kind)]
    return found


def payloads(messages: list[Message]) -> list[bytes]:
    return sorted(message.data for message in messages)


def check_only_these_were_sent(anna: Any, bert: Blocking, messages: list[bytes]) -> None:
    assert payloads(receive(bert, len(messages))) == sorted(messages)
    assert anna.stats()["user_messages_sent"] == len(messages)


@pytest.mark.parametrize("kind", [sync.Node, sync.Serf])
def test_each_message_arrives_as_its_own(options: Options, kind: Any) -> None:
    messages = numbered(5000)
    with pair(options, kind, **FAST) as (anna, bert):
        batch = MessageBatch(iter(messages))
        anna.broadcast_batch(batch)
        anna.broadcast_batch(batch)  # nothing is left
        assert batch.sent == len(batch) == 5000
        received = receive(bert, 5000)
        assert payloads(received) == sorted(messages)
        assert set(received) == {Message(anna.address, data) for data in messages}
        assert {message.sender_name for message in received} == {"anna"}


def test_a_batch_copies_buffers_and_may_be_empty(options: Options) -> None:
    with pair(options) as (anna, bert):
        buffer = bytearray(b"one")
        batch = MessageBatch([buffer, memoryview(b"twos").cast("H"), b""])
        buffer[:] = b"changed"
        anna.broadcast_batch(MessageBatch([]))
        anna.broadcast_batch(batch)
        check_only_these_were_sent(anna, bert, [b"one", b"twos", b""])


def test_invalid_arguments(options: Options) -> None:
    wrong: Any
    for wrong in (b"one", "one", [b"one", "two"], [1], None):
        with pytest.raises(TypeError):
            MessageBatch(wrong)
    node: Any = sync.Node("anna", **options)
    with pytest.raises(gossipod.Stopped):
        node.broadcast_batch(MessageBatch([b"one"]))
    with node:
        with pytest.raises(TypeError, match="MessageBatch"):
            node.broadcast_batch([b"one"])
        with pytest.raises(gossipod.ConfigError, match="timeout"):
            node.broadcast_batch(MessageBatch([b"one"]), float("nan"))
        with pytest.raises(gossipod.ConfigError, match="limit"):
            node.next_events(0)
        with pytest.raises(TypeError):
            node.next_events(1.5)


def test_a_batch_ends_at_a_message_that_is_too_large(options: Options) -> None:
    with pair(options) as (anna, bert):
        batch = MessageBatch([*numbered(300), bytes(anna.max_broadcast_bytes + 1), b"later"])
        with pytest.raises(gossipod.TooLarge):
            anna.broadcast_batch(batch)
        assert batch.sent == 300
        check_only_these_were_sent(anna, bert, numbered(300))


@pytest.mark.parametrize("timeout", [0, 0.1])
def test_a_batch_ends_at_its_timeout(options: Options, timeout: float) -> None:
    with pair(options, **SLOW) as (anna, bert):
        batch = MessageBatch(numbered(10_000))
        with pytest.raises(gossipod.PeerBusy, match="broadcast_bandwidth"):
            anna.broadcast_batch(batch, timeout)
        assert 0 < batch.sent < len(batch)
        anna.broadcast_within(END, PATIENCE)
        check_only_these_were_sent(anna, bert, [*numbered(batch.sent), END])


def test_another_call_waits_for_capacity_and_continues(options: Options) -> None:
    with pair(options, broadcast_bandwidth=100_000) as (anna, bert):
        batch = MessageBatch(numbered(3000))
        with pytest.raises(gossipod.PeerBusy):
            anna.broadcast_batch(batch, 0)
        anna.broadcast_batch(batch, PATIENCE)
        check_only_these_were_sent(anna, bert, numbered(3000))


@pytest.mark.parametrize("kind", [sync.Node, sync.Serf])
@pytest.mark.parametrize(("ending", "error"),
                         [("stop", gossipod.Stopped), ("leave", gossipod.AlreadyLeft)])
def test_another_thread_ends_the_node(options: Options, kind: Any, ending: str,
                                      error: type[Exception]) -> None:
    with ThreadPoolExecutor(1) as thread, pair(options, kind, **SLOW) as (anna, bert):
        batch = MessageBatch(numbered(10_000))
        sending = thread.submit(anna.broadcast_batch, batch)
        wait_until(lambda: batch.sent > 0, "the first message")
        getattr(anna, ending)()
        assert isinstance(sending.exception(PATIENCE), error)
        assert batch.sent < len(batch)
        if ending == "leave":
            assert payloads(receive(bert, batch.sent)) == sorted(numbered(batch.sent))


def test_the_count_is_exact_wherever_an_interrupt_comes(options: Options) -> None:
    def interrupt() -> None:
        raise KeyboardInterrupt

    messages, sent = numbered(300), []
    with pair(options, **FAST) as (anna, bert):
        for line in itertools.count():
            batch = MessageBatch(messages)
            try:
                with signal_at(line, interrupt):
                    anna.broadcast_batch(batch)
                break
            except KeyboardInterrupt:
                continue
            finally:
                sent += messages[:batch.sent]
                assert payloads(receive(bert, batch.sent)) == sorted(messages[:batch.sent])
        assert anna.stats()["user_messages_sent"] == len(sent) > len(messages)


async def test_the_count_is_exact_after_a_cancellation(options: Options) -> None:
    with sync.Node("bert", **options) as bert:
        async with gossipod.Node("anna", seeds=[bert.address], **options, **SLOW) as anna:
            batch = MessageBatch(numbered(10_000))
            sending = asyncio.create_task(anna.broadcast_batch(batch))
            await until(lambda: batch.sent > 0)
            sending.cancel()
            sent = batch.sent
            with pytest.raises(asyncio.CancelledError):
                await sending
            await anna.broadcast_within(END, PATIENCE)
            assert batch.sent == sent
            check_only_these_were_sent(anna, bert, [*numbered(sent), END])

            sending = asyncio.create_task(anna.broadcast_batch(batch))
            await until(lambda: batch.sent > sent)
        with pytest.raises(gossipod.AlreadyLeft):
            await sending


async def test_other_tasks_run_during_a_large_batch(options: Options) -> None:
    async with gossipod.Node("anna", **options, **FAST) as anna:
        batch, progress = MessageBatch(numbered(10_000)), [0]
        sending = asyncio.create_task(anna.broadcast_batch(batch))
        while not sending.done():
            await asyncio.sleep(0)
            progress.append(batch.sent)
        await sending
        assert progress[-1] == len(batch)
        assert max(after - before for before, after in itertools.pairwise(progress)) <= 256


def test_user_events(options: Options) -> None:
    with pair(options, sync.Serf) as (anna, bert):
        batch = MessageBatch([*numbered(300), bytes(100_000)])
        with pytest.raises(gossipod.TooLarge):
            anna.send_event_batch("load", batch, coalesce=True)
        assert batch.sent == 300
        events = receive(bert, 300, UserEvent)
        assert sorted(event.payload for event in events) == sorted(numbered(300))
        assert {(event.name, event.coalesce) for event in events} == {("load", True)}


async def test_user_events_with_asyncio(options: Options) -> None:
    async with gossipod.Serf("anna", leave_propagate_delay=0, **options) as anna:
        await anna.send_event_batch("load", MessageBatch(numbered(10)))
        found: list[bytes] = []
        while len(found) < 10:
            events = await asyncio.wait_for(anna.next_events(3), PATIENCE)
            assert 1 <= len(events) <= 3
            found += [event.payload for event in events if isinstance(event, UserEvent)]
        assert found == numbered(10)


def test_events_keep_their_order_and_senders_up_to_the_limit(options: Options) -> None:
    with pair(options) as (anna, bert), sync.Node("carl", seeds=[bert.address], **options) as carl:
        receive(bert, 3, Joined)
        expected: list[tuple[str, bytes, bool]] = []
        for node, reliable in [(anna, False), (anna, False), (anna, True), (carl, True),
                               (carl, True), (anna, False), (anna, False), (anna, False)]:
            data = b"%d" % len(expected)
            (node.send_reliable if reliable else node.send)("bert", data)
            expected.append((node.name, data, reliable))
            wait_until(lambda: bert.stats()["user_messages_received"] == len(expected), "it")
        bert.ping("anna")  # the last message has been queued by now
        first, second = bert.next_events(7, PATIENCE), bert.next_events(10**30, PATIENCE)
        assert len(first) == 7
        assert [(each.sender_name, each.data, each.reliable) for each in first + second] == expected
        assert bert.next_events(timeout=0) == bert.next_events(timeout=0.01) == []


@pytest.mark.parametrize("kind", [sync.Node, sync.Serf])
def test_a_full_queue_reports_the_rest_as_missed(options: Options, kind: Any) -> None:
    with pair({**options, "event_queue_bytes": 8192}, kind) as (anna, bert):
        anna.broadcast_batch(MessageBatch(numbered(500)))
        anna.leave(PATIENCE)
        delivered = missed = 0
        while delivered + missed < 500:
            for event in receive(bert, 1, Message | Missed):
                delivered += isinstance(event, Message)
                missed += event.count if isinstance(event, Missed) else 0
        assert missed == 500 - delivered > 0


async def test_a_cancelled_read_takes_nothing_and_a_stop_ends_the_next(options: Options) -> None:
    async with gossipod.Node("anna", **options) as anna:
        reading = asyncio.create_task(anna.next_events())
        await asyncio.sleep(0)
        reading.cancel()
        assert [type(event) for event in await anna.next_events()] == [Joined]
        reading = asyncio.create_task(anna.next_events())
        await until(lambda: anna._event_waiter is not None)
        anna.stop()
        assert await asyncio.wait_for(reading, PATIENCE) == []


async def test_the_manual(options: Options, capsys: pytest.CaptureFixture[str]) -> None:
    program: dict[str, Any] = {}
    exec(code_block("python-batches"), program)
    async with gossipod.Node("anna", **options) as anna, \
            gossipod.Node("bert", seeds=[anna.address], **options) as bert:
        received: list[bytes] = []
        consuming = asyncio.create_task(program["consume"](anna, received.append))
        await program["publish"](bert, numbered(2000))
        await until(lambda: len(received) == 2000)
    await consuming
    assert sorted(received) == sorted(numbered(2000))
    assert capsys.readouterr().out == "sent 2000 of 2000\n"


@pytest.mark.parametrize("batch", [1, 500])
def test_the_benchmark_runs(batch: int) -> None:
    command = [sys.executable, str(ROOT / "bench/python_messages.py"), "--receivers=2",
               "--seconds=0.1", f"--batch={batch}"]
    figures = json.loads(subprocess.check_output(command, timeout=4 * PATIENCE))
    assert figures.keys() == {"messages_per_second", "cpu_us_per_delivery", "delivered_percent"}
    assert figures["delivered_percent"] == 100
