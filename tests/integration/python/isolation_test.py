"""A node whose peers stop answering reports its isolation, and the end of it."""

import os
import secrets
import signal
from contextlib import closing

from conftest import await_event
from gossipod import Isolated, Node, Reconnected
from support import harness


async def test_isolation_begins_and_ends() -> None:
    key = secrets.token_hex(32)
    words = ["--json", "--name", "peer", "--profile", "local", "--key", key,
             "--bind", "127.0.0.1:0"]
    with closing(harness.Node([os.environ["GOSSIPOD_COMMAND"], "node", *words], "peer")) as peer:
        anna = Node("anna", port=0, network_type="local", keys=[key], seeds=[peer.addr])
        states = [anna.isolated]
        async with anna:
            states.append(anna.isolated)
            peer.signal(signal.SIGSTOP)
            try:
                assert (await await_event(anna, Isolated)).member.name == "anna"
                states.append(anna.isolated)
                assert anna.stats()["isolated"] == 1
            finally:
                peer.signal(signal.SIGCONT)
            assert (await await_event(anna, Reconnected)).member.name == "anna"
            states.append(anna.isolated)
        assert states == [False, False, True, False]
