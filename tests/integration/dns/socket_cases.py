"""Listening addresses, access control, slow clients and the connection limit."""

import contextlib
import socket
import struct
import subprocess

from dns_fixture import DOMAIN, PORT, SERVICE, DnsCase, dig, output_of
from support.agents import OURS, PATIENCE
from support.code_blocks import code_block
from support.dns_wire import framed, query
from support.paths import ROOT
from support.waiting import wait_until

TRUNCATED = 0x200
SRV = 33


def answers_until_closed(link):
    """Returns the ids of the answers."""
    ids = []
    with link.makefile("rb") as stream, contextlib.suppress(ConnectionResetError):
        while size := stream.read(2):
            ids.append(int.from_bytes(stream.read(int.from_bytes(size))[:2]))
    return ids


def open_clients():
    """Returns the client ports of the server's open connections."""
    listed = output_of("ss", "-Htn", "state", "established", f"sport = :{PORT}")
    return {int(line.rpartition(":")[2]) for line in listed.splitlines()}


class Sockets(DnsCase):
    def connect(self, source="127.0.0.1", kind=socket.SOCK_STREAM):
        link = self.enterContext(socket.socket(type=kind))
        link.settimeout(PATIENCE)
        link.bind((source, 0))
        link.connect(("127.0.0.1", PORT))
        return link

    def test_bad_settings_stop_the_start(self):
        self.enterContext(socket.create_server(("127.0.0.1", 1001)))
        self.enterContext(socket.socket(type=socket.SOCK_DGRAM)).bind(("127.0.0.1", 1002))
        for key, value, why in (
                ("dns_addr", ["1001"], "tcp.*in use"),
                ("dns_addr", ["1002"], "udp.*in use"),
                ("dns_addr", ["65536"], "invalid port"),
                ("dns_addr", ["unix:dns"], "host:port"),
                ("dns_addr", ["0.0.0.0:53"], "set dns_allow"),
                ("dns_allow", ["10.0.0.0/33"], "33"),
                ("dns_domain", "a..b", "labels"),
                ("dns_domain", "a." * 107 + "aa", "215 bytes"),
                ("dns_ttl", "61s", "60s"),
                ("dns_ttl", "500ms", "whole seconds"),
                ("dns_service_tag", "", "a tag"),
                ("dns_port_tag", "", "a tag")):
            agent = self.agent("a", config={"dns_addr": ["0"], key: value}, ready=False)
            self.assertEqual(1, agent.wait())
            self.assertRegex(agent.output(), rf"{key}: .*{why}.*config\.json")

    def test_the_drop_in_for_port_53(self):
        drop_in, name = code_block("systemd-port-53"), "gossipod-agent.service"
        unit = (ROOT / "packaging/systemd" / name).read_text()
        (self.folder / f"{name}.d").mkdir()
        self.file(f"{name}.d/override.conf", drop_in)
        unit = self.file(name, unit.replace("Start=gossipod", f'Start="{OURS}"')
                         .replace("Reload=gossipod", f'Reload="{OURS}"'))
        done = subprocess.run(["systemd-analyze", "verify", "--man=no", unit],
                              capture_output=True, text=True, check=True)
        self.assertNotIn(name, done.stderr)

        settings = dict(line.split("=", 1) for line in drop_in.splitlines()[1:])
        env = dict([settings["Environment"].split("=")])
        bounding, ambient = (settings[key].removeprefix("CAP_").lower()
                             for key in ("CapabilityBoundingSet", "AmbientCapabilities"))
        unprivileged = ["setpriv", "--securebits=+noroot", "--no-new-privs"]
        refused = self.agent("a", env=env, prefix=unprivileged, ready=False)
        self.assertEqual(1, refused.wait())
        self.assertRegex(refused.output(), "dns_addr.*[Pp]ermission denied")
        self.agent("a", env=env, prefix=[*unprivileged, f"--bounding-set=-all,+{bounding}",
                                         f"--inh-caps=+{ambient}", f"--ambient-caps=+{ambient}"])
        self.assertEqual("NOERROR", dig(DOMAIN, port=53).status)

    def test_a_wildcard_answers_from_the_queried_address(self):
        agent = self.agent("a", "-dns-addr=0.0.0.0:0", "-dns-addr=[::]:53",
                           "-dns-allow=10.0.0.0/24", "-dns-allow=fd00::/64")
        chosen = agent.wait_for_line(r"DNS addr: '0.0.0.0:(\d+)")[1]
        for server, port, options in (("10.0.0.9", chosen, "A -b 10.0.0.2"),
                                      ("10.0.0.9", 53, "A -b 10.0.0.2"),
                                      ("fd00::2", 53, "AAAA -b fd00::1")):
            for transport in ("+notcp", "+tcp"):
                reply = dig(f"ns.{DOMAIN} {options} {transport}", server, port)
                self.assertEqual([server], reply.data, reply.text)

    def test_only_allowed_networks_are_answered(self):
        self.server("-dns-allow=10.0.1.0/24")
        self.agent("default", "-dns-addr=53")
        for port, source, status in ((PORT, "10.0.1.5", "NOERROR"), (PORT, "10.0.2.5", "REFUSED"),
                                     (PORT, "127.0.0.1", "REFUSED"), (53, "10.0.1.5", "REFUSED")):
            for transport in ("+notcp", "+tcp"):
                self.assertEqual(status, dig(f"{DOMAIN} -b {source} {transport}", port=port).status)

    def burst(self, source):
        """Sends 100 queries at once, and returns (TC, records) for each. None may be dropped."""
        link = self.connect(source, socket.SOCK_DGRAM)
        for _ in range(100):
            link.send(query())
        headers = [struct.unpack_from("!3H", link.recv(512), 2) for _ in range(100)]
        link.close()
        return [(bool(flags & TRUNCATED), records) for flags, _, records in headers]

    def test_the_rate_limit_sends_clients_to_tcp(self):
        self.server("-dns-allow=10.0.0.0/16", "-dns-rate-limit=30")
        answers = []

        def limited():
            answers.extend(self.burst("10.0.1.5"))
            return answers[-1] == (True, 0)

        wait_until(limited, "an answer with TC")
        self.assertEqual([(False, 1)] * 30, answers[:30])
        self.assertEqual(["127.0.0.1"], dig(f"ns.{DOMAIN} -b 10.0.1.5 +tcp").data)

    def test_a_busy_client_is_not_limited(self):
        for flags in ([], ["-dns-rate-limit=0"]):
            agent = self.server("-dns-allow=10.0.0.0/16", *flags)
            for _ in range(50):
                self.assertEqual([(False, 1)] * 100, self.burst("10.0.1.5"))
            agent.stop()

    def test_refused_clients_do_not_use_up_the_limit_of_their_neighbours(self):
        self.server("-dns-allow=10.0.1.5/32", "-dns-rate-limit=100")
        refused = self.connect("10.0.1.6", socket.SOCK_DGRAM)
        for _ in range(50):
            refused.send(query())
            refused.recv(512)
        self.assertEqual([(False, 1)] * 100, self.burst("10.0.1.5"))

    def test_non_queries_get_no_answer(self):
        self.server()
        datagrams = self.connect(kind=socket.SOCK_DGRAM)
        for message in (b"", query()[:11], b"\0\1\x80" + query()[3:]):
            datagrams.send(message)
            link = self.connect()
            link.sendall(framed(message))
            self.assertEqual([], answers_until_closed(link))
        datagrams.send(query(7))
        self.assertEqual(b"\0\7", datagrams.recv(512)[:2])

    def test_an_oversized_query_ends_the_connection(self):
        self.server()
        for size, answered in ((4096, [1]), (4097, [])):
            link = self.connect()
            link.sendall(framed(query().ljust(size, b"\0")) + framed(b""))
            self.assertEqual(answered, answers_until_closed(link))

    def test_fragmented_and_pipelined_queries(self):
        self.server()
        link = self.connect()
        link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        for byte in framed(query(0)):
            link.send(bytes([byte]))
        link.sendall(b"".join(framed(query(number)) for number in range(1, 200)))
        link.shutdown(socket.SHUT_WR)
        self.assertEqual(list(range(200)), answers_until_closed(link))

    def test_clients_that_stall_are_closed(self):
        self.crowd(200, "-dns-addr", PORT)
        silent, slow, unread = self.connect(), self.connect(), self.connect()
        unread.sendall(framed(query(1, SERVICE, SRV)) * 600)
        slow.sendall(struct.pack("!H", 4096))
        self.assertEqual("NOERROR", dig(f"{SERVICE} +tcp").status)

        def slow_is_closed():
            try:
                slow.send(b"\0")
            except ConnectionError:
                return True
            return False

        wait_until(slow_is_closed, "the end of a client that sends single bytes")
        self.assertEqual([], answers_until_closed(silent))
        wait_until(lambda: not open_clients(), "the end of a client that does not read")
        self.assertLess(len(answers_until_closed(unread)), 600)

    def test_the_connection_limit_evicts_disallowed_clients_then_the_oldest(self):
        self.server()

        def newest_stay():  # retried in case the machine stalls for the idle timeout
            links = [self.connect() for _ in range(100)]
            disallowed = self.connect("10.0.1.5")
            self.assertEqual([], answers_until_closed(disallowed))
            return open_clients() == {link.getsockname()[1] for link in links[-64:]}

        self.assertTrue(any(newest_stay() for _ in range(3)))
        self.assertEqual("NOERROR", dig(f"{DOMAIN} +tcp").status)

    def test_the_agent_stops_with_a_connection_open(self):
        agent = self.server()
        link = self.connect()
        link.sendall(framed(query()) + b"\0")
        self.assertTrue(link.recv(512))
        self.assertEqual(0, agent.stop())
