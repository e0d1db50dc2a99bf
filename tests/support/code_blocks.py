"""The manual's code blocks. Each has a name after its language, by which a test reads it."""

import re
import textwrap
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from support.paths import ROOT

FENCE = re.compile(r"^ *```(\S*) *(\S*)\n(.*?)^ *```", re.M | re.S)


class Block(NamedTuple):
    where: str
    language: str
    name: str
    text: str


def pages() -> list[Path]:
    return sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/*.md")])


def all_blocks() -> Iterator[Block]:
    for page in pages():
        text = page.read_text(encoding="utf-8")
        for found in FENCE.finditer(text):
            line = text.count("\n", 0, found.start(3)) + 1
            yield Block(f"{page.relative_to(ROOT)}:{line}", found[1], found[2],
                        textwrap.dedent(found[3]))


def code_block(name: str) -> str:
    """The text of the one block with that name."""
    found = [block.text for block in all_blocks() if block.name == name]
    assert len(found) == 1, f"the manual has {len(found)} code blocks named {name}"
    return found[0]
