#!/usr/bin/env python3
"""Measures the status page's response times in Chromium, and the browser's CPU time.

A fake server provides the members and the events. Prints one line of JSON.
"""

import argparse
import contextlib
import importlib.util
import json
import os
import shutil
import statistics
import sys
import time
from pathlib import Path
from typing import Any

from usage import cpu_ms

TESTS = Path(__file__).resolve().parent.parent / "tests"
EVENTS_PER_SECOND = 20

# Both times end after the frame that shows the result.
STOPWATCH = """
const painted = (from) => new Promise((done) =>
  requestAnimationFrame(() => setTimeout(() => done(performance.now() - from))));
new MutationObserver((_, observer) => {
  if (!document.querySelector('.member')) return;
  observer.disconnect();
  window.measured = painted(0);
}).observe(document, {childList: true, subtree: true});
addEventListener('keydown', (event) => { window.measured = painted(event.timeStamp); });
"""


def cpu_seconds(program: str) -> float:
    """Returns the total CPU time of the processes with that name in this PID namespace."""
    total = 0.0
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if (process / "comm").read_text().strip() == program:
                total += cpu_ms(int(process.name)) / 1000
    return total


def measure_page(page: Any, server: Any, seconds: int) -> dict[str, float]:
    size = len(server.members)
    loads, presses = [], []
    for _ in range(5):
        page.open(server.url)
        loads.append(page.run("return measured"))
    page.press("/")
    for key in "web-12" + 6 * "\ue003":  # backspace
        page.press(key)
        presses.append(page.run("return measured"))
    page.run("document.activeElement.blur()")
    before, start = cpu_seconds("chromium"), time.monotonic()
    for number in range(seconds * EVENTS_PER_SECOND):
        server.about["t"] += 1 / EVENTS_PER_SECOND
        server.emit("alive" if number % 2 else "suspect", f"web-{number // 2 * 37 % size + 1}")
        time.sleep(max(0, start + (number + 1) / EVENTS_PER_SECOND - time.monotonic()))
    share = (cpu_seconds("chromium") - before) / seconds
    return {"first_rows_ms": statistics.median(loads), "key_press_ms": statistics.median(presses),
            "browser_cores": share}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", type=Path, help="path of the gossipod command")
    parser.add_argument("--members", type=int, default=5000)
    parser.add_argument("--seconds", type=int, default=10, help="length of the CPU measurement")
    options = parser.parse_args()
    if not (shutil.which("chromedriver") and importlib.util.find_spec("selenium")):
        print(json.dumps({"absent": "needs Chromium and Selenium"}))
        return
    os.environ["GOSSIPOD_COMMAND"] = str(options.command)  # read when the harness is imported
    sys.path += [str(TESTS), str(TESTS / "integration/ui")]
    sandbox, browser, page_fixture, stand_in = map(
        importlib.import_module, ("support.sandbox", "browser", "page_fixture", "stand_in"))
    sandbox.enter()
    with (page_fixture.PageAgent("bench") as agent,
          contextlib.closing(browser.Browser(log_requests=False)) as page):
        page.open(agent.url)
        page.devtools("Page.addScriptToEvaluateOnNewDocument", {"source": STOPWATCH})
        with stand_in.StandIn(agent.http, options.members) as server:
            print(json.dumps(measure_page(page, server, options.seconds)))


if __name__ == "__main__":
    main()
