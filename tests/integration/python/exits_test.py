"""How the end of a `with` block looks to the other members."""

import asyncio
import contextlib
import subprocess
import sys
from collections.abc import AsyncGenerator, Generator, Iterator
from typing import Any

import gossipod
import pytest
from conftest import PATIENCE
from gossipod import Failed, Left, sync

Options = dict[str, Any]
ENDINGS = [
    (SystemExit(0), Left),
    (KeyboardInterrupt(), Left),
    (asyncio.CancelledError(), Left),
    (BaseExceptionGroup("", [SystemExit(0), BaseExceptionGroup("", [KeyboardInterrupt()])]), Left),
    (BaseExceptionGroup("", [SystemExit(0), ValueError()]), Failed),
]


@pytest.fixture
def anna(fast: Options) -> Iterator[sync.Node]:
    with sync.Node("anna", **fast) as node:
        yield node


@pytest.fixture
def joining(anna: sync.Node, options: Options) -> Options:
    return {**options, "seeds": [anna.address]}


def departure(observer: sync.Node) -> type:
    events = observer.events(timeout=PATIENCE)
    return next(type(event) for event in events if isinstance(event, Left | Failed))


@pytest.mark.parametrize(("ending", "seen"), ENDINGS)
async def test_asyncio(anna: sync.Node, joining: Options, ending: BaseException,
                       seen: type) -> None:
    with pytest.raises(type(ending)):
        async with gossipod.Node("bert", **joining):
            raise ending
    assert departure(anna) is seen


@pytest.mark.parametrize(("ending", "seen"), ENDINGS)
def test_sync(anna: sync.Node, joining: Options, ending: BaseException, seen: type) -> None:
    with pytest.raises(type(ending)), sync.Node("bert", **joining):
        raise ending
    assert departure(anna) is seen


def test_a_closed_generator(anna: sync.Node, joining: Options) -> None:
    def events() -> Generator[gossipod.Event]:
        with sync.Node("bert", **joining) as bert:
            yield from bert.events()

    with contextlib.closing(events()) as generator:
        next(generator)
    assert departure(anna) is Left


async def test_a_closed_asynchronous_generator(anna: sync.Node, joining: Options) -> None:
    async def events() -> AsyncGenerator[gossipod.Event]:
        async with gossipod.Node("bert", **joining) as bert:
            async for event in bert.events():
                yield event

    async with contextlib.aclosing(events()) as generator:
        await anext(generator)
    assert departure(anna) is Left


async def test_a_closed_coroutine_stops_the_node(options: Options) -> None:
    """Such a coroutine must not await."""
    bert = gossipod.Node("bert", **options)

    async def member() -> None:
        async with bert:
            await asyncio.sleep(0)

    coroutine = member()
    coroutine.send(None)
    coroutine.close()
    assert not bert.running


async def test_cancellation_does_not_cut_a_leave_short(anna: sync.Node, joining: Options) -> None:
    """asyncio.run cancels tasks that may be leaving already."""
    bert = gossipod.Node("bert", eager_gossip=False, gossip_interval=0.3, **joining)
    ending = asyncio.Event()

    async def member() -> None:
        async with bert:
            ending.set()

    task = asyncio.create_task(member())
    await ending.wait()
    while not task.done():
        task.cancel()
        await asyncio.wait([task], timeout=0.01)
    assert task.cancelled()
    assert departure(anna) is Left


PROGRAM = """
import asyncio, sys, gossipod
async def end():
    sys.exit(0)
async def main():
    async with gossipod.Node("bert", port=0, seeds=[sys.argv[1]], label=sys.argv[2]):
        async with asyncio.TaskGroup() as tasks:
            {ending}
asyncio.run(main())
"""


@pytest.mark.parametrize("ending", ["await end()", "await tasks.create_task(end())"])
def test_sys_exit_in_a_program(anna: sync.Node, options: Options, ending: str) -> None:
    words = [PROGRAM.format(ending=ending), anna.address, options["label"]]
    subprocess.run([sys.executable, "-c", *words], check=True, timeout=PATIENCE)
    assert departure(anna) is Left
