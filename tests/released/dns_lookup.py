"""A DNS client for machines without dig."""

import io
import socket
import struct

from agents import PATIENCE
from socket_cases import framed, query

A, NS, SOA, PTR, TXT, AAAA, SRV = 1, 2, 6, 12, 16, 28, 33
NOERROR, SERVFAIL, NXDOMAIN, REFUSED = 0, 2, 3, 5


class Reader(io.BytesIO):
    def numbers(self, layout):
        return struct.unpack(layout, self.read(struct.calcsize(layout)))

    def domain(self):
        size = self.read(1)[0]
        if size >= 0xc0:  # a compression pointer
            earlier = Reader(self.getvalue())
            earlier.seek((size & 0x3f) << 8 | self.read(1)[0])
            return earlier.domain()
        return f"{self.read(size).decode()}.{self.domain()}".rstrip(".") if size else ""

    def record(self):
        self.domain()
        kind, _, ttl, size = self.numbers("!HHIH")
        end = self.tell() + size
        if kind == A:
            data = socket.inet_ntoa(self.read(size))
        elif kind == TXT:
            data = self.read(size)[1:].decode()
        elif kind == SRV:
            data = f"{self.numbers('!3H')[2]} {self.domain()}"
        else:
            data = self.domain()
        self.seek(end)
        return {"type": kind, "ttl": ttl, "data": data}


def lookup(port, name, kind, tcp=False, source="127.0.0.1"):
    with socket.socket(type=socket.SOCK_STREAM if tcp else socket.SOCK_DGRAM) as link:
        link.settimeout(PATIENCE)
        link.bind((source, 0))
        link.connect(("127.0.0.1", port))
        question = query(name=name, kind=kind)
        link.sendall(framed(question) if tcp else question)
        with link.makefile("rb") as stream:
            reply = Reader(stream.read(int.from_bytes(stream.read(2))) if tcp else link.recv(65536))
    _, flags, questions, answers, _, _ = reply.numbers("!6H")
    for _ in range(questions):
        reply.domain()
        reply.read(4)
    return {"code": flags & 15, "answers": [reply.record() for _ in range(answers)]}
