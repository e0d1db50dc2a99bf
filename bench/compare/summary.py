"""The opening of docs/performance.md: the headline table, and the data for bench/plot.py."""

from dataclasses import dataclass
from typing import Any

from compare import table
from compare.figures import Cell, Results, number
from compare.jobs import ASIO, BACKENDS, MEMBERLIST, RIVALS, URING, ZEROMQ
from compare.rows import HEADLINES, RATES, Row, by_size


@dataclass(frozen=True)
class Plot:
    file: str
    title: str
    x_axis: str
    y_axis: str
    rival: str
    rows: dict[int, Row]  # by their position on the horizontal axis


def sizes(figure: str, *nodes: int) -> dict[int, Row]:
    return dict(zip(nodes, by_size(figure, "", *nodes), strict=True))


PLOTS = (
    Plot("performance_detection.svg", "Time until all members detect a crash",
         "Members in one process", "Detection time (s)", MEMBERLIST,
         sizes("kill_all_s", 10, 50, 137, 1000, 5000)),
    Plot("performance_dissemination.svg", "Median latency of a metadata update",
         "Members in one process", "Latency (ms)", MEMBERLIST, sizes("change_ms_p50", 10, 50, 137)),
    Plot("performance_fanout.svg", "100-byte messages delivered to every receiver",
         "Receiver processes", "Messages per second", ZEROMQ, RATES),
)


def points(plot: Plot, column: str, results: Results) -> list[list[float]]:
    """A size without a result has no point."""
    cells = {size: table.cells_of(row, results).get(column) for size, row in plot.rows.items()}
    return [[size, cell.median, min(cell.values), max(cell.values)]
            for size, cell in cells.items() if cell and cell.median is not None]


def plot_data(results: Results) -> list[dict[str, Any]]:
    return [{"file": plot.file, "axis": plot.y_axis, "panels": [
        {"title": plot.title, "x": plot.x_axis, "series": [
            {"label": table.label(column, (), results), "points": points(plot, column, results)}
            for column in (plot.rival, *BACKENDS)]}]} for plot in PLOTS]


def plot_links() -> str:
    return "\n\n".join(f"![{plot.title}](plots/{plot.file})" for plot in PLOTS)


def median_text(cell: Cell) -> str:
    return "no result" if cell.median is None else number(cell.median) + cell.failures()


def headlines(results: Results) -> str:
    """Shows the backend that gossipod selects by default on this machine."""
    cells = [table.cells_of(row, results) for row in HEADLINES]
    backend = URING if any(each[URING].values for each in cells) else ASIO
    lines = []
    for row, each in zip(HEADLINES, cells, strict=True):
        rival = table.best_rival(row, each) or next(name for name in RIVALS if name in each)
        lines.append([row.title, median_text(each[backend]), median_text(each[rival]), rival])
    return table.markdown(["Median", table.label(backend, (), results), "Other", "Compared with"],
                          lines)
