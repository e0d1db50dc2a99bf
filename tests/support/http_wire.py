"""A minimal HTTP client that gives tests control over every byte."""

import json
import socket
from dataclasses import dataclass

from support.agents import PATIENCE


def request(method, path, body=None, headers=None, version="1.1"):
    """Encodes a non-bytes body as JSON. A None header is omitted, and a list is repeated."""
    fields = {"Host": "localhost"}
    if method not in ("GET", "HEAD", "OPTIONS"):
        fields["Content-Type"] = "application/json"
    if body is not None:
        body = body if isinstance(body, bytes) else json.dumps(body).encode()
        fields["Content-Length"] = len(body)
    lines = [f"{method} {path} HTTP/{version}"]
    for name, given in {**fields, **(headers or {})}.items():
        values = given if isinstance(given, list) else [given]
        lines += [f"{name}: {value}" for value in values if value is not None]
    return "\r\n".join([*lines, "", ""]).encode() + (body or b"")


def strict_json(data):
    """Rejects what Python would accept: surrogates, NaN and duplicate keys."""
    def unique(pairs):
        assert len(dict(pairs)) == len(pairs), pairs
        return dict(pairs)
    return json.loads(data.decode(), object_pairs_hook=unique, parse_constant=int)


@dataclass
class Response:
    status: int
    headers: dict  # names in lower case
    body: bytes = b""

    def json(self, status=200):
        assert self.status == status, self
        assert self.headers["content-type"] == "application/json", self
        return strict_json(self.body)

    def outcome(self):
        """Returns "200" or "404 unknown_path". Checks that errors follow RFC 9457."""
        if self.status < 400:
            return str(self.status)
        assert self.headers["content-type"] == "application/problem+json", self
        problem = strict_json(self.body)
        assert problem.keys() - {"field"} == {"title", "status", "detail", "code"}, self
        assert problem["status"] == self.status and all(problem.values()), self
        needed = {401: "www-authenticate", 405: "allow", 429: "retry-after"}.get(self.status)
        assert needed is None or self.headers.get(needed), self
        return f"{self.status} {problem['code']}"


class Client:
    """One connection, to (host, port) or to a Unix socket path."""

    def __init__(self, address, source=None):
        if isinstance(address, tuple):
            self.socket = socket.create_connection(address, PATIENCE, source and (source, 0))
        else:
            self.socket = socket.socket(socket.AF_UNIX)
            self.socket.connect(str(address))
            self.socket.settimeout(PATIENCE)
        self.file = self.socket.makefile("rb")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def close(self):
        self.file.close()
        self.socket.close()

    def send(self, data):
        self.socket.sendall(data)

    def line(self):
        line = self.file.readline()
        if not line.endswith(b"\n"):
            raise EOFError("the agent closed the connection")
        return line.decode().rstrip("\r\n")

    def head(self):
        version, status, _ = self.line().split(" ", 2)
        assert version in ("HTTP/1.0", "HTTP/1.1"), version
        fields = (line.split(": ", 1) for line in iter(self.line, ""))
        return Response(int(status), {name.lower(): value for name, value in fields})

    def response(self):
        response = self.head()
        if response.status not in (100, 204):
            response.body = self.file.read(int(response.headers["content-length"]))
        return response

    def call(self, method, *parts, **named):
        self.send(request(method, *parts, **named))
        return self.head() if method == "HEAD" else self.response()

    def rest(self):
        """Reads until the agent closes the connection."""
        try:
            return self.file.read()
        except ConnectionResetError:
            return b""


@dataclass
class Event:
    id: str | None
    kind: str
    data: dict

    @property
    def number(self):
        return int(self.id.split("-")[1])


class Stream(Client):
    """Server-sent events. The subscription is active when the constructor returns."""

    def __init__(self, address, *parts, **named):
        super().__init__(address)
        self.send(request(*parts, **named))
        self.opening = self.head()
        assert self.opening.headers["content-type"].startswith("text/event-stream"), self.opening

    def __iter__(self):
        """Yields events until the agent closes the connection."""
        try:
            while True:
                yield self.next()
        except (EOFError, ConnectionResetError):
            return

    def next(self):
        for _ in range(6):  # keep-alive comments arrive every 15 s, so the socket never times out
            pairs = [line.split(": ", 1) for line in iter(self.line, "") if line[0] != ":"]
            fields = dict(pairs)
            assert len(fields) == len(pairs), pairs
            assert fields.keys() <= {"id", "event", "data", "retry"}, fields
            if "data" in fields:
                data = strict_json(fields["data"].encode())
                return Event(fields.get("id"), fields["event"], data)
        raise AssertionError("timed out waiting for an event")

    def next_of(self, kind):
        while (event := self.next()).kind != kind:
            pass
        return event
