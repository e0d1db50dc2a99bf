#!/usr/bin/env python3
"""Measures the cost of the HTTP, DNS and file interfaces: idle, in large clusters and under load.

Prints one line of JSON.
"""

import argparse
import contextlib
import json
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
from compare.figures import Result, percentile
from usage import backend_of, cpu_ms_per_second, peak_mib, resident_mib

sys.path.append(str(Path(__file__).resolve().parent.parent / "tests"))

from support.agents import Agent
from support.http_agent import WITH_TOKEN, HttpAgent
from support.http_wire import Client, Stream
from support.loads import ENDLESS, Crowd
from support.stand_ins import StandIns

ALL_FLAGS = (*WITH_TOKEN, "-dns-addr=127.0.0.1:0", "-sd-file=targets.json", "-sd-port=9100",
             "-tag=role=web")
# The paths that an open status page polls, and their intervals in seconds.
POLLS = {"/v1/self": 2, "/v1/stats": 4, "/v1/members": 10}
PATHS = {"metrics_ms": "/metrics", "members_ms": "/v1/members?limit=1000",
         "targets_ms": "/sd/prometheus"}
AGENTS_PER_KIND = 3
SETTLING_SECONDS = 5
REQUESTS = 30
EVENTS_PER_SECOND = 1000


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


def idle(program: str, seconds: float) -> Result:
    """Returns what all interfaces and an open status page add to an agent without them."""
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
        pids = [agent.process.pid for agent in bare + full]
        cpu = cpu_ms_per_second(pids, seconds)
        memory = [resident_mib(pid) for pid in pids]
        return {**backend_of(pids[0], program),
                **{name: statistics.median(values[len(bare):]) -
                   statistics.median(values[:len(bare)])
                   for name, values in (("added_cpu_ms", cpu), ("added_mib", memory))}}


def request_ms(client: Client, path: str) -> float:
    start = time.perf_counter()
    if (response := client.call("GET", path)).status != 200:
        sys.exit(f"{path}: {response}")
    return (time.perf_counter() - start) * 1000


def large(program: str, count: int) -> Result:
    with HttpAgent("a", *ALL_FLAGS, program=program) as agent, StandIns(agent) as others:
        others.join({f"web-{n:04}": {"role": "web", "zone": f"z{n % 3}", "port": "8080"}
                     for n in range(1, count)})
        time.sleep(SETTLING_SECONDS)
        with Client(agent.tcp) as client:
            times = {name: statistics.median(request_ms(client, path) for _ in range(REQUESTS))
                     for name, path in PATHS.items()}
        if len(agent.get("/sd/prometheus?state=alive")) != count:
            sys.exit("not all members are alive")
        return {**times, "large_mib": resident_mib(agent.process.pid)}


def slow_clients(agent: HttpAgent, seconds: float) -> Result:
    with Crowd(agent.tcp) as crowd:
        for start, more in ENDLESS * 40:
            crowd.add(start, more)
        for _ in range(int(seconds * 10)):
            crowd.go_on()
            time.sleep(0.1)
        return {"slow_clients": len(crowd.links)}


def connections(agent: HttpAgent, seconds: float) -> Result:
    with Crowd(agent.tcp) as crowd:
        for _ in range(100):
            for _ in range(100):
                crowd.add()
            time.sleep(seconds / 100)
        return {"connections": len(crowd.links)}


def streams(agent: HttpAgent, seconds: float) -> Result:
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
        return {"stream_events_lost": sent * len(readers) - received}


def dns(agent: HttpAgent, seconds: float) -> Result:
    address = agent.wait_for_line("DNS addr: '(.*?)'")[1]
    sent, answered = dns_load.flood(address, "web.service.gossipod.internal", seconds)
    return {"dns_answers_per_s": answered / seconds, "dns_queries_per_s": sent / seconds}


def round_trips_ms(peer: HttpAgent, should_continue: Callable[[], bool]) -> list[float]:
    """Measures ping round trips. The protocol thread answers pings in the same way as probes."""
    times = []
    with Client(peer.unix) as client:
        while should_continue():
            start = time.perf_counter()
            response = client.call("POST", "/v1/pings", {"to": "a"})
            # A lost ping counts with the time until its timeout.
            times.append(response.json()["us"] / 1000 if response.status == 200 else
                         (time.perf_counter() - start) * 1000)
            time.sleep(0.01)
    return times


def loaded(program: str, load: Callable[[HttpAgent, float], Result], seconds: float) -> Result:
    with (HttpAgent("a", *ALL_FLAGS, program=program) as agent,
          HttpAgent("peer", "-join", agent.address, program=program) as peer):
        peer.wait_for_member("a")
        forking = multiprocessing.get_context("fork")
        report = forking.SimpleQueue()
        clients = forking.Process(target=lambda: report.put(load(agent, seconds)))
        clients.start()
        times = round_trips_ms(peer, clients.is_alive)
        if clients.exitcode != 0:
            sys.exit(f"{load.__name__} failed")
        return {**report.get(), f"{load.__name__}_ping_ms_p99": percentile(times, 99),
                f"{load.__name__}_peak_mib": peak_mib(agent.process.pid)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", type=os.path.abspath, help="the path of gossipod")
    parser.add_argument("--members", type=int, default=5000, help="of the large cluster")
    parser.add_argument("--seconds", type=float, default=30,
                        help="idle time; each load runs for 1/6 of it")
    args = parser.parse_args()
    figures = idle(args.command, args.seconds) | large(args.command, args.members)
    loads = (slow_clients, connections, streams, dns)
    for load in loads:
        figures |= loaded(args.command, load, args.seconds / 6)
    figures["loaded_ping_ms_p99"] = max(figures[f"{load.__name__}_ping_ms_p99"] for load in loads)
    print(json.dumps(figures))


if __name__ == "__main__":
    main()
