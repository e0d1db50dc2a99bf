"""The list of rows in which another implementation is ahead, derived from the results."""

from collections.abc import Iterable, Sequence

from compare.figures import Cell, Results, advantage, number
from compare.jobs import OURS
from compare.rows import Row, Table
from compare.table import best_rival, cells_of

EVEN = 0.995  # a ratio that prints as 1.00 is no difference
NOTHING = "No other implementation is ahead in these results."


def is_behind(row: Row, theirs: Cell, ours: Cell) -> bool:
    if not ours.values:
        return ours.broken
    if row.worst:
        return max(ours.values) > max(theirs.values)
    ratio = advantage(theirs.median, ours.median, row.more)
    return ratio is not None and ratio < EVEN


def entry(row: Row, results: Results) -> tuple[str, str] | None:
    """The implementation that is ahead and the row's entry, with the worse backend's factor."""
    cells = cells_of(row, results)
    rival = best_rival(row, cells)
    if rival is None:
        return None
    behind = [cell for column, cell in cells.items()
              if column in OURS and is_behind(row, cells[rival], cell)]
    if not behind:
        return None
    title = row.title.split(" (")[0]
    if any(cell.broken for cell in behind):
        return rival, f"{title} (failed)"
    ratio = min(advantage(cells[rival].median, cell.median, row.more) or 0 for cell in behind)
    return rival, (f"{title} ({number(1 / ratio)}×)" if ratio and not row.worst else title)


def render(tables: Iterable[Table], results: Results) -> str:
    lines = []
    for table in tables:
        entries = [found for row in table.rows if (found := entry(row, results))]
        for rival in dict.fromkeys(rival for rival, _ in entries):
            texts = "; ".join(text for other, text in entries if other == rival)
            lines.append(f"* **{table.title}**, behind {rival}: {texts}.")
    return "\n".join(lines) or NOTHING


def render_titles(tables: Iterable[Table], results: Results) -> str:
    """For a page that has no room for the rows."""
    titles = [table.title for table in tables if any(entry(row, results) for row in table.rows)]
    return f"Too many rows to list are in these tables: {'; '.join(titles)}."


def updated(text: str, tables: Sequence[Table], results: Results) -> str:
    """An earlier result of `render`, with new lines for these tables."""
    outdated = tuple(f"* **{table.title}**" for table in tables)
    lines = [line for line in text.splitlines() if not line.startswith(outdated)]
    lines += render(tables, results).splitlines()
    return "\n".join(line for line in lines if line != NOTHING) or NOTHING
