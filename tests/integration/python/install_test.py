"""Installs with pip from a checkout, from a git URL and from the wheel."""

import re
import shutil
import subprocess
import sys
import zipfile
from collections.abc import Iterator
from pathlib import Path

import pytest
from support.paths import ROOT

DIST = ROOT / "build" / "python" / "dist"
PROGRAM = """
import gossipod.sync
with gossipod.sync.Node("anna", port=0) as anna:
    with gossipod.sync.Node("bert", port=0, seeds=[anna.address]) as bert:
        print(*sorted(bert.members()))
"""


def run(*command: str | Path) -> str:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.fixture
def sources() -> Path:
    """The unpacked source distribution, at the path that ccache already knows."""
    folder = ROOT / "build" / "python" / "sources"
    shutil.rmtree(folder / "build", ignore_errors=True)
    return folder


@pytest.fixture
def python(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Path]:
    """The interpreter of a fresh virtual environment."""
    folder = tmp_path / "with a blank"
    run(getattr(request, "param", sys.executable), "-m", "venv", folder)
    yield folder / "bin" / "python"
    shutil.rmtree(folder)


def interpreters() -> list[str]:
    """All installed Python versions that the package supports."""
    found = [path for minor in range(15, 30) if (path := shutil.which(f"python3.{minor}"))]
    works = [path for path in found if subprocess.run([path, "-c", ""], check=False,
                                                      capture_output=True).returncode == 0]
    return works or [sys.executable]


def check(python: Path) -> None:
    assert run(python, "-c", PROGRAM) == "anna bert\n"
    assert run(python, "-m", "pip", "check") == "No broken requirements found.\n"


def test_from_a_checkout(python: Path, sources: Path) -> None:
    run(python, "-m", "pip", "install", sources)
    check(python)


def test_from_a_git_url(python: Path, sources: Path, tmp_path: Path) -> None:
    repository = tmp_path / "gossipod.git"
    shutil.copytree(sources, repository)
    git = ["git", "-C", str(repository), "-c", "user.name=test", "-c", "user.email=test@localhost"]
    for words in (["init", "--quiet"], ["add", "."], ["commit", "--quiet", "-m", "All"]):
        run(*git, *words)
    run(python, "-m", "pip", "install", f"git+file://{repository}")
    check(python)


@pytest.mark.parametrize("python", interpreters(), indirect=True)
def test_from_the_wheel(python: Path) -> None:
    [wheel] = DIST.glob("*.whl")
    run(python, "-m", "pip", "install", wheel)
    check(python)
    maps = run(python, "-c", "import gossipod; print(open('/proc/self/maps').read())")
    own = set(re.findall(r"/gossipod\.libs/(lib[a-z0-9]+)", maps))
    assert own >= {"libcrypto", "libcares", "liburing", "libre2"}, maps


def test_wheel_contents() -> None:
    [wheel] = DIST.glob("*.whl")
    tag = re.fullmatch(r"gossipod-[\d.]+-py3-none-((?:\.?manylinux_2_(\d+)_\w+)+)\.whl", wheel.name)
    assert tag is not None, wheel.name
    assert int(tag.group(2)) <= 35  # Debian 12, Ubuntu 22.04
    names = zipfile.ZipFile(wheel).namelist()
    own = {name.removeprefix("gossipod/") for name in names if name.startswith("gossipod/")}
    modules = {path.name for path in (ROOT / "python" / "gossipod").iterdir() if path.is_file()}
    assert own == modules | {"_declarations.py", "libgossipod.so"}
    libraries = [name for name in names if name.startswith("gossipod.libs/")]
    licences = [name for name in names if "/licenses/" in name]
    assert len(libraries) >= 1
    assert len(licences) == 1 + len(libraries)
    assert any("libcrypto" in name for name in libraries)
