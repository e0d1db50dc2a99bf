"""Services and their checks in the agent: definitions, health, reloads and handlers."""

import json
import socket
import subprocess
import tempfile
from pathlib import Path

from service_agent import TAG, ServiceCase, advertised, switched, wait_for_tag
from support.agents import OURS, Agent
from support.rpc_wire import Connection
from support.waiting import wait_until

USUAL = ["web", "api-gateway", "postgres-primary", "redis-cache", "node-exporter", "auth-service",
         "billing-worker", "search-indexer", "image-thumbnailer", "notification-service",
         "recommendation-engine", "elasticsearch"]


def many(count):
    return [{"name": f"a-rather-long-service-name-{n}", "port": 10000 + n} for n in range(count)]


class Services(ServiceCase):
    def test_a_service_is_advertised_as_passing_only_while_all_its_checks_pass(self):
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0), backlog=4096))
        tcp = {"tcp": f"127.0.0.1:{listener.getsockname()[1]}", "interval": "50ms"}
        both = {"name": "Both", "port": 1, "checks": [tcp, switched("both")["check"]]}
        hanging = {"name": "slow", "check": {"command": "sleep 600", "timeout": "1h"}}
        a = self.start("a", [hanging, both, {"name": "plain", "port": 2}], "-tags-file=tags.json")
        b = self.enterContext(Agent("b", "-join", a.address))
        wait_for_tag(b, "a", "slow:0:s;both:1:f;plain:2:p")
        a.switch("both", True)
        wait_for_tag(b, "a", "slow:0:s;both:1:p;plain:2:p")
        a.ask("tags", "-set", "x=1", "-delete", TAG)
        self.assertEqual(json.loads(a.read("tags.json")), {"x": "1"})
        listener.close()
        wait_for_tag(b, "a", "slow:0:s;both:1:f;plain:2:p")
        a.wait_for_line("Service 'both:1' is failing: check 'tcp': .*refused")
        self.assertEqual(a.stop(), 0)

    def test_thresholds_count_consecutive_results(self):
        script = "read n < n; echo $((n + 1)) > n; grep -qx $n passes || { echo run $n; exit 1; }"
        check = {"command": script, "interval": "10ms", "success_before_passing": 2,
                 "failures_before_critical": 3}
        a = self.start("a", [{"name": "web", "check": check}],
                       files={"n": "1\n", "passes": "1\n3\n4\n7\n"})
        a.wait_for_line(r"'web' is passing\n(.*\n)*.*'web' is failing: .*run 10\b")
        self.assertEqual(a.output().count("Service 'web' is"), 2)

    def test_a_flapping_service_is_held_back_for_longer_each_time(self):
        check = {"command": "rm flap || ! touch flap", "interval": "5ms"}
        a = self.start("a", [{"name": "web", "check": check}])
        a.wait_for_line("'web' is flapping, and stays unlisted for 2 s")
        before = a.output().split("stays unlisted for 2 s")[0]
        self.assertEqual(before.count("'web' is passing"), 5)

    def test_check_output_stays_one_line_of_text(self):
        check = {"name": "x\ny", "command": r"printf '<b>\n[ERR] forged\033[2J\377'; exit 1"}
        a = self.start("a", [{"name": "web", "check": check}])
        line = a.wait_for_line("Service 'web' is failing.*")[0]
        self.assertIn("[ERR] forged", line)
        self.assertNotIn("\033", a.output())
        self.assertIn("<b>\n[ERR]", a.local()["services"][0]["checks"][0]["output"])

    def test_a_reload_adds_changes_and_removes_services_without_unlisting_the_others(self):
        a = self.start("a", [switched("web"), switched("old")], files={"web.up": "", "old.up": ""})
        wait_for_tag(a, "a", "web:8080:p;old:8080:p")
        changed = {"name": "web", "port": 8080, "check": {"command": "sleep 600", "timeout": "1h"}}
        a.reload([changed, switched("new")])
        wait_for_tag(a, "a", "web:8080:p;new:8080:f")
        a.reload([])
        wait_for_tag(a, "a", None)

    def test_an_edited_check_keeps_the_health_and_its_thresholds(self):
        a = self.start("a", [switched("web"), switched("bad")], files={"web.up": ""})
        wait_for_tag(a, "a", "web:8080:p;bad:8080:f")
        a.reload([{"name": name, "port": 8080, "check": {
            "command": command, "interval": "1h", "failures_before_critical": 2,
            "success_before_passing": 2}} for name, command in (("web", "false"), ("bad", "true"))])
        wait_until(lambda: all(each["checks"][0]["t"] for each in a.local()["services"]), "runs")
        self.assertEqual(advertised(a, "a"), "web:8080:p;bad:8080:f")
        self.assertNotIn("is starting", a.output())

    def test_background_processes_of_a_check_cost_a_bounded_number_of_threads(self):
        check = {"command": "echo >> runs; tail --pid=$PPID -f /dev/null &", "interval": "10ms"}
        a = self.start("a", [{"name": "web", "check": check}])
        wait_until(lambda: len(a.read("runs")) >= 30, "30 runs")
        self.assertLess(len(list(Path(f"/proc/{a.process.pid}/task").iterdir())), 20)

    def test_the_services_tag_is_reserved(self):
        a = self.start("a", many(1))
        refused = a.ask("tags", "-set", f"{TAG}=x:1:p", check=False)
        self.assertIn("sets the tag gossipod_svc itself", refused.stdout + refused.stderr)
        a.reload(many(1), tags={TAG: "x:1:p"})
        a.wait_for_line("is reserved while services are defined")

    def test_twelve_usual_services_fit_beside_usual_tags(self):
        tags = {"role": "application", "datacenter": "eu-central-1", "rack": "r17", "env": "prod"}
        a = self.start("a", [{"name": name, "port": 30000} for name in USUAL],
                       settings={"tags": tags})
        self.assertEqual(advertised(a, "a"), ";".join(f"{name}:30000:p" for name in USUAL))

    def test_beyond_the_limit_nothing_changes(self):
        a = self.start("a", many(12))
        before = a.members()
        a.reload(many(14), tags={"x": "1"}, event_handlers=["user=true"])
        a.wait_for_line(r"only 13 of 14 services fit, and '\S*-13' \('config.json', line 1\)")
        refused = a.ask("tags", "-set", "y=" + "y" * 60, check=False)
        self.assertIn("of which services take", refused.stdout + refused.stderr)
        self.assertEqual(a.members(), before)
        self.assertNotIn("user:", a.ask("info").stdout)
        a.stop()
        a.start(ready=False)
        self.assertEqual(a.wait(), 1)
        self.assertIn("only 13 of 14 services fit", a.output())

    def test_a_reload_can_trade_tags_for_services(self):
        a = self.start("a", many(12))
        a.reload([], tags={"x": "x" * 450})
        wait_until(lambda: a.members()["a"]["tags"] == {"x": "x" * 450}, "the tag")
        a.reload(many(12))
        wait_until(lambda: list(a.members()["a"]["tags"]) == [TAG], "the services")


class ServiceEvents(ServiceCase):
    def test_changes_reach_handlers_and_streams_that_ask_for_them(self):
        b = self.enterContext(Agent(
            "b", "-event-handler=service:web=echo $SERF_EVENT >> kinds; cat >> changes",
            "-event-handler=*=echo $SERF_EVENT >> all"))
        stream = self.enterContext(Connection(b))
        seq = stream.call("stream", Type="service:web")
        a = self.start("a", [switched("web"), switched("api")])
        wait_for_tag(a, "a", "web:8080:f;api:8080:f")
        a.ask("join", b.address)
        expected = []
        for act, health, previous in ((lambda: None, "failing", "none"),
                                      (lambda: a.switch("web", True), "passing", "failing"),
                                      (a.stop, "removed", "passing")):
            act()
            self.assertEqual(stream.record(seq), {
                "Event": "service", "Name": "web", "Node": "a", "Address": "127.0.0.1",
                "Port": 8080, "Health": health, "Previous": previous})
            expected.append(f"web\ta\t127.0.0.1\t8080\t{health}\t{previous}\n")
        wait_until(lambda: b.read("changes") == "".join(expected), lambda: b.read("changes"))
        self.assertEqual(set(b.read("kinds").split()), {"service"})
        self.assertNotIn("service", b.read("all"))


class ServiceDefinitions(ServiceCase):
    def validate(self, text):
        path = Path(self.enterContext(tempfile.TemporaryDirectory())) / "s.json"
        path.write_text(text)
        return subprocess.run([OURS, "agent", "-node=a", "-bind=127.0.0.1:0", "-validate",
                               f"-config-file={path}"], capture_output=True, text=True, check=False)

    def test_mistakes_get_the_file_the_line_and_a_remedy(self):
        for service, remedy in {
            '"web"': "must be an object such as",
            '{"port": 80}': "needs a 'name'",
            '{"name": "my web"}': "use up to 63 letters",
            '{"name": "web", "port": "80"}': "without quotes",
            '{"name": "web", "port": 65536}': "up to 65535",
            '{"name": "web", "prot": 80}': "the nearest is 'port'",
            '{"name": "web", "tcp": "127.0.0.1:80"}': "move it into 'check'",
            '{"name": "web", "address": "10.0.0.1:80"}': "a port belongs in 'port'",
            '{"name": "web", "address": "10.0.0.256"}': "an IP address or a host name",
            '{"name": "web", "tags": "a,b"}': "a list of strings",
            '{"name": "first", "address": "0.0.0.0"}': "already defined in",
            '{"name": "FIRST"}': "already defined in",
            '{"name": "web", "check": {"http": ""}}': "needs 'http', 'tcp', 'args' or 'command'",
            '{"name": "web", "check": {"tcp": "a:1", "command": "true"}}': "in 'checks'",
            '{"name": "web", "check": {"tcp": "127.0.0.1"}}': "PORT",
            '{"name": "web", "check": {"http": "ftp://127.0.0.1/"}}': "http://HOST:PORT/PATH",
            '{"name": "web", "check": {"args": "true"}}': "a list of strings",
            r'{"name": "web", "check": {"command": "tr\u0000ue"}}': "without a zero byte",
            r'{"name": "web", "check": {"args": ["tr\u0000ue"]}}': "without a zero byte",
            '{"name": "web", "check": {"script": "true"}}': "write 'command'",
            '{"name": "web", "check": {"command": "true", "interval": 10}}': '"10s"',
            '{"name": "web", "check": {"command": "true", "timeout": "0s"}}': 'from "1ms"',
        }.items():
            done = self.validate(f'{{"services": [\n{{"name": "first"}},\n{service}]}}')
            self.assertEqual(done.returncode, 1, service)
            self.assertIn("s.json': line 3: ", done.stderr)
            self.assertIn(remedy, done.stderr)

    def test_addresses_and_tags_are_normalised(self):
        addresses = {"::": None, "10.0.0.1": "10.0.0.1", "[FD00:0::1]": "fd00::1",
                     "DB.Example.org.": "db.example.org"}
        done = self.validate(json.dumps({"services": [
            {"name": "db", "address": address, "tags": ["V2", "", "a b=;é", "V2"]}
            for address in addresses]}))
        services = json.loads(done.stdout)["services"]
        self.assertEqual([each.get("address") for each in services], list(addresses.values()))
        self.assertEqual(services[0]["tags"], ["V2", "a b=;é"])

    def test_consuls_spellings_are_read_and_credentials_are_hidden(self):
        check = {"HTTP": "http://localhost/", "Header": {"Authorization": ["secret"]}, "Notes": "x"}
        service = {"ID": "w1", "Name": "web", "Port": 80, "Check": check}
        done = self.validate(json.dumps({"service": service}))
        self.assertEqual(json.loads(done.stdout)["services"], [{
            "name": "web", "id": "w1", "port": 80, "checks": [{
                "name": "http", "http": "http://localhost/", "method": "GET",
                "header": {"Authorization": ["<hidden>"]}, "interval": "10s", "timeout": "5s",
                "success_before_passing": 1, "failures_before_critical": 1}]}])
