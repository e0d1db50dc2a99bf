"""Service names follow the health in the services tag."""

from agents import SERF, wait_until
from balancer_cases import Balancers, haproxy_servers
from dns_case import DOMAIN, SERVICE, DnsCase, dig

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

    def test_haproxy_removes_and_restores_the_last_instances(self):
        agent = self.server(f"-tag={TAG}=web:8080:p;web:8081:p")
        Balancers.start_haproxy(self)
        both = {("10.0.0.1", 8080), ("10.0.0.1", 8081)}
        for tag, servers in (("web:8080:p;web:8081:p", both), ("web:8080:f;web:8081:m", set()),
                             ("web:8080:f;web:8081:p", {("10.0.0.1", 8081)})):
            agent.ask("tags", "-set", f"{TAG}={tag}")
            self.wait_for(lambda servers=servers: haproxy_servers() == servers, servers)
