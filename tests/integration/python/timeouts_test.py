"""Leaves that time out, and queries that expire before they are read."""

import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

import gossipod
import pytest
from conftest import PATIENCE
from gossipod import Query, sync

Options = dict[str, Any]
PEER = """
import sys
import gossipod.sync
with getattr(gossipod.sync, sys.argv[2])("anna", port=0, label=sys.argv[1]) as node:
    print(node.address, flush=True)
    sys.stdin.read()
"""
REASON = "timed out after 0.5 s: .*(acknowledged|gossiped)"


class Peer:
    """A member in another process. `joining` has the options of a node that joins it."""

    def __init__(self, process: subprocess.Popen[str], options: Options) -> None:
        assert process.stdout is not None
        self._process = process
        # It is never declared dead.
        self.joining = {**options, "seeds": [process.stdout.readline().strip()],
                        "suspicious_timeout": 3600, "witness_timeout": 0}

    def pause(self) -> None:
        self._process.send_signal(signal.SIGSTOP)
        os.waitpid(self._process.pid, os.WUNTRACED)


@pytest.fixture
def peer(options: Options, kind: Any) -> Iterator[Peer]:
    with subprocess.Popen([sys.executable, "-c", PEER, options["label"], kind.__name__], text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        try:
            yield Peer(process, options)
        finally:
            process.kill()


@pytest.mark.parametrize("kind", [sync.Node, sync.Serf])
def test_leave_gives_the_reason_and_the_block_ends_quietly(peer: Peer, kind: Any) -> None:
    with kind("bert", **peer.joining) as bert:
        bert._leave_timeout = 0.1
        peer.pause()
        with pytest.raises(gossipod.TimedOut, match=REASON):
            bert.leave(0.5)
    assert not bert.running


@pytest.mark.parametrize("kind", [gossipod.Node, gossipod.Serf])
async def test_the_same_with_asyncio(peer: Peer, kind: Any) -> None:
    async with kind("bert", **peer.joining) as bert:
        bert._leave_timeout = 0.1
        peer.pause()
        with pytest.raises(gossipod.TimedOut, match=REASON):
            await bert.leave(0.5)
    assert not bert.running


@pytest.mark.parametrize("kind", [sync.Serf])
def test_the_options_of_a_serf_member_bound_the_end_of_its_block(peer: Peer, kind: Any) -> None:
    with kind("bert", broadcast_timeout="1s", leave_propagate_delay=0, **peer.joining):
        peer.pause()
        began = time.monotonic()
    assert time.monotonic() - began < PATIENCE  # the library alone would wait for 40 s


@pytest.mark.parametrize("duration", [90.5, timedelta(seconds=90.5), "1m30.5s", b"90 s 500 ms",
                                      "0.025h500000us"])
def test_the_leave_timeout_follows_the_options(duration: Any) -> None:
    node = sync.Serf("anna", broadcast_timeout=duration, leave_propagate_delay=3)
    assert node._leave_timeout == pytest.approx(2 * 90.5 + 3)


def test_expired_queries_are_skipped_and_the_timeout_is_what_is_left(options: Options) -> None:
    with sync.Serf("anna", **options) as anna:
        anna.query("expired", timeout=0.05)
        anna.query("lasting", timeout=PATIENCE)
        assert not list(anna.query("clock", timeout=0.1))
        query = next(event for event in anna.events(PATIENCE) if isinstance(event, Query))
        assert query.name == "lasting"
        assert 0 < query.timeout < PATIENCE - 0.05
