"""Slow peers and idle connections must not disturb a TLS member that has 1,024 descriptors.

  limits_test.py [--transport BACKEND]... [--only TEXT]
"""

import argparse
import contextlib
import re
import resource
import select
import socket
import ssl
import sys
from pathlib import Path

from support import runner, sandbox
from support.harness import PATIENCE, PAUSE, RESUME, until
from support.steady_ports import steady_port
from transport_fixture import TransportCase, on_backends, stats, wait_for_count, wait_for_probes
from wire_client import client_hello, connect, packet_frame, ping, tls_client

CONNECTIONS = 1_000
BURST = 100  # packets; a busy machine cannot serve many more within a probe's timeout
MIB = 1 << 20


def peak_memory(node):
    status = Path(f"/proc/{node.pid()}/status").read_text()
    return 1024 * int(re.search(r"VmHWM:\s*(\d+)", status)[1])


def is_paused(node):
    return all("T (stopped)" in status.read_text()
               for status in Path(f"/proc/{node.pid()}/task").glob("*/status"))


def has_sanitizer(node):
    return bool(re.search("libasan|libtsan", Path(f"/proc/{node.pid()}/maps").read_text()))


def source(number):
    """Distinct addresses, so that the limit per address does not hide the others."""
    return f"127.0.{1 + number // 250}.{1 + number % 250}"


class Limits(TransportCase):
    def setUp(self):
        super().setUp()
        # Connections stay open for the whole test, and a paused member stays a member.
        self.patient = {"stream_timeout": "5m", "suspicious_timeout": "5m"}
        self.a, self.b = self.join(
            self.node("a", prefix=["prlimit", "--nofile=1024"], **self.patient),
            self.node("b", **self.patient))
        self.client = tls_client(self.issue())
        self.port = steady_port()
        wait_for_probes([self.a, self.b], 2)
        self.opened = stats(self.b)["packet_connections_opened"]
        self.memory = peak_memory(self.a)

    def check_undisturbed(self, memory, all_probes_succeed=True):
        a, b = self.a, self.b
        wait_for_probes([a, b], 2)
        if all_probes_succeed:
            self.assertEqual(stats(b)["packet_connections_opened"], self.opened, "b reconnected")
        for node, other in ((a, b), (b, a)):
            self.assertIsNone(node.ask(f"ping {other.name}", "pinged")["error"])
            if all_probes_succeed:
                self.assertEqual(stats(node)["probes_failed"], 0, node.story())
        _, new = self.join(a, self.node(f"new-{a.mark()}", **self.patient))
        self.assert_delivers(a, b, new)
        self.assert_delivers(new, a, b)
        self.assert_never_suspected(a, b, new)
        new.write("quit")
        self.assertEqual(new.exit_code(), 0)
        b.wait_kind("leave", node=new.name)
        self.opened = stats(b)["packet_connections_opened"]
        if not has_sanitizer(a):
            self.assertLess(peak_memory(a) - self.memory, memory)

    def hold_connections(self, source_of=source):
        links = [self.enterContext(connect(self.a, source_of(number)))
                 for number in range(CONNECTIONS)]
        wait_for_count(self.a, "streams_accepted", CONNECTIONS)
        return links

    def established(self, links):
        """Runs the handshakes concurrently."""
        links = [self.enterContext(self.client.wrap_socket(link, do_handshake_on_connect=False))
                 for link in links]
        for link in links:
            link.setblocking(False)
            with contextlib.suppress(ssl.SSLWantReadError):
                link.do_handshake()
        for link in links:
            link.settimeout(PATIENCE)
            link.do_handshake()
        return links

    def test_silent_connections(self):
        self.hold_connections()
        self.check_undisturbed(8 * MIB)

    def test_connections_that_stall_after_the_client_hello(self):
        hello = client_hello()
        for link in self.hold_connections(lambda number: source(number % 4)):
            link.sendall(hello)
        self.check_undisturbed(CONNECTIONS * 64 * 1024)

    def test_a_handshake_does_not_wait_for_those_of_other_addresses(self):
        """A probe may need a new connection."""
        a, hello = self.a, client_hello()
        links = [self.enterContext(connect(a, source(0))) for _ in range(200)]
        links.append(self.enterContext(connect(a, source(1))))
        wait_for_count(a, "streams_accepted", len(links))
        with select.epoll() as answers:  # it lists sockets in the order in which they became ready
            a.signal(PAUSE)
            until(lambda: is_paused(a), "the pause", a, pause=0.01)
            for link in links:
                answers.register(link, select.EPOLLIN | select.EPOLLONESHOT)
                link.sendall(hello)
            a.signal(RESUME)
            order = []
            while len(order) < len(links):
                order.append(answers.poll(PATIENCE, 1)[0][0])
        self.assertLess(order.index(links[-1].fileno()), 100)

    def test_connections_that_are_idle_after_the_handshake_and_after_a_packet(self):
        links = self.established(self.hold_connections())
        self.check_undisturbed(CONNECTIONS * 64 * 1024)
        for number, link in enumerate(links):
            with contextlib.suppress(OSError):  # the node may have closed it
                link.sendall(packet_frame(f"{source(number)}:{self.port}", ping(self.a)))
            if number % BURST == BURST - 1:
                self.assertIsNone(self.b.ask("ping a", "pinged")["error"], self.b.story())
        self.check_undisturbed(CONNECTIONS * 64 * 1024)

    def test_servers_that_never_answer_the_client_hello(self):
        """The node dials each sender to acknowledge its ping."""
        link, = self.established([connect(self.a)])
        for number in range(200):
            host = source(number)
            server = self.enterContext(socket.create_server((host, self.port)))
            server.settimeout(PATIENCE)
            link.sendall(packet_frame(f"{host}:{self.port}", ping(self.a)))
            self.enterContext(server.accept()[0])
        self.check_undisturbed(200 * 64 * 1024)

    def test_a_peer_that_pings_and_never_reads(self):
        link, = self.established([connect(self.a)])
        pings = packet_frame(f"127.0.0.1:{self.port}", ping(self.a)) * 500
        for sent in range(500, 500_000, 500):  # paced, because an overload is another matter
            link.sendall(pings)
            until(lambda least=sent: stats(self.a)["packets_received"] >= least,
                  "the node reads the pings", self.a, pause=0.005)
            if stats(self.a)["packets_not_sent"] > 10_000:
                break
        else:
            self.fail("the node never dropped an ack")
        self.check_undisturbed(8 * MIB)

    def test_a_member_that_stops_reading(self):
        a = self.a
        _, paused = self.join(a, self.node("paused", **self.patient))
        self.assertIsNone(a.ask("ping paused", "pinged")["error"])
        paused.signal(PAUSE)

        def is_full():
            for _ in range(200):
                a.write("send paused " + self.folder.name * 40)
            return stats(a)["packets_not_sent"] > 1_000
        until(is_full, "the node drops packets", a, pause=0.01)
        self.check_undisturbed(8 * MIB, all_probes_succeed=False)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--transport", action="append", default=[])
    parser.add_argument("--only")
    arguments = parser.parse_args()
    sandbox.enter()  # so many sockets would slow down the other tests' search for free ports
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    return runner.run(on_backends([Limits], arguments.transport), 7, arguments.only)


if __name__ == "__main__":
    sys.exit(main())
