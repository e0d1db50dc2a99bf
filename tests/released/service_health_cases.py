"""Services and maintenance: definitions, the tag, subcommands, RPC and event handlers."""

import json
import socket

from agents import wait_until
from patterns import NUMBER, expect
from released_case import ReleasedCase, ask_json, by_rpc, members

WEB = {"name": "web", "port": 8080, "id": "web-1",
       "check": {"name": "up", "args": ["test", "-e", "up"], "interval": "50ms", "timeout": "1m"}}
INSTANCE = {"name": "web", "node": "a", "address": "127.0.0.1", "port": 8080, "health": "passing"}
DRAINED = {"reason": "upgrade", "since": NUMBER}
CHECKS = {"maintenance": None, "unmatched_drains": [], "services": [{
    "name": "web", "id": "web-1", "port": 8080, "health": "passing", "flapping": False,
    "maintenance": None,
    "checks": [{"name": "up", "type": str, "health": "passing", "output": str, "t": NUMBER}]}]}


def wait_for_tag(agent, value):
    wait_until(lambda: members(agent)["a"]["Tags"].get("gossipod_svc") == value,
               lambda: f"{value} in {members(agent)}")


class ServiceCase(ReleasedCase):
    def with_web(self, **settings):
        a = self.start("a", services=[WEB], maintenance_file="drained", files={"up": ""},
                       **settings)
        wait_until(lambda: by_rpc(a, "gossipod-services", Name="web")["services"], a.output)
        return a


class Services(ServiceCase):
    def test_definitions(self):
        silent = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        at = f"127.0.0.1:{silent.getsockname()[1]}"
        http = {"http": f"http://{at}/", "method": "POST", "header": {"X-Test": ["1"]},
                "body": "x", "timeout": "100ms", "failures_before_critical": 1, "notes": "silent"}
        a = self.start("a", maintenance_file="/dev/null", service={"Name": "Plain"}, services=[
            {"name": "both", "checks": [{"id": "one", "tcp": at}, {"command": "true"}]},
            {"name": "http", "check": http},
            {"name": "slow", "check": {"command": "true", "interval": "1h",
                                       "success_before_passing": 2}}])
        wanted = {"plain": "passing", "both": "passing", "http": "failing", "slow": "starting"}

        def health():
            return {each["name"]: each["health"]
                    for each in ask_json(a, "services", "-all")["services"]}
        wait_until(lambda: health() == wanted, health)

    def test_tag_of_another_member(self):
        a = self.start("a", tags={"role": "db", "port": "5432"})
        self.connect(self.peer(a, "b")).call("tags", Tags={"gossipod_svc": "web:80:f:x;cron:0:p"})
        wait_until(lambda: ask_json(a, "services", "cron")["services"], "the service")
        expect(ask_json(a, "services", "-all")["services"],
               [{"name": "cron", "node": "b", "port": None}, {"name": "db", "port": 5432},
                {"name": "web", "port": 80, "health": "failing"}])

    def test_subcommands(self):
        a = self.with_web()
        expect(ask_json(a, "services", "web"), {"services": [INSTANCE]})
        self.assertEqual(a.ask("services").stdout.split()[:4],
                         ["web", "a", "127.0.0.1:8080", "passing"])
        expect(ask_json(a, "maint"), CHECKS)
        for service in ("web", "web:8080", "web-1"):
            expect(ask_json(a, "maint", "-enable", "-service", service, "-reason=upgrade"),
                   {"services": [{"health": "maintenance", "maintenance": DRAINED}]})
            wait_for_tag(a, "web:8080:m")
            a.ask("maint", "-disable", "-service", service)
            wait_for_tag(a, "web:8080:p")
        self.assertEqual(a.ask("maint", "-enable", "-service=db", check=False).returncode, 1)
        a.ask("maint", "-enable", "-reason=upgrade")
        a.stop()
        a.start()
        expect(ask_json(a, "maint"), {"maintenance": DRAINED})
        self.assertTrue(members(a)["a"]["Tags"]["gossipod_svc"].startswith("*;"))

    def test_where_maintenance_is_stored(self):
        for variable, name in (("", "snap.maintenance"),
                               ("STATE_DIRECTORY", "maintenance-a-*.json"),
                               ("XDG_STATE_HOME", "gossipod/maintenance-a-*.json")):
            folder = self.folder()
            a = (self.agent("a", env={"STATE_DIRECTORY": "", variable: str(folder)}) if variable
                 else self.agent("a", "-snapshot", folder / "snap"))
            a.ask("maint", "-enable")
            stored, = folder.glob(name)
            expect(json.loads(stored.read_text()), {"version": int, "drained": [{"service": ""}]})

    def test_rpc(self):
        a = self.with_web()
        expect(by_rpc(a, "gossipod-maintenance", Action=""), CHECKS)
        rpc = self.connect(a)
        stream = rpc.call("stream", Type="service:web")
        expect(by_rpc(a, "gossipod-maintenance", Action="enable", Service="web", Reason="upgrade"),
               {"services": [{"maintenance": DRAINED}]})
        while (record := rpc.record(stream))["Health"] != "maintenance":
            pass
        expect(record, {"Event": "service", "Name": "web", "Node": "a", "Address": "127.0.0.1",
                        "Port": 8080, "Previous": "passing"})
        expect(by_rpc(a, "gossipod-services", Name="web"), {"services": []})
        expect(by_rpc(a, "gossipod-services", All=True), {"services": [{"health": "maintenance"}]})
        expect(by_rpc(a, "gossipod-maintenance", Action="disable", Service="web"), CHECKS)

    def test_event_handler(self):
        a = self.with_web(event_handlers=["service:web=cat >> changes; echo $SERF_EVENT > kind"])
        wait_until(lambda: "\tpassing\t" in a.read("changes"), "the first change")
        (a.folder / "up").unlink()
        wait_until(lambda: "web\ta\t127.0.0.1\t8080\tfailing\tpassing\n" in a.read("changes"),
                   lambda: a.read("changes"))
        wait_until(lambda: a.read("kind") == "service\n", "SERF_EVENT")
