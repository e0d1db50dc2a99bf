#!/usr/bin/python3
"""Measures the status page's response times in Chromium, and its CPU cost to the agent."""

import argparse
import contextlib
import importlib
import os
import statistics
import sys
import time
from pathlib import Path
from typing import Any

TESTS = Path(__file__).resolve().parent.parent / "tests"
GOALS = {5: "300 ms", 200: "500 ms", 5000: "1000 ms, 100 ms, 5%"}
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
                total += time.clock_gettime(~int(process.name) << 3 | 2)  # clock_getcpuclockid
    return total


def measure_page(page: Any, server: Any, seconds: int) -> None:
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
    print(f"{size:5} members: first rows {statistics.median(loads):.0f} ms, key press "
          f"{statistics.median(presses):.0f} ms (slowest {max(presses):.0f}), {share:.1%} of a "
          f"core at {EVENTS_PER_SECOND} events/s; goals: {GOALS[size]}", flush=True)


def measure_agent(label: str, program: str, seconds: int) -> None:
    before = cpu_seconds(program)
    time.sleep(seconds)
    print(f"idle agent {label}: {(cpu_seconds(program) - before) * 1000 / seconds:.2f} ms/s")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", type=Path, help="path of the gossipod command")
    parser.add_argument("--seconds", type=int, default=20, help="length of each CPU measurement")
    options = parser.parse_args()
    os.environ["GOSSIPOD_COMMAND"] = str(options.command)  # read when the harness is imported
    sys.path += [str(TESTS), str(TESTS / "integration/ui")]
    sandbox, browser, page_fixture, stand_in = map(
        importlib.import_module, ("support.sandbox", "browser", "page_fixture", "stand_in"))
    sandbox.enter()
    with (page_fixture.PageAgent("bench") as agent,
          contextlib.closing(browser.Browser(log_requests=False)) as page):
        measure_agent("without a page", options.command.name, options.seconds)
        page.open(agent.url)
        measure_agent("with a page open", options.command.name, options.seconds)
        page.devtools("Page.addScriptToEvaluateOnNewDocument", {"source": STOPWATCH})
        for size in GOALS:
            with stand_in.StandIn(agent.http, size) as server:
                measure_page(page, server, options.seconds)


if __name__ == "__main__":
    main()
