#!/usr/bin/env python3
"""Compares the CPU time of clean builds of a commit and of the working tree, without ccache.

Each figure is user plus system time, and includes the configuration:

* library: the static and the shared library of the release preset, whose flags pip uses too
* demo: everything that `make demo` builds, which includes the library
* embedded: the library in a project without a build type, through FetchContent
"""

import argparse
import os
import resource
import subprocess
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
EMBEDDING = """\
cmake_minimum_required(VERSION 4.4)
project(embedding LANGUAGES CXX)
include(FetchContent)
FetchContent_Declare(gossipod SOURCE_DIR "${SOURCE}")
FetchContent_MakeAvailable(gossipod)
"""


def cpu_seconds(*command: str | Path) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    done = subprocess.run(command, env={**os.environ, "CCACHE_DISABLE": "1"}, capture_output=True,
                          text=True, check=False)
    if done.returncode != 0:
        raise SystemExit(done.stdout + done.stderr)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def release(source: Path, folder: Path, jobs: int) -> dict[str, float]:
    build = ("cmake", "--build", str(folder), f"-j{jobs}")
    library = cpu_seconds("cmake", "--preset", "release", "-S", source, "-B", folder)
    library += cpu_seconds(*build, "--target", "gossipod_library_static", "gossipod_library_shared")
    return {"library": library, "demo": library + cpu_seconds(*build)}


def embedded(source: Path, folder: Path, jobs: int) -> dict[str, float]:
    (folder / "CMakeLists.txt").write_text(EMBEDDING, encoding="utf-8")
    build = folder / "build"
    seconds = cpu_seconds("cmake", "-GNinja", "-S", folder, "-B", build, f"-DSOURCE={source}")
    return {"embedded": seconds + cpu_seconds("cmake", "--build", build, f"-j{jobs}")}


def compare(commit: str, folder: Path, jobs: int) -> None:
    old = folder / "source"
    old.mkdir(parents=True)
    archive = subprocess.check_output(["git", "archive", commit], cwd=ROOT)
    subprocess.run(["tar", "-x"], input=archive, cwd=old, check=True)
    print(f"{'CPU seconds':12}{commit[:12]:>14}{'working tree':>14}{'ratio':>8}", flush=True)
    for measure in (release, embedded):
        results = []
        for side, source in (("old", old), ("new", ROOT)):
            build = folder / f"{measure.__name__}-{side}"
            build.mkdir()
            results.append(measure(source, build, jobs))
        for name, before in results[0].items():
            after = results[1][name]
            print(f"{name:12}{before:14.0f}{after:14.0f}{after / before:8.2f}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("commit")
    parser.add_argument("--jobs", type=int, default=1, help="parallel compilers (default: 1)")
    parser.add_argument("--keep", type=Path, help="a new folder in which to keep the builds")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as temporary:
        compare(options.commit, Path(options.keep or temporary).resolve(), options.jobs)


if __name__ == "__main__":
    main()
