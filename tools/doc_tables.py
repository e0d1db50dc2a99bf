#!/usr/bin/env python3
"""doc_tables.py [--check]: generates the tables of docs/metrics.md and docs/limits.md.

The text between `<!-- table NAME ... -->` and `<!-- end of table -->` is generated from:

* counters, gauges: the rows of src/base/metric_table.h, and the comments above them
* facts: the comments above the enumerators of Fact::Id in include/gossipod/observer.h
* limits: the comments above the constants of include/gossipod/limits.h, except UNLISTED

With --check, writes nothing and exits with 1 if a page is out of date.
"""

import argparse
import ast
import operator
import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
METRICS = "src/base/metric_table.h"
FACTS = "include/gossipod/observer.h"
LIMITS = "include/gossipod/limits.h"
PAGES = ("docs/metrics.md", "docs/limits.md")
RENEW = "run python3 tools/doc_tables.py"

COUNTER = r"\{Counter::(\w+),"
GAUGE = r"\{&Stats::(\w+),"
FACT = r"(\w+) = \d+,"
LIMIT = r"inline constexpr [\w:]+ (\w+)\s*="

# Sections and constants of limits.h that docs/limits.md leaves out.
UNLISTED = {
    # Defaults and ranges of options, which docs/configuration.md lists.
    "Configuration values", "packet_bytes", "packet_bytes_min", "label_bytes_max", "bonds_most",
    "state_bytes_max", "state_generation_max",
    # Sizes of fields, which limit nothing.
    "Packet overhead", "versions_bytes",
}
# The manual's terms for those of the headers.
TERMS = {"`with_watch_connections`": "`watch_connections`",
         "idle connections (bonds)": "watch connections"}


class Trouble(Exception):
    """A source file does not have the expected format. The message gives the location."""


@dataclass
class Item:
    name: str
    about: str  # the comment above it
    code: str  # from its first line to the next comment or empty line


@dataclass
class Section:
    title: str = ""
    about: str = ""
    items: list[Item] = field(default_factory=list)


def paragraph(lines: list[str]) -> str:
    text = " ".join(line.strip() for line in lines).strip()
    for old, new in TERMS.items():
        text = text.replace(old, new)
    return text


def blocks(text: str) -> Iterator[tuple[list[str], str]]:
    """Yields each comment with the code below it, up to the next comment or empty line."""
    comment: list[str] = []
    code: list[str] = []
    for line in [*text.split("\n"), ""]:
        found = re.fullmatch(r"\s*//(.*)", line)
        empty = not line.strip()
        if (code and (found or empty)) or (comment and empty):
            yield comment, "\n".join(code)
            comment, code = [], []
        if found:
            comment.append(found.group(1))
        elif not empty:
            code.append(line)


def sections(text: str, start: str) -> list[Section]:
    """Returns the items that match `start`, grouped by the preceding `// --- Title`."""
    found = [Section()]
    for comment, code in blocks(text):
        if comment and comment[0].startswith(" --- "):
            found.append(Section(comment[0][5:].strip(" -"), paragraph(comment[1:])))
        starts = list(re.finditer(rf"^\s*{start}", code, re.MULTILINE))
        for i, match in enumerate(starts):
            end = starts[i + 1].start() if i + 1 < len(starts) else len(code)
            about = paragraph(comment) if i == 0 else ""
            found[-1].items.append(Item(match.group(1), about, code[match.start():end]))
    return [section for section in found if section.items]


# --- Rows


def metric_row(item: Item) -> list[str]:
    texts = re.findall(r'"((?:[^"\\]|\\.)*)"', item.code)
    if len(texts) < 3 or texts[0] != item.name:
        raise Trouble(f"{METRICS}: {item.name}: not {{..., \"{item.name}\", unit, help}}")
    return [f"`{item.name}`", "".join(texts[2:]), item.about.rstrip(".")]


def fact_row(item: Item) -> list[str]:
    found = re.fullmatch(r"([a-z, ]+)(?:: ((?:[^.(]|\([^)]*\))+))?\. (.+)", item.about)
    if not found:
        raise Trouble(f"{FACTS}: {item.name}: the comment above it is not \"level: fields. When\"")
    return [f"`{item.name}`", found.group(1), found.group(2) or "", found.group(3).rstrip(".")]


def value_of(code: str, known: dict[str, int]) -> int:
    """Evaluates `inline constexpr std::size_t name = 2 + other;`."""
    text = re.sub(r"\s+", " ", code.split("=", 1)[1].split(";", 1)[0]).strip()
    text = re.sub(r"(?<=\w)'(?=\w)", "", text)
    text = re.sub(r"\b(0x[0-9a-f]+|\d+)u\b", r"\1", text)
    operators = {ast.Add: operator.add, ast.Sub: operator.sub, ast.Mult: operator.mul,
                 ast.LShift: operator.lshift}

    def result(node: ast.expr) -> int:
        if isinstance(node, ast.Constant) and isinstance(node.value, int):
            return node.value
        if isinstance(node, ast.Name) and node.id in known:
            return known[node.id]
        if isinstance(node, ast.BinOp) and type(node.op) in operators:
            return int(operators[type(node.op)](result(node.left), result(node.right)))
        raise Trouble(f"{LIMITS}: cannot compute the value of {text}")

    return result(ast.parse(text, mode="eval").body)


def format_value(value: int, unit: str) -> str:
    """Formats a value: 1,400 bytes, 64 KiB, 1,024 streams."""
    if unit.startswith("bytes"):
        for size, name in ((1 << 30, "GiB"), (1 << 20, "MiB"), (1 << 10, "KiB")):
            if value >= 64 << 10 and value % size == 0:
                return f"{value // size:,} {name}{unit.removeprefix('bytes')}"
    return f"{value:,} {unit}".strip()


def limit_row(item: Item, known: dict[str, int]) -> list[str]:
    found = re.fullmatch(r"([a-z]*(?: per [\w ]+)?): (.+?)\.?"
                         r"(?: ((?:If exceeded|If below|If reached): .+))?", item.about)
    if not found:
        raise Trouble(f"{LIMITS}: {item.name}: the comment above it is not \"unit: what is "
                      "limited. If exceeded: what happens\"")
    unit, about, overflow = found.groups()
    overflow = re.sub(r"^If exceeded: ", "", (overflow or "").rstrip("."))
    return [f"`{item.name}`", format_value(known[item.name], unit), about, overflow]


# --- Tables


def strip_common_prefixes(rows: list[list[str]]) -> list[list[str]]:
    """Removes a prefix, such as "dropped: ", that all cells of a column share."""
    columns = []
    for column in zip(*rows, strict=True):
        same, colon, _ = column[0].partition(": ")
        shared = colon and all(text.startswith(same + colon) for text in column)
        columns.append([text.removeprefix(same + colon) if shared else text for text in column])
    return [list(row) for row in zip(*columns, strict=True)]


def metric_table(kind: str, section: Section) -> str:
    return table([kind, "description", "notes"], [metric_row(item) for item in section.items])


def table(head: list[str], rows: list[list[str]]) -> str:
    if len(rows) > 1:
        rows = strip_common_prefixes(rows)
    if not any(row[-1] for row in rows):  # the last column is empty
        head, rows = head[:-1], [row[:-1] for row in rows]
    rule = ["---"] * len(head)
    lines = ["| " + " | ".join(row) + " |" for row in [head, rule, *rows]]
    return "\n".join(re.sub(r"  +", " ", line) for line in lines) + "\n"


def with_headings(found: list[Section], level: int, tables: list[str]) -> str:
    parts = []
    for section, text in zip(found, tables, strict=True):
        parts.append(f"{'#' * level} {section.title}\n")
        if section.about:
            parts.append(section.about + "\n")
        parts.append(text)
    return "\n".join(parts)


def limit_tables(found: list[Section]) -> str:
    known: dict[str, int] = {}
    for section in found:
        for item in section.items:
            known[item.name] = value_of(item.code, known)
    listed = [section for section in found if section.title not in UNLISTED]
    return with_headings(listed, 2, [
        table(["limit", "value", "applies to", "if exceeded"],
              [limit_row(item, known) for item in section.items if item.name not in UNLISTED])
        for section in listed])


def generate(name: str, root: Path) -> str:
    def read(path: str, start: str) -> list[Section]:
        found = sections((root / path).read_text(encoding="utf-8"), start)
        if not found:
            raise Trouble(f"{path}: nothing matches {start}")
        return found

    if name == "counters":
        found = read(METRICS, COUNTER)
        return with_headings(found, 3, [metric_table("counter", section) for section in found])
    if name == "gauges":
        (gauges,) = read(METRICS, GAUGE)
        return metric_table("gauge", gauges)
    if name == "facts":
        (facts,) = read(FACTS, FACT)
        head = ["record", "level", "fields", "description"]
        return table(head, [fact_row(item) for item in facts.items])
    if name == "limits":
        return limit_tables(read(LIMITS, LIMIT))
    raise Trouble(f"unknown table {name}")


def regenerate(page: str, root: Path) -> str:
    text = (root / page).read_text(encoding="utf-8")
    begin = r"(<!-- table (\w+)[^>]*-->\n).*?(<!-- end of table -->\n)"
    text, count = re.subn(begin, lambda m: f"{m[1]}\n{generate(m[2], root)}\n{m[3]}", text,
                          flags=re.DOTALL)
    if count == 0:
        raise Trouble(f"{page}: no line <!-- table NAME --> found")
    return text


def outdated(root: Path) -> dict[str, str]:
    """Returns the new text of each page that is out of date."""
    pages = {page: regenerate(page, root) for page in PAGES}
    return {page: text for page, text in pages.items()
            if text != (root / page).read_text(encoding="utf-8")}


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n", maxsplit=1)[0])
    parser.add_argument("--check", action="store_true", help="write nothing")
    parser.add_argument("--root", type=Path, default=ROOT)
    options = parser.parse_args()
    try:
        pages = outdated(options.root)
    except Trouble as error:
        sys.exit(str(error))
    for page, text in pages.items():
        if options.check:
            print(f"{page} is out of date: {RENEW}")
        else:
            (options.root / page).write_text(text, encoding="utf-8")
    return 1 if options.check and pages else 0


if __name__ == "__main__":
    sys.exit(main())
