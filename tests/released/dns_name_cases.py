"""DNS names, response codes and settings. Each test runs with keys, and with flags."""

from functools import partial

import dns_lookup as dns
from agents import free_address, wait_until
from patterns import expect
from released_case import ReleasedCase, port_of

DOMAIN = "gossipod.internal"
NODE = f"a.node.{DOMAIN}"
SERVICES = [f"{name}.{DOMAIN}"
            for name in ("web.service", "_web._tcp.service", "_web._tcp", "eu.zone.tag")]


class DnsKeys(ReleasedCase):
    def server(self, **settings):
        port = port_of(free_address())
        self.start("a", dns_addr=[str(port)], **settings)
        return partial(dns.lookup, port)

    def test_names(self):
        lookup = self.server(tags={"role": "web", "port": "8080", "zone": "eu"})
        wait_until(lambda: lookup(NODE, dns.A)["answers"], NODE)
        for kind, data, names in (
                (dns.A, "127.0.0.1",
                 [NODE, NODE.upper(), f"7f000001.addr.{DOMAIN}", f"ns.{DOMAIN}", *SERVICES]),
                (dns.SRV, f"8080 {NODE}", SERVICES),
                (dns.PTR, NODE, ["1.0.0.127.in-addr.arpa"]),
                (dns.NS, f"ns.{DOMAIN}", [DOMAIN]),
                (dns.SOA, f"ns.{DOMAIN}", [DOMAIN])):
            for name in names:
                with self.subTest(name=name):
                    expect([lookup(name, kind), lookup(name, kind, tcp=True)],
                           [{"code": dns.NOERROR, "answers": [{"type": kind, "data": data}]}] * 2)
        self.assertIn("zone=eu", [record["data"] for record in lookup(NODE, dns.TXT)["answers"]])
        for name, code in ((NODE, dns.NOERROR), (f"service.{DOMAIN}", dns.NOERROR),
                           (f"db.service.{DOMAIN}", dns.NXDOMAIN), ("other.test", dns.REFUSED)):
            expect(lookup(name, dns.AAAA), {"code": code, "answers": []})

    def test_settings(self):
        lookup = self.server(dns_domain="own.test", dns_ttl="7s", dns_allow=["127.0.0.1/32"],
                             dns_service_tag="job", dns_port_tag="at",
                             tags={"job": "db", "at": "5432"})
        expect(wait_until(lambda: lookup("db.service.own.test", dns.SRV)["answers"], "a record"),
               [{"ttl": 7, "data": "5432 a.node.own.test"}])
        expect(lookup("a.node.own.test", dns.A, source="127.0.0.2"), {"code": dns.REFUSED})

    def test_isolated(self):
        expect(self.server(retry_join=[free_address()])(SERVICES[0], dns.A), {"code": dns.SERVFAIL})


class DnsFlags(DnsKeys):
    use_flags = True
