"""Fills in docs/performance.md from performance.md.in, and the README's table from that page."""

import re
from pathlib import Path
from string import Template

from compare import slower, summary, table
from compare.jobs import ALERTMANAGER
from compare.record import Record
from compare.rows import TABLES, section

TEMPLATE = Path(__file__).with_name("performance.md.in")
WORDS_MAX = 3500  # as wc -w counts them
TABLE = re.compile(r"(?:^\|.*\n)+", re.M)
SLOWER = re.compile(r"^## Where gossipod is slower\n\n.*?\n\n(.*?)\n\n## ", re.M | re.S)


def section_pattern(heading: str) -> re.Pattern[str]:
    return re.compile(rf"^## {heading}\n.*?(?=^## |\Z)", re.M | re.S)


def within_limit(text: str) -> str:
    if (words := len(text.split())) > WORDS_MAX:
        raise ValueError(f"the page has {words:,} words, and the limit is {WORDS_MAX:,}")
    return text


def warning_of(run: Record) -> str:
    return f"\n**{run['warning']}**\n" if run["warning"] else ""


def page(run: Record) -> str:
    """Raises ValueError if the page is too long."""
    results = run["results"]
    template = Template(TEMPLATE.read_text(encoding="utf-8"))
    parts = {each.key: table.render(each, results) for each in TABLES} | {
        "warning": warning_of(run), "separately": "",
        "headlines": summary.headlines(results), "plots": summary.plot_links(),
        "about": "\n".join(f"* {key}: {value}" for key, value in run["about"].items()
                           if key != "commit")}
    text = template.substitute(parts, slower=slower.render(TABLES, results))
    if len(text.split()) > WORDS_MAX:
        text = template.substitute(parts, slower=slower.render_titles(TABLES, results))
    return within_limit(text)


def with_section(old: str, heading: str, run: Record) -> str:
    """The page, with one section and its slower rows from another run. Raises ValueError."""
    results, tables, pattern = run["results"], section(heading)[1], section_pattern(heading)
    setup = "; ".join(f"{key} {run['about'][key]}" if key == ALERTMANAGER else run["about"][key]
                      for key in ("machine", "kernel", ALERTMANAGER) if key in run["about"])
    new = Template(pattern.findall(TEMPLATE.read_text(encoding="utf-8"))[0]).substitute(
        {each.key: table.render(each, results) for each in tables},
        separately=f"\nMeasured separately: {setup}.\n{warning_of(run)}")
    text = pattern.sub(lambda _: new, old) if pattern.search(old) else f"{old}\n{new}"
    listed = SLOWER.search(text)
    if not listed:
        raise ValueError("it has no list of the rows where gossipod is slower")
    return within_limit(text[:listed.start(1)] + slower.updated(listed[1], tables, results)
                        + text[listed.end(1):])


def table_below(heading: str, text: str) -> re.Match[str]:
    """The first table of a section. Raises ValueError if there is none."""
    below = section_pattern(heading).search(text)
    found = below and TABLE.search(text, *below.span())
    if not found:
        raise ValueError(f'there is no table below "{heading}"')
    return found


def readme(old: str, page_text: str) -> str:
    """The README, with the page's headline table in place of its own."""
    start, end = table_below("Performance", old).span()
    return old[:start] + table_below("Summary", page_text)[0] + old[end:]
