"""declarations.py OUTPUT: generates the Python declarations of the C API from its header.

Writes the module gossipod/_declarations.py, which needs the cffi runtime but no compiler.
Generating it keeps the declarations in sync with the bundled library.
"""

import contextlib
import re
import sys
from pathlib import Path

import cffi

HEADERS = Path(__file__).resolve().parent.parent / "include" / "gossipod"


def version() -> str:
    """Computes GOSSIPOD_VERSION as the header does."""
    text = (HEADERS / "version.h").read_text(encoding="utf-8")
    found = dict(re.findall(r"#define GOSSIPOD_VERSION_(\w+)\s+(\d+)$", text, re.M))
    return str(int(found["MAJOR"]) * 1_000_000 + int(found["MINOR"]) * 1_000 + int(found["PATCH"]))


def declarations(header: str) -> str:
    """Strips preprocessor directives, C++ sections and export macros from the header."""
    text = re.sub(r"^#ifdef __cplusplus\n.*?^#endif\n", "", header, flags=re.M | re.S)
    text = re.sub(r"^#(?:.*\\\n)*.*\n", "", text, flags=re.M)
    return text.replace("GOSSIPOD_EXPORT", "")


def main() -> None:
    ffi = cffi.FFI()
    ffi.set_source("gossipod._declarations", None)
    ffi.cdef(declarations((HEADERS / "c.h").read_text(encoding="utf-8")))
    ffi.cdef(f"#define GOSSIPOD_VERSION {version()}")
    output = Path(sys.argv[1])
    output.unlink(missing_ok=True)  # cffi does not touch an unchanged file
    with contextlib.redirect_stdout(None):
        ffi.emit_python_code(str(output))


if __name__ == "__main__":
    main()
