#!/usr/bin/env python3
"""Measures replicated state in gossipod and in the chitchat crate, and prints Markdown tables.

Builds both programs first. Measuring takes about seven minutes on loopback and needs an otherwise
idle machine. Exits with 1 if a run of gossipod fails or, except with --quick, misses a target.
"""

import argparse
import json
import os
import re
import subprocess
import sys
import time
import tomllib
from dataclasses import dataclass, replace
from pathlib import Path

import state_table
from compare import about
from compare.load import Load
from compare.runner import parsed, say
from state_table import CHITCHAT, OURS, STATE_OFF, Figures, Record, Scenario

ROOT = Path(__file__).resolve().parent.parent
BUILD = ROOT / "build" / "bench"
MANIFEST = ROOT / "bench" / "chitchat" / "Cargo.toml"
MEASURE = BUILD / "bench" / "bin" / "measure"
MEASURE_CHITCHAT = BUILD / "chitchat" / "release" / "measure_chitchat"


@dataclass(frozen=True)
class Plan:
    nodes: int
    keys: int
    targets: bool = True  # whether they apply
    joins: int = 3
    crashes: int = 3
    timeout: int = 30  # seconds for each wait
    phases: str = "--idle 8 --changes 15 --seconds 6"


PLANS = (Plan(50, 100), Plan(200, 100), Plan(50, 1000, targets=False, joins=1, timeout=60))
QUICK_PLAN = Plan(5, 10, joins=1, crashes=1, phases="--idle 2 --changes 2 --seconds 1")
QUICK_PLANS = (QUICK_PLAN, replace(QUICK_PLAN, keys=100, targets=False))


def version_of(text: str) -> tuple[int, ...]:
    match = re.search(r"(\d+)\.(\d+)", text)
    return tuple(map(int, match.groups())) if match else ()


def build(command: list[str]) -> None:
    if subprocess.run(command, stdout=sys.stderr, check=False).returncode != 0:
        sys.exit(f"the build failed: {' '.join(command)}")


def build_chitchat() -> str:
    """Returns the versions of the crate and the toolchain."""
    manifest = tomllib.loads(MANIFEST.read_text(encoding="utf-8"))
    needed = manifest["package"]["rust-version"]
    cargo: str = about.first_line("cargo", "--version")
    if version_of(cargo) < version_of(needed):
        found = f"this is {cargo}" if version_of(cargo) else "no working cargo is on the PATH"
        sys.exit(f"chitchat needs Rust {needed} or later, but {found}. Install a newer toolchain "
                 "with rustup or tools/deps.sh bench, or pass --without-chitchat.")
    jobs = ["--jobs", os.environ["JOBS"]] if "JOBS" in os.environ else []
    build(["cargo", "build", "--release", "--locked", *jobs, "--manifest-path", str(MANIFEST),
           "--target-dir", str(BUILD / "chitchat")])
    return f"{manifest['dependencies']['chitchat'].lstrip('=')}, built with {cargo}"


def run(command: list[str], timeout: float) -> Figures:
    try:
        done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=timeout, check=False)
    except subprocess.TimeoutExpired:
        return {"failed": f"timed out after {timeout:.0f} s"}
    figures: Figures = parsed(done.returncode, done.stdout, done.stderr)
    return figures


def measure_scenario(args: argparse.Namespace, plan: Plan) -> Scenario:
    timeout = args.timeout or plan.timeout
    common = f"--nodes {plan.nodes} --joins {plan.joins} --patience {timeout}".split()
    state = f"--state-keys {plan.keys} {plan.phases}".split()
    ours = [str(MEASURE), "state", "--body", args.backend, "--kill", str(plan.crashes), *common]
    commands = {OURS: ours + state}
    if plan.targets:
        commands[STATE_OFF] = ours
    if not args.without_chitchat:
        for column, interval in CHITCHAT.items():
            commands[column] = [str(MEASURE_CHITCHAT), "--interval", str(interval), *common, *state]
    results = {}
    for column, command in commands.items():
        begin = time.monotonic()
        results[column] = run(command, 60 + 6 * timeout)
        say(f"{plan.nodes} nodes, {plan.keys} keys, {column}: {time.monotonic() - begin:.0f} s")
    return {"nodes": plan.nodes, "keys": plan.keys, "targets": plan.targets, "results": results}


def measure(args: argparse.Namespace) -> Record:
    plans = [plan for plan in (QUICK_PLANS if args.quick else PLANS)
             if args.nodes in (None, plan.nodes)]
    if not plans:
        sys.exit(f"no scenario has {args.nodes} nodes")
    chitchat = "not measured" if args.without_chitchat else build_chitchat()
    build([str(ROOT / "tools" / "build.sh"), "bench", "measure"])
    load = Load(1 if args.quick else 3)
    scenarios = [measure_scenario(args, plan) for plan in plans]
    return {
        "setup": {"Machine": f"{about.processor()}, {os.cpu_count()} CPUs, {about.memory()}",
                  "Load": load.text(),
                  "gossipod": f"{about.commit()}, {args.backend}, {about.compiler(BUILD)}",
                  "chitchat": chitchat},
        "warning": load.warning(),
        "quick": args.quick,
        "scenarios": scenarios,
    }


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--quick", action="store_true", help="a smoke test with small clusters")
    parser.add_argument("--nodes", type=int, help="only the scenarios with this many nodes")
    parser.add_argument("--without-chitchat", action="store_true", help="measure only gossipod")
    parser.add_argument("--backend", choices=("io_uring", "asio"), default="io_uring",
                        help="gossipod's I/O backend (default: %(default)s)")
    parser.add_argument("--timeout", type=int, metavar="SECONDS",
                        help="for a cold start, a change, a join or a crash (default: 30 or 60)")
    saved = parser.add_mutually_exclusive_group()
    saved.add_argument("--json", type=Path, metavar="FILE", help="save the results")
    saved.add_argument("--from-json", type=Path, metavar="FILE",
                       help="print saved results, without measuring")
    args = parser.parse_args()

    if args.from_json:
        try:
            record: Record = json.loads(args.from_json.read_text(encoding="utf-8"))
            page = state_table.render(record)
        except (OSError, ValueError, KeyError, TypeError) as error:
            sys.exit(f"cannot read results from {args.from_json}: {error}")
        print(page)
    else:
        record = measure(args)
        print(state_table.render(record))
        if args.json:
            args.json.write_text(json.dumps(record, indent=1) + "\n", encoding="utf-8")
    return 0 if state_table.passed(record) else 1


if __name__ == "__main__":
    sys.exit(main())
