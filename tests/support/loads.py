"""Misbehaving clients, for the tests and for bench/service_discovery.py."""

import contextlib
import resource
import select
import socket

from support.agents import PATIENCE
from support.http_wire import request

CHUNKED = request("POST", "/v1/join", None, {"Transfer-Encoding": "chunked"})
# Pairs of an initial request fragment and the bytes that are repeated forever.
ENDLESS = [(b"GET /", b"x"), (b"GET / HTTP/1.1\r\n", b"X: y\r\n"), (CHUNKED, b"1\r\n \r\n"),
           (CHUNKED + b"1;", b"x"), (CHUNKED + b"0\r\n", b"X: y\r\n"),
           (request("POST", "/v1/join", None, {"Content-Length": 65536}) + b" " * 60000, b" ")]


class Crowd:
    """Connections that stay open until the agent closes them."""

    def __init__(self, address):
        most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
        self.address = address
        self.links = {}
        self.ends = select.poll()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for link, _ in self.links.values():
            link.close()

    def add(self, start=b"", more=b""):
        link = socket.create_connection(self.address, PATIENCE)
        self.links[link.fileno()] = link, more
        self.ends.register(link, select.POLLRDHUP)
        with contextlib.suppress(ConnectionError):
            link.sendall(start)

    def go_on(self, times=1):
        for link, more in self.links.values():
            with contextlib.suppress(ConnectionError):
                link.sendall(more * times)

    def still_open(self, milliseconds=0):
        return len(self.links) - len(self.ends.poll(milliseconds))
