"""Which certificates admit a member, and how a failed handshake is reported."""

import contextlib
import socket
import ssl
import time

from support import lies
from support.agents import free_address
from support.certificates import EXPIRED, NOT_YET_VALID, Authority
from support.harness import PATIENCE, until
from transport_fixture import (
    NAME,
    TransportCase,
    log_lines,
    stats,
    wait_for_count,
    wait_for_log,
)
from wire_client import (
    FRAMING_MARK,
    STREAM_HEADER,
    client_hello,
    connect,
    endpoint,
    exchange,
    packet_frame,
    ping,
    tls_client,
)

REJECTED = "the peer rejected this node's certificate: "
TLS_ALERT = bytes.fromhex("15030300020232")


class Admission(TransportCase):
    def check_name(self, name, sans, other_sans):
        a, b, c = (self.node(member, self.tls_options(member, self.ca.issue(member, names)),
                             tls_server_name=required)
                   for member, names, required in (("a", sans, name), ("b", sans, name),
                                                   ("c", other_sans, "*")))
        self.join(a, b)
        self.assert_delivers(a, b)
        self.assertIn("wrong name", c.join(a)["error"])

    def test_a_dns_name(self):
        self.check_name(NAME, [f"DNS:{NAME.upper()}"], [f"DNS:a.{NAME}", "IP:127.0.0.1"])

    def test_a_wildcard(self):
        self.check_name(NAME, ["DNS:b.test", "DNS:" + NAME], ["DNS:*.example"])
        a, b = (self.node(name, self.tls_options(name, self.ca.issue(name, [f"DNS:*.{NAME}"])),
                          tls_server_name=f"any.{NAME}") for name in "de")
        self.join(a, b)

    def test_a_uri(self):
        uri = "spiffe://example/gossip"
        self.check_name(uri, [f"URI:{uri}"], [f"URI:{uri}/other"])

    def test_a_dns_pattern(self):
        self.check_name(f"*.{NAME}", [f"DNS:a.{NAME}"],
                        [f"DNS:{NAME}", f"DNS:a.b.{NAME}", f"DNS:a{NAME}", f"URI:a.{NAME}"])

    def test_a_uri_pattern(self):
        self.check_name("spiffe://corp/db/*", ["URI:spiffe://corp/db/east/1"],
                        ["URI:spiffe://corp/db", "URI:spiffe://corp/dbx/1"])

    def test_a_list(self):
        names = f"127.0.0.9, *.{NAME},spiffe://corp/db"
        a, b, c, printer = (
            self.node(member, self.tls_options(member, self.ca.issue(member, [san])),
                      tls_server_name="*" if member == "printer" else names)
            for member, san in (("a", "IP:127.0.0.9"), ("b", f"DNS:b.{NAME}"),
                                ("c", "URI:spiffe://corp/db"), ("printer", "DNS:printer.example")))
        self.join(a, b, c)
        self.assertIn("wrong name", printer.join(a)["error"])

    def test_an_ip_address(self):
        self.check_name("127.0.0.9", ["IP:127.0.0.9"], ["IP:127.0.0.1", "DNS:127.0.0.9"])

    def test_the_common_name_does_not_count(self):
        nameless = self.node("b", self.tls_options("b", self.ca.issue(NAME)), tls_server_name="*")
        self.assertIn("wrong name", nameless.join(self.node("a"))["error"])

    def test_intermediate_cas(self):
        one, other = (Authority(self.folder, name, parent=self.ca) for name in ("One", "Other"))
        nodes = []
        for name, ca in (("a", one), ("b", other)):
            own = self.issue(ca)
            nodes.append(self.node(name, self.tls_options(name, own, cert=[own.cert, ca.cert])))
        a, b, c = self.join(*nodes, self.node("c"))
        self.assert_delivers(a, b, c)
        trusts_one = self.node("d", self.tls_options("d", self.issue(one), ca=[one.cert]))
        self.assertIn("unknown CA", trusts_one.join(b)["error"])


class Rejection(TransportCase):
    def check_rejection(self, strict, rejected, cause, alert):
        """Each node dials the other, and both name the cause."""
        self.assertIn(cause, strict.join(rejected)["error"])
        wait_for_log(strict, "tls_failed", rejected.addr, cause)
        wait_for_log(rejected, "tls_failed", REJECTED + alert)
        self.assertIn(REJECTED + alert, rejected.join(strict)["error"])
        wait_for_log(rejected, "tls_failed", strict.addr, REJECTED + alert)
        until(lambda: any(rejected.addr not in line for line in log_lines(strict, cause)),
              "the server names the cause", strict)
        for node in (strict, rejected):
            self.assertEqual(list(node.members()), [node.name])
            self.assertGreaterEqual(stats(node)["tls_handshakes_failed"], 2)

    def test_an_unknown_ca(self):
        for number, ca_name in enumerate(("Other CA", "Test CA")):
            other = Authority(self.folder, ca_name)
            options = self.tls_options(f"b{number}", self.issue(other),
                                       ca=[other.cert, self.ca.cert])
            # Without its own CA in the peer's file, it would reject the peer first.
            self.check_rejection(self.node(f"a{number}"), self.node(f"b{number}", options),
                                 "is from an unknown CA", "unknown CA")

    def test_a_wrong_name(self):
        options = self.tls_options("b", self.ca.issue("b", ["DNS:other.example"]))
        self.check_rejection(self.node("a"), self.node("b", options, tls_server_name="*"),
                             f"has the wrong name: its subject alternative names lack {NAME}",
                             "wrong name")

    def test_a_revoked_certificate(self):
        revoked = self.issue()
        self.ca.revoke(revoked)
        self.check_rejection(self.node("a", self.tls_options("a", crl=[self.ca.write_crl()])),
                             self.node("b", self.tls_options("b", revoked)),
                             "is revoked", "revoked")

    def test_a_certificate_that_expires_while_connected(self):
        def connect_to_new_seed(brief, name):
            return self.join(self.node(f"seed-{name}", suspicious_timeout="1s"),
                             self.node(name, self.tls_options(name, brief)))

        a, b = self.across_expiry(connect_to_new_seed)
        wait_for_log(a, "info", "tls_failed", "has expired")
        a.wait_kind("dead", node=b.name)
        self.assertEqual(stats(b)["tls_expiry_seconds"], 0)
        self.assertIn("has expired", a.join(b)["error"])
        self.assertIn(REJECTED + "expired", b.join(a)["error"])
        wait_for_log(b, "tls_failed", REJECTED + "expired")

    def test_a_member_without_tls(self):
        a, b = self.node("a"), self.node("b", {"packet_transport": "udp"})
        self.assertIn("they use TLS, we do not", b.join(a)["error"])
        wait_for_log(a, "tls_failed", "the peer does not use TLS")
        self.assertIn("not use TLS", a.join(b)["error"])
        wait_for_log(a, "tls_failed", b.addr, "not use TLS")
        wait_for_log(b, "they use TLS, we do not")
        self.assertEqual((list(a.members()), list(b.members())), (["a"], ["b"]))

    def test_clients_that_are_not_members(self):
        a = self.node("a")
        for context, cause in (
                (tls_client(), "the peer sent no certificate"),
                (tls_client(self.issue(period=EXPIRED)), "has expired"),
                (tls_client(self.issue(period=NOT_YET_VALID)), "is not yet valid"),
                (tls_client(self.issue(usages=["serverAuth"])), "usage clientAuth"),
                (tls_client(self.issue(), ssl.TLSVersion.TLSv1_2), "does not support TLS 1.3")):
            self.assertEqual(exchange(a, STREAM_HEADER + lies.push_pull(0), context), b"")
            wait_for_log(a, "tls_failed", cause)

    def join_server(self, node, serve):
        """Joins a server that accepts one connection, and returns the error."""
        address = free_address()
        with socket.create_server(endpoint(address)) as server:
            server.settimeout(PATIENCE)
            since = node.mark()
            node.write(f"join {address}")
            link, _ = server.accept()
        with link, contextlib.suppress(ConnectionError, ssl.SSLError):
            serve(link)
        return node.wait_kind("joined", since)["error"]

    def test_servers_that_are_not_members(self):
        def serve(certificate, version=ssl.TLSVersion.TLSv1_3):
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.maximum_version = version
            context.load_cert_chain(certificate.cert, certificate.key)
            return lambda link: context.wrap_socket(link, server_side=True).close()

        def serve_http(link):
            link.recv(4096)
            link.sendall(b"HTTP/1.1 400 Bad Request\r\n\r\n")

        for number, (server, cause) in enumerate((
                (serve(self.issue(period=EXPIRED)), "has expired"),
                (serve(self.issue(usages=["clientAuth"])), "usage serverAuth"),
                (serve(self.issue(), ssl.TLSVersion.TLSv1_2), "does not support TLS 1.3"),
                (serve_http, "does not use TLS"))):
            node = self.node(f"a{number}")
            self.assertIn(cause, self.join_server(node, server))
            wait_for_log(node, "tls_failed", cause)

    def test_nothing_falls_back_to_plaintext(self):
        a = self.node("a", accept_transports="udp,tcp")
        b = self.node("b", {"packet_transport": "udp"})
        self.assertIsNone(b.join(a)["error"])
        wait_for_count(a, "probes_failed", 2)
        wait_for_log(a, "tls_failed", b.addr, "not use TLS")
        self.assertEqual(stats(b)["packets_received"], 0)

    def test_a_port_check_is_not_a_failure(self):
        a = self.node("a")
        connect(a).close()
        self.join(a, self.node("b"))
        self.assertEqual(log_lines(a, "tls_"), [])

    def test_failures_are_logged_at_a_limited_rate(self):
        a = self.node("a")
        began = time.monotonic()
        for _ in range(100):
            exchange(a, b"plain")
        counters = stats(a)
        logged = len(log_lines(a, "tls_failed"))
        self.assertLessEqual(logged, 5 * (time.monotonic() - began + 1))
        self.assertEqual(counters["tls_handshakes_failed"], 100)
        self.assertEqual(counters["facts_suppressed"], 100 - logged)


class RevocationLists(TransportCase):
    def assert_revoked(self, node, certificate):
        self.assertEqual(exchange(node, STREAM_HEADER + ping(node), tls_client(certificate)), b"")
        wait_for_log(node, "tls_failed", "is revoked")

    def test_an_outdated_list_applies_even_beside_a_newer_one(self):
        revoked = self.issue()
        newer = self.ca.write_crl().rename(self.folder / "newer.pem")
        self.ca.revoke(revoked)
        a = self.node("a", self.tls_options("a", crl=[newer, self.ca.write_crl(EXPIRED)]))
        self.assert_revoked(a, revoked)
        self.join(a, self.node("b"))

    def test_a_list_does_not_affect_another_ca_of_the_same_name(self):
        successor, revoked = Authority(self.folder), self.issue()
        self.ca.revoke(revoked)
        both = [self.ca.cert, successor.cert]
        a = self.node("a", self.tls_options("a", ca=both, crl=[self.ca.write_crl()]))
        self.join(a, self.node("b", self.tls_options("b", self.issue(successor), ca=both)))
        self.assert_revoked(a, revoked)

    def test_a_revoked_intermediate_ca(self):
        intermediate = Authority(self.folder, "Intermediate", parent=self.ca)
        self.ca.revoke(intermediate.own)
        a = self.node("a", self.tls_options("a", ca=[intermediate.cert, self.ca.cert],
                                            crl=[self.ca.write_crl()]))
        self.assert_revoked(a, self.issue(intermediate))


class Outsider(TransportCase):
    def test_a_client_without_a_valid_certificate_learns_and_changes_nothing(self):
        a = self.node("secret-name", compression="off")
        own = free_address()
        host, port = endpoint(own)
        join = lies.push_pull(1, lies.record("outsider", host, port))
        alive = lies.message(lies.ALIVE, **lies.member("outsider", host, port))
        frames = packet_frame(own, alive) + packet_frame(own, ping(a))
        listener = self.enterContext(socket.create_server((host, port)))
        datagrams = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        datagrams.bind((host, port))
        datagrams.connect(endpoint(a.addr))
        datagrams.settimeout(PATIENCE)

        for request in (join, ping(a), STREAM_HEADER + join, FRAMING_MARK + frames):
            self.assertIn(exchange(a, request), (TLS_ALERT, b""))
        self.assertNotIn(b"secret-name", exchange(a, client_hello() + STREAM_HEADER + join))
        foreign = self.issue(Authority(self.folder))
        for context in (tls_client(), tls_client(foreign)):
            for request in (STREAM_HEADER + join, frames):
                self.assertEqual(exchange(a, request, context), b"")
        datagrams.send(alive)
        self.assertRaises(ConnectionRefusedError, datagrams.recv, 1)

        counters = stats(a)
        self.assertEqual([counters[name] for name in ("packets_received", "messages_received",
                                                      "streams_received_bytes")], [0, 0, 0])
        self.assertEqual(list(a.members()), [a.name])
        listener.setblocking(False)
        self.assertRaises(BlockingIOError, listener.accept)

        # The same bytes take effect with a valid certificate.
        member = tls_client(self.issue())
        with member.wrap_socket(connect(a)) as link:
            link.sendall(frames)
            a.wait_kind("join", node="outsider")
        self.assertIn(b"secret-name", exchange(a, STREAM_HEADER + join, member))
