"""The results as Markdown tables."""

from collections.abc import Iterable, Sequence

from compare.figures import Cell, Results
from compare.jobs import ASIO, AUTOMATIC, BACKENDS, RIVALS, URING
from compare.rows import Row, Table

BACKEND_NAMES = {ASIO: "Asio", URING: "io_uring"}


def cells_of(row: Row, results: Results) -> dict[str, Cell]:
    return {column: Cell(results[row.job].get(key, []), row.figure)
            for column, key in row.sources().items()}


def best_rival(row: Row, cells: dict[str, Cell]) -> str | None:
    """The other implementation with the best median, if any has a result."""
    medians = {column: cell.median for column, cell in cells.items()
               if column in RIVALS and cell.median is not None}
    return (max if row.more else min)(medians, key=medians.__getitem__, default=None)


def label(column: str, rows: Iterable[Row], results: Results) -> str:
    """Where gossipod selects its backend, the label names what the runs reported."""
    if column not in (*BACKENDS, AUTOMATIC):
        return column
    backends = {column} | {run.get("body", "") for row in rows
                           for run in results[row.job].get(row.sources().get(column, ""), [])}
    names = " or ".join(name for backend, name in BACKEND_NAMES.items() if backend in backends)
    return f"gossipod, {names}" if names else "gossipod"


def markdown(heads: Sequence[str], lines: Iterable[Sequence[str]]) -> str:
    rule = ["---", *["---:"] * (len(heads) - 1)]
    return "\n".join("| " + " | ".join(cell.replace("|", "/") for cell in line) + " |"
                     for line in (heads, rule, *lines))


def render(table: Table, results: Results) -> str:
    columns = table.columns()
    lines = []
    for row in table.rows:
        cells = cells_of(row, results)
        lines.append([row.title, *(cells[each].text() if each in cells else "-"
                                   for each in columns)])
    return markdown([table.title, *(label(each, table.rows, results) for each in columns)], lines)
