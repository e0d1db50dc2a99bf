"""The version that the installed files must carry."""

import re
from pathlib import Path

_HEADER = Path(__file__).resolve().parents[3] / "include" / "gossipod" / "version.h"
MAJOR, MINOR, PATCH = map(int, re.findall(r"^#define GOSSIPOD_VERSION_[MP]\w+ (\d+)$",
                                          _HEADER.read_text(encoding="utf-8"), re.M))
VERSION = f"{MAJOR}.{MINOR}.{PATCH}"
ABI = f"0.{MINOR}" if MAJOR == 0 else str(MAJOR)
