#!/usr/bin/env python3
"""Measures the idle CPU time and memory of gossipod agents and Serf agents in one cluster.

Runs three of each, with all features enabled, in private namespaces. Exits with 1 if a gossipod
agent exceeds the budget.
"""

import argparse
import contextlib
import json
import os
import select
import socket
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

AGENTS_PER_KIND = 3
SETTLING_SECONDS = 20
BUDGET_MIB = 12
BUDGET_MS = 0.5
INSIDE = "GOSSIPOD_BENCH_INSIDE"
# Sets up a network with multicast, and a private /dev for the syslog socket.
PREPARE = """ip link set lo up; ip link add eth0 type veth peer name eth1
ip addr add 10.9.0.1/24 dev eth0; ip link set eth0 up; ip link set eth1 up
ip route add default dev eth0
mount -t tmpfs none /mnt
for d in null urandom; do touch /mnt/$d; mount --bind /dev/$d /mnt/$d; done
mount --rbind /mnt /dev; exec "$@"
"""


def start_sinks() -> None:
    """Starts sockets that discard the traffic for statsite, statsd, syslog and systemd."""
    statsite = socket.create_server(("127.0.0.1", 8125))
    sinks = [statsite, socket.socket(type=socket.SOCK_DGRAM)]
    sinks[-1].bind(("127.0.0.1", 8125))
    for path in ("/dev/log", "/dev/notify"):
        sinks.append(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        sinks[-1].bind(path)

    def discard() -> None:
        while True:
            for ready in select.select(sinks, [], [])[0]:
                if ready is statsite:
                    sinks.append(statsite.accept()[0])
                elif not ready.recv(65536) and ready.type == socket.SOCK_STREAM:
                    sinks.remove(ready)
    threading.Thread(target=discard, daemon=True).start()


def start_agent(stack: contextlib.ExitStack, program: str, number: int, key: str) -> int:
    folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
    (folder / "ring").write_text(json.dumps([key]))
    (folder / "config").write_text(json.dumps({
        "node_name": f"n{number}", "bind": f"10.9.0.1:{7946 + number}", "discover": "bench",
        "rpc_addr": f"127.0.0.1:{7373 + number}", "retry_join": ["10.9.0.1:7946"],
        "retry_interval": "1s", "keyring_file": "ring", "tags_file": "tags",
        "snapshot_path": "snapshot", "event_handlers": ["cat"], "enable_syslog": True,
        "statsd_addr": "127.0.0.1:8125", "statsite_addr": "127.0.0.1:8125"}))
    agent = stack.enter_context(subprocess.Popen(
        [program, "agent", "-config-file=config"], cwd=folder, stdout=subprocess.DEVNULL,
        env={**os.environ, "NOTIFY_SOCKET": "/dev/notify", "WATCHDOG_USEC": "60000000"}))
    stack.callback(agent.kill)
    return agent.pid


def cpu_ms(pid: int) -> float:
    threads = Path(f"/proc/{pid}/task").glob("*/schedstat")
    return sum(int(thread.read_text().split()[0]) for thread in threads) / 1e6


def resident_mib(pid: int) -> float:
    return int(Path(f"/proc/{pid}/smaps_rollup").read_text().split("Rss:")[1].split()[0]) / 1024


def median_and_range(values: list[float]) -> str:
    return f"{statistics.median(values):.2f} ({min(values):.2f} to {max(values):.2f})"


def measure(command: str, seconds: float) -> bool:
    start_sinks()
    key = subprocess.check_output([command, "keygen"], text=True).strip()
    with contextlib.ExitStack() as stack:
        programs = [command] * AGENTS_PER_KIND + ["serf"] * AGENTS_PER_KIND
        pids = [start_agent(stack, program, number, key) for number, program in enumerate(programs)]
        time.sleep(SETTLING_SECONDS)
        before = {pid: cpu_ms(pid) for pid in pids}
        time.sleep(seconds)
        used = [(cpu_ms(pid) - before[pid]) / seconds for pid in pids]
        alive = subprocess.check_output([command, "members", "-status=alive"], text=True)
        if len(alive.splitlines()) != len(pids):
            sys.exit(f"not all members are alive:\n{alive}")
        memory = [resident_mib(pid) for pid in pids]
    print("| agent | resident, MiB | CPU, ms/s |\n| --- | --- | --- |")
    gossipod, serf = slice(AGENTS_PER_KIND), slice(AGENTS_PER_KIND, None)
    for name, kind in (("gossipod", gossipod), ("serf", serf)):
        print(f"| `{name} agent` | {median_and_range(memory[kind])} | "
              f"{median_and_range(used[kind])} |")
    return max(memory[gossipod]) <= BUDGET_MIB and max(used[gossipod]) <= BUDGET_MS


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", type=os.path.abspath, help="build/release/bin/gossipod")
    parser.add_argument("--seconds", type=float, default=60)
    args = parser.parse_args()
    if INSIDE not in os.environ:
        user = [] if os.geteuid() == 0 else ["--map-root-user"]
        os.execvpe("unshare", ["unshare", *user, "--net", "--pid", "--kill-child", "--mount-proc",
                               "sh", "-ec", PREPARE, "sh", sys.executable, *sys.argv],
                   {**os.environ, INSIDE: "yes"})
    return 0 if measure(args.command, args.seconds) else 1


if __name__ == "__main__":
    sys.exit(main())
