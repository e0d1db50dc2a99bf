"""Fills in docs/performance.md from performance.md.in, and the README's table from that page."""

import re
from pathlib import Path
from string import Template

from compare import slower, summary, table
from compare.record import Record
from compare.rows import TABLES

TEMPLATE = Path(__file__).with_name("performance.md.in")
WORDS_MAX = 3500  # as wc -w counts them
TABLE = re.compile(r"(?:^\|.*\n)+", re.M)


def page(run: Record) -> str:
    """Raises ValueError if the page is too long."""
    results = run["results"]
    text = Template(TEMPLATE.read_text(encoding="utf-8")).substitute(
        {each.key: table.render(each, results) for each in TABLES},
        warning=f"\n**{run['warning']}**\n" if run["warning"] else "",
        headlines=summary.headlines(results), plots=summary.plot_links(),
        slower=slower.render(TABLES, results),
        about="\n".join(f"* {key}: {value}" for key, value in run["about"].items()
                        if key != "commit"))
    if (words := len(text.split())) > WORDS_MAX:
        raise ValueError(f"the page has {words:,} words, and the limit is {WORDS_MAX:,}")
    return text


def table_below(heading: str, text: str) -> re.Match[str]:
    """The first table of a section. Raises ValueError if there is none."""
    section = re.search(rf"^## {heading}\n.*?(?=^## |\Z)", text, re.M | re.S)
    found = section and TABLE.search(text, *section.span())
    if not found:
        raise ValueError(f'there is no table below "{heading}"')
    return found


def readme(old: str, page_text: str) -> str:
    """The README, with the page's headline table in place of its own."""
    start, end = table_below("Performance", old).span()
    return old[:start] + table_below("Summary", page_text)[0] + old[end:]
