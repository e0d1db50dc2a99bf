"""Drives Debian's Chromium like a user. Start it in a network namespace (see sandbox.py)."""

import base64
import json
import os
import tempfile
from pathlib import Path

from selenium import webdriver
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.keys import Keys
from support.waiting import wait_until

FLAGS = ("headless", "no-sandbox", "disable-gpu", "disable-dev-shm-usage", "no-proxy-server",
         "disable-background-networking", "disable-component-update", "disable-lcd-text",
         "disable-back-forward-cache", "disable-smooth-scrolling",
         "host-resolver-rules=MAP *.example.com 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1")
NAMES = ".member th"


class Browser:
    def __init__(self, log_requests=True):
        self.home = tempfile.TemporaryDirectory(prefix="gossipod_", ignore_cleanup_errors=True)
        options = webdriver.ChromeOptions()
        options.binary_location = "/usr/bin/chromium"
        for flag in FLAGS:
            options.add_argument(f"--{flag}")
        options.set_capability("goog:loggingPrefs",
                               {"browser": "ALL", "performance": "ALL" if log_requests else "OFF"})
        options.accept_insecure_certs = True  # the tests sign their own
        options.ignore_local_proxy_environment_variables()
        env = {"PATH": os.defpath, "HOME": self.home.name, "TMPDIR": self.home.name, "TZ": "UTC"}
        self.driver = webdriver.Chrome(service=Service("/usr/bin/chromedriver", env=env),
                                       options=options)
        self.run = self.driver.execute_script
        self.devtools = self.driver.execute_cdp_cmd
        self.set_display()

    def close(self):
        self.driver.quit()
        self.home.cleanup()

    def set_display(self, width=1400, colours="light"):
        self.devtools("Emulation.setDeviceMetricsOverride",
                      {"width": width, "height": 1000, "deviceScaleFactor": 1, "mobile": False})
        self.devtools("Emulation.setEmulatedMedia",
                      {"features": [{"name": "prefers-color-scheme", "value": colours}]})
        self.until(lambda: self.run("return innerWidth") == width, "the new width")

    def open(self, url):
        self.driver.get("about:blank")
        self.driver.get(url)
        self.until(lambda: self.texts(NAMES), "members")

    def until(self, condition, what):
        # Polls slowly, because each check costs CPU time in three processes.
        return wait_until(condition,
                          lambda: f"{what} in:\n{self.run('return document.body.innerText')}",
                          pause=0.1)

    def texts(self, selector):
        """Returns the texts of the visible elements."""
        return self.run("return [...document.querySelectorAll(arguments[0])]"
                        ".filter(e => e.checkVisibility()).map(e => e.textContent)", selector)

    def expect(self, selector, wanted):
        """Waits for a substring of any element's text, or for the exact list of texts."""
        def found():
            texts = self.texts(selector)
            return texts == wanted if isinstance(wanted, list) else any(wanted in t for t in texts)
        self.until(found, f"{wanted!r} at {selector}")

    def attribute(self, selector, name):
        return self.run("return document.querySelector(arguments[0]).getAttribute(arguments[1])",
                        selector, name)

    def click(self, selector):
        self.expect(selector, "")
        self.driver.find_element("css selector", selector).click()

    def press(self, *keys):
        webdriver.ActionChains(self.driver).send_keys(*keys).perform()

    def type(self, selector, *keys):
        """Unlike a click, this cannot miss an element that is moving."""
        self.expect(selector, "")
        self.driver.find_element("css selector", selector).send_keys(*keys)

    def activate(self, selector):
        self.type(selector, Keys.ENTER)

    def paste(self, selector, text):
        self.expect(selector, "")
        self.run("const e = document.querySelector(arguments[0]); e.focus(); e.select()", selector)
        self.devtools("Input.insertText", {"text": text})

    def enter_token(self, token):
        self.paste("#token", token)
        self.press(Keys.ENTER)

    def screenshot(self, file):
        width, height = self.run("return [innerWidth, document.body.scrollHeight]")
        shot = self.devtools("Page.captureScreenshot", {
            "captureBeyondViewport": True,
            "clip": {"x": 0, "y": 0, "width": width, "height": height, "scale": 1}})
        Path(file).write_bytes(base64.b64decode(shot["data"]))

    def errors(self):
        """Returns the console errors since the last call."""
        return [line["message"] for line in self.driver.get_log("browser")
                if line["level"] in ("WARNING", "SEVERE")]

    def requests(self):
        """Returns the URLs requested since the last call."""
        log = [json.loads(line["message"])["message"]
               for line in self.driver.get_log("performance")]
        return [entry["params"]["request"]["url"] for entry in log
                if entry["method"] == "Network.requestWillBeSent"
                and entry["params"]["documentURL"].startswith("http")]
