#!/usr/bin/env python3
"""demo_page.py COMMAND: runs twelve agents on loopback and injects faults until Ctrl-C."""

import argparse
import base64
import contextlib
import itertools
import re
import secrets
import signal
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

NAMES = [f"{role}-{number + 1}" for role, count in (("web", 7), ("db", 3), ("cache", 2))
         for number in range(count)]
STOP_SIGNALS = {signal.SIGINT, signal.SIGTERM, signal.SIGHUP}


def pause(seconds: float) -> None:
    """Signals are handled only here, so none arrives between starting and recording an agent."""
    if signal.sigtimedwait(STOP_SIGNALS, seconds):
        sys.exit(0)


def free_ports() -> Iterator[int]:
    """Yields ports below the ephemeral range, so that a restarted agent finds its port free."""
    for port in range(7400, 7900):
        try:
            with (socket.create_server(("127.0.0.1", port)),
                  socket.socket(type=socket.SOCK_DGRAM) as udp):
                udp.bind(("127.0.0.1", port))
        except OSError:
            continue
        yield port
    sys.exit("too few ports between 7400 and 7900 are free")


class Agent:
    def __init__(self, command: Path, folder: Path, name: str, flags: list[str]) -> None:
        self.name = name
        self.log = folder / f"{name}.log"
        self.argv = [str(command), "agent", "-node", name, "-rpc-addr", f"unix:{folder / name}",
                     "-http-addr", "127.0.0.1:0", *flags]
        self.process: subprocess.Popen[bytes] | None = None

    def start(self) -> str:
        """Returns the agent's HTTP address."""
        self.kill()
        with self.log.open("wb") as log:
            self.process = subprocess.Popen(
                self.argv, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                preexec_fn=lambda: signal.pthread_sigmask(signal.SIG_UNBLOCK, STOP_SIGNALS))
        while not (found := re.search(r"(?s)HTTP addr: '(.+?)'.*Log data", self.log.read_text())):
            pause(0.02)
            if self.process.poll() is not None:
                sys.exit(f"{self.name} did not start:\n{self.log.read_text()}")
        return found[1]

    def send(self, number: signal.Signals) -> None:
        if self.process:
            self.process.send_signal(number)

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()


def faults(agents: list[Agent]) -> Iterator[str]:
    """Injects one fault per iteration and yields its description."""
    victims = itertools.cycle(reversed(agents))
    while True:
        killed, stopped, leaving = itertools.islice(victims, 3)
        killed.kill()
        yield f"{killed.name} is killed"
        stopped.send(signal.SIGSTOP)
        yield f"{stopped.name} is paused"
        leaving.send(signal.SIGINT)
        yield f"{leaving.name} leaves"
        stopped.send(signal.SIGCONT)
        yield f"{stopped.name} resumes"
        for agent in (leaving, killed):
            agent.start()
            yield f"{agent.name} restarts"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", type=Path, help="the gossipod executable")
    parser.add_argument("--seconds", type=float, default=10, help="fault interval (default: 10)")
    options = parser.parse_args()
    if not options.command.is_file():
        parser.error(f"{options.command} does not exist; run make build")
    signal.pthread_sigmask(signal.SIG_BLOCK, STOP_SIGNALS)
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="gossipod_demo_")))
        token, token_file = secrets.token_hex(8), folder / "token"
        token_file.touch(0o600)
        token_file.write_text(token)
        shared = ["-http-token-file", str(token_file),
                  "-encrypt", base64.b64encode(secrets.token_bytes(32)).decode()]
        agents, pages = [], []
        for name, port, zone in zip(NAMES, free_ports(), itertools.cycle("ab"), strict=False):
            agent = Agent(options.command.resolve(), folder, name,
                          [*shared, "-bind", f"127.0.0.1:{port}",
                           "-tag", f"role={name.split('-')[0]}", "-tag", f"zone={zone}"])
            stack.callback(agent.kill)
            agents.append(agent)
            pages.append(agent.start())
            if name == NAMES[0]:
                shared += ["-join", f"127.0.0.1:{port}"]
        print(f"Open   http://{pages[0]}/ui/\nToken  {token}  (for Test now, Ping and keys)\n"
              "Press Ctrl-C to stop all agents.\n", flush=True)
        pause(options.seconds / 2)
        for fault in faults(agents[1:]):
            print(fault, flush=True)
            pause(options.seconds)


if __name__ == "__main__":
    main()
