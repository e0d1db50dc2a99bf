#!/usr/bin/env python3
"""Draws the SVG plots of docs/performance.md and docs/experiments.md with matplotlib.

DATA is a JSON list of plots. Each point is [members, median, minimum, maximum]:

    [{"file": "detection.svg", "axis": "Detection time (s)", "panels": [
        {"title": "Process crash", "series": [
            {"label": "gossipod", "points": [[10, 0.3, 0.3, 0.4]]}]}]}]

The first series of a panel is the baseline, and a panel's optional "x" names its horizontal axis.
On first use, the script installs bench/requirements.txt into build/plots/venv.
"""

import argparse
import importlib
import json
import os
import shutil
import subprocess
import sys
import venv
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
REQUIREMENTS = ROOT / "bench" / "requirements.txt"
VENV = ROOT / "build" / "plots" / "venv"

# Color, marker and line of each series. They can be told apart without color vision.
STYLES = (("#d55e00", "s", "--"), ("#0072b2", "o", "-"), ("#009e73", "^", ":"))
SETTINGS = {
    "svg.hashsalt": "gossipod",  # element ids are random by default
    "svg.fonttype": "none",  # text stays text, which keeps the files small
    "font.sans-serif": ["DejaVu Sans", "Verdana", "Arial"],
    "font.size": 9,
    "axes.spines.top": False,
    "axes.spines.right": False,
}


def install() -> None:
    """Creates the virtual environment, unless it is up to date."""
    installed = VENV / "requirements.txt"
    if installed.is_file() and installed.read_bytes() == REQUIREMENTS.read_bytes():
        return
    print(f"installing matplotlib into {VENV}", file=sys.stderr)
    try:
        venv.create(VENV, clear=True, with_pip=True)
        subprocess.run([VENV / "bin" / "pip", "install", "--quiet", "-r", REQUIREMENTS], check=True)
    except subprocess.CalledProcessError:
        sys.exit("plot.py: cannot install matplotlib. It needs python3-venv (tools/deps.sh bench) "
                 "and access to PyPI, or to a mirror in PIP_INDEX_URL.")
    shutil.copyfile(REQUIREMENTS, installed)


def draw_panel(axes: Any, panel: dict[str, Any]) -> None:
    sizes: set[int] = set()
    for series, (color, marker, line) in zip(panel["series"], STYLES, strict=False):
        if not series["points"]:
            continue
        members, medians, lows, highs = zip(*series["points"], strict=True)
        errors = [[median - low for median, low in zip(medians, lows, strict=True)],
                  [high - median for median, high in zip(medians, highs, strict=True)]]
        axes.errorbar(members, medians, errors, label=series["label"], color=color, marker=marker,
                      linestyle=line, markersize=4, linewidth=1.4, elinewidth=0.8, capsize=2)
        sizes.update(members)
    axes.set(title=panel["title"], xlabel=panel.get("x", "Members"), xscale="log", yscale="log")
    axes.set_xticks(sorted(sizes), [f"{size:,}" for size in sorted(sizes)])
    axes.grid(axis="y", color="#e0e0e0")


def figure_of(plot: dict[str, Any]) -> Any:
    figure = importlib.import_module("matplotlib.figure").Figure((7.2, 3), layout="constrained")
    panels = figure.subplots(1, len(plot["panels"]), sharey=True, squeeze=False)[0]
    for axes, panel in zip(panels, plot["panels"], strict=True):
        draw_panel(axes, panel)
    low, high = panels[0].get_ylim()
    steps = (1, 3) if high / low < 1000 else (1,)
    ticks = [step * 10.0**power for power in range(-3, 9) for step in steps]
    ticks = [tick for tick in ticks if low / 3 < tick < high * 3]
    panels[0].set_yticks(ticks, [f"{tick:,.9g}" for tick in ticks])
    panels[0].set_ylabel(plot["axis"])
    for axes in panels:
        axes.minorticks_off()
    figure.legend(*panels[0].get_legend_handles_labels(), loc="outside lower center", ncols=3,
                  frameon=False)
    return figure


def draw(plots: list[dict[str, Any]], folder: Path, file_format: str) -> None:
    matplotlib = importlib.import_module("matplotlib")
    matplotlib.rcdefaults()  # ignore the user's matplotlibrc
    matplotlib.rcParams.update(SETTINGS)
    folder.mkdir(parents=True, exist_ok=True)
    metadata = {"Date": None} if file_format == "svg" else {}
    for plot in plots:
        path = (folder / plot["file"]).with_suffix(f".{file_format}")
        figure_of(plot).savefig(path, metadata=metadata)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("data", nargs="?", metavar="DATA", help="a JSON file, or - for stdin; "
                        "without it, the script only installs matplotlib")
    parser.add_argument("--folder", type=Path, default=ROOT / "docs" / "plots",
                        help="where to write the plots (default: docs/plots)")
    parser.add_argument("--format", choices=("svg", "png"), default="svg")
    args = parser.parse_args()
    if Path(sys.prefix).resolve() != VENV.resolve():
        install()
        python = str(VENV / "bin" / "python")
        os.execv(python, [python, "-B", __file__, *sys.argv[1:]])
    if args.data:
        try:
            plots = json.loads(sys.stdin.read() if args.data == "-" else
                               Path(args.data).read_text(encoding="utf-8"))
        except (OSError, ValueError) as error:
            sys.exit(f"plot.py: cannot read {args.data}: {error}")
        draw(plots, args.folder, args.format)


if __name__ == "__main__":
    main()
