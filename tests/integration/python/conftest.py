"""Shared fixtures and helpers."""

import asyncio
import itertools
import os
from collections.abc import Callable
from typing import Any

import gossipod
import pytest

PATIENCE = 30.0  # seconds: far beyond what any step takes, so that a slow machine does not fail


_count = itertools.count()


@pytest.fixture
def options() -> dict[str, Any]:
    """Node options: a free port, local timing, and a label that keeps out other tests' nodes."""
    label = f"python {os.getpid()} {next(_count)}"
    return {"port": 0, "network_type": "local", "label": label}


@pytest.fixture
def fast(options: dict[str, Any]) -> dict[str, Any]:
    """Like `options`, but a silent member is declared dead within a second."""
    return {
        **options,
        "probing_interval": 0.2,
        "ack_timeout": 0.1,
        "suspicious_timeout": 0.2,
        "suspicion_max_multiplier": 1,
        "final_probes": False,
    }


async def until(true: Callable[[], bool]) -> None:
    """For coroutines, in which wait_until would block the event loop."""
    async with asyncio.timeout(PATIENCE):
        while not true():
            await asyncio.sleep(0.02)


async def next_event(node: gossipod.Node) -> gossipod.Event:
    return await anext(node.events())


async def await_event[T](node: gossipod.Node | gossipod.Serf, kind: type[T]) -> T:
    """Skips to the next event of this kind."""
    async with asyncio.timeout(PATIENCE):
        async for event in node.events():
            if isinstance(event, kind):
                return event
    raise AssertionError("the node was stopped")
