"""The warning that a key must be rotated, in a cluster large enough to get there in seconds."""

import base64
import os
import socket
import unittest

from support import lies
from support.agents import PATIENCE, Agent
from support.steady_ports import steady_port
from support.waiting import wait_until

MEMBERS = 20_000
SERF_VERSIONS = bytes([1, 5, 2, 2, 5, 5])


class KeyUsage(unittest.TestCase):
    def test_a_busy_agent_warns_once(self):
        key = base64.b64encode(os.urandom(32)).decode()
        a = self.enterContext(Agent("a", config={"encrypt_key": key, "verify_incoming": False,
                                                 "require_key": False}))
        host, port = a.address.split(":")
        members = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        members.bind((host, steady_port()))
        records = b"".join(lies.record(f"m{number}", *members.getsockname(), 0, 1, SERF_VERSIONS)
                           for number in range(MEMBERS))
        with socket.create_connection((host, port), PATIENCE) as link:
            link.sendall(lies.push_pull(MEMBERS, records))
            while link.recv(65536):
                pass
        ping, pings = lies.message(lies.PING, SeqNo=1, Node="a"), 0

        def warnings():
            nonlocal pings
            for _ in range(1000):
                members.sendto(ping, (host, int(port)))
            pings += 1000
            return a.output().count("[WARN] memberlist: key_rotation_due")
        self.assertEqual(1, wait_until(warnings, "the warning"))
        self.assertGreater(pings * MEMBERS, 2**29)
