"""Sends DNS queries to an agent at a steady rate, and counts the answers.

    python3 bench/dns_load.py 127.0.0.1:7953 web.service.gossipod.internal
"""

import argparse
import select
import socket
import struct
import time

BURST = 64  # fits into a receive buffer of the default size
LAST_ANSWER_SECONDS = 0.2


def query(name: str) -> bytes:
    """Encodes a query for the A records of `name`, without EDNS."""
    labels = b"".join(bytes([len(label)]) + label for label in name.encode().split(b".") if label)
    return struct.pack("!6H", 1, 0, 1, 0, 0, 0) + labels + struct.pack("!B2H", 0, 1, 1)


def drain(client: socket.socket) -> int:
    """Discards the pending answers and returns their number."""
    count = 0
    try:
        while True:
            client.recv(1, socket.MSG_DONTWAIT)
            count += 1
    except BlockingIOError:
        return count


def flood(address: str, name: str, seconds: float, rate: int = 50_000) -> tuple[int, int]:
    """Counts the UDP queries sent and answered. A slow machine may not reach `rate`."""
    host, _, port = address.rpartition(":")
    packet = query(name)
    sent = answered = 0
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    with socket.socket(family, socket.SOCK_DGRAM) as client:
        client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4 << 20)
        client.connect((host.strip("[]"), int(port)))
        start = time.monotonic()
        while (elapsed := time.monotonic() - start) < seconds:
            due = min(int(elapsed * rate) - sent, BURST)
            for _ in range(due):
                client.send(packet)
            sent += due
            answered += drain(client)
            if due < BURST:
                time.sleep(0.0005)
        while answered < sent and select.select([client], [], [], LAST_ANSWER_SECONDS)[0]:
            answered += drain(client)
    return sent, answered


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("address", help="HOST:PORT")
    parser.add_argument("name")
    parser.add_argument("--seconds", type=float, default=5)
    parser.add_argument("--rate", type=int, default=50_000, help="queries per second")
    options = parser.parse_args()
    sent, answered = flood(options.address, options.name, options.seconds, options.rate)
    print(f"{sent} sent, {answered} answered in {options.seconds:g} s")


if __name__ == "__main__":
    main()
