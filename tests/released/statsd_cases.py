"""The metrics that the agent sends to statsd and statsite, and prints on SIGUSR1."""

import json
import re
import signal
import socket
from pathlib import Path

from agents import PATIENCE, wait_until
from output_cases import heard
from released_case import ReleasedCase

RELEASED = json.loads(Path(__file__).with_name("metrics.json").read_text())


class Statsd(ReleasedCase):
    def test_names_and_kinds(self):
        a = self.agent("a")
        a.signal(signal.SIGUSR1)
        released = {(kind, name) for kind, names in RELEASED["statsd"].items() for name in names}

        def missing():
            return released - set(re.findall(r"\[(\w)\] 'serf-agent\.(.*)':", a.output()))
        wait_until(lambda: not missing(), missing)

    def test_sinks(self):
        statsd = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        statsd.bind(("127.0.0.1", 0))
        statsite = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        statsite.settimeout(PATIENCE)
        a = self.start("a", statsd_addr=f"127.0.0.1:{statsd.getsockname()[1]}",
                       statsite_addr=f"127.0.0.1:{statsite.getsockname()[1]}",
                       event_handlers=["user=true"])
        self.connect(a).call("event", Name="deploy")
        self.connect(a).call("query", Name="load")
        a.wait_for_line("Received event: query: load")
        a.stop()  # flushes the metrics
        lines = (r"serf\.events\.deploy:1\.0*\|c", r"serf\.queries\.load:1\.0*\|c",
                 r"agent\.invoke\.true:[\d.]+\|ms", r"\S+\.memberlist\.health\.score:[\d.]+\|g")
        for sink in (statsd, self.enterContext(statsite.accept()[0])):
            heard(sink, r"(?s)\A" + "".join(rf"(?=.*^serf-agent\.{line}$)" for line in lines))
