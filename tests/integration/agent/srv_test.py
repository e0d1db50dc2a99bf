"""dnssrv+ seeds in the agent, with a private DNS server in network and mount namespaces."""

import subprocess
import sys
import tempfile
import unittest

from support import sandbox
from support.agents import Agent
from support.names_server import NamesServer
from support.runner import run

SEED = "dnssrv+_gossip._tcp.test"


class ServiceSeeds(unittest.TestCase):
    def test_settings_lists_and_clients_resolve_a_service(self):
        a = self.enterContext(Agent("a"))
        server = NamesServer(f"_gossip._tcp.test,a.test,{a.address.partition(':')[2]}", port=53)
        self.addCleanup(server.close)
        server.set_hosts({"a.test": ["127.0.0.1"]})
        for number, flags in enumerate((("-join", SEED), ("-retry-join", f"absent.test,{SEED}"),
                                        ("-join", f"exec:echo {SEED}"))):
            self.enterContext(Agent(f"b{number}", *flags)).wait_for_status("a")
        client = self.enterContext(Agent("c"))
        client.ask("join", SEED)
        client.wait_for_status("a")


if __name__ == "__main__":
    sandbox.enter()
    with tempfile.NamedTemporaryFile("w") as config:
        print("nameserver 127.0.0.1", file=config, flush=True)
        subprocess.run(["mount", "--bind", config.name, "/etc/resolv.conf"], check=True)
        sys.exit(run([ServiceSeeds], 1, *sys.argv[1:]))
