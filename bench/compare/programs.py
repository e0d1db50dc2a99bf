"""The programs that the jobs name in braces: where they are, and how to build the other ones."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Iterable
from pathlib import Path

from compare import about
from compare.jobs import ALERTMANAGER, Job

BENCH = Path(__file__).resolve().parent.parent
sys.path.append(str(BENCH.parent / "tests"))
from support.certificates import Authority  # noqa: E402

MANIFEST = BENCH / "chitchat" / "Cargo.toml"
GO_NEEDED = "1.27"
TARGETS = {"measure": "measure", "fanout": "fanout", "agent": "gossipod_command"}  # of CMake


def names_in(command: str) -> list[str]:
    return re.findall(r"\{(\w+)\}", command)


def names_of(jobs: Iterable[Job]) -> set[str]:
    return {name for job in jobs for command in job.commands.values() for name in names_in(command)}


def version_in(text: str) -> tuple[int, ...]:
    match = re.search(r"(\d+)\.(\d+)", text)
    return tuple(map(int, match.groups())) if match else ()


def build(*command: str | Path, cwd: Path = BENCH, **environment: str) -> str:
    """Returns why there is no program, or ""."""
    done = subprocess.run(command, cwd=cwd, env=os.environ | environment, stdout=sys.stderr,
                          check=False)
    return "build failed" if done.returncode else ""


def build_peer(program: Path, *flags: str) -> str:
    if version_in(about.first_line("go", "env", "GOVERSION")) < version_in(GO_NEEDED):
        return f"needs Go {GO_NEEDED}"
    return build("go", "build", *flags, "-o", program, ".", cwd=BENCH / "peer",
                 GOTOOLCHAIN="local", GOFLAGS="-buildvcs=false")


class Programs:
    """The programs of one source tree and its build folder of the preset `bench`."""

    def __init__(self, folder: Path, source: Path = BENCH.parent) -> None:
        self.folder, self.source = folder.resolve(), source
        tools = self.folder / "bench" / "bin"
        self.paths = {
            "bench": BENCH, "measure": tools / "measure", "fanout": tools / "fanout",
            "agent": self.folder / "bin" / "gossipod", "packet": self.folder / "bench" / "packet",
            "memberlist": tools / "measure_memberlist",
            "alertmanager": tools / "measure_alertmanager",
            "certificates": self.folder / "bench" / "certificates",
            "chitchat": self.folder / "chitchat" / "release" / "measure_chitchat",
            "python": self.folder / "venv" / "bin" / "python",
            "selenium": source / "build" / "python" / "venv" / "bin" / "python",
            "serf": Path(shutil.which("serf") or "serf")}
        self.versions: dict[str, str] = {}
        self.missing: dict[str, str] = {}  # the reason, by name

    def prepare(self, names: Iterable[str]) -> None:
        """Builds what CMake does not, and notes what cannot be had."""
        steps = {"memberlist": self.build_memberlist, "chitchat": self.build_chitchat,
                 "python": self.install_package, "serf": self.find_serf,
                 "packet": self.write_packet, "alertmanager": self.build_alertmanager,
                 "certificates": self.write_certificates,
                 "selenium": lambda: build(self.source / "python" / "venv.sh")}
        for name in sorted(names):
            reason = steps[name]() if name in steps else ""
            if reason or not self.paths[name].exists():
                self.missing[name] = reason or "not built"

    def absence(self, command: str) -> str:
        """Why the command cannot run, or ""."""
        return next((self.missing[name] for name in names_in(command) if name in self.missing), "")

    def resolve(self, words: Iterable[str]) -> list[str]:
        return [word.format_map(self.paths) for word in words]

    def build_memberlist(self) -> str:
        program = self.paths["memberlist"]
        if reason := build_peer(program):
            return reason
        versions = json.loads(about.first_line(str(program), "version"))
        self.versions["memberlist"] = (f"{versions['memberlist']}, built with {versions['go']}; "
                                       f"latest release: {about.newest() or 'unknown'}")
        return ""

    def build_alertmanager(self) -> str:
        program = self.paths["alertmanager"]
        if reason := build_peer(program, "-tags=alertmanager"):
            return reason
        versions = json.loads(about.first_line(str(program), "version"))
        self.versions[ALERTMANAGER] = versions["alertmanager"]
        return ""

    def build_chitchat(self) -> str:
        manifest = tomllib.loads(MANIFEST.read_text(encoding="utf-8"))
        needed, cargo = manifest["package"]["rust-version"], about.first_line("cargo", "--version")
        if version_in(cargo) < version_in(needed):
            return f"needs Rust {needed}"
        self.versions["chitchat"] = (f"{manifest['dependencies']['chitchat'].lstrip('=')}, "
                                     f"built with {cargo.split(' (')[0]}")
        return build("cargo", "build", "--quiet", "--release", "--locked", "--jobs",
                     os.environ.get("JOBS", "default"), "--manifest-path", MANIFEST,
                     "--target-dir", self.folder / "chitchat")

    def install_package(self) -> str:
        """Installs the Python package as a user does, into a virtual environment."""
        jobs = {"CMAKE_BUILD_PARALLEL_LEVEL": os.environ["JOBS"]} if "JOBS" in os.environ else {}
        return (build(sys.executable, "-m", "venv", "--clear", self.folder / "venv") or
                build(self.paths["python"], "-m", "pip", "install", "--quiet",
                      "--disable-pip-version-check", self.source, cwd=self.source, **jobs))

    def find_serf(self) -> str:
        if not shutil.which("serf"):
            return "needs Serf"
        # Debian's build of 0.9.4 calls itself 0.8.2-dev.
        package = about.first_line("dpkg-query", "--show", "--showformat=${Version}", "serf")
        is_packaged = self.paths["serf"].resolve() == Path("/usr/bin/serf") and version_in(package)
        self.versions["Serf"] = (f"Debian's {package}" if is_packaged
                                 else about.first_line("serf", "version"))
        return ""

    def write_certificates(self) -> str:
        """One certificate for all members, which verify it as they would separate ones."""
        if not shutil.which("openssl"):
            return "needs openssl"
        folder = self.paths["certificates"]
        folder.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory() as scratch:
            authority = Authority(scratch)
            member = authority.issue("member", ["DNS:cluster.test"])
            for name, file in (("ca", authority.cert), ("cert", member.cert), ("key", member.key)):
                shutil.copy(file, folder / f"{name}.pem")
        return ""

    def write_packet(self) -> str:
        if self.paths["measure"].exists():
            subprocess.run([self.paths["measure"], "packet", "--packet", self.paths["packet"]],
                           stdout=subprocess.DEVNULL, check=True)
        return ""
