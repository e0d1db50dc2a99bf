"""https_check_test.py [PART OF A NAME]: HTTPS checks of the agent and of `gossipod run`."""

import contextlib
import os
import socket
import socketserver
import ssl
import subprocess
import sys
import tempfile
import threading
from pathlib import Path

from check_cases import outputs, spread, wait_for_output
from config_cases import checked, errors
from legacy_tls import respond_without_secure_renegotiation
from service_agent import ServiceCase, wait_for_tag
from setting_cases import effective, execute
from support.agents import OURS, free_address
from support.certificates import EXPIRED, NOT_YET_VALID, Authority
from support.runner import run
from support.waiting import PATIENCE, wait_until

LOOPBACK = ["DNS:localhost", "IP:127.0.0.1", "IP:::1"]
OK = "HTTP/1.1 200 OK"
STATUS = f"{OK}\r\n".encode()
FAILED = "TLS handshake failed: "
UNKNOWN_CA = FAILED + "the certificate is signed by an unknown CA"
WRONG_NAME = FAILED + "the certificate is not valid for the name "


def respond(response=STATUS + b"Content-Length: 0\r\n\r\n", then=lambda _: None):
    """Reads a request and responds. Unless `then` sends it, there is no close_notify."""
    def serve(link):
        with link.makefile("rb") as request:
            head = b"".join(iter(lambda: request.readline().strip(), b""))
            request.read(int(head.partition(b"Content-Length:")[2] or 0))
        link.sendall(response)
        then(link)
    return serve


def await_close(link):
    while link.recv(4096):
        pass


class Server(socketserver.ThreadingTCPServer):
    """Calls `serve` with each connection. Without a certificate, it does not use TLS."""

    daemon_threads = True

    def __init__(self, certificate, serve, host):
        self.address_family = socket.AF_INET6 if ":" in host else socket.AF_INET
        super().__init__((host, 0), None)
        self.serve = serve
        self.names = set()  # from SNI
        self.tls = None
        if certificate:
            self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            self.tls.load_cert_chain(certificate.cert, certificate.key)
            self.tls.sni_callback = lambda _link, name, _context: self.names.add(name)

    def finish_request(self, request, _address):
        # Otherwise, a close with unread input can discard the response before it is sent.
        request.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        with contextlib.suppress(OSError), (
                self.tls.wrap_socket(request, server_side=True) if self.tls else request) as link:
            self.serve(link)

    def url(self, host="127.0.0.1"):
        return f"https://{host}:{self.server_address[1]}/health"


class HttpsCase(ServiceCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.ca = Authority(self.folder)
        self.valid = self.ca.issue("web", LOOPBACK)
        self.trust = {"SSL_CERT_FILE": str(self.ca.cert), "SSL_CERT_DIR": os.devnull}

    def server(self, certificate, serve=None, host="127.0.0.1"):
        server = self.enterContext(Server(certificate, serve or respond(), host))
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.shutdown)
        return server

    def url(self, *arguments):
        return self.server(*arguments).url()

    def agent(self, *checks):
        return self.start("a", self.services(*checks), env=self.trust)

    def services(self, *checks):
        return spread([{"interval": "200ms", "timeout": "1m", **check} for check in checks])

    def expect(self, *cases):
        """Each case is a check, or its URL, and the first line of its output."""
        a = self.agent(*({"http": each} if isinstance(each, str) else each for each, _ in cases))

        def lines():
            return [output.partition("\n")[0] for output in outputs(a)]
        wait_until(lambda: lines() == [line for _, line in cases], lines)
        health = [check["health"] for each in a.local()["services"] for check in each["checks"]]
        self.assertEqual(health, ["passing" if line == OK else "failing" for _, line in cases])


class Handshakes(HttpsCase):
    def test_tls_1_2_and_1_3(self):
        servers = [self.server(self.valid) for _ in range(2)]
        servers[0].tls.maximum_version = ssl.TLSVersion.TLSv1_2
        servers[1].tls.minimum_version = ssl.TLSVersion.TLSv1_3
        self.expect(*((server.url(), OK) for server in servers))

    def test_tls_1_2_without_secure_renegotiation_passes_only_without_verification(self):
        url = self.url(None, respond_without_secure_renegotiation(self.valid, STATUS + b"\r\n"))
        self.expect(({"http": url, "tls_skip_verify": True}, OK),
                    (url, FAILED + "unsafe legacy renegotiation disabled"))

    def test_the_host_is_verified_and_only_a_name_is_sent(self):
        by_name, by_ip = self.server(self.valid), self.server(self.valid)
        other = self.server(self.ca.issue("localhost", ["DNS:other.test", "DNS:127.0.0.1"]))
        self.expect((by_name.url("localhost"), OK), (by_ip.url(), OK),
                    (other.url("localhost"), WRONG_NAME + "localhost"),
                    (other.url(), WRONG_NAME + "127.0.0.1"),
                    (self.server(self.ca.issue("localhost")).url("localhost"),
                     WRONG_NAME + "localhost"))
        self.assertEqual((by_name.names, by_ip.names), ({"localhost"}, {None}))

    def test_an_ipv6_literal(self):
        only_v4 = self.ca.issue("web", ["IP:127.0.0.1"])
        self.expect((self.server(self.valid, None, "::1").url("[::1]"), OK),
                    (self.server(only_v4, None, "::1").url("[::1]"), WRONG_NAME + "::1"))

    def test_the_server_name_replaces_the_host(self):
        server = self.server(self.ca.issue("web", ["DNS:*.web.test", "IP:::1"]))
        self.expect(*(({"http": server.url(), "tls_server_name": name}, OK)
                      for name in ("a.web.test", "b.web.test.", "[::1]")),
                    ({"http": self.url(self.valid), "tls_server_name": "a.web.test"},
                     WRONG_NAME + "a.web.test"))
        self.assertEqual(server.names, {"a.web.test", "b.web.test", None})

    def test_an_invalid_certificate_passes_only_without_verification(self):
        cases = [(self.url(certificate), line) for certificate, line in (
            (Authority(self.folder, "Other CA").issue("web", LOOPBACK), UNKNOWN_CA),
            (self.ca.issue("web", ["DNS:other.test"]), WRONG_NAME + "127.0.0.1"),
            (self.ca.issue("web", LOOPBACK, period=EXPIRED),
             FAILED + "the certificate has expired"),
            (self.ca.issue("web", LOOPBACK, period=NOT_YET_VALID),
             FAILED + "the certificate is not yet valid"))]
        self.expect(*cases, *(({"http": url, "tls_skip_verify": True}, OK) for url, _ in cases))

    def test_a_client_certificate_is_not_valid_for_a_server(self):
        client = self.ca.issue("web", LOOPBACK, usages=["clientAuth"])
        wait_for_output(self.agent({"http": self.url(client)}), "certificate purpose")

    def test_a_server_that_requires_a_client_certificate(self):
        server = self.server(self.valid)
        server.tls.verify_mode = ssl.CERT_REQUIRED
        wait_for_output(self.agent({"http": server.url()}), "certificate required")

    def test_servers_without_tls(self):
        def plain(link):
            link.sendall(b"HTTP/1.1 400 Bad Request\r\n\r\n")
            await_close(link)
        self.expect(
            (self.url(None, plain), FAILED + "the server does not speak TLS; try an http:// URL"),
            (self.url(None, lambda link: link.recv(65536)),
             FAILED + "the server closed the connection"),
            ({"http": self.url(None, await_close), "timeout": "1s"}, FAILED + "timed out after 1s"),
            (f"https://{free_address()}/", "Connection refused"))


class Responses(HttpsCase):
    def test_the_end_of_a_response(self):
        def close_notify(link):
            link.unwrap()
        cut = f"the connection was closed before the end of the response; received so far: {OK}"
        self.expect(*((self.url(self.valid, respond(STATUS + rest, then)), line)
                      for rest, line in ((b"\r\nok", OK), (b"Content-Length: 3\r\n\r\nok", cut))
                      for then in (close_notify, ssl.SSLSocket.close)))

    def test_the_client_sends_close_notify(self):
        closed = threading.Event()

        def await_close_notify(link):
            link.suppress_ragged_eofs = False
            await_close(link)
            closed.set()
        self.expect((self.url(self.valid, respond(then=await_close_notify)), OK))
        self.assertTrue(closed.wait(PATIENCE))

    def test_a_redirect_is_not_followed(self):
        target = self.server(self.valid)
        moved = f"HTTP/1.1 302 Found\r\nLocation: {target.url()}\r\n\r\n".encode()
        self.expect((self.url(self.valid, respond(moved)), "HTTP/1.1 302 Found"))
        self.assertEqual(target.names, set())

    def test_large_requests_and_responses(self):
        large = respond(STATUS + b"Content-Length: 3000000\r\n\r\n" + b"x" * 3000000, await_close)
        post = {"method": "POST", "body": "x" * 400000}
        early = self.url(self.valid, lambda link: link.sendall(STATUS + b"\r\n"))
        self.expect(({"http": self.url(self.valid, large), **post}, OK),
                    ({"http": early, **post}, OK))

    def test_a_response_that_hangs_or_never_ends(self):
        def endless(link):
            while True:
                link.sendall(b"x" * 65536)
        self.expect(*(({"http": self.url(self.valid, respond(STATUS + b"\r\n", then)),
                        "timeout": "1s"}, f"timed out after 1s; received so far: {OK}")
                      for then in (await_close, endless)))


class TrustStore(HttpsCase):
    def test_the_default_does_not_trust_the_test_ca(self):
        self.trust = {"SSL_CERT_FILE": "", "SSL_CERT_DIR": ""}
        self.expect((self.url(self.valid), UNKNOWN_CA))

    def test_directories_with_hashed_file_names(self):
        intermediate = Authority(self.folder, "Intermediate CA", parent=self.ca)
        (self.folder / "trusted.pem").write_text(intermediate.cert.read_text())
        subprocess.run(["openssl", "rehash", self.folder], check=True)
        self.trust = {"SSL_CERT_FILE": "missing", "SSL_CERT_DIR": f"missing:{self.folder}"}
        self.expect((self.url(intermediate.issue("web", LOOPBACK)), OK),
                    (self.url(self.valid), UNKNOWN_CA))

    def test_the_file_is_read_once(self):
        store = self.folder / "store"
        store.write_bytes(self.ca.cert.read_bytes())
        self.trust["SSL_CERT_FILE"] = str(store)
        a = self.agent({"http": self.url(self.valid)})
        wait_for_output(a, OK)
        store.unlink()
        a.reload(self.services({"http": self.url(self.valid)}))
        wait_for_output(a, OK)

    def test_it_is_not_read_without_an_https_check(self):
        store = self.folder / "store"
        os.mkfifo(store)
        self.trust["SSL_CERT_FILE"] = str(store)
        wait_for_output(self.agent({"http": self.url(None).replace("https", "http")}), OK)
        with self.assertRaises(OSError):  # a FIFO without a reader
            os.open(store, os.O_WRONLY | os.O_NONBLOCK)


class Definitions(HttpsCase):
    def test_a_reload_applies_each_option(self):
        check = {"http": self.url(self.ca.issue("web", ["DNS:web.test"])), "interval": "1h"}
        a = self.agent(check)
        for options, line in (({}, WRONG_NAME), ({"tls_skip_verify": True}, OK), ({}, WRONG_NAME),
                              ({"tls_server_name": "web.test"}, OK)):
            a.reload(self.services(check | options))
            wait_for_output(a, line)

    def test_validate_shows_the_options_in_any_spelling(self):
        config = checked(HTTP="https://localhost/", TLSSkipVerify=True, TLSServerName="web.test")
        check = effective(config=config)["services"][0]["checks"][0]
        self.assertEqual((check["tls_skip_verify"], check["tls_server_name"]), (True, "web.test"))

    def test_other_checks_ignore_the_options(self):
        for check in ({"http": "http://localhost/"}, {"tcp": "localhost:1"}):
            config = checked(**check, tls_skip_verify=True, tls_server_name="web.test")
            self.assertEqual(effective(config=config), effective(config=checked(**check)))

    def test_invalid_options(self):
        for options, text in (({"tls_skip_verify": "false"}, "true or false"),
                              ({"tls_server_name": "web.test:443"}, "without a port"),
                              ({"tls_server_name": ".test"}, "a host name")):
            self.assertIn(text, errors(config=checked(http="https://localhost/", **options)))


class Run(HttpsCase):
    def start_run(self, *flags):
        """Returns an agent that the member joins. Its file `run` is the member's log."""
        a = self.start("a", [])
        with (a.folder / "run").open("w") as log:
            member = self.enterContext(subprocess.Popen(
                [OURS, "run", "--name=member", "--service=web", f"--bind={free_address()}",
                 f"--join={a.address}", "--check-interval=200ms", *flags, "--", "cat"],
                env=os.environ | self.trust, stdin=subprocess.PIPE, stderr=log))
        self.addCleanup(member.wait, PATIENCE)
        self.addCleanup(member.terminate)
        return a

    def test_the_flags(self):
        check = "--check-http=" + self.url(self.ca.issue("web", ["DNS:web.test"]))
        a = self.start_run(check)
        wait_until(lambda: WRONG_NAME + "127.0.0.1" in a.read("run"), lambda: a.read("run"))
        for flag in ("--check-tls-server-name=web.test", "--check-tls-skip-verify"):
            wait_for_tag(self.start_run(check, flag), "member", "web:0:p")

    def test_the_flags_need_an_https_check(self):
        for flags in (["--check-tls-skip-verify"],
                      ["--check-tls-server-name=web.test", "--check-http=http://localhost/"]):
            done = execute("run", "--bind=127.0.0.1:0", *flags, "--", "true")
            self.assertEqual(done.returncode, 2)
            self.assertIn("needs --check-http with an https:// URL", done.stderr)


if __name__ == "__main__":
    sys.exit(run([TrustStore, Handshakes, Responses, Definitions, Run], 4, *sys.argv[1:]))
