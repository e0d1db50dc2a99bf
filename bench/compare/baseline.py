"""Builds the baseline commit from git history: its agent, and today's `measure` on its library."""

import os
import shutil
import subprocess
from pathlib import Path

from compare.jobs import BASELINE

ROOT = Path(__file__).resolve().parent.parent.parent
OPTIONS = ("-DCMAKE_BUILD_TYPE=Release", "-DCMAKE_CXX_FLAGS_RELEASE=-O2", "-DGOSSIPOD_BENCH=ON",
           "-DGOSSIPOD_TESTS=OFF", "-DGOSSIPOD_SIM=OFF", "-DGOSSIPOD_EXAMPLES=OFF")


def programs(build: Path) -> Path:
    """The directory of the baseline's `measure` and `gossipod`."""
    return build / "baseline" / BASELINE / "build" / "bin"


def run(*command: str | Path, cwd: Path) -> None:
    subprocess.run(command, cwd=cwd, capture_output=True, text=True, check=True)


def extract(source: Path) -> None:
    partial = source.with_suffix(".partial")
    shutil.rmtree(partial, ignore_errors=True)
    partial.mkdir(parents=True)
    run("git", "archive", "--output", partial / "source.tar", BASELINE, cwd=ROOT)
    run("tar", "--extract", "--file", "source.tar", cwd=partial)
    (partial / "source.tar").unlink()
    shutil.rmtree(partial / "bench")
    (partial / "bench").mkdir()
    (partial / "bench" / "CMakeLists.txt").touch()  # no microbenchmarks
    partial.rename(source)


def build(folder: Path) -> str:
    """Builds below `folder`. Returns why this checkout has no baseline, or "".

    Raises subprocess.CalledProcessError if the build fails.
    """
    source = programs(folder).parent.parent
    if not source.exists():
        try:
            run("git", "cat-file", "-e", f"{BASELINE}^{{commit}}", cwd=ROOT)
        except (OSError, subprocess.CalledProcessError):
            return "needs the git history"
        extract(source)
    for part in ("ours", "baseline"):
        shutil.copytree(ROOT / "bench" / part, source / "bench" / "ours", dirs_exist_ok=True)
    run("cmake", "-B", "build", "-G", "Ninja", *OPTIONS, cwd=source)
    run("cmake", "--build", "build", "--target", "measure", "gossipod_command", "--parallel",
        os.environ.get("JOBS", str(os.cpu_count())), cwd=source)
    return ""
