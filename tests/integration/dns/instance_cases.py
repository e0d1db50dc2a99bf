"""Service names follow the health in the services tag."""

import time

from balancer_cases import Balancers, WebServer, haproxy_servers
from dns_fixture import DOMAIN, SERVICE, DnsCase, dig, fetch
from support.agents import SERF
from support.code_blocks import code_block
from support.waiting import wait_until

TAG = "gossipod_svc"


def answer(name, kind="A"):
    reply = dig(f"{name}.{DOMAIN} {kind}")
    return reply.data if reply.status == "NOERROR" else reply.status


def srv(*ports, node="dns"):
    return [f"0 1 {port} {node}.node.{DOMAIN}." for port in ports]


class Instances(DnsCase):
    def test_each_passing_instance_has_its_own_port(self):
        self.server(f"-tag={TAG}=web:80:p;web:81:p;web:82:f;api:90:p;cron:0:p;new:1:s;old:1:m",
                    "-tag=role=db", "-tag=port=5432")
        for name in ("web.service", "_web._tcp.service", "_web._tcp"):
            self.assertEqual((answer(name), answer(name, "SRV")), (["10.0.0.1"], srv(80, 81)))
        for name, wanted in {"api.service": srv(90), "db.service": srv(5432), "cron.service": [],
                             "db.role.tag": srv(5432), "new.service": "NXDOMAIN",
                             "old.service": "NXDOMAIN"}.items():
            self.assertEqual(answer(name, "SRV"), wanted, name)
        self.assertEqual(answer("cron.service"), ["10.0.0.1"])

    def test_a_change_shows_in_the_next_answer(self):
        agent = self.server("-tag=role=web", "-tag=zone=z")
        here, gone = ["10.0.0.1"], "NXDOMAIN"
        for tag, service, zone in (
                (f"{TAG}=web:80:f", gone, here), (f"{TAG}=web:80:p", here, here),
                ("health=failing", gone, gone), ("health=ok", here, here),
                (f"{TAG}=*;web:80:p", gone, gone), (f"{TAG}=*", gone, gone),
                (f"{TAG}=malformed", here, here)):
            agent.ask("tags", "-set", tag)
            self.assertEqual([answer(name) for name in ("web.service", "z.zone.tag", "dns.node")],
                             [service, zone, here], tag)

    def test_a_serf_agent_can_set_the_tag(self):
        self.server()
        serf = self.agent("serf", f"-tag={TAG}=web:80:p;api:90:f", "-join=10.0.0.1", program=SERF,
                          address="10.0.0.2:7946")
        wait_until(lambda: answer("web.service", "SRV") == srv(80, node="serf"), "web")
        serf.ask("tags", "-set", f"{TAG}=web:80:f;api:90:p")
        wait_until(lambda: answer("api.service", "SRV") == srv(90, node="serf"), "api")
        self.assertEqual(dig(SERVICE).status, "NXDOMAIN")

    def test_tags_and_protocols_select_instances(self):
        agent = self.server(f"-tag={TAG}=web:80:p:+Blue+v1.2+rule=Host(`a`);web:81:p:+blue+tcp;"
                            "web:82:f:+red;web:83:p:+udp+eu.db")
        for names, wanted in {
            "blue.web.service _web._blue.service _web._BLUE": srv(80, 81),
            "v1.2.web.service": srv(80), "tcp.web.service": srv(81),
            "web.service _web._tcp.service _web._tcp": srv(80, 81, 83),
            "_web._udp.service _web._udp": srv(80, 83), "2.web.service _blue _udp": [],
            "red.web.service _web._red blue.db.service db.service _db._udp": "NXDOMAIN",
        }.items():
            for name in names.split():
                self.assertEqual(answer(name, "SRV"), wanted, name)
        self.assertEqual(answer("blue.web.service"), ["10.0.0.1"])
        agent.ask("tags", "-set", f"{TAG}=web:80:m:+blue")
        self.assertEqual([answer(name) for name in ("blue.web.service", "web.service", "_udp")],
                         ["NXDOMAIN", "NXDOMAIN", []])

    def test_a_dotted_role_keeps_its_name(self):
        self.server(f"-tag={TAG}=web:80:p:+v1", "-tag=role=v1.web", "-tag=port=90")
        self.assertEqual((answer("v1.web.service", "SRV"), answer("_web._v1", "SRV")),
                         (srv(90), srv(80)))

    def test_instances_at_other_addresses_have_targets_that_resolve(self):
        agent = self.server(f"-tag={TAG}=web:80:p:@10.0.0.9/80/p+x:@fd00~~9/80/p:@10.0.0.8/80/f"
                            ":@10.0.0.1/80/p")
        self.assertEqual(answer("web.service"), ["10.0.0.1", "10.0.0.9"])
        self.assertEqual(answer("web.service", "AAAA"), ["fd00::9"])
        self.assertEqual(answer("x.web.service", "SRV"), [f"0 1 80 0a000009.addr.{DOMAIN}."])
        reply = dig(f"{SERVICE} SRV")
        self.assertEqual(len(reply.data), 3)
        self.assertCountEqual(reply.data, [f"0 1 80 {each[0]}" for each in reply.additional])
        for name, _, _, kind, address in reply.additional:
            self.assertEqual(dig(f"{name} {kind}").data, [address])
        self.assertEqual(answer("0a000008.addr"), ["10.0.0.8"])
        self.assertEqual(dig("-x 10.0.0.9").status, "REFUSED")
        agent.ask("tags", "-delete", TAG)
        self.assertEqual(answer("0a000009.addr"), "NXDOMAIN")

    def test_host_names_are_aliases_and_targets(self):
        self.server(f"-tag={TAG}=db:0:s:-:@a.test/1/p:@b.test/1/p;web:80:p:@a.test/81/p;"
                    f"in:0:s:-:@{SERVICE}/1/p;lost:0:s:-:@x.node.{DOMAIN}/1/p;"
                    f"loop:0:s:-:@loop.service.{DOMAIN}/1/p")
        for kind in ("A", "AAAA", "CNAME"):
            self.assertIn([each[3:] for each in dig(f"db.service.{DOMAIN} {kind}").answer],
                          ([["CNAME", "a.test."]], [["CNAME", "b.test."]]))
        reply = dig(f"_db._tcp.{DOMAIN} SRV")
        self.assertEqual((reply.data, reply.additional), (["0 1 1 a.test.", "0 1 1 b.test."], []))
        self.assertEqual(answer("web.service", "SRV"), [*srv(80), "0 1 81 a.test."])
        self.assertEqual(answer("web.service", "AAAA"), [])
        for name, wanted in {"web.service": ["10.0.0.1"], "_db._tcp": [],
                             "lost.service": "NXDOMAIN", "loop.service": "SERVFAIL"}.items():
            self.assertEqual(answer(name), wanted, name)
        self.assertEqual([(each[0], each[4]) for each in dig(f"in.service.{DOMAIN}").answer],
                         [(f"in.service.{DOMAIN}.", f"{SERVICE}."), (f"{SERVICE}.", "10.0.0.1")])

    def check_haproxy_drops_the_last_server_in_time(self, config):
        agent = self.server(f"-tag={TAG}=web:0:s:-:@10.0.0.9/8080/p")
        self.enterContext(WebServer("10.0.0.9"))
        Balancers.start_haproxy(self, config)
        self.wait_for(lambda: fetch(80) == (200, "10.0.0.9"), "the first answer")
        agent.ask("tags", "-set", f"{TAG}=web:0:s:-:@10.0.0.9/8080/m")
        drained = time.monotonic()

        def is_dropped():
            elapsed, (status, _) = time.monotonic() - drained, fetch(80)
            self.assertFalse(status == 200 and elapsed > 5, "it still gets requests after 5 s")
            return status == 503
        self.wait_for(is_dropped, "the server to go")

    def test_haproxy_drops_the_last_server_within_5_s(self):
        self.check_haproxy_drops_the_last_server_in_time(code_block("dns-haproxy"))

    def test_the_tutorials_haproxy_drops_the_last_server_within_5_s(self):
        self.check_haproxy_drops_the_last_server_in_time(code_block("tutorial-haproxy"))

    def test_haproxy_removes_and_restores_the_last_instances(self):
        agent = self.server(f"-tag={TAG}=web:8080:p;web:8081:p")
        Balancers.start_haproxy(self)
        both = {("10.0.0.1", 8080), ("10.0.0.1", 8081)}
        for tag, servers in (("web:8080:p;web:8081:p", both), ("web:8080:f;web:8081:m", set()),
                             ("web:8080:f;web:8081:p", {("10.0.0.1", 8081)})):
            agent.ask("tags", "-set", f"{TAG}={tag}")
            self.wait_for(lambda servers=servers: haproxy_servers() == servers, servers)
