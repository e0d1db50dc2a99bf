#!/usr/bin/env python3
"""Measures how fast a change of health reaches every agent's DNS, and what checks cost.

Takes about four minutes on loopback. Exits with 1 if a goal is missed.
"""

import argparse
import contextlib
import http.server
import json
import os
import queue
import select
import signal
import socket
import statistics
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path

from agent import AGENTS_PER_KIND, cpu_ms, median_and_range, resident_mib

sys.path.append(str(Path(__file__).resolve().parent.parent / "tests"))
from support.agents import SERF, Agent, free_address
from support.dns_wire import query
from support.rpc_wire import Connection
from support.waiting import wait_until

POLL_SECONDS = 0.002
PAUSE_SECONDS = 0.5  # between two changes
PATIENCE_SECONDS = 30
GOALS_MS = {"check": 50, "crash": 500}
CHECK_BUDGET_MS, CHECK_BUDGET_MIB = 0.5, 1.0


class Backend(http.server.ThreadingHTTPServer):
    """Answers the checks, and reports when it first sends a path's new status."""

    class Handler(http.server.BaseHTTPRequestHandler):
        server: "Backend"

        def do_GET(self) -> None:
            status = self.server.wanted.get(self.path, 200)
            if self.server.sent.get(self.path, 200) != status:
                self.server.sent[self.path] = status
                self.server.changes.put(time.monotonic())
            self.send_response(status)
            self.end_headers()

        def log_message(self, format: str, *args: object) -> None:
            pass

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.wanted: dict[str, int] = {}
        self.sent: dict[str, int] = {}
        self.changes: queue.Queue[float] = queue.Queue()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def change(self, path: str, status: int) -> float:
        self.wanted[path] = status
        return self.changes.get(timeout=PATIENCE_SECONDS)


def delays_until(links: list[socket.socket], service: str, listed: bool,
                 since: float) -> list[float]:
    """Polls each agent's DNS until the service is listed or unlisted. Returns ms since `since`."""
    question = query(name=f"{service}.service.gossipod.internal")
    pending, delays = list(links), []
    while pending:
        if time.monotonic() > since + PATIENCE_SECONDS:
            raise TimeoutError(f"{len(pending)} agents missed the change of {service}")
        time.sleep(POLL_SECONDS)
        asked = set(pending)
        for link in asked:
            link.send(question)
        while asked and (ready := select.select(list(asked), [], [], 1)[0]):
            for link in ready:
                asked.remove(link)
                if (link.recv(4096)[6:8] != b"\0\0") == listed:  # the number of answers
                    delays.append((time.monotonic() - since) * 1000)
                    pending.remove(link)
    return delays


def start_fleet(stack: contextlib.ExitStack, count: int,
                start: Callable[[int], Agent]) -> list[Agent]:
    agents = [stack.enter_context(start(number)) for number in range(count)]
    for agent in agents[1:]:
        agent.ask("join", agents[0].address)
    wait_until(lambda: all(len(agent.members()) == count for agent in agents), "the fleet")
    time.sleep(5)  # until the gossip about the joins has ended
    return agents


def crash_delays(program: str, seed: str, links: list[socket.socket], number: int) -> list[float]:
    name = f"crash-{number}"
    with subprocess.Popen([program, "run", "--name", name, "--bind", "127.0.0.1:0", "--join", seed,
                           "--service", f"{name}:80", "--", "sh", "-c", "echo $$; exec sleep 600"],
                          stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as wrapper:
        service = int(wrapper.stdout.readline() if wrapper.stdout else "")
        try:
            delays_until(links, name, True, time.monotonic())
            time.sleep(PAUSE_SECONDS)
        finally:
            killed = time.monotonic()
            os.kill(service, signal.SIGKILL)
        return delays_until(links, name, False, killed)


def our_delays(program: str, count: int, rounds: int) -> dict[str, list[float]]:
    delays: dict[str, list[float]] = {"check": [], "crash": []}
    with contextlib.ExitStack() as stack:
        backend = stack.enter_context(Backend())
        addresses = [free_address() for _ in range(count)]

        def start(number: int) -> Agent:
            url = f"http://127.0.0.1:{backend.server_port}/{number}"
            service = {"name": f"s{number}", "port": 80, "check": {"http": url, "interval": "1s"}}
            return Agent(f"n{number}", f"-dns-addr={addresses[number]}", program=program,
                         config={"services": [service]})
        agents = start_fleet(stack, count, start)
        links = [stack.enter_context(socket.socket(type=socket.SOCK_DGRAM)) for _ in agents]
        for link, address in zip(links, addresses, strict=True):
            link.connect(("127.0.0.1", int(address.split(":")[1])))
        for turn in range(rounds):
            number, listed = turn // 2 % count, turn % 2 == 1
            verdict = backend.change(f"/{number}", 200 if listed else 503)
            delays["check"] += delays_until(links, f"s{number}", listed, verdict)
            time.sleep(PAUSE_SECONDS)
        for number in range(rounds // 4):
            delays["crash"] += crash_delays(program, agents[0].address, links, number)
    return delays


def serf_delays(count: int, rounds: int) -> list[float]:
    """Serf has no checks or DNS. Measures from a tag change until each agent's list shows it."""
    delays = []
    with contextlib.ExitStack() as stack:
        agents = start_fleet(stack, count, lambda number: Agent(f"n{number}", program=SERF))
        clients = [stack.enter_context(Connection(agent)) for agent in agents]
        for turn in range(rounds):
            with Connection(agents[turn % count]) as setter:
                since, pending = time.monotonic(), list(clients)
                setter.send("tags", Tags={"turn": str(turn)})
                while pending:
                    time.sleep(POLL_SECONDS)
                    for client in list(pending):
                        if client.call("members-filtered", Tags={"turn": str(turn)})["Members"]:
                            delays.append((time.monotonic() - since) * 1000)
                            pending.remove(client)
            time.sleep(PAUSE_SECONDS)
    return delays


def check_cost(program: str, seconds: float) -> bool:
    with contextlib.ExitStack() as stack:
        listener = stack.enter_context(socket.create_server(("127.0.0.1", 0), backlog=4096))
        check = {"tcp": f"127.0.0.1:{listener.getsockname()[1]}", "interval": "10s"}
        services = [{"name": f"s{n}", "port": 80, "check": check} for n in range(10)]
        agents = start_fleet(stack, 2 * AGENTS_PER_KIND, lambda number: Agent(
            f"n{number}", program=program, config={"services": services if number % 2 else []}))
        listed = json.loads(agents[0].ask("services", "-format=json").stdout)["services"]
        if len(listed) != len(services) * AGENTS_PER_KIND:
            raise RuntimeError("the checks do not pass")
        time.sleep(10)
        pids = [agent.process.pid for agent in agents if agent.process]
        before = [cpu_ms(pid) for pid in pids]
        time.sleep(seconds)
        cpu = [(cpu_ms(pid) - start) / seconds for pid, start in zip(pids, before, strict=True)]
        memory = [resident_mib(pid) for pid in pids]
    for title, first in (("no checks", 0), ("ten TCP checks at 10 s", 1)):
        print(f"{title}: {median_and_range(cpu[first::2])} ms/s,",
              f"{median_and_range(memory[first::2])} MiB")
    return all(statistics.median(values[1::2]) - statistics.median(values[::2]) <= budget
               for values, budget in ((cpu, CHECK_BUDGET_MS), (memory, CHECK_BUDGET_MIB)))


def report(title: str, delays: list[float]) -> float:
    p99 = statistics.quantiles(delays, n=100)[98]
    print(f"{title}: median {statistics.median(delays):.1f} ms, 99 % {p99:.1f} ms,",
          f"maximum {max(delays):.1f} ms, {len(delays)} samples", flush=True)
    return p99


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="the gossipod command of a release build")
    parser.add_argument("--agents", type=int, default=50)
    parser.add_argument("--rounds", type=int, default=60, help="changes of health")
    parser.add_argument("--seconds", type=float, default=60, help="of the cost measurement")
    options = parser.parse_args()
    program = os.path.abspath(options.program)
    ours = our_delays(program, options.agents, options.rounds)
    p99 = {name: report(f"{name} to DNS", delays) for name, delays in ours.items()}
    serf = report("Serf, tag to member list", serf_delays(options.agents, options.rounds // 4))
    print(f"Serf / gossipod at 99 %: {serf / p99['check']:.1f}")
    cheap = check_cost(program, options.seconds)
    return 0 if cheap and all(p99[name] <= goal for name, goal in GOALS_MS.items()) else 1


if __name__ == "__main__":
    sys.exit(main())
