#!/usr/bin/env python3
"""Measures the cost of the HTTP, DNS and file interfaces: idle, in large clusters and under load.

Takes about three minutes on loopback, and prints one table. Results are medians, with the range in
parentheses.
"""

import argparse
import contextlib
import multiprocessing
import os
import select
import statistics
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path

import dns_load
from agent import AGENTS_PER_KIND, cpu_ms, median_and_range, resident_mib

sys.path.append(str(Path(__file__).resolve().parent.parent / "tests"))

from integration.http.metric_cases import samples, scrape
from support.agents import Agent
from support.http_agent import WITH_TOKEN, HttpAgent
from support.http_wire import Client, Stream
from support.loads import ENDLESS, Crowd
from support.stand_ins import StandIns

ALL_FLAGS = (*WITH_TOKEN, "-dns-addr=127.0.0.1:0", "-sd-file=targets.json", "-sd-port=9100",
             "-tag=role=web")
# The paths that an open status page polls, and their intervals in seconds.
POLLS = {"/v1/self": 2, "/v1/stats": 4, "/v1/members": 10}
SETTLING_SECONDS = 10
REQUESTS = 30
EVENTS_PER_SECOND = 1000


def row(*cells: str) -> None:
    print("|", " | ".join(cells), "|", flush=True)


def keep_page_open(agent: HttpAgent, closed: threading.Event) -> None:
    with Client(agent.tcp) as client, Stream(agent.tcp, "GET", "/v1/events?after=0"):
        for path in ("/ui/", "/v1/members"):
            client.call("GET", path)
        second = 0
        while not closed.wait(1):
            second += 1
            for path, period in POLLS.items():
                if second % period == 0:
                    client.call("GET", path).json()


def idle(program: str, seconds: float) -> None:
    with contextlib.ExitStack() as stack:
        bare = [stack.enter_context(Agent(f"bare-{n}", "-disable-compression", program=program))
                for n in range(AGENTS_PER_KIND)]
        full = [stack.enter_context(HttpAgent(f"full-{n}", *ALL_FLAGS, program=program))
                for n in range(AGENTS_PER_KIND)]
        bare[0].ask("join", *(agent.address for agent in bare + full))
        closed = threading.Event()
        for agent in full:
            page = threading.Thread(target=keep_page_open, args=(agent, closed))
            page.start()
            stack.callback(page.join)
        stack.callback(closed.set)
        time.sleep(SETTLING_SECONDS)
        before = {agent: cpu_ms(agent.process.pid) for agent in bare + full}
        time.sleep(seconds)
        cases = {"idle, no interfaces": bare, "idle, all interfaces, page open": full}
        for name, agents in cases.items():
            used = [(cpu_ms(agent.process.pid) - before[agent]) / seconds for agent in agents]
            row(name, "CPU, ms/s", median_and_range(used),
                median_and_range([resident_mib(agent.process.pid) for agent in agents]))


def request_ms(client: Client, path: str) -> float:
    start = time.perf_counter()
    if (response := client.call("GET", path)).status != 200:
        sys.exit(f"{path}: {response}")
    return (time.perf_counter() - start) * 1000


def large(program: str, count: int) -> None:
    with HttpAgent("a", *ALL_FLAGS, program=program) as agent, StandIns(agent) as others:
        others.join({f"web-{n:04}": {"role": "web", "zone": f"z{n % 3}", "port": "8080"}
                     for n in range(1, count)})
        time.sleep(SETTLING_SECONDS / 2)
        with Client(agent.tcp) as client:
            for path in ("/metrics", "/v1/members?limit=1000", "/sd/prometheus"):
                times = [request_ms(client, path) for _ in range(REQUESTS)]
                row(f"{count:,} members", f"`{path}`, ms", median_and_range(times),
                    f"{resident_mib(agent.process.pid):.1f}")
        if len(agent.get("/sd/prometheus?state=alive")) != count:
            sys.exit("not all members are alive")


def slow_clients(agent: HttpAgent, seconds: float) -> str:
    with Crowd(agent.tcp) as crowd:
        for start, more in ENDLESS * 40:
            crowd.add(start, more)
        for _ in range(int(seconds * 10)):
            crowd.go_on()
            time.sleep(0.1)
        return f"{len(crowd.links)} slow clients"


def connections(agent: HttpAgent, seconds: float) -> str:
    with Crowd(agent.tcp) as crowd:
        for _ in range(100):
            for _ in range(100):
                crowd.add()
            time.sleep(seconds / 100)
        return f"{len(crowd.links):,} connections"


def streams(agent: HttpAgent, seconds: float) -> str:
    with contextlib.ExitStack() as stack:
        others = stack.enter_context(StandIns(agent))
        _stopped, *readers = (
            stack.enter_context(Stream(agent.tcp, "GET", "/v1/events?kind=user")).socket
            for _ in range(64))
        total, sent, received, start = int(seconds * EVENTS_PER_SECOND), 0, 0, time.monotonic()
        while (elapsed := time.monotonic() - start) < seconds + 0.5:
            while sent < min(total, elapsed * EVENTS_PER_SECOND):
                others.user_event("tick", "!")
                sent += 1
            for reader in select.select(readers, [], [], 0)[0]:
                received += reader.recv(65536).count(b"!")
            time.sleep(0.002)
        return (f"64 streams, {EVENTS_PER_SECOND:,} events/s; one stopped, the others lost "
                f"{sent * len(readers) - received}")


def dns(agent: HttpAgent, seconds: float) -> str:
    address = agent.wait_for_line("DNS addr: '(.*?)'")[1]
    sent, answered = dns_load.flood(address, "web.service.gossipod.internal", seconds)
    return f"{sent / seconds:,.0f} DNS queries/s, {answered / sent:.1%} answered"


def round_trips(peer: HttpAgent, should_continue: Callable[[], bool]) -> str:
    """Measures ping round trips. The protocol thread answers pings in the same way as probes."""
    times, lost = [], 0
    with Client(peer.unix) as client:
        while should_continue():
            response = client.call("POST", "/v1/pings", {"to": "a"})
            if response.status == 200:
                times.append(response.json()["us"] / 1000)
            else:
                lost += 1
            time.sleep(0.01)
    figures = f"{statistics.median(times):.2f} / {statistics.quantiles(times, n=100)[-1]:.2f}"
    return f"{figures} ({lost} lost)" if lost else figures


def loaded(program: str, load: Callable[[HttpAgent, float], str], seconds: float) -> None:
    with (HttpAgent("a", *ALL_FLAGS, program=program) as agent,
          HttpAgent("peer", "-join", agent.address, program=program) as peer):
        peer.wait_for_member("a")
        end = time.monotonic() + seconds
        before = round_trips(peer, lambda: time.monotonic() < end)
        forking = multiprocessing.get_context("fork")
        report = forking.SimpleQueue()
        clients = forking.Process(target=lambda: report.put(load(agent, seconds)))
        clients.start()
        during = round_trips(peer, clients.is_alive)
        if clients.exitcode != 0:
            sys.exit(f"{load.__name__} failed")
        stalls = samples(scrape(agent))["gossipod_late_turns_total"]
        peak = Path(f"/proc/{agent.process.pid}/status").read_text().split("VmHWM:")[1].split()[0]
        row(report.get(), "a peer's round trip, median / 99th percentile, ms",
            f"{before} before, {during} during; {stalls:.0f} event-loop stalls",
            f"{int(peak) / 1024:.1f} peak")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", type=os.path.abspath, help="build/release/bin/gossipod")
    parser.add_argument("--seconds", type=float, default=60,
                        help="idle time; each load runs for 1/6 of it")
    args = parser.parse_args()
    row("case", "measured", "result", "resident, MiB")
    row(*["---"] * 4)
    idle(args.command, args.seconds)
    for count in (500, 5000):
        large(args.command, count)
    for load in (slow_clients, connections, streams, dns):
        loaded(args.command, load, args.seconds / 6)


if __name__ == "__main__":
    main()
