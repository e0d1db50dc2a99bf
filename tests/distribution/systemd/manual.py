"""The manual's table of remedies for the unit's restrictions."""

import re

from support.paths import ROOT

PAGE = ROOT / "docs/deploying.md"


def remedies():
    """The unit settings in the table of what is blocked."""
    table = PAGE.read_text().split("| Blocked |")[1].split("\n\n")[0]
    return re.findall(r"`(\w+=[^`]+)`", table)
