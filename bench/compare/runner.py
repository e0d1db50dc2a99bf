"""Runs jobs: one process at a time, with the columns in turn.

Whatever goes wrong in a run becomes its result: {"failed": "why"}.
"""

import contextlib
import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from typing import Self

from compare import loss
from compare.figures import Result
from compare.jobs import BACKENDS, Job, base_column
from compare.programs import Programs

TIMEOUT_SECONDS = 1500  # of any run; the waits within a run have shorter limits
RETRIES = 2  # per column of a job that needs complete runs
GO_TUNING = ("GOGC", "GOMEMLIMIT", "GOMAXPROCS", "GODEBUG")  # Go runs with its defaults
LABELS = ("body", "join_failure")  # any other text in a result says why a figure is missing


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def last_line(text: str) -> str:
    return text.strip().rpartition("\n")[2]


def parsed(code: int, out: str, err: str) -> Result:
    """What a run printed, or how it ended if it printed no result."""
    with contextlib.suppress(ValueError):
        result = json.loads(last_line(out))
        if isinstance(result, dict):
            return result
    return {"failed": f"ended with {code}: {last_line(err)[-200:]}"}


def execute(command: Sequence[str], timeout: float) -> Result:
    """Runs the command in a process group of its own, so that nothing outlives the run."""
    environment = {name: value for name, value in os.environ.items() if name not in GO_TUNING}
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.PIPE, text=True, process_group=0,
                          env=environment | {"PYTHONDONTWRITEBYTECODE": "1"}) as child:
        try:
            out, err = child.communicate(timeout=timeout)
        except subprocess.TimeoutExpired:
            return {"failed": f"timed out after {timeout:g} s"}
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(child.pid, signal.SIGKILL)
    return parsed(child.returncode, out, err)


def checked(result: Result, column: str) -> Result:
    """Marks a run as failed if a phase gave up, or if it had another backend than its column."""
    backend = base_column(column)
    if backend in BACKENDS and result.get("body", backend) != backend:
        return {"failed": f"ran with {result['body']}"}
    reasons = [text for key, text in result.items() if isinstance(text, str) and key not in LABELS]
    return {"failed": reasons[0], **result} if reasons and "absent" not in result else result


def complete(runs: Sequence[Result]) -> int:
    return sum("failed" not in run and "absent" not in run for run in runs)


def is_absent(runs: Sequence[Result]) -> bool:
    return any("absent" in run for run in runs)


class Crowd:
    """Simulates many members beside one run: see bench/ours/crowd.h."""

    def __init__(self, program: str, members: int, flood_seconds: str = "3") -> None:
        self.child = subprocess.Popen(
            [program, "crowd", "--members", str(members), "--seconds", flood_seconds], text=True,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        assert self.child.stdout
        self.ports = json.loads(self.child.stdout.readline())

    def words(self) -> list[str]:
        return ["--crowd", str(self.ports["control"]), "--port", str(self.ports["port"])]

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.child.kill()
        self.child.communicate()


class Runner:
    def __init__(self, programs: Programs, quick: bool) -> None:
        self.programs, self.quick = programs, quick

    def once(self, job: Job, column: str) -> Result:
        if reason := self.programs.absence(job.commands[column]):
            return {"absent": reason}
        command = self.programs.resolve(job.words(column, self.quick))
        if job.loss_percent:
            if not loss.available():
                return {"absent": "needs nftables and network namespaces"}
            command = loss.prefix(job.loss_percent) + command
        try:
            with contextlib.ExitStack() as stack:
                if job.crowd:
                    members = dict(zip(command, command[1:], strict=False)).get("--members", "1")
                    crowd = Crowd(str(self.programs.paths["measure"]), int(members))
                    command += stack.enter_context(crowd).words()
                return checked(execute(command, TIMEOUT_SECONDS), column)
        except (OSError, ValueError) as error:
            return {"failed": str(error)}

    def logged(self, job: Job, column: str) -> Result:
        begin = time.monotonic()
        result = self.once(job, column)
        reason = result.get("failed") or result.get("absent")
        say(f"  {job.key}, {column}: {time.monotonic() - begin:.0f} s"
            + (f", {reason}" if reason else ""))
        return result

    def measure(self, job: Job, runs: int, results: dict[str, list[Result]], retry: bool = False,
                after_run: Callable[[], object] = lambda: None) -> None:
        """Adds the runs that `results` lacks. With `retry`, it also makes up for failed runs."""
        def run(column: str) -> None:
            results[column].append(self.logged(job, column))
            after_run()

        for column in job.commands:
            results.setdefault(column, [])
        for turn in range(runs):
            for column in job.commands:
                if len(results[column]) <= turn and not is_absent(results[column]):
                    run(column)
        for _ in range(RETRIES if retry else 0):
            for column in job.commands:
                if complete(results[column]) < runs and not is_absent(results[column]):
                    run(column)
