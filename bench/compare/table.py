"""How it looks: the comparison as text for a terminal and as a page for docs/."""

from compare import goals
from compare.figures import Cell, advantage, advantage_text
from compare.jobs import ASIO, BASELINE, COLUMNS, THEIRS, URING, side_by_side

EVEN = 0.995  # a ratio that prints as 1.00 is no defeat
HEADS = ("", "unit", "Go memberlist", "gossipod, Asio", "gossipod, io_uring", "Asio", "io_uring",
         "goal", "")


def cells_of(row, results):
    """A cell for each column, and one for the baseline if the row shows it."""
    cells = {column: Cell(results[row.job][column], row.figure) for column in COLUMNS}
    if row.baseline:
        cells[BASELINE] = Cell(results.get(row.baseline, {}).get(BASELINE, []), row.figure)
    return cells


def baseline_text(row, results):
    return shortened(cells_of(row, results)[BASELINE].text()) if row.baseline else ""


def line(row, results):
    """One row: title, unit, three cells, two ratios, goal, remark."""
    cells = cells_of(row, results)
    ratios = [advantage_text(cells[THEIRS].median, cells[column].median, row.more)
              if row.ratio else "" for column in (ASIO, URING)]
    behind = [name for name, column in (("Asio", ASIO), ("io_uring", URING)) if row.ratio and
              (advantage(cells[THEIRS].median, cells[column].median, row.more) or 1) < EVEN]
    remark = f"behind: {', '.join(behind)}" if behind else ""
    texts = [shortened(cells[column].text()) for column in COLUMNS]
    return (row.title, row.unit, *texts, *ratios, goals.text(row, cells), remark)


def shortened(text):
    return text if len(text) <= 48 else text[:45] + "..."


def aligned(lines):
    """Columns of equal width; the first one to the left, the others to the right."""
    widths = [max(len(each[column]) for each in lines) for column in range(len(lines[0]))]
    for each in lines:
        first, *others = each
        yield "  ".join([f"{first:<{widths[0]}}"] + [
            f"{text:>{width}}" for text, width in zip(others, widths[1:])]).rstrip()


def as_text(sections, results):
    lines, titles = [(*HEADS[:3], BASELINE, *HEADS[3:])], {}
    for title, rows in sections:
        titles[len(lines)] = title
        for row in rows:
            texts = line(row, results)
            lines.append((*texts[:3], baseline_text(row, results), *texts[3:]))
    for number, text in enumerate(aligned(lines)):
        if number in titles:
            yield f"\n{titles[number]}"
        yield text


def as_markdown(sections, results):
    for title, rows in sections:
        yield f"\n## {title}\n"
        heads = ["Serf" if all(row.serf for row in rows) else "memberlist",
                 *([BASELINE] if any(row.baseline for row in rows) else []),
                 "gossipod, Asio", "gossipod, io_uring", "Ratio"]
        yield f"| | {' | '.join(heads)} | Goal |"
        yield f"| --- |{' ---: |' * len(heads)} --- |"
        for row in rows:
            name, unit, *figures, asio, uring, goal, _ = line(row, results)
            if BASELINE in heads:
                figures.insert(1, baseline_text(row, results))
            cells = [f"{name} ({unit})" if unit else name,
                     *(figure.replace(" .. ", "–") for figure in figures),
                     asio if asio == uring else f"{asio}, {uring}".strip(", "), goal]
            yield "| " + " | ".join(cell.replace("|", "/") for cell in cells) + " |"


def notes(results):
    """The reasons of all failed runs, and the most frequent system calls of the first run."""
    for job, columns in results.items():
        for column, runs in columns.items():
            texts = [run["calls"] for run in runs[:1] if "calls" in run]
            texts += [run[key] for run in runs for key in ("join_failure", "failed") if key in run]
            for text in dict.fromkeys(texts):
                yield f"{job}, {column}: {' '.join(text.split())}"


PAGE = """\
# Performance

gossipod's two I/O backends, Asio and io_uring, compared with HashiCorp's Go memberlist on real
sockets.
{warning}
{summary}

## Method

`make bench` generates this page from a single benchmark run; do not edit it. The last section comes
from [bench/remarks.md](../bench/remarks.md). [bench/README.md](../bench/README.md) defines each
measurement.

{about}

Each cell is the median of {runs} runs in separate processes, with the range in parentheses.{fewer}\
{shared}
The ratio is gossipod's advantage over memberlist or Serf, for Asio and then io_uring; below 1,
gossipod is worse. A goal is an upper limit unless it says "at least", in the row's unit or relative
to another column. The column {baseline} is that earlier commit of gossipod, built and measured in
the same run, with io_uring except in the agent.
{tables}

{remarks}"""


def page(about, runs, sections, results, remarks, jobs=(), warning="", opening=""):
    facts = "\n".join(f"* {key}: {value}" for key, value in about.items() if key != "commit")
    tables = "\n".join(as_markdown(sections, results))
    said = "\n".join(f"* {note}" for note in notes(results))
    if said:
        tables += ("\n\n## Notes from the runs\n\nThe reasons for failed runs, and the most "
                   "frequent system calls per node per second, by job in\n"
                   f"`bench/compare/jobs.py`:\n\n{said}")
    few = ", ".join(f"`{job.key}` ({job.runs})" for job in jobs if 0 < job.runs < runs)
    shared = ", ".join(f"`{job.key}`" for job in jobs if side_by_side(job))
    if shared:
        shared = f"\nIn these jobs, runs that mostly wait for timers share the machine: {shared}."
    if single := ", ".join(f"`{job.key}`" for job in jobs if job.theirs_timeout):
        shared += f"\nIn these jobs, memberlist runs only once, with a shorter timeout: {single}."
    return PAGE.format(about=facts, baseline=BASELINE, shared=shared,
                       warning=f"\n**{warning}**\n" if warning else "", runs=runs,
                       fewer=f"\nThese jobs have fewer runs: {few}." if few else "", tables=tables,
                       remarks=remarks, summary=opening)
