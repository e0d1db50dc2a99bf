#!/usr/bin/env python3
"""cxx_abi.py FOLDER [COMMIT ...]: programs linked to a release with this soname still run.

Builds the shared library of this tree and of each such release in FOLDER, with one compiler, and
compares them with abidiff. A release is a commit that changed the version. Additions pass. Removed
or changed functions fail, and so do changes to a public type's layout, vtable or enumerators.
"""

import os
import re
import shutil
import subprocess
import sys
from collections import defaultdict
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
VERSION_HEADER = "include/gossipod/version.h"
SKIPPED = 77
ABIDIFF_ERROR = 1  # bits of the exit status
ABIDIFF_INCOMPATIBLE = 8


def run(*command, cwd=ROOT):
    done = subprocess.run(command, cwd=cwd, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        sys.exit(f"{command} failed:\n{done.stdout}{done.stderr}")
    return done.stdout


def abi_version(header):
    major, minor = re.findall(r"^#define GOSSIPOD_VERSION_M\w+ (\d+)$", header, re.M)
    return f"0.{minor}" if major == "0" else major


def releases(root):
    """The commits that set a version with the soname that the working tree has."""
    current = abi_version((root / VERSION_HEADER).read_text())
    commits = run("git", "log", "--format=%h", "-G^#define GOSSIPOD_VERSION_(MAJOR|MINOR|PATCH) ",
                  "--", VERSION_HEADER, cwd=root).split()
    return [commit for commit in commits
            if abi_version(run("git", "show", f"{commit}:{VERSION_HEADER}", cwd=root)) == current]


def build(folder, commit=None):
    """Builds in a fixed directory, so that the compiler cache can reuse unchanged objects."""
    source = folder / "source"
    shutil.rmtree(source, ignore_errors=True)
    source.mkdir(parents=True)
    parts = ("CMakeLists.txt", "cmake", "docs/Doxyfile.in", "include", "src")
    if commit:
        run("git", "archive", "--output", folder / "source.tar", commit, *parts)
    else:
        run("tar", "--create", "--file", folder / "source.tar", *parts)
    run("tar", "--extract", "--file", folder / "source.tar", cwd=source)
    run("cmake", "-B", "build", "-G", "Ninja", "-DCMAKE_BUILD_TYPE=Debug", "-DBUILD_SHARED_LIBS=ON",
        "-DGOSSIPOD_COMMAND=OFF", "-DGOSSIPOD_EXAMPLES=OFF", cwd=source)
    run("cmake", "--build", "build", "--target", "gossipod_library_shared", "--parallel",
        os.environ.get("JOBS", str(os.cpu_count())), cwd=source)
    return shutil.copy(source / "build" / "libgossipod.so", folder / f"{commit or 'current'}.so")


def is_false_positive(entry, public_headers):
    """Whether an entry of abidiff's report is of a kind that libabigail 2.2 gets wrong."""
    # It does not apply the suppression of private types to enumerations.
    if enum := re.match(r"'enum .* at ([^:]+):\d+:\d+' changed:\n", entry):
        return enum[1] not in public_headers
    # It confuses the instances of these containers. They are private unless a header uses them.
    for file, users in (("stl_deque", "deque|queue|stack"), ("unordered_map", r"unordered_\w*map")):
        if re.match(rf"'\w+ std::.* at {file}\.h:\d+:\d+' changed:\n", entry):
            return not any(re.search(f"std::({users})<", text) for text in public_headers.values())
    # It lists a union without any change. A real change to a member's type has its own entry.
    return bool(re.fullmatch(r"'union .*' changed:\n  type size hasn't changed\n"
                             r"  there are data member changes:\s*", entry))


def incompatibilities(old, new, include=ROOT / "include"):
    """abidiff's report, or nothing if `new` can replace `old`."""
    done = subprocess.run(
        ["abidiff", "--no-default-suppression", "--fail-no-debug-info", "--no-added-syms",
         "--leaf-changes-only", "--suppressions", HERE / "private.abignore", old, new],
        capture_output=True, text=True, check=False)
    # libabigail 2.2 sets this bit alone, without reporting a change, for a private class's vtable.
    if done.returncode in (0, ABIDIFF_INCOMPATIBLE):
        return ""
    # Every unindented line after the summary starts an entry.
    summary, _, changes = done.stdout.partition("\n\n")
    entries = re.split(r"^(?=\S)", changes, flags=re.M)[1:]
    public_headers = defaultdict(str)
    for header in include.rglob("*.h"):
        public_headers[header.name] += header.read_text()
    breaks = [entry for entry in entries if not is_false_positive(entry, public_headers)]
    if entries and not breaks and not done.returncode & ABIDIFF_ERROR:
        return ""
    return f"{summary}\n\n{''.join(breaks)}{done.stderr}abidiff: status {done.returncode}"


def main():
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    if not (ROOT / ".git").exists() or "true" in run("git", "rev-parse", "--is-shallow-repository"):
        print("skipped: the releases come from git, and this is not a full clone")
        return SKIPPED
    folder = Path(sys.argv[1]).resolve()
    commits = sys.argv[2:] or releases(ROOT)
    if not commits:
        print("The soname is new and not committed yet, so no release depends on it.")
        return 0
    current = build(folder)
    for commit in commits:
        if report := incompatibilities(build(folder, commit), current):
            print(f"{report}\nThis breaks programs linked to the release {commit}. Keep its ABI, "
                  "or raise the soname with tools/version.py --set; see docs/compatibility.md.")
            return 1
        print(f"compatible with {commit}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
