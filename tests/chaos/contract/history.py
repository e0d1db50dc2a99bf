"""The history of one cluster, and the checker's verdict on it. See sim/contract/README.md."""

import itertools
import json
import subprocess
import threading
import time
from dataclasses import dataclass

# The longest time from an event to its record: one poll, plus the stalls that stalls.py ignores.
LAG = 0.5

now = time.monotonic  # the clock of contract_member; network namespaces share it


@dataclass
class Verdict:
    verified: int
    violated: int
    pending: int
    report: str


class History:
    """Any thread may add records."""

    def __init__(self, seed):
        self.seed = seed
        self._origin = now()
        self._lock = threading.Lock()
        self._lines = []
        self._calls = {}  # by process: the call that has no result yet
        self._stalls = {}  # by process: (start, end)
        self._message_ids = 0  # 0 stands for a corrupt payload
        self.fault_ids = itertools.count(1)

    def message_ids(self, count):
        """Reserves consecutive ids, and returns the first."""
        with self._lock:
            self._message_ids += count
            return self._message_ids - count + 1

    def _line(self, record):
        times = {key: round(record[key] - self._origin, 6) for key in ("t", "t2") if key in record}
        return json.dumps(record | times, separators=(",", ":")) + "\n"

    def add(self, record):
        """A call is added with the result `unknown`, and again when it has returned."""
        with self._lock:
            if record.get("result") == "unknown":
                if broken := self._calls.get(record["p"]):  # the process was killed in that call
                    self._lines.append(self._line(broken | {"t2": record["t"]}))
                self._calls[record["p"]] = record
                return
            if "result" in record:
                del self._calls[record["p"]]
            self._lines.append(self._line(record))

    def add_stall(self, process, start, end):
        with self._lock:
            self._stalls.setdefault(process, []).append((start, end))

    def end_calls(self, process):
        """The process has ended, so its open call never returns."""
        with self._lock:
            if call := self._calls.pop(process, None):
                self._lines.append(self._line(call | {"t2": now()}))

    def stalled_seconds(self):
        """The total of the process that was stalled longest."""
        with self._lock:
            return max((sum(end - start for start, end in merged(stalls))
                        for stalls in self._stalls.values()), default=0)

    def write(self, path, end):
        with self._lock:
            records = [call | {"t2": now()} for call in self._calls.values()]
            for process, stalls in self._stalls.items():
                for start, stop in merged(stalls):
                    records += [{"type": "pause", "t": start, "t2": stop, "p": process},
                                {"type": "resume", "t": stop, "p": process}]
            lines = list(self._lines)
        records.append({"type": "end", "t": end})
        path.write_text("".join([self._line({"type": "history", "seed": self.seed, "lag": LAG}),
                                 *lines, *map(self._line, records)]))


def merged(spans):
    result = []
    for start, end in sorted(spans):
        if result and start <= result[-1][1]:
            result[-1][1] = max(result[-1][1], end)
        else:
            result.append([start, end])
    return result


def check(checker, path):
    # Other clusters are still running, and must not wait for the processor.
    done = subprocess.run(["nice", checker, "--check", path], capture_output=True, text=True,
                          check=False)
    if done.returncode not in (0, 1):
        raise RuntimeError(f"the checker exited with {done.returncode}: {done.stderr}")
    totals = next(json.loads(line) for line in done.stdout.splitlines()
                  if line.startswith("{") and '"verified"' in line)
    return Verdict(totals["verified"], totals["violated"], totals["pending"], done.stdout)
