"""Names, response codes and sizes, checked with dig."""

from dns_fixture import DOMAIN, PORT, SERVICE, DnsCase, dig, output_of
from support.agents import Agent
from support.code_blocks import code_block
from support.waiting import wait_until

TRANSPORTS = ("+notcp +noedns", "+notcp +bufsize=1232", "+tcp")


class Dig(DnsCase):
    def check(self, question, status, data=(), soa=False):
        for transport in TRANSPORTS:
            reply = dig(f"{question} {transport}")
            flags = ["qr", "aa", "rd"] if status in ("NOERROR", "NXDOMAIN") else ["qr", "rd"]
            self.assertEqual((status, flags, list(data), ["SOA"] * soa),
                             (reply.status, reply.flags, reply.data,
                              [record[3] for record in reply.authority]), reply.text)
            self.assertEqual("+noedns" not in transport, "OPT PSEUDOSECTION" in reply.text)

    def test_the_first_example(self):
        start, ask = code_block("dns-first-query").splitlines()
        _, _, _, name, _, address, *flags = start.split()
        self.enterContext(Agent(name, *flags, address=address))
        self.assertEqual(f"0 1 8080 web-7.node.{DOMAIN}.\n", output_of(*ask.split()))

    def test_names(self):
        self.server("-tag=role=web")
        self.web_member(7, "Web.rack")
        node = f"web.rack.node.{DOMAIN}."
        self.check(node.upper(), "NOERROR", ["10.0.0.7"])
        self.check(f"{node} TXT", "NOERROR", ['"port=8080"', '"role=web"'])
        for name in ("web.service", "_web._tcp.service", "_web._tcp", "web.role.tag"):
            self.check(f"{name}.{DOMAIN}", "NOERROR", ["10.0.0.1", "10.0.0.7"])
            self.check(f"{name}.{DOMAIN} SRV", "NOERROR", [f"0 1 8080 {node}"])
        self.assertEqual([[node, "0", "IN", "A", "10.0.0.7"]], dig(f"{SERVICE} SRV").additional)
        self.check(f"0A000007.addr.{DOMAIN}", "NOERROR", ["10.0.0.7"])
        self.check("-x 10.0.0.7", "NOERROR", [node])
        self.check(f"{DOMAIN} NS", "NOERROR", [f"ns.{DOMAIN}."])
        self.check(f"{SERVICE} ANY", "NOERROR", ['"RFC8482" ""'])
        self.assertRegex(dig(f"{DOMAIN} SOA").data[0],
                         rf"^ns.{DOMAIN}. hostmaster.{DOMAIN}. \d+ 3600 600 86400 0$")

    def test_an_ipv6_member_with_an_odd_name(self):
        agent = self.server("-tag=role=web", "-tag=port=80", name="<b>", address="[fd00::1]:7946")
        name = f"fd{1:030}.addr.{DOMAIN}."
        self.check(f"{SERVICE} AAAA", "NOERROR", ["fd00::1"])
        self.check(f"{SERVICE} SRV", "NOERROR", [f"0 1 80 {name}"])
        self.check(f"{name} AAAA", "NOERROR", ["fd00::1"])
        self.check("-x fd00::1", "NOERROR", [name])
        agent.wait_for_line('WARN.*"<b>" is not valid in DNS')

    def test_negative_answers(self):
        self.server("-tag=role=web", "-tag=port=80")
        for name in ("", "node.", "service.", "tag.", "zone.tag.", "addr.", "_tcp."):
            self.check(name + DOMAIN, "NOERROR", soa=True)
        for question in (f"{SERVICE} AAAA", f"{SERVICE} TXT", f"dns.node.{DOMAIN} SRV"):
            self.check(question, "NOERROR", soa=True)
        for name in ("db.service", "x.node", "a.zone.tag", "0a000009.addr", "x"):
            self.check(f"{name}.{DOMAIN}", "NXDOMAIN", soa=True)

    def test_reverse_names_of_other_hosts_are_refused(self):
        self.server()
        for question in ("-x 10.0.0.9", "-x fd00::9", "-x 10.0", "10.in-addr.arpa SOA", "ip6.arpa",
                         "in-addr.arpa NS", "9.0.0.10.in-addr.arpa ANY",
                         "x.1.0.0.10.in-addr.arpa PTR"):
            self.check(question, "REFUSED")
        self.check("1.0.0.10.in-addr.arpa TXT", "NOERROR")

    def test_a_label_that_starts_or_ends_with_a_dash_is_no_target(self):
        odd, usual = ["odd-", "-odd", "a-.b", "a.-b", "-"], ["a--b", "_a_", "7"]
        self.crowd(0, "-dns-addr", PORT).join(
            {name: {"role": "web", "port": str(port)} for port, name in enumerate(odd + usual, 1)})
        targets = [f"7f000001.addr.{DOMAIN}."] * len(odd) + [
            f"{name}.node.{DOMAIN}." for name in usual]
        self.check(f"{SERVICE} SRV", "NOERROR",
                   [f"0 1 {port} {target}" for port, target in enumerate(targets, 1)])
        self.check("-x 127.0.0.1", "NOERROR", sorted({*targets, f"seed.node.{DOMAIN}."}))
        self.check(f"odd-.node.{DOMAIN}", "NOERROR", ["127.0.0.1"])

    def test_only_the_do_bit_is_copied_from_the_edns_flags(self):
        self.server()
        for question in (DOMAIN, f"x.{DOMAIN} +tcp", "other.test",
                         f"{DOMAIN} +edns=1 +noednsnegotiation"):
            for option, flags in (("+dnssec", " do"), ("+nodnssec", "")):
                self.assertIn(f"; EDNS: version: 0, flags:{flags}; udp: 1232\n",
                              dig(f"{question} {option} +ednsflags=0x80").text)

    def test_errors(self):
        self.server()
        self.check("other.test", "REFUSED")
        self.check(f"{DOMAIN} CH TXT", "REFUSED")
        self.check(f"{DOMAIN} +opcode=status", "NOTIMP")
        self.check(f"{DOMAIN} +header-only", "FORMERR")
        self.assertEqual("BADVERS", dig(f"{DOMAIN} +edns=1 +noednsnegotiation").status)
        for transfer in ("AXFR", "IXFR=1"):
            self.assertEqual("REFUSED", dig(f"{DOMAIN} {transfer} +comments").status)

    def test_isolated_until_the_seed_answers(self):
        self.server("-retry-join=10.0.0.2", "-retry-interval=1s")
        self.check(SERVICE, "SERVFAIL")
        self.agent("seed", "-tag=role=web", address="10.0.0.2:7946")
        wait_until(lambda: dig(SERVICE).status != "SERVFAIL", "the join")
        self.check(SERVICE, "NOERROR", ["10.0.0.2"])

    def test_suspects_are_served_and_leaving_members_are_not(self):
        crowd = self.crowd(3, "-dns-addr", PORT)
        crowd.begin_to_leave("web-1000")
        crowd.fail("web-1001")
        crowd.suspect("web-1002", by="witness")
        self.assertEqual([f"0 1 1002 web-1002.node.{DOMAIN}."], dig(f"{SERVICE} SRV").data)

    def test_sizes(self):
        self.crowd(200, "-dns-addr", PORT)
        for option, records in (("+noedns", 9), ("+bufsize=1232", 23), ("+bufsize=9000", 159)):
            reply = dig(f"{SERVICE} SRV +ignore {option}")
            self.assertEqual((records, True), (len(set(reply.data)), "tc" in reply.flags))
        retried = dig(f"{SERVICE} SRV")
        self.assertEqual((200, 200), (len(set(retried.data)), len(retried.additional)))

    def test_settings(self):
        self.server("-tag=app=db", "-tag=sql=5432", config={
            "dns_domain": "Prod.Test.", "dns_ttl": "60s", "dns_service_tag": "app",
            "dns_port_tag": "sql"})
        name = "_db._tcp.prod.test."
        self.assertEqual([[name, "60", "IN", "SRV", "0 1 5432 dns.node.prod.test."]],
                         dig(f"{name} SRV").answer)
        self.assertEqual("REFUSED", dig(DOMAIN).status)
