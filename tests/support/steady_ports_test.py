"""A reserved port is free and stays free until the test's node binds it."""

import contextlib
import random
import re
import socket
import unittest
from unittest import mock

from support import steady_ports, story
from support.paths import TESTS


class SteadyPorts(unittest.TestCase):
    def test_ports_in_use_are_skipped(self):
        for family, host in ((socket.AF_INET, "127.0.0.2"), (socket.AF_INET6, "::1")):
            for kind in (socket.SOCK_STREAM, socket.SOCK_DGRAM):
                with self.subTest(family=family, kind=kind), socket.socket(family, kind) as other:
                    other.bind((host, 0))
                    if kind == socket.SOCK_STREAM:
                        other.listen()
                    self.assert_skipped(other.getsockname()[1])

    def assert_skipped(self, used):
        offered = iter([used, used])
        others = random.randrange
        with mock.patch("random.randrange", lambda *span: next(offered, None) or others(*span)):
            self.assertNotEqual(steady_ports.steady_port(), used)
        self.assertEqual(list(offered), [])

    def test_no_port_is_returned_twice(self):
        given = [steady_ports.steady_port() for _ in range(100)]
        self.assertEqual(len(set(given)), len(given))

    def test_no_socket_is_opened_that_a_new_process_would_copy(self):
        with mock.patch("socket.socket", side_effect=AssertionError("a socket")):
            steady_ports.steady_port()

    def test_no_test_keeps_the_port_of_a_closed_socket(self):
        """The kernel may assign that port to another test before this one binds it."""
        released = re.compile(r"with socket\.\w+\(.* as (\w+):\n(?:.+\n)*? +return \1\.getsockname")
        sources = list(TESTS.rglob("*.py"))
        self.assertGreater(len(sources), 1)
        self.assertEqual([], [path.name for path in sources
                              if released.search(path.read_text(encoding="utf-8"))])

    def test_a_member_gets_a_port_that_no_other_test_can_reuse(self):
        # A fake node that reports the value of --bind as its address.
        kind = story.Kind(["sh", "-c", """echo '{"kind": "ready", "addr": "'"$5"'"}'""", "sh"], [])
        for host, bind in (("127.0.0.1", story.LOOPBACK), ("[::1]", story.LOOPBACK6)):
            with contextlib.closing(kind.start("a", bind)) as node:
                port = int(node.addr.removeprefix(f"{host}:"))
                self.assertNotEqual(0, port)
                self.assert_skipped(port)


if __name__ == "__main__":
    unittest.main()
