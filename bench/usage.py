"""What /proc says about a process: its CPU time, its memory and its I/O backend."""

import contextlib
import os
import time
from pathlib import Path


def cpu_ms(pid: int) -> float:
    """User and system time of all threads, including those that have ended."""
    return 1000 * time.clock_gettime(~pid << 3 | 2)  # the result of clock_getcpuclockid


def cpu_ms_per_second(pids: list[int], seconds: float) -> list[float]:
    """Waits, and returns what each process used meanwhile."""
    before = [cpu_ms(pid) for pid in pids]
    time.sleep(seconds)
    return [(cpu_ms(pid) - start) / seconds for pid, start in zip(pids, before, strict=True)]


def resident_mib(pid: int) -> float:
    return int(Path(f"/proc/{pid}/smaps_rollup").read_text().split("Rss:")[1].split()[0]) / 1024


def anonymous_kib(pid: int) -> int:
    """Resident memory without code and other mapped files."""
    return int(Path(f"/proc/{pid}/smaps_rollup").read_text().split("Anonymous:")[1].split()[0])


def available_kib() -> int:
    return int(Path("/proc/meminfo").read_text().split("MemAvailable:")[1].split()[0])


def peak_mib(pid: int) -> float:
    return int(Path(f"/proc/{pid}/status").read_text().split("VmHWM:")[1].split()[0]) / 1024


def backend_of(pid: int, program: str) -> dict[str, str]:
    """Returns the backend that a gossipod agent selected, as a run reports it. Serf has none."""
    if Path(program).name == "serf":
        return {}
    for descriptor in Path(f"/proc/{pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):  # closed since the listing
            if os.readlink(descriptor) == "anon_inode:[io_uring]":
                return {"body": "io_uring"}
    return {"body": "asio"}
