#!/usr/bin/env python3
"""check_docs.py [--root DIR]: the documents say what the headers say.

* the tables of docs/metrics.md and docs/limits.md are those that doc_tables.py makes
* every knob of ConfigBuilder is in docs/configuration.md and, with the knobs of memberlist that
  config.h names, in docs/migrating.md; no document names a knob that does not exist
* every row of tests/interop/README.md names tests, and they exist, or says why there is none
* the tests that the lists of Serf's behaviours name exist
* links between documents lead somewhere
* the program in README.md is examples/hello.cc, byte for byte
"""

import argparse
import re
import sys
from pathlib import Path

import doc_tables

# Our names of the options that memberlist has too.
MEMBERLIST_OPTIONS = """
    ack_timeout addr advertise allowed bind compression dead_reclaim_time delegate_versions
    event_queue_bytes filter_sources gossip_interval gossip_nodes gossip_to_the_dead
    health_max_multiplier indirect_ack_timeout indirect_checks key label network_type
    packet_bytes probing_interval protocol_version push_pull_interval retransmit_multiplier
    skip_inbound_label_check stream_fallback stream_timeout suspicion_max_multiplier
    suspicion_multiplier suspicious_timeout verify_incoming verify_outgoing
""".split()


class Checker:
    def __init__(self, root):
        self.root = Path(root)
        self.offences = []

    def text(self, path):
        file = self.root / path
        if not file.is_file():
            self.say(path, "is missing")
            return ""
        return file.read_text(encoding="utf-8")

    def say(self, path, what):
        self.offences.append(f"{path}: {what}")

    def same(self, path, kind, there, here):
        for name in sorted(set(here) - set(there)):
            self.say(path, f"{kind} {name} is not described")
        for name in sorted(set(there) - set(here)):
            self.say(path, f"{kind} {name} does not exist")


def without_comments(text):
    return re.sub(r"//[^\n]*", "", text)


def check_tables(check):
    try:
        for page in doc_tables.outdated(check.root):
            check.say(page, f"is out of date: {doc_tables.RENEW}")
    except doc_tables.Trouble as trouble:
        check.offences.append(str(trouble))


def check_configuration(check):
    config = without_comments(check.text("include/gossipod/config.h"))
    knobs = set(re.findall(r"\b(with_\w+)\(", config))
    if not knobs:
        check.say("tools/check_docs.py", "found no knobs in config.h")
    library = check.text("docs/configuration.md").split("end library options")[0]
    names = re.findall(r"^\| `(\w+)` \|", library, re.M) + re.findall(r"Also `(\w+)`", library)
    described = ["with_" + name for name in names]
    check.same("docs/configuration.md", "knob", described, knobs)
    for path in documents(check.root):
        for name in set(re.findall(r"\b(with_\w+)\b", check.text(path))) - knobs:
            check.say(path, f"knob {name} does not exist")
    moving = check.text("docs/migrating.md")
    shared = knobs & {"with_" + name for name in MEMBERLIST_OPTIONS}
    for name in sorted(shared - set(re.findall(r"\b(with_\w+)\b", moving))):
        check.say("docs/migrating.md", f"knob {name} is not there")


def tests_of(root):
    """Suite.Test of each C++ test, test_this of each Python test."""
    names = set()
    for path in (Path(root) / "tests").rglob("*.cc"):
        text = path.read_text(encoding="utf-8")
        found = re.findall(r"^TEST(?:_F|_P)?\((\w+),\s*(\w+)\)", text, re.M)
        names |= {f"{suite}.{name}" for suite, name in found}
    for path in (Path(root) / "tests").rglob("*.py"):
        names |= set(re.findall(r"^ +def (test_\w+)\(", path.read_text(encoding="utf-8"), re.M))
    return names


def check_parity(check):
    path = "tests/interop/README.md"
    existing = tests_of(check.root)
    numbers = {"P": [], "Q": []}
    for line in check.text(path).split("\n"):
        row = re.match(r"\| ([PQ])(\d+) \|", line)
        if not row:
            continue
        numbers[row.group(1)].append(int(row.group(2)))
        cells = [cell.strip() for cell in line.strip("|").split("|")]
        if len(cells) != 3:
            check.say(path, f"row {cells[0]} has {len(cells)} columns, not 3")
            continue
        tests = cells[2]
        if not re.fullmatch(r"`[\w.]+`(?:, `[\w.]+`)*|none: .+", tests):
            check.say(path, f"row {cells[0]} names no tests and does not say why")
        for name in re.findall(r"`([\w.]+)`", tests):
            if name not in existing:
                check.say(path, f"row {cells[0]}: there is no test {name}")
    for letter, found in numbers.items():
        if not found or found != list(range(1, len(found) + 1)):
            check.say(path, f"the rows {letter} are not numbered from 1 on")


INDEXES = ("tests/unit/serf/README.md", "tests/integration/agent/README.md",
           "tests/integration/rpc/README.md")


def check_indexes(check):
    existing = tests_of(check.root)
    for path in INDEXES:
        named = re.findall(r"`(?:\w+\.)?(test_\w+)`|`([A-Z]\w+\.[A-Z]\w+)`", check.text(path))
        for name in sorted({python or cpp for python, cpp in named} - existing):
            check.say(path, f"there is no test {name}")


def documents(root):
    root = Path(root)
    found = [path.relative_to(root).as_posix() for path in root.glob("*.md")]
    for folder in ("docs", "bench", "tests", "sim", "examples", "fuzz"):
        if (root / folder).is_dir():
            found += [path.relative_to(root).as_posix() for path in (root / folder).rglob("*.md")]
    return sorted(found)


def anchor(heading):
    return re.sub(r"[^\w\- ]", "", heading.strip().lower()).replace(" ", "-")


def check_links(check):
    for path in documents(check.root):
        prose = re.sub(r"```.*?```", "", check.text(path), flags=re.S)
        for target in re.findall(r"\]\(([^)\s]+)\)", prose):
            if re.match(r"[a-z]+:", target):
                continue
            name, _, place = target.partition("#")
            file = (check.root / path).parent / name if name else check.root / path
            if not file.exists():
                check.say(path, f"the link {target} leads nowhere")
            elif place:
                headings = re.findall(r"^#+ (.*)$", file.read_text(encoding="utf-8"), re.M)
                if place not in map(anchor, headings):
                    check.say(path, f"the link {target} has no such heading")
        # Files that are named in prose exist.
        for name in re.findall(r"`((?:src|include|tools|tests|docs|examples|cmake|bench|fuzz|sim)/"
                               r"[\w./-]*\w)`", prose):
            if not (check.root / name).exists():
                check.say(path, f"there is no {name}")


def check_readme(check):
    readme = check.text("README.md")
    program = check.text("examples/hello.cc")
    blocks = re.findall(r"```cpp\n(.*?)```", readme, re.S)
    if program not in blocks:
        check.say("README.md", "its program is not examples/hello.cc, byte for byte")


def run(root):
    check = Checker(root)
    for each in (check_tables, check_configuration, check_parity, check_indexes, check_links,
                 check_readme):
        each(check)
    return check.offences


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    parser.add_argument("--root", default=Path(__file__).resolve().parent.parent)
    offences = run(parser.parse_args().root)
    for offence in offences:
        print(offence)
    return 1 if offences else 0


if __name__ == "__main__":
    sys.exit(main())
