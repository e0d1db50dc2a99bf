"""check_lookup_test.py [PART OF A NAME]: host names in checks, with a private DNS server in network
and mount namespaces."""

import socket
import subprocess
import sys
import tempfile
from pathlib import Path

from check_cases import outputs, spread, wait_for_output
from service_agent import ServiceCase
from support import sandbox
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

    def silent_server(self):
        server = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        server.bind(("127.0.0.1", 53))
        server.settimeout(PATIENCE)
        return server

    def test_each_address_is_tried_and_an_unknown_name_fails(self):
        server = NamesServer(port=53)
        self.addCleanup(server.close)
        server.set_hosts({"web.test": ["127.0.0.2", "127.0.0.1", "127.0.0.3"]})
        a = self.agent("web.test", "absent.test", timeout="1m")
        expected = [f"connected to web.test:{self.port}",
                    "lookup absent.test: there is no such host name"]
        wait_until(lambda: outputs(a) == expected, lambda: outputs(a))

    def test_the_search_passes_the_root_and_a_domain_that_the_server_refuses(self):
        server = NamesServer(port=53)
        self.addCleanup(server.close)
        server.set_hosts({"web.test": ["127.0.0.1"]})
        for search, host in ((". test", "web"), ("other.example test", "web"),
                             ("a.test .", "web.test"), ("a.test .", "web.test.")):
            self.configure(f"search {search}", "options ndots:5")
            a = self.agent(host, timeout="1m")
            wait_until(lambda a=a: outputs(a) != [""], "the check")
            self.assertRegex(outputs(a)[0], "^connected to web", search)

    def test_a_hanging_lookup_times_out(self):
        self.silent_server()
        wait_for_output(self.agent("web.test", timeout="200ms"), "timed out")

    def test_a_hanging_lookup_delays_neither_other_lookups_nor_a_stop(self):
        server = self.silent_server()
        a = self.agent("web.test", "LOCALHOST", timeout="1h")  # /etc/hosts has the second name
        server.recv(512)
        wait_until(lambda: outputs(a) == ["", f"connected to LOCALHOST:{self.port}"],
                   lambda: outputs(a))
        self.assertEqual(a.stop(), 0)


if __name__ == "__main__":
    sandbox.enter()
    with tempfile.NamedTemporaryFile() as RESOLV_CONF:
        subprocess.run(["mount", "--bind", RESOLV_CONF.name, "/etc/resolv.conf"], check=True)
        sys.exit(run([Lookups], 1, *sys.argv[1:]))
