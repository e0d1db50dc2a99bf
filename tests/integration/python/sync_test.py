"""The node without asyncio."""

import os
import signal
import socket
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import gossipod
import pytest
from conftest import PATIENCE
from gossipod import Failed, Joined, Left, Message, sync
from support.waiting import wait_until

Options = dict[str, Any]


def test_join_and_leave(options: Options) -> None:
    with sync.Node("anna", **options) as anna:
        with sync.Node("bert", seeds=[anna.address], **options) as bert:
            assert anna.ping("bert", timeout=PATIENCE) > 0
            bert.set_metadata(b"new", timeout=PATIENCE)
            bert.send_reliable("anna", b"hello", timeout=PATIENCE)
            for event in anna.events(timeout=PATIENCE):
                if isinstance(event, Message):
                    assert event == Message(event.sender, b"hello", reliable=True)
                    break
        for event in anna.events(timeout=PATIENCE):
            if isinstance(event, Left):
                assert event.member.name == "bert"
                break
        assert list(anna.events(timeout=0)) == []
        assert list(anna.members()) == ["anna"]


def test_a_timeout(options: Options) -> None:
    with socket.create_server(("127.0.0.1", 0)) as mute, sync.Node("anna", **options) as anna:
        seed = f"127.0.0.1:{mute.getsockname()[1]}"
        with pytest.raises(gossipod.TimedOut):
            anna.join([seed], timeout=0.05)
        with pytest.raises(TimeoutError):
            anna.join(seed, timeout=0)
        assert anna.running


def test_many_threads(options: Options) -> None:
    """Each thread gets its own result, although only one polls."""
    with (
        sync.Node("anna", **options) as anna,
        sync.Node("bert", seeds=[anna.address], **options) as bert,
        socket.create_server(("127.0.0.1", 0)) as mute,
        ThreadPoolExecutor(9) as threads,
    ):
        wait_until(lambda: len(anna.members()) == 2, "the join", PATIENCE)
        seed = f"127.0.0.1:{mute.getsockname()[1]}"
        slow = threads.submit(bert.join, [seed])  # it polls first and longest
        sent = threads.map(lambda n: bert.send_reliable("anna", b"%d" % n), range(800))
        assert len(list(sent)) == 800
        assert not slow.done()
        heard = set()
        for event in anna.events(timeout=PATIENCE):
            if isinstance(event, Message):
                heard.add(int(event.data))
                if len(heard) == 800:
                    break
        bert.stop()  # from a different thread than the waiter
        with pytest.raises(gossipod.Error):
            slow.result(PATIENCE)


def test_stop_ends_the_events(options: Options) -> None:
    with sync.Node("anna", **options) as anna:
        names: list[str] = []

        def listen() -> None:
            for event in anna.events():
                assert isinstance(event, Joined)
                names.append(event.member.name)

        thread = threading.Thread(target=listen)
        thread.start()
        wait_until(lambda: names == ["anna"], "the handler", PATIENCE)
        anna.stop()
        thread.join(PATIENCE)
        assert not thread.is_alive()


def test_an_exception_is_a_crash(fast: Options) -> None:
    with sync.Node("anna", **fast) as anna:
        with pytest.raises(ZeroDivisionError), sync.Node("bert", seeds=[anna.address], **fast):
            raise ZeroDivisionError
        assert any(isinstance(event, Failed) for event in anna.events(timeout=PATIENCE))


PROGRAM = """
import sys
import gossipod.sync
with gossipod.sync.Node("bert", port=0, label=sys.argv[2], seeds=[sys.argv[1]]) as node:
    print("is in", flush=True)
    {wait}
"""


@pytest.mark.parametrize("wait", ["list(node.events())", "node.join([sys.argv[3]])"])
def test_ctrl_c_interrupts_and_leaves_gracefully(options: Options, wait: str) -> None:
    with socket.create_server(("127.0.0.1", 0)) as mute, sync.Node("anna", **options) as anna:
        seed = f"127.0.0.1:{mute.getsockname()[1]}"
        words = [anna.address, options["label"], seed]
        with subprocess.Popen([sys.executable, "-c", PROGRAM.format(wait=wait), *words],
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE) as program:
            assert program.stdout is not None
            assert program.stdout.readline() == b"is in\n"
            program.send_signal(signal.SIGINT)
            _, said = program.communicate(timeout=PATIENCE)
        assert b"KeyboardInterrupt" in said
        assert any(isinstance(event, Left) for event in anna.events(timeout=1))


CYCLE = """
import gc, gossipod.sync
class Owner:
    def __del__(self):
        self.node.stop()
        print(self.node.running)
node = gossipod.sync.Node("anna", port=0)
node.start()
node.owner = Owner()
node.owner.node = node
del node
gc.collect()
"""


def test_a_finalizer_in_a_cycle_may_use_the_node() -> None:
    environment = {**os.environ, "MALLOC_PERTURB_": "165"}  # overwrites freed memory
    said = subprocess.check_output([sys.executable, "-c", CYCLE], env=environment, timeout=PATIENCE)
    assert said == b"False\n"
