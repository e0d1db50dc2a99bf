#!/usr/bin/env python3
"""Measures the idle CPU time and memory of an agent, gossipod's or Serf's.

Runs a cluster of three, with all features enabled, in private namespaces. Prints one line of JSON.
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

from usage import backend_of, cpu_ms_per_second, resident_mib

AGENTS = 3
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


def measure(command: str, warm_up: float, seconds: float) -> dict[str, float | str]:
    start_sinks()
    key = subprocess.check_output([command, "keygen"], text=True).strip()
    with contextlib.ExitStack() as stack:
        pids = [start_agent(stack, command, number, key) for number in range(AGENTS)]
        time.sleep(warm_up)
        used = cpu_ms_per_second(pids, seconds)
        alive = subprocess.check_output([command, "members", "-status=alive"], text=True)
        if len(alive.splitlines()) != AGENTS:
            return {"failed": "not all members are alive"}
        return {**backend_of(pids[0], command), "idle_cpu_ms": statistics.mean(used),
                "resident_mib": statistics.mean(map(resident_mib, pids))}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", type=os.path.abspath, help="the path of gossipod or serf")
    parser.add_argument("--warm-up", type=float, default=10, help="seconds before the measurement")
    parser.add_argument("--seconds", type=float, default=20)
    args = parser.parse_args()
    if INSIDE not in os.environ:
        user = [] if os.geteuid() == 0 else ["--map-root-user"]
        os.execvpe("unshare", ["unshare", *user, "--net", "--pid", "--kill-child", "--mount-proc",
                               "sh", "-ec", PREPARE, "sh", sys.executable, *sys.argv],
                   {**os.environ, INSIDE: "yes"})
    print(json.dumps(measure(args.command, args.warm_up, args.seconds)))


if __name__ == "__main__":
    main()
