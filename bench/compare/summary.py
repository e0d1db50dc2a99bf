"""The opening of docs/performance.md: a summary table, and the data for bench/plot.py."""

from typing import Any

from compare.figures import Cell, number
from compare.jobs import ASIO, COLUMNS, JOBS, THEIRS, URING

LABELS = {THEIRS: "memberlist", ASIO: "gossipod, Asio", URING: "gossipod, io_uring"}
# Job, figure, title, unit.
ROWS = (
    ("events", "kill_all_s", "Crash detected by all of 50 members", "s"),
    ("news", "change_ms_p50", "Metadata dissemination among 50 members", "ms"),
    ("sustained", "complete_per_s", "Broadcasts delivered to all of 10 members, 2,000/s offered",
     "per second"),
    ("raised", "complete_per_s", "The same with a raised budget, 20,000/s offered", "per second"),
    ("load", "load_packet_us", "CPU time per ping under load", "µs"),
    ("view", "view_mib", "Memory for a list of 10,000 members", "MiB"),
    ("events", "idle_bytes", "Traffic of an idle node among 50", "bytes/s"),
)
# File, title, axis, figure, jobs.
PLOTS = (
    ("performance_detection.svg", "Time until all members detect a crash", "Detection time (s)",
     "kill_all_s", ("deaths_10", "events", "deaths_100", "deaths", "storm", "thousands")),
    ("performance_dissemination.svg", "Median time for a metadata update to reach a member",
     "Dissemination latency (ms)", "change_ms_p50", ("spread_10", "news", "spread_100", "spread")),
)
CAPTION = """\
The table and the plots omit failed runs, which the tables below count.
The plots show the median, with bars from the minimum to the maximum. All nodes of a cluster share
one process and the loopback interface. The results therefore contain no network latency, and they
include the time that nodes wait for the machine's CPUs. [Experiments](experiments.md) covers host
failures and faulty networks."""


def members(key: str) -> int:
    words = next(job for job in JOBS if job.key == key).words.split()
    return int(words[words.index("--nodes") + 1])


def points(results: dict[str, Any], jobs: tuple[str, ...], column: str,
           figure: str) -> list[list[float]]:
    """A cluster size without a result has no point."""
    cells = {members(job): Cell(results[job][column], figure) for job in jobs}
    return [[size, cell.median, min(cell.values), max(cell.values)]
            for size, cell in sorted(cells.items()) if cell.values]


def plot_data(results: dict[str, Any]) -> list[dict[str, Any]]:
    return [{"file": file, "axis": axis, "panels": [{"title": title, "series": [
        {"label": LABELS[column], "points": points(results, jobs, column, figure)}
        for column in COLUMNS]}]} for file, title, axis, figure, jobs in PLOTS]


def markdown(results: dict[str, Any]) -> str:
    lines = ["## Summary", "", f"| Median | {' | '.join(LABELS.values())} |",
             "| --- | ---: | ---: | ---: |"]
    for job, figure, title, unit in ROWS:
        cells = [Cell(results[job][column], figure) for column in COLUMNS]
        texts = [f"{number(cell.median)} {unit}" if cell.values else "no result" for cell in cells]
        lines.append(f"| {title} | {' | '.join(texts)} |")
    for file, title, *_ in PLOTS:
        lines += ["", f"![{title}, against cluster size](plots/{file})"]
    return "\n".join([*lines, "", CAPTION])
