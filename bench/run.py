#!/usr/bin/env python3
"""Benchmarks gossipod against Go memberlist, then runs the microbenchmarks.

Prints the results with the machine and the versions that produced them. Progress goes to stderr.
bench/README.md defines each row.
"""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True

# Only now, for not a byte of them is to lie beside the sources.
from compare import about, baseline, load, micro, record, rows, runner, summary, table  # noqa: E402
from compare.jobs import BASELINE  # noqa: E402

ROOT = Path(__file__).resolve().parent.parent
GO_NEEDED = (1, 25)
# What would tune theirs, which is measured as it is by default.
GO_KNOBS = ("GOGC", "GOMEMLIMIT", "GOMAXPROCS", "GODEBUG")
PLOT = [sys.executable, "-B", str(ROOT / "bench" / "plot.py")]


def build_theirs(folder):
    """Builds bench/peer; why it cannot be had, or ""."""
    version = re.search(r"go(\d+)\.(\d+)", about.first_line("go", "env", "GOVERSION"))
    if not version or tuple(map(int, version.groups())) < GO_NEEDED:
        return f"needs Go {GO_NEEDED[0]}.{GO_NEEDED[1]}"
    environment = {**os.environ, "GOTOOLCHAIN": "local", "GOFLAGS": "-buildvcs=false"}
    done = subprocess.run(["go", "build", "-o", str(folder / "measure_memberlist"), "."],
                          cwd=ROOT / "bench" / "peer", env=environment, capture_output=True,
                          text=True, check=False)
    if done.returncode == 0:
        return ""
    runner.say(done.stderr)
    return "build failed"


def build_baseline(build):
    """Returns why there is no baseline, or ""."""
    runner.say(f"building {BASELINE}")
    try:
        return baseline.build(build)
    except subprocess.CalledProcessError as error:
        sys.exit(f"{error.stdout}{error.stderr}building {BASELINE} failed")


def options():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n")[0])
    parser.add_argument("--build", type=Path, default=ROOT / "build" / "bench",
                        help="the build folder (default: build/bench)")
    parser.add_argument("--filter", default="", metavar="REGEX",
                        help="measure only the rows and microbenchmarks that match")
    parser.add_argument("--runs", type=int, default=record.RUNS_MIN,
                        help="the most runs per job (default: %(default)s)")
    parser.add_argument("--quick", action="store_true",
                        help="smoke test: run each job once, with small clusters")
    parser.add_argument("--no-parts", action="store_true", help="skip the microbenchmarks")
    parser.add_argument("--json", type=Path, metavar="FILE", help="save the results of every run")
    parser.add_argument("--resume", action="store_true",
                        help="continue the interrupted run in the file of --json")
    parser.add_argument("--write", type=Path, metavar="PAGE",
                        help="write the Markdown page, and its plots to plots/ next to it")
    parser.add_argument("--from-json", type=Path, metavar="FILE",
                        help="measure nothing; write the page from the results that --json saved")
    parser.add_argument("--only", metavar="JOBS", help="measure only these jobs, such as "
                        "view,keyed, and take the other results from --earlier")
    parser.add_argument("--earlier", type=Path, metavar="FILE",
                        help="results that --json saved on this machine")
    args = parser.parse_args()
    if bool(args.only) != bool(args.earlier):
        parser.error("--only and --earlier must be used together")
    if args.resume and (args.only or not args.json):
        parser.error("--resume requires --json, and cannot be combined with --only")
    if args.from_json and (args.json or not args.write):
        parser.error("--from-json requires --write, and cannot be combined with --json")
    if args.write and (args.quick or args.filter or args.only or args.runs < record.RUNS_MIN):
        parser.error("--write requires one complete run: it cannot be combined with --quick, "
                     f"--filter, --only or fewer than {record.RUNS_MIN} --runs")
    return args


def read(path):
    try:
        return record.read(path)
    except ValueError as error:
        sys.exit(f"cannot use {path}: {error}")


def plot(*words, data=""):
    if subprocess.run([*PLOT, *words], input=data, text=True, check=False).returncode != 0:
        sys.exit("bench/plot.py failed")


def write_page(run, path):
    try:
        record.check_complete(run)
    except ValueError as error:
        sys.exit(f"cannot write {path} from this run: {error}")
    jobs, sections = rows.chosen(re.compile(""))
    results = run["results"]
    remarks = (ROOT / "bench" / "remarks.md").read_text(encoding="utf-8")
    page = table.page(run["about"], run["runs"], sections, results, remarks, jobs, run["warning"],
                      summary.markdown(results))
    plot("-", "--folder", str(path.parent / "plots"), data=json.dumps(summary.plot_data(results)))
    path.write_text(page, encoding="utf-8")


def measure(args):
    """Measures, prints the results, and returns their record."""
    folder = args.build.resolve() / "bench" / "bin"  # go build runs in another folder
    if not (folder / "measure").exists():
        sys.exit(f"{folder} does not contain the benchmarks; run make bench")
    for knob in GO_KNOBS:
        os.environ.pop(knob, None)
    absent = build_theirs(folder)
    facts = about.about(args.build, folder / "measure_memberlist")
    wanted, sections = rows.chosen(re.compile(args.filter))
    compared = any(BASELINE in job.columns for job in wanted)
    no_baseline = build_baseline(args.build.resolve()) if compared else ""
    runs = 1 if args.quick else args.runs
    machine = load.Load()
    if machine.warning():
        runner.say(machine.warning())

    earlier = read(args.earlier) if args.earlier else {}
    if earlier and earlier["about"]["machine"] != facts["machine"]:
        sys.exit(f"{args.earlier} was measured on another machine")
    results = dict(earlier.get("results", {}))
    if earlier:
        wanted = [job for job in wanted if job.key in args.only.split(",")]
    reused = sorted(results.keys() - {job.key for job in wanted})
    interrupted = read(args.json) if args.resume else {}
    if interrupted:
        try:
            results = record.resumable(interrupted, facts, runs, args.quick)
        except ValueError as error:
            sys.exit(f"cannot resume {args.json}: {error}")
        wanted = [job for job in wanted if job.key not in results]

    def save(parts):
        facts["load"] = machine.text()
        if interrupted:
            facts["load"] = (f"{interrupted['about']['load']}. The run was interrupted and "
                             f"resumed: {facts['load']}")
        run = record.create(facts, interrupted.get("warning") or machine.warning(), results,
                            runs=runs, quick=args.quick, reused=reused, parts=parts)
        if args.json:
            record.write(run, args.json)
        return run

    run = save(earlier.get("parts"))
    with tempfile.TemporaryDirectory() as scratch:
        runs_them = runner.Runner(folder, scratch, runs, args.quick, absent,
                                  baseline.programs(args.build.resolve()), no_baseline)
        runs_them.prepare()
        for job in wanted:
            runner.say(f"measuring {job.key}: {job.words}")
            results[job.key] = runs_them.measure(job)
            run = save(earlier.get("parts"))

    for key, value in facts.items():
        print(f"{key + ':':<12}{value}")
    if reused:
        print(f"{'reused:':<12}{', '.join(reused)}, from {args.earlier}")
    print(f"{'figures:':<12}median of {runs} (minimum .. maximum); a ratio above 1 favors gossipod")
    if sections:
        print("\n".join(table.as_text(sections, results)))
        print("\n" + "\n".join(table.notes(results)), flush=True)
    if not args.quick and not args.no_parts:
        lines, parts = micro.lines(folder, args.filter, runner.say)
        print("\n" + "\n".join(lines))
        run = save(parts)
    print(run["warning"])
    return run


def main():
    args = options()
    if args.write and not args.from_json:
        plot()  # install matplotlib first, so that a failure does not come after the run
    run = read(args.from_json) if args.from_json else measure(args)
    if args.write:
        write_page(run, args.write)


if __name__ == "__main__":
    main()
