"""The JSON record of a benchmark run, from which docs/performance.md is generated.

A page states one machine and one load, so all its rows must come from one complete run.
"""

import hashlib
import json
from pathlib import Path
from typing import Any

from compare.jobs import JOBS

Record = dict[str, Any]
RUNS_MIN = 5


def checksum(record: Record) -> str:
    content = {key: value for key, value in record.items() if key != "checksum"}
    return hashlib.sha256(json.dumps(content, sort_keys=True).encode()).hexdigest()


def create(about: dict[str, str], warning: str, results: dict[str, Any], *, runs: int,
           quick: bool = False, reused: list[str] | None = None,
           parts: dict[str, Any] | None = None) -> Record:
    """`reused` names the jobs whose results were copied from an earlier run."""
    record = {"about": about, "warning": warning, "runs": runs, "quick": quick,
              "arguments": {job.key: job.words for job in JOBS if job.key in results},
              "reused": reused or [], "results": results, "parts": parts or {}}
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


def resumable(record: Record, about: dict[str, str], runs: int, quick: bool) -> dict[str, Any]:
    """The results of an interrupted run. Raises ValueError if it measured something else."""
    other = [key for key in ("machine", "kernel", "compiler", "commit")
             if record["about"].get(key) != about.get(key)]
    if other:
        raise ValueError(f"it has another {other[0]}")
    if (record["runs"], record["quick"]) != (runs, quick) or record["reused"]:
        raise ValueError("it was measured with other options")
    return {job.key: record["results"][job.key] for job in JOBS
            if record["arguments"].get(job.key) == job.words}


def check_complete(record: Record) -> None:
    """Raises ValueError unless the record is one full run of the current jobs."""
    if record["quick"] or record["runs"] < RUNS_MIN:
        raise ValueError(f"it was measured with --quick or with fewer than {RUNS_MIN} runs")
    if record["reused"]:
        raise ValueError(f"these jobs come from an earlier run: {', '.join(record['reused'])}")
    stale = [job.key for job in JOBS if record["arguments"].get(job.key) != job.words]
    if stale:
        raise ValueError(f"these jobs are missing or had other arguments: {', '.join(stale)}")
