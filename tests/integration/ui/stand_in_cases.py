"""The page with fake clusters: large ones, and conditions that are hard to cause in real agents."""

from browser import NAMES, Keys
from page_fixture import PageAgent, PageCase
from stand_in import START, StandIn, member

EVENTS = "#event-list li > :last-child"

LONG_NAMES = {
    "ec2": "ip-172-31-20-10{}.eu-central-1.compute.internal",
    "instance": "i-0a1b2c3d4e5f6789{}",
    "pod": "payments-api-canary-7d9f8c6b5d-x7k2{}",
    "node": "gke-production-europe-west4-default-pool-1a2b3c4d-9zq{}"}

# Returns the texts of which some part is clipped or lies outside its table cell.
CLIPPED = """
return [...document.querySelectorAll(arguments[0])].filter((e) => {
  const range = document.createRange();
  range.selectNodeContents(e);
  const text = range.getBoundingClientRect(), cell = e.closest('th, td').getBoundingClientRect();
  return e.textContent && (text.left < cell.left - 2 || text.right > cell.right + 2 ||
    text.top < cell.top - 2 || text.bottom > cell.bottom + 2);
}).map((e) => e.textContent);
"""


def webs(*numbers):
    return [f"web-{number}" for number in numbers]


class WithStandIn(PageCase):
    @classmethod
    def setUpClass(cls):
        cls.agent = cls.enterClassContext(PageAgent("files"))

    def serve(self, size):
        server = self.enterContext(StandIn(self.agent.http, size))
        return server, self.watch(server.url.removesuffix("ui/"))

    def test_each_verdict_outranks_the_one_before(self):
        server, page = self.serve(12)
        page.open(server.url)
        page.expect("#viewer", ["view from web-1 (10.0.0.1:7946), label prod"])
        page.expect("#announcement", ["All 12 members are healthy."])
        server.emit("dead", "web-12", t=START - 601)
        page.expect("#verdict", "All 11 members are healthy; 1 failed earlier.")
        server.emit("update", "web-2", tags={"gossipod": "1.1.0"})
        page.expect("#verdict", "2 versions are running: 1.0.0 on 10, 1.1.0 on 1.")
        server.keys["keys"] = [{"id": "3fa8", "members": 11, "primary": 9, "missing": ["web-3"]}]
        page.click("#tile-keys")
        page.expect("#verdict", "A key is missing on web-3.")
        page.expect("#keys", "Key 3fa8 is on 11 of 12, primary on 9. Missing on web-3.")
        server.emit("conflict", "web-4", other="10.9.9.9:7946")
        page.expect("#verdict", "Name conflict: web-4.")
        for name in webs(5, 6, 7, 8, 9):
            server.emit("suspect", name)
        page.expect("#verdict", "5 suspected now: web-5, web-6, web-7 and 2 more.")
        server.emit("dead", "web-7", accuser="web-3", by="web-2", confirmations=2)
        page.expect("#verdict", "1 failed in the last 10 minutes: "
                                "web-7 (suspected by web-3, confirmed by 2 more).")
        page.expect("#agent-props", "(50.0%)")
        server.stats = {**server.stats, "late_turns": 2}
        page.expect("#verdict", "This agent is degraded: 2 event-loop stalls in the last minute.")
        server.about["blind"] = True
        page.expect("#verdict", "This agent is isolated")

    def test_an_unhealthy_agent(self):
        server, page = self.serve(3)
        server.stats.update(health_score=3, drop_crc=1, drop_label=9, drop_type=2, drop_empty=3)
        server.members["web-3"]["rtt_us"] = None
        page.open(server.url)
        page.expect("#symptoms b", ["health_score", "drop_label", "drop_empty", "drop_type"])
        page.expect("#verdict", "All 3 members are healthy.")
        server.stats["drop_label"] += 5
        server.about["t"] += 60
        server.members["web-2"]["rtt_us"] = 7000
        page.expect("#verdict", "its health score has been above 2 for a minute")
        page.expect("#symptoms", "drop_label 14, +5 in the last minute")
        page.expect(".member", "7.0 ms")
        page.expect("#reach-table", "~1.5")

    def test_the_health_tile_says_whether_the_agent_is_healthy(self):
        server, page = self.serve(2)
        for score, word in ((0, "healthy"), (1, "slow"), (3, "degraded")):
            server.about["health_score"] = score
            page.open(server.url)
            page.expect("#tile-health", [f"agent {word}"])

    def test_members_without_a_version_are_not_counted_or_asked(self):
        server, page = self.serve(3)
        server.members["web-3"].update(tags={}, probed=None, answered=None, lost=0, probes=0)
        server.reach = {"members": webs(1, 2, 3), "findings": ["Made up."],
                        "rows": [{"from": "web-1", "us": [None, 400, 400]}]}
        page.open(server.url)
        page.expect("#verdict", "All 3 members are healthy.")
        page.expect("#tile-versions", ["1 version"])
        page.activate("#reach-test")
        page.expect("[title='web-2 to web-1: no response']", ["?"])
        page.expect("[title='web-3 to web-1: not asked']", ["–"])
        page.paste("#filter", "version:unknown")
        page.expect(NAMES, webs(3))
        page.click(NAMES)
        page.expect("#details", "not probed yet")
        self.assertNotIn("no probe answered", page.texts("#details")[0])

    def test_long_names_are_shown_in_full(self):
        server, page = self.serve(0)
        self.addCleanup(page.set_display)
        page.set_display(1366)
        for kind, pattern in LONG_NAMES.items():
            names = [pattern.format(number) for number in range(6)]
            server.members = {name: member(number) | {"name": name}
                              for number, name in enumerate(names)}
            server.members[names[0]].update(state="suspect", accuser=names[1])
            server.about["name"] = names[1]
            page.open(server.url)
            page.expect("#reach-table th", names[5])
            page.screenshot(self.options.screenshots / f"names-{kind}.png")
            self.assertEqual([], page.run(
                CLIPPED, ".member > :is(th, :last-child) bdi, #reach-table th bdi"))
            self.assertEqual([28] * 6, page.run(
                "return [...document.querySelectorAll('.member')].map((e) => e.offsetHeight)"))

    def test_filter_sort_and_the_view_in_the_url(self):
        server, page = self.serve(11)
        server.emit("dead", "web-7", accuser="web-3")
        server.emit("suspect", "web-9", accuser="web-2")
        server.emit("leave", "web-4")
        server.emit("update", "web-2", tags={"gossipod": "1.1.0"})
        page.open(server.url)
        page.expect(NAMES, webs(9, 7, 1, 2, 3, 5, 6, 8, 10, 11))
        for tile, numbers in (("left", [4]), ("dead", [7]), ("versions", [2])):
            page.click(f"#tile-{tile}")
            page.expect(NAMES, webs(*numbers))
        for words, numbers in (("state:failed", [7]), ("by:web-2", [9]), ("version:1.1", [2]),
                               ("tag:zone=b", [6, 8, 10]), ("-tag:zone", [2]), ("0.0.5:", [5]),
                               ("nobody", []), ("-state:alive", [9, 7]), ("WEB-1 -=b", [1, 11])):
            page.paste("#filter", words)
            page.expect(NAMES, webs(*numbers))
        for order in ("ascending", "descending"):
            page.click("[data-sort=name]")
            self.assertEqual(order, page.attribute("[data-sort=name]", "aria-sort"))
        page.open(page.driver.current_url)
        page.expect(NAMES, webs(11, 1))
        page.run("location.hash = 'filter=web-1&sort=constructor'")
        page.expect(NAMES, webs(1, 10, 11))

    def test_events_are_merged_counted_and_bounded(self):
        server, page = self.serve(5)
        server.emit("dead", "web-5", t=START - 300, accuser="web-2")
        for ago in (120, 60, 0):
            server.emit("suspect", "web-3", t=START - ago)
            server.emit("alive", "web-3", t=START - ago)
        page.open(server.url)
        lines = ["web-3 suspected and recovered, 3 times in 2 min",
                 "web-5 failed, suspected by web-2"]
        page.expect(EVENTS, lines)
        page.click("#bars [title='13:55: 1 failed, 0 other']")
        page.expect(EVENTS, lines[1:])
        page.press(Keys.ESCAPE)
        page.expect(EVENTS, lines)
        for number in range(500):
            server.emit("update", "web-2", t=START + 1 + number // 50)
        for kind in ["update"] * 79 + ["reap"]:
            server.emit(kind, "web-2", t=START + 20)
        page.expect(EVENTS, ["Over 50 events per second: 30 not shown"]
                    + ["web-2 was updated"] * 499)
        page.expect(NAMES, webs(5, 1, 3, 4))

    def test_catches_up_after_being_hidden_and_after_a_reset(self):
        server, page = self.serve(3)
        server.emit("join", "web-2")
        page.open(server.url)
        page.expect(EVENTS, ["web-2 joined"])
        tab = page.driver.current_window_handle
        page.driver.switch_to.new_window("tab")
        page.until(lambda: not server.streams, "the stream's end")
        server.emit("dead", "web-3")
        page.driver.close()
        page.driver.switch_to.window(tab)
        page.expect(EVENTS, ["web-3 failed", "web-2 joined"])
        page.until(lambda: len(server.streams) == 1, "one stream")
        with server.changed:
            del server.members["web-2"]
            server.emit("reset")
        page.expect(NAMES, webs(3, 1))

    def test_5000_members_by_keyboard(self):
        server, page = self.serve(5000)
        page.open(server.url)
        self.assertEqual("5001", page.attribute("#member-table", "aria-rowcount"))
        page.press("/", Keys.DOWN, Keys.DOWN, Keys.ENTER)
        page.expect("#details", "It is made up.")
        page.expect("#details", "10.0.0.2:7946")
        page.press(Keys.END, Keys.UP)
        page.expect(":focus", ["web-4999"])
        server.emit("dead", "web-4000", accuser="web-77")
        page.expect("#verdict", "web-4000")
        page.expect(":focus", ["web-4999"])
        page.run("document.getElementById('member-scroll').scrollTop = 2500 * 28")
        page.expect(NAMES, "web-2500")
        self.assertLessEqual(len(page.texts(NAMES)), 1000 // 28 + 2 * 20)
        page.press("/", "b-499")
        page.expect(NAMES, webs(499, *range(4990, 5000)))
        page.press(Keys.ESCAPE)
        page.expect("#member-count", ["5,000"])

    def test_reachability_selection_and_rendering(self):
        server, page = self.serve(200)
        server.emit("dead", "web-150", accuser="web-77")
        server.reach = {"members": ["a", "b", "c"], "findings": ["Made up."], "rows": [
            {"from": "a", "us": [None, 400, 12000]}, {"from": "b", "us": [400, None, 0]}]}
        page.open(server.url)
        self.assertEqual(200, len(page.texts(NAMES)))
        page.activate("#reach-test")
        page.expect("#findings", "Made up.")
        page.expect("#reach-table tbody tr > *",
                    ["b", "·", "x", "0.40", "c", "?", "·", "?", "a", "0.40", "12", "·"])
        page.expect("#reach-table .step4", ["12"])
        page.press(Keys.TAB, Keys.DOWN, Keys.DOWN, Keys.RIGHT)
        page.expect(":focus", ["12"])
        page.expect("#reach-test", "Test now")
        page.type("#reach-choice", Keys.END)
        page.activate("#reach-test")
        page.until(lambda: len(server.posted) == 2, "the second test")
        self.assertEqual([{"members": webs(150, 77, *range(1, 31))}, {"members": webs(1, 2)}],
                         server.posted)
