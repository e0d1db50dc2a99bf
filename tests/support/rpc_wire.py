"""A minimal client for Serf's RPC that gives tests control over every byte."""

import socket
import struct

from support.agents import PATIENCE

NUMBERS = {0xcb: ">d", 0xcc: ">B", 0xcd: ">H", 0xce: ">I", 0xcf: ">Q",
           0xd0: ">b", 0xd1: ">h", 0xd2: ">i", 0xd3: ">q"}
LENGTHS = {0xc4: (bytes, 1), 0xc5: (bytes, 2), 0xc6: (bytes, 4), 0xd9: (str, 1), 0xda: (str, 2),
           0xdb: (str, 4), 0xdc: (list, 2), 0xdd: (list, 4), 0xde: (dict, 2), 0xdf: (dict, 4)}
CONSTANTS = {0xc0: None, 0xc2: False, 0xc3: True}
ANSWERED_WITH_BODY = {"join", "members", "members-filtered", "install-key", "use-key", "remove-key",
                      "list-keys", "stats", "get-coordinate", "gossipod-state",
                      "gossipod-update-state", "gossipod-watch-state", "gossipod-explain",
                      "gossipod-reach", "gossipod-services", "gossipod-maintenance"}


def pack(value):
    """Encodes in the longest forms, which Serf's own client never writes."""
    match value:
        case None | True | False:
            return bytes(tag for tag, constant in CONSTANTS.items() if constant is value)
        case int():
            return struct.pack(">Bq", 0xd3, value)
        case bytes():
            return struct.pack(">BI", 0xc6, len(value)) + value
        case str():
            return b"\xdb" + pack(value.encode())[1:]
        case list():
            return struct.pack(">BI", 0xdd, len(value)) + b"".join(map(pack, value))
    return struct.pack(">BI", 0xdf, len(value)) + b"".join(
        pack(key) + pack(item) for key, item in value.items())


def unpack(take):
    """Decodes one value. take(n) returns the next n bytes."""
    tag = take(1)[0]
    if tag < 0x80:
        return tag
    if tag in CONSTANTS:
        return CONSTANTS[tag]
    if tag in NUMBERS:
        return struct.unpack(NUMBERS[tag], take(struct.calcsize(NUMBERS[tag])))[0]
    if tag >= 0xc0:
        kind, width = LENGTHS[tag]
        size = int.from_bytes(take(width), "big")
    elif tag >= 0xa0:
        kind, size = str, tag & 31
    else:
        kind, size = list if tag >= 0x90 else dict, tag & 15
    if kind is list:
        return [unpack(take) for _ in range(size)]
    if kind is dict:
        return {unpack(take): unpack(take) for _ in range(size)}
    return take(size) if kind is bytes else take(size).decode()


def read_value(file):
    """Returns the next value and its raw bytes."""
    raw = bytearray()

    def take(size):
        part = file.read(size)
        if len(part) < size:
            raise EOFError("the peer closed the connection")
        raw.extend(part)
        return part
    return unpack(take), bytes(raw)


def request(command, seq, **body):
    return pack({"Command": command, "Seq": seq}) + (pack(body) if body else b"")


class Connection:
    def __init__(self, agent, handshake=True):
        host, _, port = agent.rpc.rpartition(":")
        self.socket = socket.create_connection((host, int(port)), PATIENCE)
        self.file = self.socket.makefile("rb")
        self.seq = 0
        self.records = []  # (seq, record), in order of arrival
        if handshake:
            self.call("handshake", Version=1)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def close(self):
        self.file.close()
        self.socket.close()

    def read(self):
        return read_value(self.file)[0]

    def send(self, command, **body):
        self.seq += 1
        self.socket.sendall(request(command, self.seq, **body))

    def attempt(self, command, **body):
        """Returns the error and the body of the response."""
        self.send(command, **body)
        while (header := self.read())["Seq"] != self.seq:
            self.records.append((header["Seq"], self.read()))
        follows = command in ANSWERED_WITH_BODY and header["Error"] != "Authentication required"
        return header["Error"], self.read() if follows else None

    def error(self, command, **body):
        return self.attempt(command, **body)[0]

    def call(self, command, **body):
        """Returns the response body, or the Seq if there is none."""
        error, answer = self.attempt(command, **body)
        assert not error, (command, error, answer)
        return answer or self.seq

    def record(self, seq):
        """Returns the next record of that stream."""
        while not (found := [entry for entry in self.records if entry[0] == seq]):
            self.records.append((self.read()["Seq"], self.read()))
        self.records.remove(found[0])
        return found[0][1]

    def rest(self):
        """Reads until the agent closes the connection."""
        try:
            return self.file.read()
        except ConnectionResetError:
            return b""
