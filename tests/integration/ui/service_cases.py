"""The page's services and checks."""

from signal import SIGKILL

from agent_cases import CONTRAST
from page_fixture import Agent, PageAgent, PageCase
from stand_in import StandIn

SERVICES = "summary b"
TOTALS = "summary > :not(:first-child)"
INSTANCES = "details p > b"
MARKUP = "<img src=x onerror=alert(1)>"


def instance(name, number, health="passing"):
    return {"name": name, "node": f"web-{number}", "address": f"fd00::{number}", "port": 80,
            "health": health, "tags": []}


class WithServices(PageCase):
    def test_follows_checks_and_maintenance_and_shows_output_as_text(self):
        check = {"name": MARKUP, "command": "cat message; test ! -e broken", "interval": "200ms"}
        agent = self.enterContext(PageAgent(
            "web-1", "-maintenance-file", "maintenance", files={"message": "all is well"},
            config={"services": [{"name": "web", "port": 8080, "check": check}]}))
        other = self.enterContext(PageAgent(
            f"{MARKUP}\u202e", "-join", agent.address, "-tag", "gossipod_svc=web:80:p;db:0:s"))
        shown = MARKUP + "\\u{202e}"
        page = self.watch(agent.url, refused="504")
        page.open(agent.url)
        page.expect(SERVICES, ["db", "web"])
        page.expect(TOTALS, ["1 starting", "2 passing"])
        page.activate("details:last-child summary")
        page.expect(INSTANCES, [shown, "web-1"])
        page.expect("#check-list pre", "all is well")

        agent.write("message", f"{MARKUP}\nsecond line \x1b[31m\u202e")
        agent.write("broken", "")
        page.expect(TOTALS, ["1 failing", "1 passing", "1 starting"])
        page.expect(INSTANCES, ["web-1", shown])
        page.expect(":focus", "web")
        page.expect("#event-list", "web:8080 on web-1 is failing")
        page.expect("#check-list pre", MARKUP)
        page.expect("#check-list pre", "second line")
        agent.ask("maint", "-enable", "-service", "web", "-reason", MARKUP)
        agent.ask("maint", "-enable", "-reason", "new disk")
        page.expect("#check-list p", f": {MARKUP}")
        page.expect("#check-list .suspect", ": new disk")
        page.expect("#event-list", "web:8080 on web-1 is in maintenance")
        self.assertIsNone(page.run("return document.querySelector('main img')"))
        self.assertNotRegex(page.run("return document.body.outerHTML"), "[\x1b\u202e]")

        self.addCleanup(page.set_display)
        for width, colours in ((400, "dark"), (1400, "light")):
            page.set_display(width, colours)
            page.screenshot(self.options.screenshots / f"services-{width}.png")
            self.assertLessEqual(page.run("return document.body.scrollWidth"), width)
            self.assertGreaterEqual(page.run(CONTRAST), 5)
        other.stop(SIGKILL)
        page.expect(TOTALS, ["1 failing", "1 failing", "1 maintenance"])
        page.expect("#event-list", f"db on {shown} was removed")
        agent.ask("force-leave", other.name)
        page.expect(TOTALS, ["1 maintenance"])

    def test_shows_tags_and_addresses_and_one_version_for_one_binary(self):
        agent = self.enterContext(PageAgent("web-1"))
        tag = "gossipod_svc=db:0:s:-:@a.test/1/p:@fd00~~9/1/p+primary"
        other = self.enterContext(Agent("web-2", "-join", agent.address, "-tag", tag))
        page = self.watch(agent.url)
        page.open(agent.url)
        page.expect("#verdict", "All 2 members are healthy.")
        page.expect("#tile-versions", ["1 version"])
        page.expect(TOTALS, ["2 passing"])
        page.click("summary")
        page.expect("details p > bdi", ["[fd00::9]:1", "primary", "a.test:1"])
        other.ask("tags", "-set", f"{tag}+{MARKUP}")
        page.expect("#event-list", "db:1 on web-2 changed its tags")
        page.paste("#service-filter", "primary")
        page.expect("details p > bdi", ["[fd00::9]:1", "primary", MARKUP])
        page.screenshot(self.options.screenshots / "service-tags.png")

    def test_suspicions_of_this_agent_do_not_reload_its_checks(self):
        agent = self.enterContext(PageAgent("files"))
        server = self.enterContext(StandIn(agent.http, 3))
        page = self.watch(server.url.removesuffix("ui/"))
        page.open(server.url)
        page.until(lambda: server.check_requests, "the first request")
        server.check_requests, rounds = 0, 4
        for _ in range(rounds):
            server.emit("suspect", "web-1")
            page.expect("#verdict", "suspected now")
            server.emit("alive", "web-1")
            page.until(lambda: "suspected now" not in page.texts("#verdict")[0], "the recovery")
        self.assertLess(server.check_requests, rounds)  # the periodic refresh may add one

    def test_a_suspicion_does_not_reload_the_instances(self):
        agent = self.enterContext(PageAgent("files"))
        server = self.enterContext(StandIn(agent.http, 3))
        server.services = [instance("api", 1)]
        page = self.watch(server.url.removesuffix("ui/"))
        page.open(server.url)
        page.expect("#service-count", ["1 instance"])
        server.emit("suspect", "web-2")
        server.emit("alive", "web-2")
        page.expect("#event-list", "recovered")
        server.services = [instance("api", 1), instance("api", 2)]
        server.emit("suspect", "web-1")
        page.expect("#event-list", "web-1")
        self.assertEqual(1, server.service_pages)
        server.emit("dead", "web-1")
        page.expect("#service-count", ["2 instances"])

    def test_5000_instances_are_reloaded_only_after_a_change(self):
        agent = self.enterContext(PageAgent("files"))
        server = self.enterContext(StandIn(agent.http, 3))
        page = self.watch(server.url.removesuffix("ui/"))
        page.open(server.url)
        page.until(lambda: server.service_pages == 1, "the empty list")
        self.assertEqual([], page.texts("#services, #checks"))

        server.service_pages = 0
        server.services = [instance("api", number) for number in range(4850)]
        server.services += [instance(f"job-{number}", 1) for number in range(150)]
        page.open(server.url)
        page.expect("#service-count", ["5,000 instances"])
        page.expect(SERVICES, ["api", *(f"job-{number}" for number in range(99))])
        page.expect("#service-list > p", "51 more")
        page.expect("#no-checks", "no services")
        page.click("summary")
        page.expect(INSTANCES, [f"web-{number}" for number in range(100)])

        server.emit("suspect", "web-2")
        server.emit("alive", "web-2")
        page.expect("#event-list", "recovered")
        server.services[4000]["health"] = "failing"
        del server.services[7]
        self.assertEqual(5, server.service_pages)
        server.emit("service", "web-4000", **server.services[3999])
        page.expect("#verdict", "Failing service: api on web-4000.")
        page.expect("details:first-child summary", "1 failing4,848 passing")
        page.expect("details p:first-child > *", ["✕failing", "web-4000", "[fd00::4000]:80"])
        page.screenshot(self.options.screenshots / "services-5000.png")
        page.paste("#service-filter", "API web-4849")
        page.expect(INSTANCES, ["web-4849"])
        page.expect("#service-count", ["1 of 4,999 instances"])
        server.services = []
        server.emit("reset")
        page.expect("#services", [])
