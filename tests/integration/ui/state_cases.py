"""Replicated state in a member's details."""

from signal import SIGKILL

from page_fixture import PageAgent, PageCase

KEYS, VALUES = "#state dt", "#state dd"
MARKUP = "<img src=x onerror=alert(1)>"


class WithState(PageCase):
    def test_follows_changes_and_shows_bounded_text(self):
        agent = self.enterContext(PageAgent("web-1", "-state"))
        other = self.enterContext(PageAgent("web-2", "-state", "-join", agent.address))
        # Once its only peer has failed, the agent withholds the empty list of services.
        page = self.watch(agent.url, refused="404|503")
        page.open(agent.url)
        page.expect(".member th", ["web-1", "web-2"])
        page.activate('.member button[title="web-2"]')
        page.expect("#state", "State: 0 keys")
        other.ask("state", "set", "--", MARKUP, f"{MARKUP}\u202e", b"\xff", b"\xfe")
        page.expect(KEYS, [MARKUP, "hex ff"])
        page.expect(VALUES, [MARKUP + "\\u{202e}", "hex fe"])
        self.assertIsNone(page.run("return document.querySelector('main img')"))
        self.assertNotIn("state_changed", "".join(page.texts("#event-list")))

        pairs = [word for number in range(4095) for word in (f"shard/{number}", "primary")]
        other.ask("state", "set", "-clear", "k" * 255, "x" * 65536, *pairs)
        page.expect("#state", "State: 4,096 keys, the first 100 shown")
        self.assertEqual(page.texts(VALUES), ["x" * 300 + "…"] + ["primary"] * 99)
        self.addCleanup(page.set_display)
        for width in (400, 1400):
            page.set_display(width)
            page.screenshot(self.options.screenshots / f"state-{width}.png")
            self.assertTrue(page.run("const e = document.getElementById('member-scroll');"
                                     "return e.scrollWidth <= e.clientWidth"))
        other.stop(SIGKILL)
        page.expect("#state", '"web-2" has no state')
