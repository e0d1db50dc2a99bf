"""The manual's systemd snippets, and which of them the tests have used."""

import re

from agents import TESTS

PAGE = TESTS.parent / "docs/systemd.md"
ABOUT_SYSTEMD = r"(?m)systemd|(system|journal|resolve)ctl|^\[(Unit|Service|Socket|Resolve)\]"


def blocks(page):
    return re.findall(r"(?ms)^ *```\w*\n(.*?)^ *```", page.read_text())


unused = {(page, block) for page in [*TESTS.parent.glob("*.md"), *PAGE.parent.glob("*.md")]
          for block in blocks(page) if page == PAGE or re.search(ABOUT_SYSTEMD, block)}


def snippet(word, page=PAGE):
    (block,) = (each for each in blocks(page) if word in each)
    unused.discard((page, block))
    return block


def remedies():
    """The unit settings in the table of what is blocked."""
    table = PAGE.read_text().split("| Blocked |")[1].split("\n\n")[0]
    return re.findall(r"`(\w+=[^`]+)`", table)
