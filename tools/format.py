#!/usr/bin/env python3
"""format.py [--check]: runs clang-format on tracked sources, in place; --check only reports.

Releases of clang-format differ in details. The lines of commit BASE were formatted by an earlier
one, so only the lines that have changed since then are formatted.
"""

import shutil
import subprocess
import sys
from pathlib import Path

BASE = "3f606359"
FORMATTER = "clang-format-22"
ROOT = Path(__file__).resolve().parent.parent


def main():
    check = sys.argv[1:] == ["--check"]
    if sys.argv[1:] and not check:
        sys.exit(__doc__.split("\n")[0])
    if shutil.which(FORMATTER) is None:
        sys.exit(f"{FORMATTER} is not installed; run tools/deps.sh check")
    status = subprocess.run(["git", FORMATTER, f"--binary={FORMATTER}", "--extensions=h,cc",
                             "--diff" if check else "--force", BASE], cwd=ROOT).returncode
    return 0 if status == 1 and not check else status  # 1 means that files have changed


if __name__ == "__main__":
    sys.exit(main())
