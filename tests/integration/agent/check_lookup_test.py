"""check_lookup_test.py [PART OF A NAME]: host names in checks and seeds, with a private DNS server
in network and mount namespaces."""

import contextlib
import re
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

from check_cases import outputs, spread, wait_for_output
from service_agent import ServiceCase
from support import sandbox
from support.agents import OURS
from support.harness import Process
from support.names_server import NamesServer
from support.runner import run
from support.waiting import PATIENCE, wait_until


class Lookups(ServiceCase):
    def setUp(self):
        self.configure()
        self.port = self.enterContext(socket.create_server(("127.0.0.1", 0))).getsockname()[1]

    def configure(self, *lines):
        Path(RESOLV_CONF.name).write_text("\n".join(["nameserver 127.0.0.1", *lines, ""]))

    def agent(self, *hosts, timeout):
        return self.start("a", spread([{"tcp": f"{host}:{self.port}", "timeout": timeout,
                                        "interval": "1h"} for host in hosts]))

    def silent_server(self, host="127.0.0.1"):
        server = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        server.bind((host, 53))
        server.settimeout(PATIENCE)
        return server

    def test_each_address_is_tried_and_an_unknown_name_fails(self):
        self.names({"web.test": ["127.0.0.2", "127.0.0.1", "127.0.0.3"]})
        a = self.agent("web.test", "absent.test", timeout="1m")
        expected = [f"connected to web.test:{self.port}",
                    "lookup absent.test: Name or service not known"]
        wait_until(lambda: all(outputs(a)), lambda: outputs(a))
        self.assertEqual(outputs(a), expected)

    def names(self, hosts, *services, host="127.0.0.1"):
        server = NamesServer(*services, host=host, port=53)
        self.addCleanup(server.close)
        server.set_hosts(hosts)

    def join(self, host, port, *flags, **variables):
        """Returns the report of a node that has `host` as its seed."""
        node = Process(["env", *map("=".join, variables.items()), OURS, "node", "--bind=[::]:0",
                        "--advertise=127.0.0.1", "--json", *flags], "node")
        with contextlib.closing(node):
            node.write(f"join {host}:{port}")
            return node.wait(lambda line: '"kind":"joined"' in line, "the report of the join")

    def test_a_seeds_search_passes_the_root_and_a_domain_that_the_server_refuses(self):
        self.names({"web.test": ["127.0.0.7"], "dock": ["127.0.0.7"]})
        for search, host, variables in (
                (". test", "web", {}), ("other.example test", "web", {}), (".", "dock", {}),
                ("a.test .", "web.test", {}), ("a.test .", "web.test.", {}),
                ("other.example test", "web", {"RES_OPTIONS": "timeout:2"}),
                ("a.test", "web", {"LOCALDOMAIN": "other.example test"})):
            self.configure(f"search {search}", "options ndots:5")
            self.assertIn("127.0.0.7:1", self.join(host, 1, **variables), search)

    def test_the_other_address_family_of_a_later_search_domain_is_another_host(self):
        self.names({"web.a.test": ["127.0.0.7"], "web.b.test": ["::1"]})
        self.configure("search a.test b.test")
        other = self.enterContext(socket.create_server(("::1", 0), family=socket.AF_INET6))
        self.port = other.getsockname()[1]
        wait_for_output(self.agent("web", timeout="1m"), "refused")
        report = self.join("web", 1)
        self.assertIn("127.0.0.7:1", report)
        self.assertNotIn("[::1]:1", report)

    def test_a_malformed_setting_does_not_hide_the_name_server(self):
        self.names({"web.test": ["127.0.0.7"]}, host="127.0.0.53")
        for line, variables in (("", {"LOCALDOMAIN": ""}), ("", {"RES_OPTIONS": ""}),
                                ("search ,", {}), ("nameserver [::1]:5353", {"RES_OPTIONS": ""})):
            Path(RESOLV_CONF.name).write_text(f"nameserver 127.0.0.53\n{line}\n")
            self.assertIn("127.0.0.7:1", self.join("web.test", 1, **variables), (line, variables))

    def test_a_seeds_search_may_wait_for_a_dead_name_server_in_every_domain(self):
        self.silent_server()
        self.names({"web.test": ["127.0.0.7"]}, "_gossip._tcp.test,web.test,1", host="127.0.0.2")
        self.configure("nameserver 127.0.0.2", "search a.test b.test c.test d.test",
                       "options ndots:5")
        for seed in ("web.test", "dnssrv+_gossip._tcp.test"):
            self.assertIn("127.0.0.7:1", self.join(seed, 1, "--stream-timeout=3s"), seed)

    def test_a_seeds_search_passes_a_refused_domain_although_another_server_is_dead(self):
        self.silent_server("127.0.0.2")
        self.names({"web.test": ["127.0.0.7"]}, "_gossip._tcp.test,web.test,1")
        for second_server in ("", "nameserver 127.0.0.2"):
            self.configure(second_server, "search other.example test", "options ndots:5")
            for seed in ("web", "dnssrv+_gossip._tcp"):
                with self.subTest(seed=seed, second_server=second_server):
                    self.assertIn("127.0.0.7:1", self.join(seed, 1, "--stream-timeout=2s"))

    def test_a_seed_has_the_addresses_of_its_own_lines_in_the_hosts_file(self):
        hosts = self.enterContext(tempfile.NamedTemporaryFile())
        self.names({"blocked.test": ["127.0.0.7"]})
        Path(hosts.name).write_text("127.0.0.8 db1 db\r\n127.0.0.9\tDB2 db# db1\n"
                                    "#127.0.0.7 db\n127.0.0.5 my-db db.old\ndb\n"
                                    "0.0.0.0 blocked.test\n 127.0.0.6 a ; db2")
        subprocess.run(["mount", "--bind", hosts.name, "/etc/hosts"], check=True)
        self.addCleanup(subprocess.run, ["umount", "/etc/hosts"], check=True)
        for host, expected in (("db1", {"8"}), ("Db2", {"6", "9"}), ("db", {"8", "9"})):
            self.assertEqual(set(re.findall(r"127\.0\.0\.(\d):1\b", self.join(host, 1))), expected)
        self.assertIn("127.0.0.1:1", self.join("app.localhost", 1))
        self.assertIn("/etc/hosts blocks the name", self.join("blocked.test", 1))

    def test_a_hanging_lookup_times_out(self):
        self.silent_server()
        wait_for_output(self.agent("web.test", timeout="200ms"), "timed out")

    def test_a_hanging_lookup_delays_no_other_lookup_reload_or_stop(self):
        server = self.silent_server()
        a = self.agent("web.test", "LOCALHOST", timeout="1h")  # /etc/hosts has the second name
        server.recv(512)
        wait_until(lambda: outputs(a) == ["", f"connected to LOCALHOST:{self.port}"],
                   lambda: outputs(a))
        a.reload(spread([{"tcp": f"127.0.0.1:{self.port}"}]))
        wait_until(lambda: outputs(a) == [f"connected to 127.0.0.1:{self.port}"],
                   lambda: outputs(a))
        self.assertEqual(a.stop(), 0)


if __name__ == "__main__":
    sandbox.enter()
    with tempfile.NamedTemporaryFile() as RESOLV_CONF:
        subprocess.run(["mount", "--bind", RESOLV_CONF.name, "/etc/resolv.conf"], check=True)
        sys.exit(run([Lookups], 1, *sys.argv[1:]))
