#!/usr/bin/env python3
"""ran.py REPORT [TEST ...]: lists what a ctest run skipped, down to single test cases.

REPORT is the file that `ctest --output-junit` wrote. ctest counts a program as passed even if it
skipped some of its cases, so this reads each program's output too. Each TEST must have passed.
With GOSSIPOD_SKIPS=fail, as in CI, any skip is a failure.
"""

import os
import re
import sys
from collections.abc import Iterator
from xml.etree import ElementTree

COLOUR = re.compile(r"\x1b\[[\d;]*m|\[NON-XML-CHAR-0x1B\]\[[\d;]*m")
GOOGLETEST_SKIP = re.compile(r"(?:: Skipped\n(?P<reason>.*)\n+)?^\[  SKIPPED \] (?P<case>[^\s,]+)"
                             r".*\(\d+ ms\)$", re.M)
OTHER_SKIP = re.compile("|".join([
    r"YOU HAVE \d+ DISABLED TESTS?",  # GoogleTest
    r"^.* \.\.\. skipped .*",  # unittest, verbose
    r"^skipped\b.*",  # our own scripts
    r"^SKIPPED \[\d+\].*",  # pytest -rs
    r"the test output was removed since it exceeds.*",  # ctest; a skip could be hidden there
]), re.M)
SKIP_COUNT = re.compile(r"\bskipped=\d+|\b[1-9]\d* skipped\b")  # unittest's and pytest's summaries


def skips_in(output: str) -> list[str]:
    output = COLOUR.sub("", output)
    cases = [f"{found['case']}: {found['reason'] or 'no reason given'}"
             for found in GOOGLETEST_SKIP.finditer(output)]
    return cases + (OTHER_SKIP.findall(output) or SKIP_COUNT.findall(output))


def skips(tests: list[ElementTree.Element]) -> Iterator[str]:
    for test in tests:
        output = test.findtext("system-out", "").strip()
        if test.get("status") in ("notrun", "disabled"):
            reason = output.rpartition("\n")[2]
            yield f"{test.get('name')} (all cases): {reason}"
        else:
            yield from (f"{test.get('name')}: {skip}" for skip in skips_in(output))


def main() -> int:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    report, *required = sys.argv[1:]
    try:
        tests = ElementTree.parse(report).findall("testcase")
    except (OSError, ElementTree.ParseError) as error:
        sys.exit(f"ran.py: cannot read {report}: {error}")

    skipped = list(skips(tests))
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
