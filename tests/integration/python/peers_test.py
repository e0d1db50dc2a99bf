"""Members in Python, C++ and Go are one cluster.

GOSSIPOD_COMMAND and GOSSIPOD_PEER name the programs: our command, and the peer of tests/interop.
"""

import os
import secrets
import signal
from collections.abc import Iterator
from contextlib import ExitStack, closing

import pytest
from conftest import PATIENCE, await_event, until
from gossipod import Failed, Left, Message, Node, State
from support import harness


@pytest.fixture
def key() -> str:
    return secrets.token_hex(32)  # keeps this cluster apart from others


@pytest.fixture
def others(key: str) -> Iterator[dict[str, harness.Node]]:
    """A C++ member and a Go member, by name."""
    with ExitStack() as stack:
        started = {}
        for name, argv in (
            ("command", [os.environ["GOSSIPOD_COMMAND"], "node"]),
            ("peer", [os.environ["GOSSIPOD_PEER"]]),
        ):
            words = ["--json", "--name", name, "--profile", "local", "--key", key, "--meta", name,
                     "--bind", "127.0.0.1:0"]
            node = harness.Node([*argv, *words], name)
            started[name] = stack.enter_context(closing(node))
        yield started


async def test_one_cluster(key: str, others: dict[str, harness.Node]) -> None:
    command, peer = others["command"], others["peer"]
    async with (
        Node("anna", port=0, network_type="local", keys=[key], seeds=[command.addr]) as anna,
        Node("bert", port=0, network_type="local", keys=[key], seeds=[peer.addr]) as bert,
    ):
        assert await anna.join([peer.addr]) == 1
        everybody = ["anna", "bert", "command", "peer"]
        await until(lambda: sorted(anna.members()) == sorted(bert.members()) == everybody)
        assert anna.members()["peer"].metadata == b"peer"
        for other in (command, peer):
            other.wait_kind("join", node="bert", addr=bert.address)

            await bert.send_reliable(other.name, b"from Python")
            other.wait_kind("message", data="from Python")
            assert await bert.ping(other.name) < PATIENCE

            answer = other.ask("send-reliable anna hello", "sent")
            assert answer["error"] is None
            message = await await_event(anna, Message)
            assert (message.data, message.reliable) == (b"hello", True)

        peer.signal(signal.SIGKILL)
        assert (await await_event(anna, Failed)).member.name == "peer"
        assert anna.members(everyone=True)["peer"].state is State.DEAD
        anna.remove("peer")
    command.wait_kind("leave", node="anna")
    command.wait_kind("leave", node="bert")


async def test_the_command_leaves_gracefully(key: str, others: dict[str, harness.Node]) -> None:
    command = others["command"]
    async with Node("anna", port=0, keys=[key], seeds=[command.addr]) as anna:
        command.signal(signal.SIGTERM)
        assert (await await_event(anna, Left)).member.name == "command"
