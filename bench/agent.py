#!/usr/bin/env python3
"""agent.py [--seconds N] COMMAND: what idle agents cost, ours and Serf's in one cluster.

Three of each, with every part on, in namespaces of their own. Exits with 1 if one of ours is over
the budget.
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

EACH = 3
SETTLING_SECONDS = 20
BUDGET_MIB = 12
BUDGET_MS = 0.5
INSIDE = "GOSSIPOD_BENCH_INSIDE"
# A network with multicast, and a /dev whose log is ours.
PREPARE = """ip link set lo up; ip link add eth0 type veth peer name eth1
ip addr add 10.9.0.1/24 dev eth0; ip link set eth0 up; ip link set eth1 up
ip route add default dev eth0
mount -t tmpfs none /mnt
for d in null urandom; do touch /mnt/$d; mount --bind /dev/$d /mnt/$d; done
mount --rbind /mnt /dev; exec "$@"
"""


def start_sinks() -> None:
    """Stands in for statsite, statsd, syslog and systemd."""
    statsite = socket.create_server(("127.0.0.1", 8125))
    sinks = [statsite, socket.socket(type=socket.SOCK_DGRAM)]
    sinks[-1].bind(("127.0.0.1", 8125))
    for path in ("/dev/log", "/dev/notify"):
        sinks.append(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        sinks[-1].bind(path)

    def swallow() -> None:
        while True:
            for ready in select.select(sinks, [], [])[0]:
                if ready is statsite:
                    sinks.append(statsite.accept()[0])
                elif not ready.recv(65536) and ready.type == socket.SOCK_STREAM:
                    sinks.remove(ready)
    threading.Thread(target=swallow, daemon=True).start()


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


def processor_ms(pid: int) -> float:
    threads = Path(f"/proc/{pid}/task").glob("*/schedstat")
    return sum(int(thread.read_text().split()[0]) for thread in threads) / 1e6


def resident_mib(pid: int) -> float:
    return int(Path(f"/proc/{pid}/smaps_rollup").read_text().split("Rss:")[1].split()[0]) / 1024


def spread(values: list[float]) -> str:
    return f"{statistics.median(values):.2f} ({min(values):.2f} to {max(values):.2f})"


def measure(ours: str, seconds: float) -> bool:
    start_sinks()
    key = subprocess.check_output([ours, "keygen"], text=True).strip()
    with contextlib.ExitStack() as stack:
        pids = [start_agent(stack, program, number, key)
                for number, program in enumerate([ours] * EACH + ["serf"] * EACH)]
        time.sleep(SETTLING_SECONDS)
        before = {pid: processor_ms(pid) for pid in pids}
        time.sleep(seconds)
        used = [(processor_ms(pid) - before[pid]) / seconds for pid in pids]
        alive = subprocess.check_output([ours, "members", "-status=alive"], text=True)
        if len(alive.splitlines()) != len(pids):
            sys.exit(f"the cluster is not whole:\n{alive}")
        memory = [resident_mib(pid) for pid in pids]
    print("| agent | resident, MiB | processor, ms/s |\n| --- | --- | --- |")
    print(f"| `gossipod agent` | {spread(memory[:EACH])} | {spread(used[:EACH])} |")
    print(f"| `serf agent` | {spread(memory[EACH:])} | {spread(used[EACH:])} |")
    return max(memory[:EACH]) <= BUDGET_MIB and max(used[:EACH]) <= BUDGET_MS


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
