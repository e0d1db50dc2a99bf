"""Medians, ranges and ratios of the results of several runs."""

from collections.abc import Iterable, Sequence
from statistics import median
from typing import Any

# What one run printed. "failed" or "absent" holds the reason for missing figures.
Result = dict[str, Any]
Results = dict[str, dict[str, list[Result]]]  # by job and column
REASON_LENGTH_MAX = 40  # in a cell; the log and the saved results have the whole text


def percentile(values: Iterable[float], percent: int) -> float:
    """Rounds the rank down, as the measuring programs do."""
    ordered = sorted(values)
    return ordered[(len(ordered) - 1) * percent // 100]


def number(value: float) -> str:
    """At least three significant digits."""
    size = abs(value)
    if size >= 100:
        return f"{value:,.0f}"
    if size >= 10:
        return f"{value:.1f}"
    if size >= 1:
        return f"{value:.2f}"
    if size >= 0.01:
        return f"{value:.3f}"
    return f"{value:.2g}"


def with_range(values: Sequence[float]) -> str:
    middle, low, high = number(median(values)), number(min(values)), number(max(values))
    return middle if low == high else f"{middle} ({low}–{high})"


class Cell:
    """One figure of one column: its median and range, or why there is none."""

    def __init__(self, results: Sequence[Result], figure: str) -> None:
        self.values: list[float] = [result[figure] for result in results if figure in result]
        self.failed = len(results) - len(self.values) if self.values else 0
        self.broken = False  # every run failed before it had the figure
        self.reason = ""
        # If a run succeeded without the figure, the program does not report it at all.
        if self.values or not results or not all(
                "absent" in result or "failed" in result for result in results):
            return
        self.broken = "absent" not in results[0]
        self.reason = " ".join(results[0]["failed" if self.broken else "absent"].split())
        if len(self.reason) > REASON_LENGTH_MAX:
            self.reason = "failed" if self.broken else "unavailable"

    @property
    def median(self) -> float | None:
        return median(self.values) if self.values else None

    def failures(self) -> str:
        runs = self.failed + len(self.values)
        return f", {self.failed} of {runs} runs failed" if self.failed else ""

    def text(self) -> str:
        return with_range(self.values) + self.failures() if self.values else self.reason or "-"


def advantage(theirs: float | None, ours: float | None, more: bool) -> float | None:
    """How many times better our figure is. None if one is missing, or the divisor is zero."""
    if theirs is None or ours is None:
        return None
    divisor, dividend = (theirs, ours) if more else (ours, theirs)
    return dividend / divisor if divisor > 0 and dividend >= 0 else None
