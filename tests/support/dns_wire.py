"""DNS queries as bytes."""

import struct


def query(number: int = 1, name: str = "ns.gossipod.internal", kind: int = 1) -> bytes:
    labels = b"".join(bytes([len(label)]) + label for label in name.encode().split(b"."))
    return struct.pack("!6H", number, 0, 1, 0, 0, 0) + labels + struct.pack("!B2H", 0, kind, 1)


def framed(message: bytes) -> bytes:
    return struct.pack("!H", len(message)) + message
