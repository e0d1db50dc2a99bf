"""HTTP/1.0 and HTTP/1.1 protocol handling."""

import socket
import time
from email.utils import format_datetime, parsedate_to_datetime

from support.http_agent import TOKEN, WITH_TOKEN, HttpCase, bearer
from support.http_wire import Client, request


def patch(body=None, headers=None):
    return request("PATCH", "/v1/self/tags", body, {**bearer(TOKEN), **(headers or {})})


def chunked(*chunks):
    return patch(None, {"Transfer-Encoding": "chunked"}) + b"".join(
        b"%x\r\n%s\r\n" % (len(chunk), chunk) for chunk in (*chunks, b""))


class Protocol(HttpCase):
    def setUp(self):
        self.a = self.agent("a", *WITH_TOKEN)

    def sent(self, data):
        client = self.enterContext(Client(self.a.tcp))
        client.send(data)
        return client

    def test_pipelined_requests_are_answered_in_order_after_a_half_close(self):
        client = self.sent(b"".join(patch({"set": {"n": str(n)}}) + request("GET", "/none")
                                    for n in range(20)))
        client.socket.shutdown(socket.SHUT_WR)
        for n in range(20):
            self.assertEqual(client.response().json()["tags"]["n"], str(n))
            self.assertEqual(client.response().status, 404)
        self.assertEqual(client.rest(), b"")

    def test_head_is_get_without_the_body(self):
        client = self.sent(b"")
        for path in ("/livez", "/readyz", "/sd/prometheus", "/ui/", "/none"):
            head, get = client.call("HEAD", path), client.call("GET", path)
            self.assertEqual((head.status, head.headers["content-length"]),
                             (get.status, str(len(get.body))))
        client = self.sent(request("HEAD", "/v1/events", None, {"Connection": "close"}))
        self.assertEqual((client.head().status, client.file.read(1)), (200, b""))

    def test_connections_honor_close_and_keep_alive(self):
        for version, headers in (("1.0", {"Host": None}), ("1.1", {"Connection": "close"})):
            client = self.sent(request("GET", "/v1/self", None, headers, version) * 2)
            self.assertEqual(client.response().json()["name"], "a")
            self.assertEqual(client.rest(), b"")
        client = self.sent(request("GET", "/livez", None, {"Connection": "keep-alive"}, "1.0") * 2)
        for _ in range(2):
            self.assertEqual(client.response().headers["connection"], "keep-alive")

    def test_chunked_bodies_and_100_continue(self):
        client = self.sent(chunked(b'{"set":', b'{"x":"1"}}'))
        self.assertEqual(client.response().json()["tags"]["x"], "1")
        client.send(patch(None, {"Expect": "100-continue", "Content-Length": 2}))
        self.assertEqual(client.response().status, 100)
        client.send(b"{}")
        self.assertEqual(client.response().status, 200)

    def test_sizes(self):
        for data, wanted in (
                (patch(b"{}".ljust(65536)), "200"), (patch(b"{}".ljust(65537)), "413 body"),
                (chunked(b"{}", b" " * 65535), "413 body"),
                (patch(None, {"Expect": "100-continue", "Content-Length": 1 << 40}), "413 body"),
                (patch({}, {"X": "x" * 7900}), "200"), (patch({}, {"X": "x" * 8300}), "431 header"),
                (patch({}, {"X": ["x" * 95] * 90}), "431 header"),
                (request("GET", "/" + "x" * 8300), "431 header")):
            with self.subTest():
                self.assertEqual(self.sent(data).response().outcome(), wanted, len(data))

    def test_nothing_is_read_after_a_malformed_request(self):
        for data in (
                b"hello\r\n\r\n", b"\x16\x03\x01\x02\x00\r\n\r\n", b"PRI * HTTP/2.0\r\n\r\n",
                patch(b"{}", {"Content-Length": -2}), patch(b"{}", {"Content-Length": [2, 3]}),
                patch(b"0\r\n\r\n", {"Transfer-Encoding": "chunked"}),
                patch(None, {"Transfer-Encoding": "gzip"}),
                patch(None, {"Transfer-Encoding": "chunked"}) + b"zz\r\n"):
            with self.subTest():
                client = self.sent(data + request("GET", "/livez", None, {"Connection": "close"}))
                self.assertEqual((client.response().status, client.rest()), (400, b""), data)

    def test_a_target_may_be_a_complete_url(self):
        for method, target, host, wanted in (
                ("GET", "http://localhost:1/v1/members?limit=1", "other.example", "200"),
                ("GET", "HTTPS://[::1]/v1/members/a", "localhost", "200"),
                ("GET", "http://localhost/v1/members?limit=x", "localhost", "400 bad_query"),
                ("GET", "http://localhost", "localhost", "302"),
                ("GET", "http://localhost?a=/b", "localhost", "302"),
                ("GET", "http://other.example/readyz", "localhost", "200"),
                ("GET", "http://other.example/v1/self", "localhost", "421 host"),
                ("GET", "http://localhost/v1/self", None, "400 host"),
                ("GET", "/v1/self", "localhost/x", "400 host"),
                ("GET", "/v1/self", "localhost:", "200"),
                ("OPTIONS", "*", "localhost", "204"),
                ("OPTIONS", "http://localhost", "localhost", "204"),
                *(("GET", target, "localhost", "400 bad_request") for target in (
                    "http:///v1/self", "http://:1/v1/self", "http://me@localhost/v1/self",
                    "ftp://localhost/v1/self", "v1/self", "*"))):
            with self.subTest():
                response = self.a.call_tcp(method, target, headers={"Host": host})
                self.assertEqual(response.outcome(), wanted, (target, host))
        self.assertEqual(self.a.get("http://agent/v1/self")["name"], "a")

    def test_every_response_has_the_date_in_gmt(self):
        self.a = self.agent("b", env={"TZ": "JST-9", "LC_ALL": "de_DE.UTF-8"})
        for data in (b"hello\r\n\r\n", request("OPTIONS", "/livez"),
                     *(request("GET", path) for path in ("/livez", "/", "/none", "/v1/events"))):
            before = int(time.time()) - 1  # the agent reads a coarser clock
            text = self.sent(data).head().headers["date"]
            date = parsedate_to_datetime(text)
            self.assertEqual(format_datetime(date, usegmt=True), text)
            self.assertTrue(before <= date.timestamp() <= time.time(), text)

    def test_the_root_redirects_to_the_page(self):
        moved = self.a.call_tcp("GET", "/")
        self.assertEqual(moved.status // 100, 3)
        self.assertIn(moved.headers["location"], ("/ui/", "ui/"))
        page = self.a.call_tcp("GET", "/ui/")
        self.assertIn("text/html", page.headers["content-type"])
        self.assertIn("default-src 'none'", page.headers["content-security-policy"])
