"""Binds an address for UDP and TCP as soon as it is free, and never replies.

  squatter.py HOST PORT
"""

import contextlib
import socket
import sys
import time


def take(kind, address):
    while True:
        taken = socket.socket(type=kind)
        taken.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, kind == socket.SOCK_STREAM)
        with contextlib.suppress(OSError):
            taken.bind(address)
            return taken
        taken.close()
        time.sleep(0.001)


def main():
    address = (sys.argv[1], int(sys.argv[2]))
    print("waiting", flush=True)
    streams = take(socket.SOCK_STREAM, address)
    streams.listen(64)
    datagrams = take(socket.SOCK_DGRAM, address)
    print("bound", flush=True)
    accepted = []
    while datagrams.fileno() >= 0:
        accepted.append(streams.accept())


if __name__ == "__main__":
    main()
