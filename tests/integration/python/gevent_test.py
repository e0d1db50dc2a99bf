"""Blocking calls let other greenlets run."""

import subprocess
import sys
from typing import Any

import pytest
from conftest import PATIENCE

# Only the other greenlet can end the call.
PROGRAM = """
from gevent import monkey
monkey.patch_all()
import socket, sys
import gevent, gossipod

def ends_by_stop(call):
    waiting = [gevent.spawn(call) for _ in range(3)]
    gevent.idle()
    assert not any(each.ready() for each in waiting)
    node.stop()
    gevent.joinall(waiting)
    assert all(each.successful() or isinstance(each.exception, gossipod.Error) for each in waiting)

mute = socket.create_server(("127.0.0.1", 0))
seed = "127.0.0.1:%d" % mute.getsockname()[1]
with gossipod.sync.{kind}("anna", port=0, label=sys.argv[1], stream_timeout=3600) as node:
    ends_by_stop(lambda: {call})
"""
MANY = """
from gevent import monkey
monkey.patch_all()
import sys
import gevent, gossipod

with gossipod.sync.Node("anna", port=0, label=sys.argv[1], state=True) as node:
    writers = [gevent.spawn(node.set_state, str(key), "x") for key in range(2000)]
    assert len({each.get() for each in writers}) == 2000
"""


def run(program: str, options: dict[str, Any]) -> None:
    subprocess.run([sys.executable, "-c", program, options["label"]], check=True, timeout=PATIENCE)


@pytest.mark.parametrize(("kind", "call"), [
    ("Node", "list(node.events())"),
    ("Node", "node.join([seed])"),
    ("Serf", "list(node.events())"),
    ("Serf", "list(node.query('load', timeout=3600))"),
])
def test_a_waiting_call_yields(options: dict[str, Any], kind: str, call: str) -> None:
    run(PROGRAM.format(kind=kind, call=call), options)


def test_each_of_many_greenlets_gets_its_result(options: dict[str, Any]) -> None:
    run(MANY, options)
