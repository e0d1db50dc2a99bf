#!/usr/bin/env python3
"""abi_test.py symbols|types|renew LIBRARY: checks that the shared library keeps its C ABI.

symbols  the exported functions match symbols.txt and the declarations in gossipod/c.h
types    function signatures and struct layouts match gossipod.abi
renew    regenerates both files. Run it in the commit that extends the API, after "types" has shown
         only your additions. Existing declarations must never change.

For "types", the header is compiled as C with an empty body for each function. gossipod.abi thus
contains everything that a C program compiles against, and no implementation details.
"""

import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
SYMBOLS = HERE / "symbols.txt"
TYPES = HERE / "gossipod.abi"
LIBRARY = Path(sys.argv[2]) if len(sys.argv) == 3 else None
RENEW = f"python3 tests/distribution/abi/abi_test.py renew {LIBRARY}"


def run(*command, folder=None):
    return subprocess.run([*map(str, command)], capture_output=True, text=True, check=False,
                          timeout=300, cwd=folder)


def output(*command, folder=None):
    done = run(*command, folder=folder)
    if done.returncode != 0:
        raise AssertionError(f"{command[0]} failed:\n{done.stderr}")
    return done.stdout


def symbols(library):
    return sorted(re.findall(r" T (gossipod_\w+)", output("nm", "-D", "--defined-only", library)))


def compile_header(to):
    """Builds a shared library that contains only the header's declarations."""
    header = output("cc", "-std=c99", "-E", "-P", "-x", "c", "-include", "gossipod/c.h",
                    "/dev/null", "-I", ROOT / "include")
    exported = r'(__attribute__\(\(visibility\("default"\)\)\)[^;]*);'
    source = to.with_suffix(".c")
    source.write_text(re.sub(exported, r"\1 { __builtin_trap(); }", header), encoding="utf-8")
    output("cc", "-std=c99", "-g", "-fPIC", "-shared", "-w", source.name, "-o", to.name,
           folder=to.parent)


def write_types(folder, to):
    library = Path(folder) / "interface.so"
    compile_header(library)
    output("abidw", "--no-corpus-path", "--no-comp-dir-path", "--no-show-locs", "--no-elf-needed",
           "--out-file", to, library)


class Abi(unittest.TestCase):
    def test_symbols(self):
        there = symbols(LIBRARY)
        self.assertListEqual(SYMBOLS.read_text(encoding="utf-8").split(), there, RENEW)
        with tempfile.TemporaryDirectory() as folder:
            declared = Path(folder) / "interface.so"
            compile_header(declared)
            self.assertListEqual(symbols(declared), there)

    def test_types(self):
        with tempfile.TemporaryDirectory() as folder:
            now = Path(folder) / "now.abi"
            write_types(folder, now)
            done = run("abidiff", TYPES, now)
        self.assertEqual(0, done.returncode,
                         f"{done.stdout}{done.stderr}\nIf these are only additions: {RENEW}")


def renew():
    SYMBOLS.write_text("".join(f"{name}\n" for name in symbols(LIBRARY)), encoding="utf-8")
    with tempfile.TemporaryDirectory() as folder:
        write_types(folder, TYPES)


if __name__ == "__main__":
    if LIBRARY is None or sys.argv[1] not in ("symbols", "types", "renew"):
        sys.exit(__doc__)
    if sys.argv[1] == "renew":
        renew()
    else:
        unittest.main(argv=["abi_test", f"Abi.test_{sys.argv[1]}"], verbosity=2)
