"""Calls from a signal handler that interrupts a blocking call."""

import itertools
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from types import FrameType
from typing import Any

import gossipod
import pytest
from conftest import PATIENCE
from gossipod import MemberLeft, Query, sync

Options = dict[str, Any]

PROGRAM = """
import signal, sys
import gossipod.sync
with gossipod.sync.Serf("bert", port=0, label=sys.argv[2], seeds=[sys.argv[1]],
                        leave_propagate_delay=0) as node:
    def end(*_):
        node.leave()
        {ending}
    signal.signal(signal.SIGTERM, end)
    list(node.query("load", timeout=3600))
"""


@pytest.mark.parametrize("ending", ["sys.exit(0)", "node.stop()"])
def test_leave_on_sigterm_during_a_query(options: Options, ending: str) -> None:
    with sync.Serf("anna", leave_propagate_delay=0, **options) as anna:
        words = [PROGRAM.format(ending=ending), anna.address, options["label"]]
        with subprocess.Popen([sys.executable, "-c", *words]) as program:
            try:
                assert any(isinstance(event, Query) for event in anna.events(PATIENCE))
                program.terminate()
                assert program.wait(PATIENCE) == 0
            finally:
                program.kill()
        assert any(isinstance(event, MemberLeft) for event in anna.events(PATIENCE))


@contextmanager
def signal_at(line: int, handler: Callable[[], object]) -> Iterator[list[object]]:
    """Raises a signal before the package runs its nth line. Yields the handler's results."""
    lines = itertools.count()
    results: list[object] = []

    def trace(frame: FrameType, event: str, _: object) -> Any:
        if not frame.f_globals.get("__name__", "").startswith("gossipod"):
            return None
        if event == "line" and next(lines) == line:
            signal.raise_signal(signal.SIGUSR1)
        return trace

    before = signal.signal(signal.SIGUSR1, lambda *_: results.append(handler()))
    sys.settrace(trace)
    try:
        yield results
    finally:
        sys.settrace(None)
        signal.signal(signal.SIGUSR1, before)


def at_each_line(call: Callable[[], object], handler: Callable[[], object]) -> None:
    for line in itertools.count():
        with signal_at(line, handler) as results:
            call()
        if not results:
            assert line > 0
            return


@pytest.fixture
def anna(options: Options) -> Iterator[sync.Serf]:
    with sync.Serf("anna", state=True, leave_propagate_delay=0, **options) as node:
        yield node


@pytest.mark.parametrize("call", [
    lambda node: node.set_state("outer", "x", PATIENCE),
    lambda node: next(node.query("load", acks=True, timeout=PATIENCE)),
    lambda node: list(node.events(0.001)),
    lambda node: node.leave(PATIENCE),
], ids=["set_state", "query", "events", "leave"])
def test_a_handler_may_block_at_any_point(anna: sync.Serf,
                                          call: Callable[[sync.Serf], object]) -> None:
    def handler() -> None:
        list(anna.events(0))
        with suppress(gossipod.AlreadyLeft):
            anna.set_state("inner", "x", PATIENCE)

    at_each_line(lambda: call(anna), handler)


def test_a_handler_may_wait_for_a_thread_that_calls_the_node(anna: sync.Serf) -> None:
    with ThreadPoolExecutor(1) as thread:
        at_each_line(lambda: anna.set_state("outer", "x", PATIENCE),
                     lambda: thread.submit(anna.set_state, "inner", "x", PATIENCE).result())


def test_an_interrupted_call_loses_no_result_of_another_thread(anna: sync.Serf) -> None:
    class Interrupted(BaseException):
        pass

    def interrupt() -> None:
        raise Interrupted

    with ThreadPoolExecutor(1) as thread:
        for line in itertools.count():
            others = [thread.submit(anna.set_state, "other", "x", PATIENCE) for _ in range(20)]
            try:
                with signal_at(line, interrupt):
                    anna.set_state("own", "x", PATIENCE)
                break
            except Interrupted:
                continue
            finally:
                assert all(other.result() for other in others)
