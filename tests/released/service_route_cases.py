"""Services and maintenance by HTTP, in DNS and as Prometheus targets."""

import dns_lookup as dns
from agents import free_address, wait_until
from http_agent import HttpAgent
from http_error_cases import expect_error
from patterns import NUMBER, expect
from released_case import port_of
from service_health_cases import CHECKS, DRAINED, INSTANCE, ServiceCase


class ServiceRoutes(ServiceCase):
    agent_class = HttpAgent

    def test_routes(self):
        a = self.with_web(role="db")
        wait_until(lambda: a.get("/v1/services?name=web")["services"], a.output)
        first = a.get("/v1/services?limit=1")
        expect(first, {"services": [{"name": "db", "port": None}], "blind": False, "event": str})
        expect(a.get(f"/v1/services?after={first['next']}"), {"services": [INSTANCE], "next": None})
        expect(a.get("/v1/checks"), CHECKS)
        events = self.enterContext(a.events(f"?kind=service&after={first['event']}"))
        body = {"enable": True, "service": "web", "reason": "upgrade"}
        expect(a.call("POST", "/v1/maintenance", body).json(),
               {"maintenance": None, "services": [{"maintenance": DRAINED}]})
        drained = {**INSTANCE, "health": "maintenance"}
        expect(events.next().data,
               {**drained, "kind": "service", "t": NUMBER, "previous": "passing"})
        expect(a.get("/v1/services?name=WEB")["services"], [])
        expect(a.get("/v1/services?name=web&all=true")["services"], [drained])
        expect(a.call("POST", "/v1/maintenance", {"enable": True}).json(), {"maintenance": dict})
        expect_error(a.call("POST", "/v1/maintenance", {"enable": False, "service": "other"}),
                     404, "unknown_service")

    def test_dns_and_targets(self):
        port = port_of(free_address())
        a = self.with_web(dns_addr=[str(port)])

        def lookup():
            return dns.lookup(port, "_web._tcp.service.gossipod.internal", dns.SRV)
        expect(wait_until(lambda: lookup()["answers"], "a record"),
               [{"data": "8080 a.node.gossipod.internal"}])
        (a.folder / "up").unlink()
        wait_until(lambda: lookup()["code"] == dns.NXDOMAIN, "NXDOMAIN")
        labels = {"__meta_gossipod_name": "a", "__meta_gossipod_health": "failing"}
        wait_until(lambda: a.get("/v1/services")["services"] == [], "no passing instance")
        expect(a.get("/sd/prometheus?port=80"), [{"labels": labels}])
        for service in ("web", "*"):
            expect(a.get(f"/sd/prometheus?service={service}"), [{
                "targets": ["127.0.0.1:8080"],
                "labels": {**labels, "__meta_gossipod_service": "web"}}])
