"""The page with real agents."""

import itertools
import re
import subprocess
from signal import SIGKILL

from browser import NAMES, Keys
from page_fixture import PageAgent, PageCase

TOKEN = "the-token-that-writes"
READ_TOKEN = "the-token-that-reads"
KEY = "MDEyMzQ1Njc4OWFiY2RlZg=="

# Returns the lowest contrast ratio between any text and its background.
CONTRAST = """
const light = (colour) => colour.match(/[\\d.]+/g).slice(0, 3).map((c) => c / 255)
  .map((c) => c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4)
  .reduce((sum, c, i) => sum + c * [0.2126, 0.7152, 0.0722][i], 0.05);
const behind = (e, colour = getComputedStyle(e).backgroundColor) =>
  colour.startsWith('rgba') ? behind(e.parentElement) : colour;
return Math.min(...[...document.querySelectorAll('body *')]
  .filter((e) => e.checkVisibility() && [...e.childNodes].some((node) => node.data?.trim()))
  .map((e) => light(getComputedStyle(e).color) / light(behind(e)))
  .map((ratio) => Math.max(ratio, 1 / ratio)));
"""


class WithAgents(PageCase):
    def start(self, name, *flags, **options):
        return self.enterContext(PageAgent(name, "-http-token-file", "token", *flags,
                                           files={"token": TOKEN, "read": READ_TOKEN}, **options))

    def cut(self, one, other):
        a, b = (agent.address.split(":")[0] for agent in (one, other))
        subprocess.run(["nft", "-f", "-"], text=True, check=True, input=f"""table ip cut {{
            chain input {{
                type filter hook input priority 0
                ip saddr {a} ip daddr {b} drop
                ip saddr {b} ip daddr {a} drop
            }}
        }}""")
        self.addCleanup(subprocess.run, ["nft", "delete", "table", "ip", "cut"], check=True)

    def expect_verdict(self, pattern):
        def found():
            [verdict] = self.browser.texts("#verdict")
            if "is degraded" in verdict:  # happens on a busy machine; reloading resets it
                self.browser.driver.refresh()
            return re.search(pattern, verdict)
        self.browser.until(found, pattern)

    def test_shows_a_failed_member_its_accuser_and_a_broken_link(self):
        agents = {}
        names = ["web-1", "web-2", "web-3", "web-4", "db-1", "db-2", "cache-1", "cache-2"]
        for number, name in enumerate(names, 1):
            agents[name] = self.start(
                name, "-encrypt", KEY, f"-tag=role={name[:-2]}", f"-tag=zone={'ba'[number % 2]}",
                *(["-join", "127.0.0.1:7946"] if agents else []), address=f"127.0.0.{number}:7946")
        page = self.watch(agents["web-1"].url, refused="404|429|504")
        page.open(agents["web-1"].url)
        for agent in agents.values():
            page.until(lambda agent=agent: len(agent.members()) == 8, "convergence")
        self.expect_verdict("All 8 members are healthy")
        if self.options.picture:
            page.until(lambda: "–" not in page.texts(".member .number"), "all round trips")

        agents["web-3"].stop(SIGKILL)
        self.expect_verdict(r"1 failed in the last 10 minutes: web-3 \(suspected by \w+-\d")
        page.expect("#event-list", "web-3 failed")
        page.activate("#token-open")
        page.enter_token(TOKEN)
        page.activate("#keys-check")

        def link_is_broken():
            page.activate("#reach-test")  # repeated if an agent responded too slowly
            page.expect("#reach-test", "Test now")
            return (page.texts("[title^='web-2 to db-1:']") == ["x"]
                    and page.texts("[title^='web-2 to db-2:'][class^=step]"))
        self.cut(agents["web-2"], agents["db-1"])
        page.until(link_is_broken, "an x from web-2 to db-1 only")
        page.expect("#findings", "web-3")
        page.expect("[title^='web-3 to web-1:']", ["?"])
        page.expect("#keys", "primary on")
        if self.options.picture:
            page.run("document.activeElement.blur(); scrollTo(0, 0)")
            page.screenshot(self.options.picture)
            subprocess.run(["pngquant", "--nofs", "--force", "--ext=.png", self.options.picture],
                           check=True)

        page.activate(".member button[title=web-3]")
        page.expect("#details li", "joined")
        self.check_appearance()
        page.type("#remove-name", "web-")
        self.assertIsNotNone(page.attribute("#remove", "disabled"))
        page.press("3", Keys.TAB, Keys.ENTER)
        page.until(lambda: "web-3" not in page.texts(NAMES), "web-3 to go")

    def check_appearance(self):
        page = self.browser
        self.addCleanup(page.set_display)
        for width, colours in itertools.product((1400, 800, 400), ("light", "dark")):
            page.set_display(width, colours)
            page.run("document.activeElement.blur(); scrollTo(0, 0)")
            page.screenshot(self.options.screenshots / f"page-{width}-{colours}.png")
            with self.subTest(width=width, colours=colours):
                self.assertLessEqual(page.run("return document.body.scrollWidth"), width)
                self.assertEqual(5 if width < 600 else 8, len(page.texts("[data-sort]")))
                self.assertGreaterEqual(page.run(CONTRAST), 5)

    def test_names_and_tags_stay_text(self):
        markup = "<img src=x onerror=alert(1)>"
        first = self.start("first")
        self.start(f"{markup}/?#%\u202e", "-join", first.address, "-tag", '<script>="\\\n')
        page = self.watch(first.url, refused="504")
        page.open(first.url + "ui/#filter=img")
        shown = markup + "/?#%\\u{202e}"
        page.expect(f"{NAMES} bdi", [shown])
        page.expect("#event-list bdi", shown)
        page.click(NAMES)
        page.expect("#details li", "joined")
        page.expect("#details dd", '<script>="\\\\u{a}')
        self.assertEqual([], page.texts("#ping"))
        page.activate("#token-open")
        page.enter_token(TOKEN)

        def answers():
            page.activate("#ping")
            page.expect("#action-result", ".")
            return "Responded in" in page.texts("#action-result")[0]
        page.until(answers, "an answer to a ping")
        self.assertIsNone(page.run("return document.querySelector('main :is(img, script)')"))
        self.assertNotIn("\u202e", page.run("return document.body.outerHTML"))

    def test_goes_stale_when_the_agent_stops_and_recovers_when_it_restarts(self):
        agent = self.start("only")
        page = self.watch(agent.url, refused="net::ERR_")
        page.open(agent.url)
        agent.stop(SIGKILL)
        self.expect_verdict(r"No response since \d\d:\d\d:\d\d\. Retrying")
        page.expect(NAMES, ["only"])
        agent.flags += ["-tag", "life=second"]
        agent.start()
        page.expect(".member", "life=second")
        page.expect("#pulse", "live")
        self.start("new", "-join", agent.address)
        page.expect("#event-list", "new joined")

    def test_asks_for_tokens_and_stores_none(self):
        agent = self.start("locked", "-http-read-token-file", "read")
        page = self.watch(agent.url, refused="401")
        page.driver.get(agent.url)
        page.expect("#verdict", "A token is required")
        page.enter_token("a-token-that-is-wrong")
        page.expect("#token-reason", "did not accept")
        page.enter_token(READ_TOKEN)
        page.expect(NAMES, ["locked"])
        page.activate("#reach-test")
        page.enter_token(TOKEN)
        page.expect("#reach-table caption", "Tested at")
        self.assertEqual([0, 0, "", agent.url + "ui/"], page.run(
            "return [localStorage.length, sessionStorage.length, document.cookie, location.href]"))
