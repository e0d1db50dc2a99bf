"""`gossipod maint`, and the file that keeps its state."""

import signal
import tempfile

from service_agent import ServiceCase, advertised, wait_for_tag
from support.agents import Agent
from support.paths import TESTS

SERVICES = [{"name": "web", "port": 1}, {"name": "web", "port": 2, "id": "blue"}, {"name": "db"}]


class Maintenance(ServiceCase):
    def assert_refused(self, agent, words, text):
        before = advertised(agent, agent.name)
        done = agent.ask("maint", *words, check=False)
        self.assertEqual(done.returncode, 1)
        self.assertIn(text, done.stdout + done.stderr)
        self.assertEqual(advertised(agent, agent.name), before)

    def test_services_and_the_host_are_drained_and_restored_separately(self):
        a = self.start("a", SERVICES)
        b = self.enterContext(Agent("b", "-join", a.address))
        for words, tag in (("-enable -service WEB", "web:1:m;web:2:m;db:0:p"),
                           ("-disable -service web:1", "web:1:p;web:2:m;db:0:p"),
                           ("-enable", "*;web:1:p;web:2:m;db:0:p"),
                           ("-disable -service blue", "*;web:1:p;web:2:p;db:0:p"),
                           ("-disable", "web:1:p;web:2:p;db:0:p")):
            a.ask("maint", *words.split())
            wait_for_tag(b, "a", tag)
        self.assertEqual(a.ask("maint").stdout, "Nothing is in maintenance\n")

    def test_the_state_survives_a_crash_wherever_it_is_stored(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        unset = {"HOME": "", "XDG_STATE_HOME": "", "STATE_DIRECTORY": ""}
        for flags, env in (([], {"HOME": folder}), ([], {"STATE_DIRECTORY": folder}),
                           (["-snapshot=snap"], {}), (["-maintenance-file=m"], {})):
            a = self.start("../a", SERVICES, *flags, state=None, env=unset | env)
            a.ask("maint", "-enable", "-service=db", "-reason=new\ndisk")
            a.stop(signal.SIGKILL)
            a.start()
            self.assertEqual(advertised(a, "../a"), "web:1:p;web:2:p;db:0:m")
            self.assertRegex(a.ask("maint").stdout, r"\Aservice db +in maintenance .*new.*disk\n\Z")

    def test_adding_a_snapshot_restores_no_service(self):
        a = self.start("a", SERVICES, state=None)
        a.ask("maint", "-enable", "-service=db")
        a.stop()
        a.flags.append("-snapshot=snap")
        a.start()
        self.assertEqual(advertised(a, "a"), "web:1:p;web:2:p;db:0:m")

    def test_a_reload_does_not_restore_a_service(self):
        a = self.start("a", SERVICES)
        a.ask("maint", "-enable", "-service=web")
        a.reload([])
        self.assertIn("service web (not defined)", a.ask("maint").stdout)
        a.reload([{"name": "web", "port": 3}])
        wait_for_tag(a, "a", "web:3:m")

    def test_a_drain_follows_an_id_to_another_port(self):
        a = self.start("a", SERVICES)
        a.ask("maint", "-enable", "-service=blue")
        a.stop()
        a.write("config.json", {"services": [SERVICES[0], SERVICES[1] | {"port": 3}]})
        a.start()
        self.assertEqual(advertised(a, "a"), "web:1:p;web:3:m")

    def drained(self, agent):
        return [each["id"] for each in agent.local()["services"] if each["maintenance"]]

    def test_a_drain_stays_with_its_instance(self):
        def pair(blue, green, name="web"):
            return [{"name": name, "id": "blue", "port": blue},
                    {"name": name, "id": "green", "port": green}]
        for target in ("blue", "web:1"):
            a = self.start("a", pair(1, 2))
            a.ask("maint", "-enable", f"-service={target}")
            for services in (pair(2, 1), pair(3, 2, "site")):
                a.reload(services)
                self.assertEqual(self.drained(a), ["blue"])
                a.ask("maint", "-enable", "-service=green")
                a.ask("maint", "-disable", "-service=green")
                self.assertEqual(self.drained(a), ["blue"])

    def test_a_drain_outlives_its_instance_and_spares_the_others(self):
        both = [{"name": "db", "id": f"db{n}", "port": 1, "address": f"127.0.9.{n}"} for n in "12"]
        a = self.start("a", both)
        a.ask("maint", "-enable", "-service=db1")
        a.reload(both[1:])
        a.wait_for_line("The drain of 'db:1' matches no service")
        self.assertEqual(self.drained(a), [])
        a.ask("maint", "-disable", "-service=db2")
        a.reload(both)
        self.assertEqual(self.drained(a), ["db1"])
        a.reload([])
        a.ask("maint", "-disable", "-service=db1")
        self.assertEqual(a.ask("maint").stdout, "Nothing is in maintenance\n")

    def test_a_drain_by_name_follows_the_ids_that_it_covers(self):
        a = self.start("a", [{"name": "db", "id": "db"}])
        a.ask("maint", "-enable", "-service=db")
        a.reload([{"name": "pg", "id": "db"}])
        self.assertEqual(self.drained(a), ["db"])
        a.ask("maint", "-disable", "-service=db")
        self.assertEqual(a.ask("maint").stdout, "Nothing is in maintenance\n")

    def test_a_drain_follows_a_renamed_id(self):
        a = self.start("a", SERVICES)
        a.ask("maint", "-enable", "-service=blue")
        for port in (2, 3):
            a.reload([{"name": "web", "id": "navy", "port": port}])
            self.assertEqual(self.drained(a), ["navy"])

    def test_the_rest_of_a_drain_survives_a_new_address(self):
        a = self.start("a", SERVICES)
        a.ask("maint", "-enable", "-service=web")
        a.ask("maint", "-disable", "-service=blue")
        a.reload([SERVICES[0] | {"address": "127.0.0.1"}])
        wait_for_tag(a, "a", "web:1:m")

    def test_an_undefined_instance_stays_drained_when_another_is_restored(self):
        a = self.start("a", SERVICES)
        a.ask("maint", "-enable", "-service=web")
        a.reload(SERVICES[1:])
        a.ask("maint", "-enable", "-service=web")
        a.ask("maint", "-disable", "-service=blue")
        a.reload(SERVICES)
        wait_for_tag(a, "a", "web:1:m;web:2:p;db:0:p")

    def test_an_undefined_instance_is_restored(self):
        a = self.start("a", SERVICES)
        for target, kept, tag in (("web:1", 1, "web:1:p;web:2:m"), ("blue", 0, "web:1:m;web:2:p")):
            a.ask("maint", "-enable", "-service=web")
            a.reload([SERVICES[kept]])
            a.ask("maint", "-disable", f"-service={target}")
            a.reload(SERVICES[:2])
            wait_for_tag(a, "a", tag)

    def test_the_agents_own_address_is_not_advertised(self):
        a = self.start("a", [{"name": "web", "address": "127.0.0.1"}])
        wait_for_tag(a, "a", "web:0:p")

    def test_format_1_opens(self):
        stored = (TESTS / "released/maintenance.1").read_bytes()
        a = self.start("a", SERVICES, files={"drained.json": stored})
        self.assertEqual(advertised(a, "a"), "*;web:1:p;web:2:m;db:0:m")
        self.assertEqual(a.local()["maintenance"],
                         {"reason": "kernel upgrade", "since": 1798300000})

    def test_a_damaged_file_stops_the_start(self):
        a = self.start("a", SERVICES, files={"drained.json": '{"version": 1,\n"drained": [3]}'},
                       ready=False)
        self.assertEqual(a.wait(), 1)
        self.assertRegex(a.output(), "'drained.json': line 2: .*Deleting the file")

    def test_drains_take_no_room_in_the_tags(self):
        services = [{"name": f"payments-backend-{n:03}", "port": 8000 + n} for n in range(15)]
        a = self.start("a", services[:11])
        for service in services[:8]:
            a.ask("maint", "-enable", "-service", service["name"])
        a.ask("tags", "-set", "note=" + "x" * 20)
        a.reload(services)
        a.stop()
        a.start()
        self.assertEqual([advertised(a, "a").count(health) for health in (":m", ":p")], [8, 7])

    def test_refusals_change_nothing(self):
        a = self.start("a", SERVICES, state="missing/drained.json")
        self.assert_refused(a, ["-enable"], "Set maintenance_file to a writable file")
        self.assert_refused(a, ["-enable", "-service=wbe"], "it has web:1, web:2 (id blue), db")
        self.assert_refused(a, ["-enable", "-service=web:"], "no service 'web:'")
        self.assert_refused(a, ["-enable", "-service="], "service")
        self.assert_refused(a, ["-enable", "web"], "-service NAME")
        self.assert_refused(a, ["-enable", "-reason=" + "x" * 1025], "longer than 1024 bytes")
        full = self.start("full", [], "-tag=x=" + "x" * 500)
        self.assert_refused(full, ["-enable"], "remove or shorten a tag")
