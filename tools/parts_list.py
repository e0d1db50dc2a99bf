#!/usr/bin/env python3
"""parts_list.py: what gossipod is built with, and under which licences, as CycloneDX 1.5 in JSON.

The parts are the libraries of tools/deps.sh that a build needs, in the versions that are installed
here; their licences are those of Debian's copyright files. A licence that is not understood is an
error, not a gap in the list.
"""

import json
import re
import subprocess
import sys
from pathlib import Path

import version

ROOT = Path(__file__).resolve().parent.parent

# Debian's names of licences, where SPDX has others.
SPDX = {
    "Expat": "MIT",
    "Expat with embedded exception": "MIT",  # it allows more, for compiled programs
    "Boost": "BSL-1.0",
    "BSD-3-clause": "BSD-3-Clause",
    "BSD-3-clause or GPL-2": "BSD-3-Clause",  # the licensee chooses
    "BSD-3-google": "BSD-3-Clause",
}
KNOWN = {*SPDX.values(), "Apache-2.0", "Zlib"}
MIT_TEXT = "Permission is hereby granted, free of charge, to any person obtaining a copy of this"


class Trouble(Exception):
    """A part of which something is not known; says what."""


def licence(text: str) -> str | None:
    """The SPDX name of what a copyright file says of the files as a whole."""
    for paragraph in re.split(r"\n\s*\n", text):
        fields = dict(re.findall(r"^(Files|License):((?:.*)(?:\n[ \t].*)*)", paragraph, re.M))
        if fields.get("Files", "").split() == ["*"] and "License" in fields:
            name = fields["License"].strip().split("\n")[0]
            name = SPDX.get(name, name)
            return name if name in KNOWN else None
    return "MIT" if MIT_TEXT in " ".join(text.split()) else None


def component(package: str) -> dict[str, object]:
    asked = subprocess.run(["dpkg-query", "--show", "--showformat=${Version} ${Architecture}",
                            package], capture_output=True, text=True, check=False)
    if asked.returncode != 0:
        raise Trouble(f"{package} is not installed; see tools/deps.sh")
    number, architecture = asked.stdout.split()
    path = Path("/usr/share/doc") / package / "copyright"
    found = licence(path.read_text(encoding="utf-8")) if path.is_file() else None
    if found is None:
        raise Trouble(f"{path} names no licence that tools/parts_list.py knows")
    return {
        "type": "library",
        "name": package,
        "version": number,
        "licenses": [{"license": {"id": found}}],
        "purl": f"pkg:deb/debian/{package}@{number}?arch={architecture}",
    }


def parts() -> dict[str, object]:
    listed = subprocess.run([ROOT / "tools" / "deps.sh", "--list", "build"], capture_output=True,
                            text=True, check=True).stdout.split()
    return {
        "bomFormat": "CycloneDX",
        "specVersion": "1.5",
        "version": 1,
        "metadata": {
            "component": {
                "type": "library",
                "name": "gossipod",
                "version": version.in_header(ROOT),
                "licenses": [{"license": {"id": "MIT"}}],
            },
        },
        "components": [component(each) for each in sorted(listed) if each.endswith("-dev")],
    }


if __name__ == "__main__":
    try:
        print(json.dumps(parts(), indent=2))
    except Trouble as trouble:
        sys.exit(f"parts_list.py: {trouble}")
