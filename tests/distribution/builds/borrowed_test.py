#!/usr/bin/env python3
"""Clang warns if a member reference outlives the snapshot that it came from."""

import subprocess
import sys

from support.paths import ROOT

PROGRAM = """#include <gossipod/gossipod.h>
bool asked(const gossipod::Gossipod& node) {{
  {statement}
}}
"""


def warnings(statement):
    done = subprocess.run(
        ["clang++-22", "-std=c++20", "-fsyntax-only", "-Wall", "-Wextra", f"-I{ROOT / 'include'}",
         "-x", "c++", "-"],
        input=PROGRAM.format(statement=statement), capture_output=True, text=True, check=False,
        timeout=120)
    return done.stderr


def main():
    within = warnings('return node.members().find("a")->counts();')
    kept = warnings('const auto* a = node.members().find("a"); return a->counts();')
    print(within, kept, sep="\n")
    return 0 if not within and "-Wdangling" in kept else 1


if __name__ == "__main__":
    sys.exit(main())
