"""The examples of docs/python.md: workers that shard partitions, and a member of a fleet."""

import contextlib
import json
import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing

import pytest
from gossipod import Message, sync
from support import harness, steady_ports
from support.code_blocks import code_block
from support.paths import ROOT
from support.waiting import Missing

PROGRAM = ROOT / "python" / "examples" / "partitions.py"
FLEET_MEMBER = PROGRAM.with_name("fleet_member.py")
ALL = set(range(24))


class Worker(harness.Process):
    """One worker process."""

    def __init__(self, name: str, seed: int | None = None) -> None:
        self.name = name
        self.port = steady_ports.steady_port()
        words = [name, f"127.0.0.1:{self.port}"] + ([f"127.0.0.1:{seed}"] if seed else [])
        super().__init__([sys.executable, str(PROGRAM), *words], name)

    def partitions(self) -> set[int]:
        """Replays the worker's output to get its current partitions."""
        mine: set[int] = set()
        for line in self.lines():
            said = re.fullmatch(rf"{self.name}, 1 of \d, (takes over|gives up)((?: \d+)+)", line)
            assert said, line
            moved = {int(number) for number in said.group(2).split()}
            if said.group(1) == "takes over":
                assert not moved & mine
                mine |= moved
            else:
                assert moved <= mine
                mine -= moved
        return mine


@pytest.fixture
def anna() -> Iterator[Worker]:
    with closing(Worker("anna")) as worker:
        yield worker


def shared(*workers: Worker) -> None:
    """Waits until each partition has one owner, and each worker some."""
    def fair() -> bool:
        shares = [worker.partitions() for worker in workers]
        return all(shares) and set().union(*shares) == ALL and sum(map(len, shares)) == len(ALL)

    harness.until(fair, "each partition has an owner", *workers)


def interrupted(process: harness.Process) -> int:
    """Sends SIGINT until the process exits, and returns its exit status. Python can miss a signal
    that arrives just before asyncio starts waiting.
    """
    def ends() -> bool:
        process.signal(signal.SIGINT)
        with contextlib.suppress(Missing):
            process.exit_code(patience=3)
        return not process.running()

    harness.until(ends, "it ends", process)
    status: int = process.exit_code()
    return status


def test_partitions(anna: Worker) -> None:
    shared(anna)
    with closing(Worker("bert", anna.port)) as bert, closing(Worker("carl", anna.port)) as carl:
        shared(anna, bert, carl)
        before = {worker: worker.partitions() for worker in (anna, bert)}

        carl.signal(signal.SIGKILL)
        shared(anna, bert)
        for worker, share in before.items():
            assert share < worker.partitions()  # only carl's partitions have moved

        assert interrupted(bert) == 0
        assert not bert.stderr()
        shared(anna)


@pytest.fixture
def key(monkeypatch: pytest.MonkeyPatch) -> str:
    """List it before `anna`, which inherits the variable."""
    monkeypatch.setenv("GOSSIPOD_KEY", "ab" * 32)
    return os.environ["GOSSIPOD_KEY"]


def test_the_manual_begins_with_a_program(key: str, anna: Worker) -> None:
    address = f"127.0.0.1:{steady_ports.steady_port()}"
    program = code_block("python-first").replace("10.0.0.1:7946", address)
    program = program.replace('"anna"', '"emil"')
    program = program.replace("10.0.0.2", f"127.0.0.1:{anna.port}")
    shared(anna)
    with closing(harness.Process([sys.executable, "-uc", program], "emil")) as emil:
        emil.wait(lambda line: line == "anna 2", "they meet")
        assert interrupted(anna) == 0
        emil.wait(lambda line: line == "anna 1", "they part")
        port = steady_ports.steady_port()
        with sync.Node("fred", port=port, seeds=address, keys=[key]) as fred:
            emil.wait(lambda line: line == "fred 2", "it lists the sender")
            fred.send("emil", b"ping")
            assert Message(address, b"pong") in fred.events(timeout=30)
        for _ in range(3):  # after a restart, the message overtakes the join
            with sync.Node("fred", port=port, seeds=address, keys=[key]) as fred:
                fred.broadcast(b"ping")
                assert Message(address, b"pong") in fred.events(timeout=30)
        assert interrupted(emil) != 0
        assert "KeyboardInterrupt" in emil.stderr()


def test_prints_usage_without_arguments() -> None:
    with closing(harness.Process([sys.executable, str(PROGRAM)], "none")) as program:
        assert program.exit_code() == 1
        assert "In three terminals:" in program.stderr()


def test_the_fleet_member() -> None:
    command = os.environ["GOSSIPOD_COMMAND"]
    seed, rpc, address = (steady_ports.reserved() for _ in range(3))

    def ask(what: str, *words: str, check: bool = True) -> str:
        return subprocess.run([command, what, "-rpc-addr", rpc, *words], text=True,
                              stdout=subprocess.PIPE, check=check).stdout

    argv = [command, "agent", "-node", "a", "-bind", seed, "-rpc-addr", rpc]
    with closing(harness.Process(argv, "a")) as agent:
        agent.wait(lambda line: "Log data will now stream" in line, "it starts")
        argv = [sys.executable, str(FLEET_MEMBER), "anna", address, seed]
        with closing(harness.Process(argv, "anna")) as anna:
            anna.wait(lambda line: line == "member 'a' alive", "it joins")

            def answers() -> bool:
                answer = ask("query", "-format=json", "-timeout=500ms", "owner", "customer 17",
                             check=False)  # a loaded machine may miss the timeout
                return bool(json.loads(answer)["Responses"] == {"anna": "anna"})

            harness.until(answers, "it answers", anna, agent)
            ask("event", "deploy", "v42")
            anna.wait(lambda line: line == "event 'deploy' b'v42'", "it gets the event")
            assert interrupted(anna) == 0
            agent.wait(lambda line: "EventMemberLeave: anna" in line, "it leaves")
