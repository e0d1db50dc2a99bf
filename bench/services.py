#!/usr/bin/env python3
"""Measures how fast a change reaches every agent, and what health checks cost.

Prints one line of JSON. `tags` takes the command of gossipod or Serf; the others need gossipod.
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

from compare.figures import Result, percentile
from usage import backend_of, cpu_ms_per_second, resident_mib

sys.path.append(str(Path(__file__).resolve().parent.parent / "tests"))
from support.agents import Agent, free_address
from support.dns_wire import query
from support.rpc_wire import Connection
from support.waiting import wait_until

POLL_SECONDS = 0.002
PAUSE_SECONDS = 0.5  # between two changes
PATIENCE_SECONDS = 180  # long enough for a push-pull to repair a missed change
AGENTS_PER_KIND = 3


class Backend(http.server.ThreadingHTTPServer):
    """Answers the checks, and reports when it first sends a path's new status."""

    class Handler(http.server.BaseHTTPRequestHandler):
        server: Backend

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


def pid_of(agent: Agent) -> int:
    assert agent.process
    return int(agent.process.pid)


def start_fleet(stack: contextlib.ExitStack, count: int,
                start: Callable[[int], Agent]) -> list[Agent]:
    agents = [stack.enter_context(start(number)) for number in range(count)]
    for agent in 2 * agents[1:]:  # the second join fetches the complete member list
        agent.ask("join", agents[0].address)
    wait_until(lambda: all(len(agent.members()) == count for agent in agents), "the fleet",
               PATIENCE_SECONDS)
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


def latencies(name: str, delays: list[float]) -> Result:
    return {f"{name}_ms_p50": percentile(delays, 50), f"{name}_ms_p99": percentile(delays, 99)}


def dns_delays(program: str, count: int, rounds: int) -> Result:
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
        for number in range(max(rounds // 4, 1)):
            delays["crash"] += crash_delays(program, agents[0].address, links, number)
        return {**backend_of(pid_of(agents[0]), program), **latencies("check", delays["check"]),
                **latencies("crash", delays["crash"])}


def tag_delays(program: str, count: int, rounds: int) -> Result:
    """Measures from a tag change until each agent's member list shows it."""
    delays = []
    with contextlib.ExitStack() as stack:
        agents = start_fleet(stack, count, lambda number: Agent(f"n{number}", program=program))
        clients = [stack.enter_context(Connection(agent)) for agent in agents]
        for turn in range(rounds):
            with Connection(agents[turn % count]) as setter:
                since, pending = time.monotonic(), list(clients)
                setter.send("tags", Tags={"turn": str(turn)})
                while pending:
                    if time.monotonic() > since + PATIENCE_SECONDS:
                        raise TimeoutError(f"{len(pending)} agents missed a tag change")
                    time.sleep(POLL_SECONDS)
                    for client in list(pending):
                        if client.call("members-filtered", Tags={"turn": str(turn)})["Members"]:
                            delays.append((time.monotonic() - since) * 1000)
                            pending.remove(client)
            time.sleep(PAUSE_SECONDS)
        return {**backend_of(pid_of(agents[0]), program), **latencies("tag", delays)}


def check_cost(program: str, seconds: float) -> Result:
    """Compares agents that have ten TCP checks with agents that have none."""
    with contextlib.ExitStack() as stack:
        listener = stack.enter_context(socket.create_server(("127.0.0.1", 0), backlog=4096))
        check = {"tcp": f"127.0.0.1:{listener.getsockname()[1]}", "interval": "10s"}
        services = [{"name": f"s{n}", "port": 80, "check": check} for n in range(10)]
        agents = start_fleet(stack, 2 * AGENTS_PER_KIND, lambda number: Agent(
            f"n{number}", program=program, config={"services": services if number % 2 else []}))
        listed = json.loads(agents[0].ask("services", "-format=json").stdout)["services"]
        if len(listed) != len(services) * AGENTS_PER_KIND:
            raise RuntimeError("the checks do not pass")
        pids = [pid_of(agent) for agent in agents]
        cpu = cpu_ms_per_second(pids, seconds)
        memory = [resident_mib(pid) for pid in pids]
        return {**backend_of(pids[0], program),
                **{name: statistics.median(values[1::2]) - statistics.median(values[::2])
                   for name, values in (("added_cpu_ms", cpu), ("added_mib", memory))}}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=os.path.abspath, help="the path of gossipod or serf")
    parser.add_argument("what", choices=("tags", "dns", "checks"))
    parser.add_argument("--nodes", type=int, default=50, help="agents for tags and dns")
    parser.add_argument("--changes", type=int, default=20, help="of tags or health")
    parser.add_argument("--seconds", type=float, default=30, help="for checks")
    args = parser.parse_args()
    if args.nodes < 2 or min(args.changes, args.seconds) <= 0:
        parser.error("needs 2 nodes, and a positive number of changes and seconds")
    if args.what == "checks":
        print(json.dumps(check_cost(args.program, args.seconds)))
    else:
        measure = tag_delays if args.what == "tags" else dns_delays
        print(json.dumps(measure(args.program, args.nodes, args.changes)))


if __name__ == "__main__":
    main()
