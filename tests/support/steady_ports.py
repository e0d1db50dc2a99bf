"""Reserved ports for nodes that restart or cannot report an ephemeral port."""

import fcntl
import os
import random
import tempfile
import threading


class Ports:
    """Reserves ports across test processes until this process exits, by locking one byte per port
    in a per-user file.
    """

    def __init__(self) -> None:
        path = os.path.join(tempfile.gettempdir(), f"gossipod_test_ports.{os.getuid()}")
        self._file = open(path, "ab")  # noqa: SIM115 - closing it would release the locks
        self._mutex = threading.Lock()
        self._taken: set[int] = set()  # file locks do not exclude other threads

    def take(self, port: int) -> bool:
        with self._mutex:
            if port in self._taken:
                return False
            try:
                fcntl.lockf(self._file, fcntl.LOCK_EX | fcntl.LOCK_NB, 1, port)
            except OSError:
                return False
            self._taken.add(port)
            return True


_ports = Ports()


def steady_port() -> int:
    """A port that is free on all addresses.

    It is below the ephemeral range, so the kernel does not assign it to another socket.
    """
    in_use = ports_in_use()
    for _ in range(1000):
        port = random.randrange(12000, 32000)
        if port not in in_use and _ports.take(port):
            return port
    raise AssertionError("no free port in a thousand attempts")


def reserved(address: str = "127.0.0.1:0") -> str:
    """The address, with a steady port in place of port 0. Use it for every member of a cluster.

    Members keep sending to the address of a dead peer. If the system gave that port to a node of
    another test, the two clusters would merge.
    """
    host, _, port = address.rpartition(":")
    return f"{host}:{steady_port()}" if port == "0" else address


def ports_in_use() -> set[int]:
    """Reads the kernel's socket tables. Probing with a socket could keep the port busy, because a
    child that another thread forks holds a copy of the socket until it calls exec.
    """
    ports: set[int] = set()
    for table in ("tcp", "tcp6", "udp", "udp6"):
        try:
            with open(f"/proc/net/{table}") as lines:
                next(lines)  # the header line
                ports.update(int(line.split()[1].rpartition(":")[2], 16) for line in lines)
        except FileNotFoundError:
            pass  # a system without IPv6
    return ports
