"""The JSON record of a benchmark run, from which docs/performance.md is generated.

A page states one machine and one load, so all its rows must come from one complete run. The
exception is a section that was measured alone, which says so.
"""

import hashlib
import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from compare.figures import Results
from compare.jobs import BY_KEY, JOBS, RUNS, Job
from compare.rows import HEADLINE_JOBS
from compare.runner import complete, is_absent

Record = dict[str, Any]


def checksum(record: Record) -> str:
    content = {key: value for key, value in record.items() if key != "checksum"}
    return hashlib.sha256(json.dumps(content, sort_keys=True).encode()).hexdigest()


def arguments(job: Job) -> dict[str, Any]:
    return {"commands": job.commands, "loss_percent": job.loss_percent}


def create(about: dict[str, str], warning: str, results: Results, quick: bool = False) -> Record:
    record = {"about": about, "warning": warning, "quick": quick, "results": results,
              "arguments": {key: arguments(job) for key, job in BY_KEY.items() if key in results}}
    return {**record, "checksum": checksum(record)}


def write(record: Record, path: Path) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    partial = path.with_name(path.name + ".partial")
    partial.write_text(json.dumps(record, indent=1) + "\n", encoding="utf-8")
    partial.replace(path)


def read(path: Path) -> Record:
    """Raises ValueError unless the file is exactly what `write` wrote."""
    try:
        record = json.loads(path.read_text(encoding="utf-8"))
    except OSError as error:
        raise ValueError(error.strerror) from error
    if not isinstance(record, dict) or "checksum" not in record:
        raise ValueError("it was not written by bench/run.py --json")
    if record["checksum"] != checksum(record):
        raise ValueError("it was edited after the run")
    return record


def resumable(record: Record, about: dict[str, str], quick: bool) -> Results:
    """The results of an interrupted run. Raises ValueError if it measured something else."""
    other = [key for key in ("machine", "kernel", "compiler", "commit")
             if record["about"].get(key) != about.get(key)]
    if other:
        raise ValueError(f"it has another {other[0]}")
    if record["quick"] != quick:
        raise ValueError("it was measured with other options")
    # A program that was missing may have been installed since.
    return {job.key: {column: runs for column, runs in record["results"][job.key].items()
                      if not is_absent(runs)}
            for job in BY_KEY.values() if record["arguments"].get(job.key) == arguments(job)}


def check_complete(record: Record, jobs: Sequence[Job] = JOBS) -> None:
    """Raises ValueError unless the record is one full run of the current jobs."""
    if record["quick"]:
        raise ValueError("it was measured with --quick")
    stale = [job.key for job in jobs if record["arguments"].get(job.key) != arguments(job)]
    if stale:
        raise ValueError(f"these jobs are missing or had other arguments: {', '.join(stale)}")
    for job in jobs:
        for column in job.commands:
            runs = record["results"][job.key].get(column, [])
            if is_absent(runs):
                continue
            if len(runs) < job.runs:
                raise ValueError(f"{job.key}, {column} has fewer than {job.runs} runs")
            if job.key in HEADLINE_JOBS and complete(runs) < RUNS:
                raise ValueError(f"{job.key}, {column} has fewer than {RUNS} complete runs; "
                                 "--resume tries again")
