"""The results of state.py: their format, their targets and their Markdown tables."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import TypedDict

from compare.figures import advantage_text, number

OURS, STATE_OFF = "gossipod", "gossipod, state off"
CHITCHAT = {"chitchat, 1 s": 1.0, "chitchat, 100 ms": 0.1}  # column: gossip interval in seconds
REFERENCE = next(iter(CHITCHAT))
CRASH_TOLERANCE = 1.25  # for the variation between runs
QUICK_NOTE = "This is a smoke test. The targets do not apply to clusters as small as these."

Figures = dict[str, float | str]  # a text says why a figure, or with "failed" the run, is missing


class Scenario(TypedDict):
    nodes: int
    keys: int
    targets: bool
    results: dict[str, Figures]  # by column


class Record(TypedDict):
    setup: dict[str, str]
    warning: str
    quick: bool
    scenarios: list[Scenario]


@dataclass(frozen=True)
class Row:
    title: str
    figure: str
    limit: float | None = None
    share_of_chitchat: float | None = None  # a limit relative to the reference column
    has_ratio: bool = True


ROWS = (
    Row("Cold start until all have everything (s)", "start_s"),
    Row("Idle: bytes per node and second", "idle_bytes", limit=100),
    Row("Idle: CPU per node (ms/s)", "idle_cpu_ms", share_of_chitchat=0.1),
    Row("A change reaches 99 % (ms)", "change_ms_p50", limit=50),
    Row("A joiner has everything (s)", "join_s_p50", limit=0.5),
    Row("Memory per node, as a multiple of the payload", "memory_ratio", limit=2),
    Row("All writing: writes per node and second", "writing_rate", has_ratio=False),
    Row("All writing: bytes per node and second", "writing_bytes"),
    Row("All writing: bytes per changed byte delivered", "writing_overhead"),
    Row("All writing: CPU per node (ms/s)", "writing_cpu_ms"),
    Row("All writing: a change reaches 99 % (ms)", "writing_ms_p50"),
)


@dataclass(frozen=True)
class Line:
    cells: list[str]
    met: bool = True


def value_of(figures: Figures, name: str) -> float | None:
    value = figures.get(name)
    return None if isinstance(value, str) else value


def text_of(figures: Figures, name: str) -> str:
    value = value_of(figures, name)
    if value is not None:
        return str(number(value))
    reasons = (figures.get(key) for key in (name.removesuffix("_p50"), "failed", "absent"))
    return str(next(filter(None, reasons), "not measured"))


def is_within(value: float | None, limit: float) -> bool:
    return value is not None and value <= limit


def verdict(target: str, met: bool) -> str:
    return f"{target}: {'met' if met else '**missed**'}"


def limit_of(row: Row, scenario: Scenario, record: Record) -> tuple[float | None, str]:
    """Returns the limit and its description. chitchat's costs grow with the cluster, so where it
    did not converge, its figure for a smaller cluster gives a stricter limit."""
    if not scenario["targets"]:
        return None, ""
    if row.share_of_chitchat is None:
        return row.limit, "" if row.limit is None else f"{row.limit:g}"
    for other in (scenario, *record["scenarios"]):
        theirs = value_of(other["results"].get(REFERENCE, {}), row.figure)
        if theirs is not None and other["targets"] and other["nodes"] <= scenario["nodes"]:
            limit = row.share_of_chitchat * theirs
            where = "" if other is scenario else f" at {other['nodes']} nodes"
            return limit, f"{number(limit)} ({row.share_of_chitchat:g} × chitchat{where})"
    return None, f"{row.share_of_chitchat:g} × chitchat: not measured"


def comparison_lines(scenario: Scenario, record: Record) -> Iterator[Line]:
    ours = scenario["results"][OURS]
    peers = [scenario["results"].get(column, {}) for column in CHITCHAT]
    for row in ROWS:
        value = value_of(ours, row.figure)
        ratios = [advantage_text(value_of(peer, row.figure), value, False) for peer in peers]
        ratio = ", ".join(text or "-" for text in ratios) if row.has_ratio and any(ratios) else ""
        limit, target = limit_of(row, scenario, record)
        met = limit is None or is_within(value, limit)
        yield Line([row.title, *(text_of(figures, row.figure) for figures in (*peers, ours)), ratio,
                    target if limit is None else verdict(target, met)], met)


def detection_lines(record: Record) -> Iterator[Line]:
    state_off: dict[int, float | None] = {}  # by the number of nodes
    for scenario in record["scenarios"]:
        nodes = scenario["nodes"]
        writing = f"{scenario['keys']:,} keys, all writing"
        for column, state in ((STATE_OFF, "off"), (OURS, writing)):
            figures = scenario["results"].get(column)
            if figures is None:
                continue
            seconds = value_of(figures, "crash_s_p50")
            cells = [str(nodes), state, text_of(figures, "crash_s_p50"),
                     text_of(figures, "false_suspicions")]
            if column == STATE_OFF:
                state_off[nodes] = seconds
            baseline = state_off.get(nodes)
            if column == STATE_OFF or baseline is None:
                yield Line([*cells, ""])
                continue
            limit = CRASH_TOLERANCE * baseline
            met = is_within(seconds, limit) and figures.get("false_suspicions") == 0
            yield Line([*cells, verdict(f"{number(limit)} s and no false suspicion", met)], met)


def table(heading: str, columns: list[str], lines: Iterator[Line]) -> str:
    rule = ["---", *["---:"] * (len(columns) - 2), "---"]
    rows = (columns, rule, *(line.cells for line in lines))
    return f"### {heading}\n\n" + "\n".join(f"| {' | '.join(row)} |" for row in rows)


def render(record: Record) -> str:
    parts = [record["warning"], QUICK_NOTE if record["quick"] else "",
             "\n".join(f"* {name}: {text}" for name, text in record["setup"].items())]
    parts += [table(f"{scenario['nodes']} nodes, {scenario['keys']:,} keys each",
                    ["Measurement", *CHITCHAT, OURS, "chitchat ÷ gossipod", "Target, at most"],
                    comparison_lines(scenario, record)) for scenario in record["scenarios"]]
    parts.append(table("Failure detection in gossipod",
                       ["Nodes", "State", "Crash detected by all (s)", "False suspicions",
                        "Target, at most"], detection_lines(record)))
    return "\n\n".join(filter(None, parts))


def passed(record: Record) -> bool:
    """Every run of gossipod must be complete and meet its targets. In a smoke test, targets do not
    count, but the runs of chitchat must be complete too."""
    lines = list(detection_lines(record))
    for scenario in record["scenarios"]:
        lines += comparison_lines(scenario, record)
        for column, figures in scenario["results"].items():
            incomplete = any(isinstance(value, str) for value in figures.values())
            if incomplete and (record["quick"] or column not in CHITCHAT):
                return False
    return record["quick"] or all(line.met for line in lines)
