#!/usr/bin/env python3
"""parts_list.py: prints gossipod's software bill of materials as CycloneDX 1.5 JSON.

The components are the build dependencies from tools/deps.sh, in their installed versions. Licences
come from Debian's copyright files. An unrecognised licence is an error.
"""

import json
import re
import subprocess
import sys
from pathlib import Path

import version

ROOT = Path(__file__).resolve().parent.parent

# Debian licence names that differ from their SPDX identifiers.
SPDX = {
    "Expat": "MIT",
    "Expat with embedded exception": "MIT",  # the exception only grants more rights for binaries
    "Boost": "BSL-1.0",
    "BSD-3-clause": "BSD-3-Clause",
    "BSD-3-clause or GPL-2": "BSD-3-Clause",  # the licensee chooses
    "BSD-3-google": "BSD-3-Clause",
}
KNOWN = {*SPDX.values(), "Apache-2.0", "Zlib"}
MIT_TEXT = "Permission is hereby granted, free of charge, to any person obtaining a copy of this"


class ComponentError(Exception):
    """Required information about a component is missing."""


def licence(text: str) -> str | None:
    """Returns the SPDX identifier of a package's overall licence."""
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
        raise ComponentError(f"{package} is not installed; see tools/deps.sh")
    number, architecture = asked.stdout.split()
    path = Path("/usr/share/doc") / package / "copyright"
    found = licence(path.read_text(encoding="utf-8")) if path.is_file() else None
    if found is None:
        raise ComponentError(f"{path} has no licence that tools/parts_list.py recognises")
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
    except ComponentError as trouble:
        sys.exit(f"parts_list.py: {trouble}")
