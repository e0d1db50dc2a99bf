"""The base class of the page tests: a shared browser, and checks that run after each test."""

import unittest

from support.agents import Agent, free_address


class PageAgent(Agent):
    def __init__(self, name, *flags, **options):
        self.http = free_address()
        self.url = f"http://{self.http}/"
        super().__init__(name, "-http-addr", self.http, *flags, **options)


class PageCase(unittest.TestCase):
    browser = None
    options = None

    def watch(self, root, refused=None):
        """Checks at the end that the page requested only URLs below `root`, and that the only
        console errors are failed requests matching `refused`. Call after starting the servers."""
        def check():
            errors = self.browser.errors()
            self.browser.driver.get("about:blank")
            self.browser.errors()
            requests = self.browser.requests()
            self.assertIn(f"{root}v1/self", requests)
            self.assertEqual([], [url for url in requests if not url.startswith(root)])
            for error in errors:
                self.assertTrue(refused, error)
                self.assertRegex(error, f"Failed to load resource.*({refused})")
        self.addCleanup(check)
        return self.browser
