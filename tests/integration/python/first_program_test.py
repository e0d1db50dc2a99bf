"""Replies, wait_until, shared seeds, SIGTERM and the standard option names."""

import asyncio
import contextlib
import signal
import subprocess
import sys
import threading
from typing import Any

import gossipod
import pytest
from conftest import PATIENCE
from gossipod import Failed, Left, Message, sync
from support import steady_ports

# Not print(flush=True): since 3.14, Python does not handle a signal that arrives during a call with
# keyword arguments until the next call has returned.
READY_AND_ASLEEP = r"import os, time; os.write(1, b'\n'); time.sleep(999)"
SERVICES = {
    "sync": """
with gossipod.sync.Node("bert", **options) as node:
    print(flush=True)
    list(node.events())
""",
    "asyncio": """
async def main():
    async with gossipod.Node("bert", **options) as node:
        print(flush=True)
        async for _ in node.events(): pass
asyncio.run(main())
""",
}
SERVICES["own loop"] = SERVICES["asyncio"].replace(
    "asyncio.run", "asyncio.new_event_loop().run_until_complete")
SERVICES["blocked loop"] = f"""
async def main():
    async with gossipod.Node("bert", **options):
        {READY_AND_ASLEEP}
asyncio.run(main())
"""
SERVICES["no with block"] = """
def main():
    node = gossipod.sync.Node("bert", **options)
    node.start()
    node.join(options["seeds"])
    print(flush=True)
    list(node.events())
main()"""
SERVICES["thread"] = SERVICES["no with block"].removesuffix("main()") + """
import threading, time
threading.Thread(target=main).start()
time.sleep(999)
"""
SERVICES["forked child"] = SERVICES["no with block"].removesuffix("main()") + """
import multiprocessing, signal
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
def unblocked(run):
    signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGTERM])
    run()
child = multiprocessing.get_context("fork").Process(target=unblocked, args=[main], daemon=True)
child.start()
unblocked(child.join)
"""
IGNORES_EXIT = f"""
with gossipod.sync.Node("bert", **options):
    while True:
        try:
            {READY_AND_ASLEEP}
        except SystemExit: pass
"""


def first(node: Any, kind: Any) -> Any:
    return next(event for event in node.events(PATIENCE) if isinstance(event, kind))


@pytest.mark.parametrize("kind", [sync.Node, sync.Serf])
def test_replies_by_name_and_sends_to_a_member(kind: Any, options: dict[str, Any]) -> None:
    with kind("anna", **options) as anna, kind("bert", seeds=anna.address, **options) as bert:
        member = anna.wait_until(lambda members: "bert" in members, PATIENCE)["bert"]
        anna.send(member, b"datagram")
        anna.send_reliable(member, b"reliable")
        anna.broadcast(b"x" * anna.max_broadcast_bytes)
        for _ in range(3):
            bert.send(first(bert, Message).sender_name, b"reply")
            reply = first(anna, Message)
            assert (reply.sender_name, reply) == ("bert", Message(bert.address, b"reply"))
        assert anna.ping(member) > 0
        with pytest.raises(gossipod.TooLarge):
            anna.broadcast(b"x" * (anna.max_broadcast_bytes + 1))


@pytest.mark.parametrize("kind", [gossipod.Node, gossipod.Serf])
async def test_wait_until_leaves_the_events(kind: Any, options: dict[str, Any]) -> None:
    async with kind("anna", **options) as anna:
        waiting = asyncio.create_task(anna.wait_until(lambda members: len(members) == 2, PATIENCE))
        with pytest.raises(gossipod.TimedOut):
            await anna.wait_until(lambda members: len(members) == 2, 0.01)
        async with kind("bert", seeds=anna.address, **options):
            assert set(await waiting) == {"anna", "bert"}
        assert (await anext(anna.events())).member.name == "anna"


def test_a_stop_ends_wait_until(options: dict[str, Any]) -> None:
    with sync.Node("anna", **options) as anna:
        with pytest.raises(gossipod.TimedOut):
            anna.wait_until(lambda _: False, 0)
        with pytest.raises(gossipod.Stopped):
            anna.wait_until(lambda _: threading.Thread(target=anna.stop).start(), PATIENCE)


@pytest.mark.parametrize("kind", [sync.Node, sync.Serf])
def test_all_nodes_share_one_seed_list(kind: Any, options: dict[str, Any]) -> None:
    hosts = [f"127.0.0.1:{steady_ports.steady_port()}" for _ in range(3)]
    options = {"label": options["label"], "seeds": [host + "+self" for host in hosts]}
    with (kind("anna", **{**options, "bind": hosts[1]}),
          kind("bert", **{**options, "bind": hosts[0]}) as bert):
        assert set(bert.members()) == {"anna", "bert"}


@pytest.mark.parametrize("style", SERVICES)
def test_sigterm_is_a_leave(style: str, options: dict[str, Any]) -> None:
    with sync.Node("anna", **options) as anna:
        program = (f"import asyncio, gossipod\noptions = {dict(options, seeds=anna.address)!r}\n"
                   f"gossipod.exit_on_sigterm(){SERVICES[style]}")
        with subprocess.Popen([sys.executable, "-c", program], stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE) as bert:
            assert bert.stdout is not None
            try:
                bert.stdout.readline()
                bert.send_signal(signal.SIGTERM)
                assert b"Traceback" not in bert.communicate(timeout=PATIENCE)[1]
            finally:
                bert.kill()
        assert bert.returncode == 0
        assert isinstance(first(anna, Left | Failed), Left)


def test_a_later_sigterm_ends_a_program_that_lost_the_first(options: dict[str, Any]) -> None:
    with sync.Node("anna", **options) as anna:
        program = (f"import gossipod\noptions = {dict(options, seeds=anna.address)!r}\n"
                   f"gossipod.exit_on_sigterm(){IGNORES_EXIT}")
        with subprocess.Popen([sys.executable, "-c", program], stdout=subprocess.PIPE) as bert:
            assert bert.stdout is not None
            bert.stdout.readline()
            for _ in range(int(PATIENCE)):
                bert.terminate()
                with contextlib.suppress(subprocess.TimeoutExpired):
                    bert.wait(1)
            bert.kill()
        assert bert.returncode == -signal.SIGTERM
        assert isinstance(first(anna, Left | Failed), Left)


def test_a_slow_leave_does_not_delay_the_other_nodes(options: dict[str, Any]) -> None:
    with sync.Serf("anna", **options) as anna:
        program = f"""
import gossipod
gossipod.exit_on_sigterm()
nodes = [gossipod.sync.Serf(name, leave_propagate_delay=600, **{options!r}) for name in "bc"]
for node in nodes:
    node.start()
    node.join({anna.address!r})
{READY_AND_ASLEEP}"""
        with subprocess.Popen([sys.executable, "-c", program], stdout=subprocess.PIPE) as others:
            assert others.stdout is not None
            try:
                others.stdout.readline()
                anna.wait_until(lambda members: len(members) == 3, PATIENCE)
                others.terminate()
                anna.wait_until(lambda members: len(members) == 1, PATIENCE)
                assert others.poll() is None
            finally:
                others.kill()


def test_a_query_selects_member_objects(options: dict[str, Any]) -> None:
    with sync.Serf("anna", **options) as anna:
        assert next(iter(anna.query("q", nodes=anna.members().values(), acks=True)))


def test_wait_until_refuses_a_coroutine(options: dict[str, Any]) -> None:
    with sync.Node("anna", **options) as anna, pytest.raises(TypeError, match="coroutine"):
        anna.wait_until(lambda _: asyncio.sleep(0))


def test_standard_option_names() -> None:
    sync.Node("anna", io_backend="asio", final_probes=False, confirmation_probes=False,
              isolation_detection=False)
    with pytest.raises(gossipod.ConfigError) as raised:
        sync.Node("anna", watch_connections=1000)
    assert raised.value.field == "watch_connections"
