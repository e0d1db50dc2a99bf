"""Names, types and labels of the metrics at /metrics and /v1/stats."""

import json
import re
from pathlib import Path

import dns_lookup as dns
from agents import free_address
from http_agent import HttpCase
from patterns import NUMBER, expect
from released_case import port_of

RELEASED = json.loads(Path(__file__).with_name("metrics.json").read_text())


class Prometheus(HttpCase):
    def test_metrics(self):
        port = port_of(free_address())
        a = self.agent("a", "-dns-addr", port)
        dns.lookup(port, "ns.gossipod.internal", dns.A)
        text = a.call("GET", "/metrics").body.decode()
        types = dict(re.findall(r"^# TYPE (\w+) (\w+)$", text, re.M))
        for kind, names in RELEASED["prometheus"].items():
            expect(types, dict.fromkeys(names, kind))
        for name, labels in RELEASED["labels"].items():
            series = " ".join(re.findall(rf"^{name}(\{{.*)", text, re.M))
            for label, values in labels.items():
                found = set(re.findall(rf'[{{,]{label}="([^"]*)"', series))
                self.assertTrue(found, (name, label))
                self.assertEqual(set(values) - found, set(), (name, label))

    def test_openmetrics(self):
        accept = "application/openmetrics-text"
        response = self.agent("a").call("GET", "/metrics", headers={"Accept": accept})
        self.assertIn(accept, response.headers["content-type"])
        self.assertTrue(response.body.endswith(b"# EOF\n"))

    def test_stats(self):
        expect(self.agent("a").get("/v1/stats"),
               {"t": NUMBER, "body": str, "stats": dict.fromkeys(RELEASED["library"], int)})
