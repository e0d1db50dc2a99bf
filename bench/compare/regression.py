"""Compares the runs of two commits pair by pair."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from statistics import median

from compare import table
from compare.figures import Cell, Result, Results, with_range
from compare.jobs import OURS
from compare.rows import Row, Table

WORSE, BETTER = "**worse**", "better"


@dataclass(frozen=True)
class Change:
    cells: list[str]
    verdict: str


def verdict_of(row: Row, pairs: Sequence[tuple[float, float]], tolerance: float) -> str:
    """A change counts if all pairs agree, and the medians differ by more than the tolerance."""
    olds, news = zip(*pairs, strict=True)
    if row.worst:
        return WORSE if max(news) > max(olds) else ""
    margin = tolerance * abs(median(olds))
    if all(new > old for old, new in pairs) and median(news) > median(olds) + margin:
        return BETTER if row.more else WORSE
    if all(new < old for old, new in pairs) and median(news) < median(olds) - margin:
        return WORSE if row.more else BETTER
    return ""


def change(row: Row, old: Sequence[Result], new: Sequence[Result], tolerance: float) -> Change:
    pairs = [(before[row.figure], after[row.figure])
             for before, after in zip(old, new, strict=True)
             if row.figure in before and row.figure in after]
    ratios = [after / before for before, after in pairs if before > 0]
    lacking = [sum(row.figure not in run for run in runs) for runs in (old, new)]
    if lacking[1] > lacking[0]:
        verdict = WORSE
    else:
        verdict = verdict_of(row, pairs, tolerance) if pairs else ""
    return Change([Cell(old, row.figure).text(), Cell(new, row.figure).text(),
                   with_range(ratios) if ratios else "-"], verdict)


def changes(tables: Iterable[Table], old: Results, new: Results,
            tolerance: float) -> Iterator[tuple[str, Change]]:
    """Yields each measured row and backend, with its title."""
    for each in tables:
        for row in each.rows:
            for column, key in row.sources().items():
                if column in OURS and key in new.get(row.job, {}):
                    yield (f"{each.title}: {row.title}; {table.label(column, [row], new)}",
                           change(row, old[row.job][key], new[row.job][key], tolerance))
