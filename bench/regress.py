#!/usr/bin/env python3
"""Compares the performance of two commits, and exits with 1 if the second is worse.

Builds both libraries with the working tree's benchmarks, runs them alternately, and prints the
ratio of each pair of runs as a median with its range. Progress goes to stderr.
"""

import argparse
import re
import shutil
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True

from compare import regression, rows, table  # noqa: E402
from compare.figures import Results  # noqa: E402
from compare.jobs import BACKENDS, OURS, Job, base_column  # noqa: E402
from compare.load import Load  # noqa: E402
from compare.programs import TARGETS, Programs, build, names_in  # noqa: E402
from compare.runner import Runner, say  # noqa: E402

ROOT = Path(__file__).resolve().parent.parent
DEFAULT_FILTER = "^(fanout_[19]_100|lossy|cluster_137|pings)/"


def resolve(revision: str) -> str:
    done = subprocess.run(["git", "rev-parse", "--verify", "--quiet", f"{revision}^{{commit}}"],
                          cwd=ROOT, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        sys.exit(f"{revision} is not a commit")
    return done.stdout.strip()[:12]


def check_out(commit: str) -> Path:
    """Returns the commit's source tree, with the working tree's benchmarks in place of its own."""
    source = ROOT / "build" / "regress" / commit
    if not source.exists():
        partial = source.with_suffix(".partial")
        shutil.rmtree(partial, ignore_errors=True)
        partial.mkdir(parents=True)
        archive = subprocess.check_output(["git", "archive", commit], cwd=ROOT)
        subprocess.run(["tar", "-x"], input=archive, cwd=partial, check=True)
        partial.rename(source)
    lists = source / "CMakeLists.txt"
    text = lists.read_text(encoding="utf-8")
    for part in ("bench/ours", "bench/fanout"):
        shutil.rmtree(source / part, ignore_errors=True)
        shutil.copytree(ROOT / part, source / part)  # keeps the times, so builds are incremental
        if f"add_subdirectory({part})" not in text:
            text += f"add_subdirectory({part})\n"
            lists.write_text(text, encoding="utf-8")
    return source


def prepare(commit: str, names: set[str]) -> Programs:
    say(f"building {commit}")
    source = check_out(commit)
    programs = Programs(source / "build" / "bench", source)
    for name in sorted(names & TARGETS.keys()):
        if reason := build(source / "tools" / "build.sh", "bench", TARGETS[name]):
            programs.missing[name] = reason
    programs.prepare(names - programs.missing.keys())
    return programs


def columns_of(job: Job, tables: list[rows.Table], backend: str | None) -> list[str]:
    """gossipod's columns that the chosen rows show."""
    shown = {key for each in tables for row in each.rows if row.job == job.key
             for column, key in row.sources().items() if column in OURS}
    skipped = [other for other in BACKENDS if backend not in (None, other)]
    return [key for key in job.commands if key in shown and base_column(key) not in skipped]


def options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", help="a commit")
    parser.add_argument("new", nargs="?", default="HEAD", help="a commit (default: HEAD)")
    parser.add_argument("--filter", default=DEFAULT_FILTER, metavar="REGEX",
                        help="the rows to compare, by key or title (default: %(default)s)")
    parser.add_argument("--runs", type=int, default=5, help="pairs of runs (default: %(default)s)")
    parser.add_argument("--backend", choices=BACKENDS, help="default: both")
    parser.add_argument("--tolerance", type=float, default=10, metavar="PERCENT",
                        help="smaller changes are ignored (default: %(default)s)")
    parser.add_argument("--quick", action="store_true", help="smoke test with small clusters")
    args = parser.parse_args()
    try:
        args.pattern = re.compile(args.filter)
    except re.error as error:
        parser.error(f"--filter: {error}")
    if args.runs < 1 or args.tolerance < 0:
        parser.error("--runs must be at least 1, and --tolerance at least 0")
    return args


def main() -> int:
    args = options()
    commits = resolve(args.old), resolve(args.new)
    wanted, tables = rows.chosen(args.pattern)
    work = [(job, key) for job in wanted for key in columns_of(job, tables, args.backend)]
    if not work:
        sys.exit(f"no row matches {args.filter}; bench/run.py --list shows the jobs")
    names = {name for job, key in work for name in names_in(job.commands[key])}
    runners = [Runner(prepare(commit, names), args.quick) for commit in commits]
    results: list[Results] = [{}, {}]
    machine = Load()
    for job, key in work:
        for turn in range(args.runs):
            for side in (1, 0) if turn % 2 else (0, 1):  # neither commit always runs first
                result = runners[side].logged(job, key)
                results[side].setdefault(job.key, {}).setdefault(key, []).append(result)
    changes = list(regression.changes(tables, results[0], results[1], args.tolerance / 100))
    print(table.markdown(["", *commits, "New ÷ old", "Verdict"],
                         [[title, *change.cells, change.verdict] for title, change in changes]))
    print(f"\nload: {machine.text()}\n{machine.warning()}".rstrip())
    missing = any(runner.programs.missing for runner in runners)
    return int(missing or any(change.verdict == regression.WORSE for _, change in changes))


if __name__ == "__main__":
    sys.exit(main())
