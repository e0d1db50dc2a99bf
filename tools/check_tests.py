#!/usr/bin/env python3
"""check_tests.py BUILD [CTEST]: finds tests that never run, and selections that match nothing.

It compares the source tree with the tests that CMake has registered in BUILD, which must have all
optional parts. tools/tidy.py finds the C++ sources and CMake folders that nothing builds.
"""

import ast
import fnmatch
import json
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import check_docs
import tidy

ROOT = Path(__file__).resolve().parent.parent
STAGES = "tools/test.sh"
SCRIPTS = ("Makefile", "tools/*.sh", "tests/**/*.sh")
TOOLS = (*SCRIPTS, "pyproject.toml", "tools/*.py", "tools/mutants/*.py")
PATH = re.compile(r"(?<![\w/.$-])(?:src|include|tests|tools|sim|bench|examples|cmake)/"
                  r"[a-z][\w/.-]*[\w/]")
# Files of test cases that are older than the naming convention.
OLD_NAMES = ("command_people", "command_trace", "disclosure", "faults", "matrix", "splits",
             "stories")


class Entry(NamedTuple):
    """A test as ctest sees it."""

    name: str
    folder: str  # relative to the build directory
    labels: list[str]
    command: list[str]


def registered(build: Path, ctest: str) -> list[Entry]:
    with tempfile.TemporaryDirectory() as scratch:  # leaves the logs of a running ctest alone
        Path(scratch, "CTestTestfile.cmake").write_text(f'subdirs("{build}")', "utf-8")
        listing = subprocess.check_output([ctest, "--test-dir", scratch, "--show-only=json-v1"])
    entries = []
    for test in json.loads(listing)["tests"]:
        values = {each["name"]: each["value"] for each in test["properties"]}
        folder = Path(values["WORKING_DIRECTORY"]).resolve().relative_to(build)
        entries.append(Entry(test["name"], str(folder), values.get("LABELS", []),
                             test.get("command", [])))
    return entries


def read(root: Path, *patterns: str) -> dict[str, str]:
    """Returns the matching files without their comment lines, by relative path."""
    return {str(path.relative_to(root)): re.sub(r"(?m)^ *#.*", "", path.read_text("utf-8"))
            for pattern in patterns for path in sorted(root.glob(pattern))}


def alternatives(script: str, option: str) -> list[str]:
    """Splits the expressions that follow a ctest option: '^(a|b)$' yields ^a$ and ^b$."""
    found = re.findall(rf"{option} '\^\(?([\w|]+)\)?(\$?)'", script)
    return [f"^{word}{end}" for words, end in found for word in words.split("|")]


def selections(root: Path, entries: list[Entry]) -> Iterator[str]:
    """Each entry belongs to a stage, and each label, name and filter in a script selects a test."""
    scripts = read(root, *SCRIPTS)
    staged = alternatives(scripts[STAGES], "-L")
    for entry in entries:
        for label in entry.labels or [""]:
            if f"^{label}$" not in staged:
                yield f"{entry.name}: no stage runs the label '{label}'"
    known = {"-L": {label for entry in entries for label in entry.labels},
             "-[RE]": {entry.name for entry in entries}}
    for name, script in scripts.items():
        for option, values in known.items():
            for pattern in alternatives(script, option):
                if not any(re.match(pattern, value) for value in values):
                    yield f"{name}: {pattern} selects no test"
        for patterns in re.findall(r'GTEST_FILTER="-?(.*?)"', script):
            cases = check_docs.tests_of(root)
            for pattern in patterns.split(":"):
                if not fnmatch.filter(cases, pattern):
                    yield f"{name}: {pattern} selects no test"


def paths(root: Path, entries: list[Entry]) -> Iterator[str]:
    """Each path in a tool is a test program, or is or begins the name of a file."""
    programs = {f"{entry.folder}/{entry.name}" for entry in entries}
    for name, text in read(root, *TOOLS).items():
        for path in sorted(set(PATH.findall(text)) - programs):
            if not any(root.glob(f"{path}*")):
                yield f"{name}: there is no {path}"


def include_rules(root: Path) -> Iterator[str]:
    """The headers that tools/tidy.py names exist."""
    allowed = [name for names in tidy.PUBLIC_ONLY.values() for name in names]
    for names, folders in ((tidy.PUBLIC_LAYER, ["include/gossipod"]),
                           (allowed, ["src", "sim", ""])):
        for name in names:
            if not any((root / folder / name).exists() for folder in folders):
                yield f"tools/tidy.py: there is no {name}"


def cases_in(module: ast.Module) -> dict[str, list[str]]:
    """Returns the test methods of each class, including those of its bases in the same file."""
    cases: dict[str, list[str]] = {}
    for node in (node for node in module.body if isinstance(node, ast.ClassDef)):
        cases[node.name] = [each.name for each in node.body if isinstance(each, ast.FunctionDef)
                            and each.name.startswith("test_")]
        for base in node.bases:
            cases[node.name] += cases.get(ast.unparse(base), [])
    return {name: methods for name, methods in cases.items() if methods}


def python_tests(root: Path, entries: list[Entry]) -> Iterator[str]:
    """Each test file follows the naming convention, and something runs each of its cases."""
    texts = read(root, "tests/**/*.py", "tools/**/*_test.py")
    modules = {name: ast.parse(text) for name, text in texts.items()}
    scripts = "".join(read(root, *SCRIPTS).values())
    for name, text in texts.items():
        path = Path(name)
        if path.stem.endswith("_test"):
            if (root / path.parent / "pytest.ini").exists():
                continue
        elif not re.search(r"(?m)^ *(async )?def test_", text):
            continue
        elif not path.stem.endswith("_cases") and path.stem not in OLD_NAMES:
            yield f"{name}: has test cases, so its name must end in _test.py or _cases.py"
        commands = [entry.command for entry in entries
                    if any(word.endswith(f"/{name}") for word in entry.command)
                    or entry.folder == str(path.parent) and path.stem in entry.command]
        if path.stem.endswith("_test") and not commands and name not in scripts:
            yield f"{name}: nothing runs it"
            continue
        cases = cases_in(modules[name])
        is_program = "unittest.main(" in text and (bool(commands) or name in scripts)
        if is_program or commands and path.stem.endswith("_cases"):
            missed = unselected(cases, commands, modules[name])
        else:  # a script lists the classes to run
            missed = sorted(cases.keys() - used_names(path, modules))
        yield from (f"{name}: nothing runs {case}" for case in missed)


def unselected(cases: dict[str, list[str]], commands: list[list[str]],
               module: ast.Module) -> list[str]:
    """Returns the cases that no command selects. A command that names none runs them all."""
    chosen = [{word for word in command if word.partition(".")[0] in cases} for command in commands]
    if not chosen or not all(chosen):
        return []
    bases = {ast.unparse(base) for node in module.body if isinstance(node, ast.ClassDef)
             for base in node.bases}
    run = bases.union(*chosen)
    return [f"{name}.{method}" for name, methods in cases.items() for method in methods
            if run.isdisjoint((name, f"{name}.{method}"))]


def used_names(path: Path, modules: dict[str, ast.Module]) -> set[str]:
    """Returns the names that a module and its importers use, other than to reach an attribute."""
    used = set()
    for name, module in modules.items():
        if Path(name).parent != path.parent:
            continue
        imports = [node for node in module.body if isinstance(node, ast.Import | ast.ImportFrom)
                   and path.stem in ast.unparse(node).split()]
        if imports and "unittest.main(" in ast.unparse(module):  # which runs imported classes
            used |= {alias.name for node in imports for alias in node.names}
        elif imports or name == str(path):
            nodes = list(ast.walk(module))
            owners = {node.value for node in nodes if isinstance(node, ast.Attribute)}
            used |= {node.id if isinstance(node, ast.Name) else node.attr for node in nodes
                     if isinstance(node, ast.Name | ast.Attribute) and node not in owners}
    return used


def check(root: Path, entries: list[Entry]) -> list[str]:
    return [*selections(root, entries), *paths(root, entries), *python_tests(root, entries)]


def main() -> int:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    build, ctest, *_ = *sys.argv[1:], "ctest"
    findings = [*check(ROOT, registered(Path(build).resolve(), ctest)), *include_rules(ROOT)]
    for finding in findings:
        print(finding)
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
