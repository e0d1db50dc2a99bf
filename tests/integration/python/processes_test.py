"""Forking, resource leaks and interpreter shutdown."""

import asyncio
import gc
import multiprocessing
import os
import subprocess
import sys
import time
import traceback
import warnings
from collections.abc import Callable
from pathlib import Path
from typing import Any

import gossipod
import pytest
from conftest import PATIENCE
from gossipod import sync
from support.waiting import wait_until

Options = dict[str, Any]


def in_child(do: Callable[[], None]) -> None:
    """Runs `do` in a forked child."""
    with warnings.catch_warnings():  # Python warns about every fork of a process with threads
        warnings.filterwarnings("ignore", ".*fork", DeprecationWarning)
        child = os.fork()
    if child == 0:
        try:
            do()
            gc.collect()
        except BaseException:
            traceback.print_exc()
            os._exit(1)
        os._exit(0)
    _, status = os.waitpid(child, 0)
    assert os.waitstatus_to_exitcode(status) == 0


def test_fork(options: Options) -> None:
    """Inherited nodes reject calls in the child, which can start its own."""
    with (
        sync.Node("anna", **options) as anna,
        sync.Node("bert", seeds=anna.address, **options) as bert,
    ):
        def child() -> None:
            assert not anna.running
            assert list(anna.events()) == []
            for call in (anna.leave, lambda: anna.ping("bert"), lambda: anna.send("bert", b"")):
                with pytest.raises(gossipod.Stopped):
                    call()
            with sync.Node("carl", seeds=[address], **options) as carl:
                assert len(carl.members()) == 3
            anna.stop()
            with dora:
                assert dora.ping("dora") >= 0

        address = anna.address
        dora = sync.Node("dora", **options)  # not started yet
        in_child(child)
        assert anna.running and bert.running
        assert anna.ping("bert", timeout=PATIENCE) > 0
        names = [event.member.name for event in anna.events(timeout=0.5)
                 if isinstance(event, gossipod.Left)]
        assert names == ["carl"]


@pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
def test_a_multiprocessing_child_does_not_keep_the_port(options: Options) -> None:
    worker = multiprocessing.get_context("fork").Process(target=time.sleep, args=(2 * PATIENCE,))
    with sync.Node("anna", **options) as anna:
        address = anna.address
        worker.start()
    try:
        with sync.Node("anna", **{**options, "port": int(address.rsplit(":", 1)[1])}) as again:
            assert again.address == address
        assert worker.is_alive()
    finally:
        worker.kill()
        worker.join()


PARENT_OF_A_WORKER = """
import multiprocessing, os, sys
from gossipod import sync
node = sync.Node("bert", **{options!r})
node.start()
node.join([sys.argv[1]])
sys.stdin.readline()
# The worker outlives this process, until the test closes the pipe.
multiprocessing.get_context("fork").Process(target=os.read, args=(os.dup(0), 1)).start()
print("forked", flush=True)
"""


def test_a_crash_is_detected_while_a_multiprocessing_child_lives(options: Options) -> None:
    """The crash is detected from closed sockets, not only by a timeout."""
    program = PARENT_OF_A_WORKER.format(options=options)
    with (
        sync.Node("anna", **options) as anna,
        subprocess.Popen([sys.executable, "-c", program, anna.address], text=True,
                         stdin=subprocess.PIPE, stdout=subprocess.PIPE) as parent,
    ):
        assert parent.stdin and parent.stdout
        try:
            wait_until(lambda: anna.stats()["bonds"] > 0, "a bond", PATIENCE)
            print(file=parent.stdin, flush=True)
            assert parent.stdout.readline() == "forked\n"
        finally:
            parent.kill()
        failed = next(event for event in anna.events(timeout=PATIENCE)
                      if isinstance(event, gossipod.Failed))
        assert failed.evidence in (gossipod.Evidence.REFUSED, gossipod.Evidence.BOND_ENDED)


def resources() -> tuple[int, int, int]:
    """This process's descriptor count, thread count and resident memory in KiB."""
    status = Path("/proc/self/status").read_text()
    memory = next(line for line in status.splitlines() if line.startswith("VmRSS:"))
    return (len(os.listdir("/proc/self/fd")), len(os.listdir("/proc/self/task")),
            int(memory.split()[1]))


def some(count: int, options: Options) -> None:
    for _ in range(count):
        with sync.Node("anna", **options) as anna:
            assert len(anna.members()) == 1
            next(anna.events())


def some_with_asyncio(count: int, options: Options) -> None:
    async def all_of_them() -> None:
        for _ in range(count):
            async with gossipod.Node("anna", **options) as anna:
                assert len(anna.members()) == 1
                await anext(anna.events())

    asyncio.run(all_of_them())


@pytest.mark.parametrize("start_and_stop", [some, some_with_asyncio])
def test_a_thousand_nodes_leak_nothing(
    options: Options, start_and_stop: Callable[[int, Options], None]
) -> None:
    start_and_stop(100, options)  # warm up one-time allocations
    before = resources()
    gc.disable()  # exposes reference cycles
    try:
        start_and_stop(1000, options)
    finally:
        gc.enable()
    descriptors, threads, memory = resources()
    assert (descriptors, threads) == before[:2]
    assert memory < before[2] + 4096


PROGRAM = """
import sys, gossipod
node = gossipod.{kind}("anna", port=0)
node.start()
{rest}
"""


@pytest.mark.parametrize("kind", ["Node", "sync.Node"])
@pytest.mark.parametrize("rest", ["", "del node", "sys.exit(0)"])
def test_an_unstopped_node_warns_in_dev_mode(kind: str, rest: str) -> None:
    program = PROGRAM.format(kind=kind, rest=rest)
    for mode, expected in (([], 0), (["-X", "dev"], 1)):
        done = subprocess.run([sys.executable, *mode, "-c", program], capture_output=True,
                              text=True, timeout=PATIENCE, check=False)
        assert done.returncode == 0, done.stderr
        assert done.stderr.count("ResourceWarning: <Node anna> was never stopped") == expected
        assert expected or not done.stderr


def test_a_missing_library_is_reported() -> None:
    done = subprocess.run([sys.executable, "-c", "import gossipod"], capture_output=True, text=True,
                          env={**os.environ, "GOSSIPOD_LIBRARY": "/nowhere/lib.so"}, check=False)
    assert "ImportError: gossipod cannot load its library: " in done.stderr
    assert "/nowhere/lib.so" in done.stderr
