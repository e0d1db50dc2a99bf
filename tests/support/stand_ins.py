"""Simulated members that share one port. They answer pings and change state on command."""

import contextlib
import io
import itertools
import selectors
import socket
import threading

from support import lies
from support.agents import PATIENCE
from support.rpc_wire import read_value
from support.steady_ports import steady_port

HOST = "127.0.0.1"
SERF_VERSIONS = bytes([1, 5, 2, 2, 5, 5])
LEAVE_INTENT, USER_EVENT = 0, 3


def metadata(tags):
    return tags if isinstance(tags, bytes) else b"\xff" + lies.packed(tags)


class StandIns:
    def __init__(self, agent):
        self.agent = agent
        host, port = agent.address.split(":")
        self.target = (host, int(port))
        self.port = steady_port()
        self.address = f"{HOST}:{self.port}"
        self.clock = itertools.count(10)  # for incarnations and Lamport times
        self.listener = socket.create_server((HOST, self.port))
        self.packets = socket.socket(type=socket.SOCK_DGRAM)
        self.packets.bind((HOST, self.port))
        self.ended = False
        self.answers_pings = True
        self.thread = threading.Thread(target=self._serve, daemon=True)
        self.thread.start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.ended = True
        self.packets.sendto(b"", (HOST, self.port))
        self.thread.join()
        self.listener.close()
        self.packets.close()

    def _serve(self):
        with selectors.DefaultSelector() as selector:
            selector.register(self.packets, selectors.EVENT_READ, self._answer)
            selector.register(self.listener, selectors.EVENT_READ,
                              lambda: self.listener.accept()[0].close())
            while not self.ended:
                for key, _ in selector.select():
                    with contextlib.suppress(ConnectionError):
                        key.data()

    def _answer(self):
        packet, sender = self.packets.recvfrom(65536)
        if not self.answers_pings:
            return
        for rest in packet.split(lies.packed("SeqNo"))[1:]:  # direct and indirect pings
            number = read_value(io.BytesIO(rest))[0]
            self.packets.sendto(lies.message(lies.ACK, SeqNo=number), sender)

    def _send(self, kind, **fields):
        self.packets.sendto(lies.message(kind, **fields), self.target)

    def _send_serf(self, kind, **fields):
        message = lies.message(kind, LTime=next(self.clock), **fields)
        self.packets.sendto(bytes([lies.USER]) + message, self.target)

    def join(self, members):
        """Takes tags or raw metadata by member name. Also updates, refutes and rejoins."""
        incarnation = next(self.clock)
        records = b"".join(
            lies.record(name, HOST, self.port, 0, incarnation, SERF_VERSIONS, metadata(tags))
            for name, tags in members.items())
        with socket.create_connection(self.target, PATIENCE) as link:
            link.sendall(lies.push_pull(len(members), records))
            while link.recv(65536):
                pass
        for name in list(members)[-10:]:
            self.agent.wait_for_member(name, incarnation=incarnation)

    def suspect(self, name, by):
        self._send(lies.SUSPECT, Incarnation=next(self.clock), Node=name, From=by)
        return self.agent.wait_for_member(name, "suspect")

    def fail(self, name, by="witness"):
        self._send(lies.DEAD, Incarnation=next(self.clock), Node=name, From=by)
        return self.agent.wait_for_member(name, "dead")

    def begin_to_leave(self, name):
        self._send_serf(LEAVE_INTENT, Node=name, Prune=False)
        self.agent.wait_for_member(name, leaving=True)

    def leave(self, name):
        self.begin_to_leave(name)
        self._send(lies.DEAD, Incarnation=next(self.clock), Node=name, From=name)
        return self.agent.wait_for_member(name, "left")

    def accuse_the_agent(self, by):
        incarnation = self.agent.wait_for_member(self.agent.name)["incarnation"]
        self._send(lies.SUSPECT, Incarnation=incarnation, Node=self.agent.name, From=by)

    def claim_elsewhere(self, name, host):
        claim = lies.member(name, host, self.port, next(self.clock))
        self._send(lies.ALIVE, **{**claim, "Vsn": SERF_VERSIONS})

    def user_event(self, name, payload=b""):
        self._send_serf(USER_EVENT, Name=name, Payload=payload, CC=False)
