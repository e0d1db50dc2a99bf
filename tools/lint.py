#!/usr/bin/env python3
"""lint.py [--list]: lints the files added since the baseline commit: clang-tidy for C++, ruff for
Python, mypy for Python other than tests, and tsc for JSDoc types. --list prints these files.

A file is new if git finds no predecessor for it in RELEASE. Renamed files and files merged from
older ones are not new, nor are those in tools/moved_code.txt. clang-tidy is slow, so it checks
files in groups, and repeats a check that passed only when its files, their project headers or
.clang-tidy change. All output goes to build/lint.
"""

import argparse
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import venv
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

RELEASE = "660ec10"  # the linters' baseline; it never moves, not even with a new release
MOVED = "tools/moved_code.txt"
C = ("--", "-x", "c", "-std=c23", "-Iinclude")  # flags for a header that C code includes too
CXX20 = ("include/", "examples/")  # users may compile these with -std=c++20
# clang-tidy runs once for each of these trees (the first match counts), and once per other folder.
JOINED = ("src/app/", "src/", "sim/", "tests/unit/")
ENTRY_POINT = re.compile(r"\bint (main|LLVMFuzzerTestOneInput)\(")
MARKER = re.compile(r'#line 1 "(.+)"')  # starts each part of a joined file
ROOT = Path(__file__).resolve().parent.parent


class SetupError(Exception):
    """A prerequisite is missing. The message names it and the remedy."""


# --- Which files ---------------------------------------------------------------------------------


def git(root: Path, *words: str) -> subprocess.CompletedProcess[str]:
    try:
        return subprocess.run(["git", *words], cwd=root, capture_output=True, text=True,
                              check=False)
    except FileNotFoundError as error:
        raise SetupError("git is not installed; see tools/deps.sh") from error


def new_files(root: Path, release: str = RELEASE) -> list[str]:
    inside = git(root, "rev-parse", "--git-dir")
    if inside.returncode != 0:
        raise SetupError("git is needed to find the new files, so this must run in a clone: "
                         f"{inside.stderr.strip()}")
    if git(root, "cat-file", "-e", f"{release}^{{commit}}").returncode != 0:
        raise SetupError(f"this clone lacks the baseline commit {release}; run "
                         "git fetch --unshallow")
    # -l0: no limit on the number of files in rename detection.
    found = git(root, "diff", "-M40%", "-l0", "--diff-filter=A", "--name-only", "-z", release)
    if found.returncode != 0:
        raise SetupError(f"git diff failed: {found.stderr.strip()}")
    added = [name for name in found.stdout.split("\0") if name]
    moved = moved_code(root, release, added)
    return [name for name in added if name not in moved]


def moved_code(root: Path, release: str, added: list[str]) -> set[str]:
    """Returns the new files in MOVED, after checking each line."""
    tracked = set(git(root, "ls-files").stdout.splitlines())
    old = tracked.difference(added).union(
        git(root, "ls-tree", "-r", "--name-only", release).stdout.splitlines())
    moved = set()
    for number, line in enumerate((root / MOVED).read_text("utf-8").splitlines(), 1):
        match line.partition("#")[0].split():
            case []:
                pass
            case [new, source] if new in tracked and source in old:
                moved.add(new)
            case _:
                raise SetupError(f"{MOVED}:{number}: expected a tracked file, then a file that "
                                 f"predates {release}")
    return moved


def is_test(name: str) -> bool:
    return name.startswith("tests/") or "/tests/" in name


# --- C++ -----------------------------------------------------------------------------------------


def includes(root: Path, name: str) -> list[str]:
    """Returns a file's includes, as written."""
    text = (root / name).read_text(encoding="utf-8")
    return re.findall(r'^\s*#\s*include\s*[<"]([^>"]+)[>"]', text, re.M)


def with_headers(root: Path, name: str, headers: Iterable[str]) -> list[str]:
    """Returns the file and the project headers that it includes transitively; may overestimate."""
    known = list(headers)
    reached, todo = {name}, [name]
    while todo:
        for wanted in includes(root, todo.pop()):
            more = {each for each in known if each.endswith("/" + wanted)} - reached
            reached |= more
            todo += more
    return sorted(reached)


def included(root: Path, names: list[str]) -> set[str]:
    """Returns the headers in `names` that are checked through a source in `names`."""
    found = set()
    for source in (name for name in names if name.endswith(".cc")):
        for wanted in includes(root, source):
            same = [each for each in names if f"/{each}".endswith(f"/{wanted}")]
            if len(same) == 1:
                found.add(same[0])
    return found


def group_of(name: str) -> str:
    """Sources with the same result use similar headers, and compile as one translation unit."""
    return next((folder for folder in JOINED if name.startswith(folder)), os.path.dirname(name))


def join(root: Path, group: list[str], output: Path) -> None:
    """Writes the group's sources, followed by includes of its headers, as one file. A unity
    build cannot replace this, because some of clang-tidy's checks see only the main file."""
    lines = []
    for name in (name for name in group if name.endswith(".cc")):
        source = root / name
        lines.append(f'#line 1 "{name}"')
        for line in source.read_text("utf-8").split("\n"):
            local = re.match(r'#include "(.+?)"', line)
            if local and (source.parent / local[1]).is_file():  # folders may share header names
                line = f'#include "{source.parent / local[1]}"'
            elif line == "namespace {":  # and files may share local names
                own = f"namespace in_{source.stem}"
                line = f"{own} {{}} using {own}; {own} {{"
            lines.append(line)
    for header in (name for name in group if name.endswith(".h")):
        lines += [f'#line 1 "{header}"', f'#include "{root / header}"']
    output.write_text("\n".join(lines) + "\n", "utf-8")


def join_groups(root: Path, names: list[str], headers: set[str], folder: Path) -> list[list[str]]:
    """Groups the sources in `names`, and `headers`, for one clang-tidy run per group, because most
    of its time goes to system headers. Writes each group's file and compile command to `folder`."""
    commands = json.loads((folder.parent / "tree" / "compile_commands.json").read_text("utf-8"))
    groups: dict[str, list[str]] = {}
    options: dict[str, list[str]] = {}
    # Duplicate includes are detected only when a source is checked separately.
    twice = {name for name in names if repeats(includes(root, name))}
    todo = {name for name in names if twice.isdisjoint(with_headers(root, name, twice))
            and not ENTRY_POINT.search((root / name).read_text(encoding="utf-8"))}
    for entry in commands:
        name = os.path.relpath(entry["file"], root)
        if name in todo:  # skip its entries for other targets
            todo.remove(name)
            groups.setdefault(group_of(name), []).append(name)
            how = re.sub(r" -o \S+ -c \S+$", "", entry["command"])
            options.setdefault(group_of(name), []).extend(re.split(r" (?=-)", how))
    for header in sorted(headers & todo):
        groups.get(group_of(header), []).append(header)
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    largest_first = sorted((key for key in groups if len(groups[key]) > 1),
                           key=lambda key: -len(groups[key]))
    written = []
    for number, key in enumerate(largest_first):
        output = folder / f"{number}.cc"
        join(root, groups[key], output)
        how = " ".join(dict.fromkeys(options[key]))
        written.append({"directory": str(folder), "file": str(output),
                        "command": f"{how} -Wno-shadow -c {output}"})
    (folder / "compile_commands.json").write_text(json.dumps(written), "utf-8")
    return [groups[key] for key in largest_first]


def suspects(root: Path, group: list[str], file: Path, report: str) -> list[str]:
    """Returns the files with findings in the report on a joined file. Returns the whole group if
    the report may be incomplete, because the file did not compile or clang-tidy crashed."""
    places = re.findall(r"^(.+?):(\d+):\d+: error: ", report, re.M)
    if not places or "[clang-diagnostic-error]" in report:
        return group
    lines = file.read_text("utf-8").split("\n")
    found = set()
    for path, number in places:
        if Path(path) == file:
            markers = filter(None, map(MARKER.fullmatch, reversed(lines[:int(number)])))
            found.add(next(markers)[1])
        else:
            found.add(os.path.relpath(root / path, root))
    return sorted(found)


def repeats(words: list[str]) -> bool:
    return len(set(words)) < len(words)


def clang_tidy(root: Path, names: list[str]) -> bool:
    if not names:
        return True
    tool = shutil.which("clang-tidy-22")
    if tool is None:
        raise SetupError("clang-tidy-22 is not installed; see tools/deps.sh")
    folder = root / "build" / "lint"
    # A separate build tree, because clang-tidy cannot read GCC's precompiled headers.
    made = subprocess.run(
        ["cmake", "--preset", "clang", "-B", str(folder / "tree"), "-DGOSSIPOD_QUICK_BUILD=OFF",
         "-DGOSSIPOD_FUZZ=ON"],
        cwd=root, capture_output=True, text=True, check=False)
    if made.returncode != 0:
        raise SetupError(f"configuring failed:\n{made.stdout}{made.stderr}")
    version = subprocess.run([tool, "--version"], capture_output=True, text=True, check=True).stdout
    rules = version + (root / ".clang-tidy").read_text(encoding="utf-8")
    # Unlike the compiler, clang-tidy reads no configuration file that names GCC's library.
    libgcc = subprocess.run(["g++", "-print-libgcc-file-name"], capture_output=True, text=True,
                            check=True).stdout
    library = f"--extra-arg=--gcc-install-dir={os.path.dirname(libgcc)}"
    huge_pages = os.environ | {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1"}  # a tenth faster
    headers = git(root, "ls-files", "*.h").stdout.splitlines()
    passed = folder / "passed"
    passed.mkdir(exist_ok=True)

    for_c = {name for name in names
             if "__cplusplus" in (root / name).read_text(encoding="utf-8")}
    cxx_headers = {name for name in names if name.endswith(".h")} - for_c
    with_sources = included(root, names) - for_c
    ours = "--header-filter=/(" + "|".join(map(re.escape, sorted(cxx_headers))) + ")$"

    def findings(group: list[str], file: str, *how: str) -> str:
        state = hashlib.sha256(rules.encode())
        for each in sorted({each for name in group for each in with_headers(root, name, headers)}):
            state.update(f"\n{each}\n".encode() + (root / each).read_bytes())
        stamp = passed / state.hexdigest()
        if stamp.exists():
            return ""
        done = subprocess.run([tool, "--quiet", file, library, *how], cwd=root, env=huge_pages,
                              capture_output=True, text=True, check=False)
        if done.returncode == 0:
            stamp.touch()
            return ""
        return done.stdout or done.stderr or f"{file}: clang-tidy exited with {done.returncode}\n"

    def alone(name: str) -> bool:
        how: tuple[str, ...] = C if name in for_c else (ours, "-p", str(folder / "tree"))
        if name.startswith(CXX20) and name not in for_c:
            how += ("--extra-arg=-std=c++20",)
        report = findings([name], name, *how)
        print(report, end="", flush=True)
        return not report

    def together(number: int, group: list[str]) -> bool:
        file = folder / "joined" / f"{number}.cc"
        report = findings(group, str(file), ours, "-p", str(file.parent),
                          "--checks=-readability-duplicate-include")
        if not report:
            return True
        again = suspects(root, group, file, report)
        # Findings in headers have their real location, and may depend on the including source.
        if again != group and any(name.endswith(".h") for name in again):
            print(report, end="", flush=True)
            return False
        print(f"lint: checking {len(again)} of the files in {os.path.relpath(file, root)} "
              f"separately, because of {report.splitlines()[0]}", flush=True)
        good = [alone(name) for name in again]  # reports each finding with its location
        return all(good)

    groups = join_groups(root, names, cxx_headers - with_sources, folder / "joined")
    rest = set(names) - with_sources - {name for group in groups for name in group}
    with ThreadPoolExecutor(int(os.environ.get("JOBS") or os.cpu_count() or 1)) as pool:
        results = [*pool.map(together, range(len(groups)), groups), *pool.map(alone, sorted(rest))]
    return all(results)


# --- Python --------------------------------------------------------------------------------------


def environment(root: Path) -> Path:
    """Installs ruff and mypy from tools/requirements.txt and returns their directory."""
    wanted = root / "tools" / "requirements.txt"
    folder = root / "build" / "lint" / "venv"
    installed = folder / "requirements.txt"
    if not installed.is_file() or installed.read_bytes() != wanted.read_bytes():
        try:
            venv.create(folder, clear=True, with_pip=True)
        except subprocess.CalledProcessError as error:
            raise SetupError("cannot create a Python venv; see tools/deps.sh") from error
        done = subprocess.run([folder / "bin" / "pip", "install", "--quiet", "-r", wanted],
                              capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise SetupError(f"{done.stderr}ruff and mypy come from PyPI, and pip could not "
                             "install them; check the network, or set PIP_INDEX_URL to a mirror")
        shutil.copyfile(wanted, installed)
    return folder / "bin"


def ruff(root: Path, names: list[str]) -> bool:
    if not names:
        return True
    return subprocess.run([environment(root) / "ruff", "check", "--quiet", "--cache-dir",
                           "build/lint/ruff", *names], cwd=root, check=False).returncode == 0


def mypy(root: Path, names: list[str]) -> bool:
    good = True
    # Conan replaces a recipe's attributes at load time, which types cannot express.
    names = [name for name in names if os.path.basename(name) != "conanfile.py"]
    for folder in sorted({os.path.dirname(name) for name in names}):  # scripts may share a name
        files = [name for name in names if os.path.dirname(name) == folder]
        # Older modules, which these may import, have no types.
        done = subprocess.run([environment(root) / "mypy", "--strict", "--allow-untyped-calls",
                               "--follow-imports=silent", "--no-error-summary", "--cache-dir",
                               "build/lint/mypy", *files], cwd=root, check=False)
        good = good and done.returncode == 0
    return good


# --- JavaScript ----------------------------------------------------------------------------------


def tsc(root: Path, names: list[str]) -> bool:
    if not names:
        return True
    tool = shutil.which("tsc")
    if tool is None:
        raise SetupError("tsc is not installed; see tools/deps.sh")
    return subprocess.run([tool, "--allowJs", "--checkJs", "--strict", "--noEmit",
                           "--noUnusedLocals", "--skipLibCheck", "--target", "es2022", *names],
                          cwd=root, check=False).returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0] if __doc__ else None)
    parser.add_argument("--list", action="store_true", help="only list the new files")
    only_list = parser.parse_args().list
    try:
        names = new_files(ROOT)
        code = [name for name in names if name.endswith((".h", ".cc"))]
        scripts = [name for name in names if name.endswith(".py")]
        modules = [name for name in names if name.endswith(".js")]
        if only_list:
            print("\n".join(code + scripts + modules))
            return 0
        results = [ruff(ROOT, scripts), mypy(ROOT, [each for each in scripts if not is_test(each)]),
                   tsc(ROOT, modules), clang_tidy(ROOT, code)]
    except SetupError as error:
        print(f"lint: {error}", file=sys.stderr)
        return 1
    if all(results):
        print(f"lint: {len(code)} C++, {len(scripts)} Python and {len(modules)} JavaScript files "
              "are new, and fine")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
