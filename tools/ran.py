#!/usr/bin/env python3
"""ran.py REPORT [TEST ...]: lists what a ctest run skipped, down to single test cases.

REPORT is the file that `ctest --output-junit` wrote. ctest counts a program as passed even if it
skipped some of its cases, so this also reads GoogleTest's reports, gtest/TEST.xml beside REPORT,
and the output of scripts. A program that ran no case counts as skipped. Each TEST must have passed.
With GOSSIPOD_SKIPS=fail, as in CI, any skip is a failure.
"""

import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

COLOUR = re.compile(r"\x1b\[[\d;]*m|\[NON-XML-CHAR-0x1B\]\[[\d;]*m")
SKIP = re.compile("|".join([
    r"^Ran 0 tests",  # unittest
    r"^.* \.\.\. skipped .*",  # unittest, verbose
    r"^skipped\b.*",  # our own scripts
    r"^SKIPPED \[\d+\].*",  # pytest -rs
    r"the test output was removed since it exceeds.*",  # ctest; a skip could be hidden there
]), re.M)
SKIP_COUNT = re.compile(r"\bskipped=\d+|\b[1-9]\d* skipped\b")  # unittest's and pytest's summaries


def googletest_skips(report: Path) -> Iterator[str]:
    cases = ElementTree.fromstring(report.read_text("utf-8", "replace")).findall("*/testcase")
    if not cases:
        yield "no test case ran"
    for case in cases:
        if case.get("result") != "completed":
            reason = case.findtext("skipped", "disabled").strip().rpartition("\n")[2]
            yield f"{case.get('classname')}.{case.get('name')}: {reason}"


def skips(tests: list[ElementTree.Element], reports: Path) -> Iterator[str]:
    for test in tests:
        name, status = test.get("name"), test.get("status")
        output = COLOUR.sub("", test.findtext("system-out", "")).strip()
        if status in ("notrun", "disabled"):
            reason = output.rpartition("\n")[2]
            yield f"{name} (all cases): {reason}"
            continue
        found = SKIP.findall(output) or SKIP_COUNT.findall(output)
        if status == "run" and "[==========]" in output:  # GoogleTest, so the report must exist
            found += googletest_skips(reports / f"{name}.xml")
        yield from (f"{name}: {skip}" for skip in found)


def main() -> int:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    report, *required = sys.argv[1:]
    try:
        tests = ElementTree.parse(report).findall("testcase")
        skipped = list(skips(tests, Path(report).with_name("gtest")))
    except (OSError, ElementTree.ParseError) as error:
        sys.exit(f"ran.py: cannot read a report: {error}")

    print("\n  ".join(["Skipped:", *skipped]) if skipped else "No test case was skipped.",
          flush=True)
    passed = {test.get("name") for test in tests if test.get("status") == "run"}
    errors = [f"{name} is required but did not run" for name in required if name not in passed]
    if skipped and os.environ.get("GOSSIPOD_SKIPS") == "fail":
        errors.append("a skipped test is a failure here (GOSSIPOD_SKIPS=fail)")
    for message in errors:
        print(message, file=sys.stderr)
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
