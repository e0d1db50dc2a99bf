#!/usr/bin/env python3
"""Benchmarks gossipod against memberlist, Serf, ZeroMQ and chitchat, and prints Markdown tables.

Progress goes to stderr. docs/performance.md describes the measurements.
"""

import argparse
import json
import re
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True

from compare import about, document, jobs, micro, record, rows, slower, summary, table  # noqa: E402
from compare.figures import Results  # noqa: E402
from compare.load import Load  # noqa: E402
from compare.programs import Programs, names_of  # noqa: E402
from compare.runner import Runner, say  # noqa: E402

ROOT = Path(__file__).resolve().parent.parent
PLOT = [sys.executable, "-B", str(ROOT / "bench" / "plot.py")]


def options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default=ROOT / "build" / "bench",
                        help="the build folder (default: build/bench)")
    parser.add_argument("--filter", default="", metavar="REGEX",
                        help="measure only the jobs of the rows whose key or title matches")
    parser.add_argument("--section", choices=rows.SECTIONS,
                        help="measure only this section; --write then keeps the rest of the page")
    parser.add_argument("--runs", type=int, help="the most runs per job")
    parser.add_argument("--quick", action="store_true",
                        help="smoke test: run each job once, with small clusters")
    parser.add_argument("--list", action="store_true",
                        help="print the jobs, their commands and their duration")
    parser.add_argument("--micro", action="store_true", help="run the microbenchmarks instead")
    parser.add_argument("--json", type=Path, metavar="FILE", help="save the results of every run")
    parser.add_argument("--resume", action="store_true",
                        help="continue the interrupted run in the file of --json")
    parser.add_argument("--write", type=Path, metavar="PAGE",
                        help="write the Markdown page, and its plots to plots/ next to it")
    parser.add_argument("--readme", type=Path, metavar="FILE",
                        help="with --write: copy the page's first table into this README")
    parser.add_argument("--from-json", type=Path, metavar="FILE",
                        help="measure nothing; write the page from the results that --json saved")
    args = parser.parse_args()
    try:
        args.pattern = re.compile(args.filter)
    except re.error as error:
        parser.error(f"--filter: {error}")
    if args.runs is not None and args.runs < 1:
        parser.error("--runs must be at least 1")
    if args.section and (args.filter or args.readme):
        parser.error("--section cannot be combined with --filter or --readme")
    if args.section and args.write and not args.write.is_file():
        parser.error("with --section, the page of --write must exist")
    if args.resume and not args.json:
        parser.error("--resume requires --json")
    if args.readme and not args.write:
        parser.error("--readme requires --write")
    if args.from_json and (args.json or not args.write):
        parser.error("--from-json requires --write, and cannot be combined with --json")
    if args.write and (args.quick or args.filter or args.runs):
        parser.error("--write requires one complete run: it cannot be combined with --quick, "
                     "--filter or --runs")
    return args


def read(path: Path) -> record.Record:
    try:
        return record.read(path)
    except ValueError as error:
        sys.exit(f"cannot use {path}: {error}")


def plot(*words: str, data: str = "") -> None:
    if subprocess.run([*PLOT, *words], input=data, text=True, check=False).returncode != 0:
        sys.exit("bench/plot.py failed")


def write_page(run: record.Record, path: Path, readme: Path | None) -> None:
    try:
        record.check_complete(run)
        texts = {path: document.page(run)}
        if readme:
            texts[readme] = document.readme(readme.read_text(encoding="utf-8"), texts[path])
    except (OSError, ValueError) as error:
        sys.exit(f"cannot write {path} from this run: {error}")
    plot("-", "--folder", str(path.parent / "plots"),
         data=json.dumps(summary.plot_data(run["results"])))
    for file, text in texts.items():
        file.write_text(text, encoding="utf-8")


def write_section(run: record.Record, path: Path, heading: str) -> None:
    try:
        record.check_complete(run, rows.section(heading)[0])
        path.write_text(document.with_section(path.read_text(encoding="utf-8"), heading, run),
                        encoding="utf-8")
    except (OSError, ValueError) as error:
        sys.exit(f"cannot write {path} from this run: {error}")


def write(run: record.Record, args: argparse.Namespace) -> None:
    if args.section:
        write_section(run, args.write, args.section)
    else:
        write_page(run, args.write, args.readme)


def list_jobs(wanted: list[jobs.Job]) -> None:
    for job in wanted:
        print(f"{job.key}: {job.runs} × {job.seconds} s")
        for command in job.commands.values():
            print(f"    {command}")
    print(f"about {jobs.minutes(wanted):.0f} minutes on 2 cores")


def measure(args: argparse.Namespace, wanted: list[jobs.Job]) -> record.Record:
    programs = Programs(args.build)
    if not programs.paths["measure"].exists():
        sys.exit(f"{args.build} does not contain the benchmarks; run tools/build.sh bench")
    programs.prepare(names_of(wanted))
    for name, reason in programs.missing.items():
        say(f"{name} is not measured: {reason}")
    facts = about.about(args.build) | programs.versions
    results: Results = {}
    interrupted = read(args.json) if args.resume else {}
    if interrupted:
        try:
            results = record.resumable(interrupted, facts, args.quick)
        except ValueError as error:
            sys.exit(f"cannot resume {args.json}: {error}")
    machine = Load()
    if machine.warning():
        say(machine.warning())

    def save() -> record.Record:
        earlier = f"{interrupted['about']['load']}. Resumed: " if interrupted else ""
        run = record.create({**facts, "load": earlier + machine.text()},
                            interrupted.get("warning") or machine.warning(), results, args.quick)
        if args.json:
            record.write(run, args.json)
        return run

    runner = Runner(programs, args.quick)
    for number, job in enumerate(wanted):
        left = jobs.minutes(wanted[number:])
        say(job.key if args.quick or args.runs else f"{job.key} (about {left:.0f} minutes left)")
        runs = 1 if args.quick else min(job.runs, args.runs or job.runs)
        runner.measure(job, runs, results.setdefault(job.key, {}),
                       retry=job.key in rows.HEADLINE_JOBS and runs == job.runs, after_run=save)
    return save()


def report(run: record.Record, tables: list[rows.Table]) -> None:
    parts = ["\n".join(f"* {key}: {value}" for key, value in run["about"].items()),
             *(table.render(each, run["results"]) for each in tables),
             slower.render(tables, run["results"]), run["warning"]]
    print("\n\n".join(filter(None, parts)), flush=True)


def main() -> None:
    args = options()
    wanted, tables = rows.section(args.section) if args.section else rows.chosen(args.pattern)
    if args.micro:
        print("\n".join(micro.lines(args.build / "bench" / "bin", args.filter, say)[0]))
    elif not wanted:
        sys.exit(f"no row matches {args.filter}; --list shows the jobs")
    elif args.list:
        list_jobs(wanted)
    elif args.from_json:
        write(read(args.from_json), args)
    else:
        if args.write and not args.section:
            plot()  # install matplotlib first, so that a failure does not come after the run
        run = measure(args, wanted)
        report(run, tables)
        if args.write:
            write(run, args)


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit("interrupted; --resume continues from the results that --json saved")
