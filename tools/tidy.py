#!/usr/bin/env python3
"""tidy.py [--root DIR]: the house rules that a compiler does not know.

Prints one line per offence, "file:line: rule: what", and exits with 1 if there is any. What each
rule wants is said beside it below, and docs/design.md says why. An offence that has a good reason
is allowed where it stands, by a comment on the same or the line before:

    // tidy: allow <rule>: <the reason>
"""

import argparse
import os
import re
import sys
from dataclasses import dataclass
from pathlib import Path

# --- The law ------------------------------------------------------------------------------------

# The arrows: a layer may use these and whatever they may use. docs/design.md lists them.
LAW = {
    "base": [],
    "wire": ["base"],
    "envelope": ["base"],
    "swim": ["wire"],
    "session": ["swim", "envelope"],
    "runtime": ["session"],
    "serf": ["swim"],
    "cluster": ["runtime", "serf"],
    "capi": ["cluster"],
    "app": ["cluster"],
}
# The same for the folders of src/swim. Its own files ("") may use them all.
SWIM_LAYERS = {
    "common": [],
    "members": ["common"],
    "health": ["common"],
    "gossip": ["members", "health"],
    "unicast": ["gossip"],
    "claims": ["gossip"],
    "sync": ["unicast", "claims"],
    "detector": ["sync"],
    "multicast": ["unicast"],
    "state": ["unicast"],
    "": ["detector", "multicast", "state"],
}
PURE = ("base", "wire", "envelope", "swim", "session", "serf")  # no clock, chance or thread
NO_SYSTEM = PURE[1:]  # and nothing of the operating system; base turns text into addresses with it

# Public headers by the layer that implements them; those of base are not listed.
PUBLIC_LAYER = {
    "wire/": "wire",
    "swim/": "swim",
    "session/": "session",
    "serf/": "serf",
    "serf.h": "cluster",
    "serf_members.h": "cluster",
    "asio_serf.h": "cluster",
    "asio_loop.h": "runtime",
    "asio_names.h": "runtime",
    "reactor.h": "runtime",
    "virtual.h": "runtime",
    "asio.h": "cluster",
    "asio_async.h": "cluster",
    "async.h": "cluster",
    "broadcasts.h": "cluster",
    "fmt.h": "cluster",
    "format.h": "cluster",
    "join.h": "cluster",
    "leader.h": "cluster",
    "members.h": "cluster",
    "member_monitor.h": "cluster",
    "prometheus.h": "cluster",
    "metadata.h": "cluster",
    "rendezvous.h": "cluster",
    "to_string.h": "cluster",
    "gossipod.h": "cluster",
    "c.h": "capi",
}
# These folders meet the library as a user does; the exceptions are theirs by design.
PUBLIC_ONLY = {
    "src/capi": ["capi/", "base/endpoint_text.h", "base/key_text.h", "base/option_table.h",
                 "base/secret.h", "base/value_text.h", "runtime/posix/keyring_file.h",
                 "runtime/posix/ready_flag.h"],
    "src/app": ["app/", "base/key_text.h", "base/option_table.h", "base/secret.h", "base/text.h",
                "base/source.h", "base/utf8.h", "base/value_text.h",
                "serf/machine.h", "serf/messages.h",
                "runtime/posix/keyring_file.h", "runtime/posix/read_file.h",
                "runtime/posix/replace_file.h", "runtime/sockets/fd.h", "wire/struct_codec.h",
                "wire/value_scanner.h", "cluster/events/serf_queue.h",
                "runtime/sockets/address.h", "runtime/sockets/routes.h",
                "runtime/tls/credentials.h", "runtime/tls/openssl.h"],
    "sim": ["sim/", "contract/", "schedules/", "runtime/virtual/", "runtime/driver.h",
            "runtime/turn_buffers.h", "runtime/link_decorator.h", "runtime/framed/framed_link.h"],
    "examples": [],
}

# Who may include what is not ours: the beginning of the include, the files that may.
THIRD_PARTY = {
    "openssl/": ("src/envelope/cipher.", "src/runtime/tls/", "src/app/agent/config/key_store.cc",
                 "src/app/checks/https_check.cc", "tests/"),
    "iconv.h": ("src/app/text/text.cc",),  # on macOS, it needs a library of its own
    "zlib.h": ("src/envelope/",),
    "zmq.h": ("bench/fanout/zeromq_transport.cc",),
    "re2/": ("src/serf/pattern.cc",),
    "ares": ("src/runtime/resolver/", "tests/"),
    "liburing": ("src/runtime/io_uring/",),
    "asio": ("src/runtime/reactor/", "src/app/", "include/gossipod/asio", "examples/", "tests/"),
    "boost/": ("src/app/agent/http/request_parser.cc", "src/app/checks/http_response.cc",
               "include/gossipod/asio_names.h", "tests/"),
    "malloc": ("src/app/wiping_allocator.cc", "src/app/checks/check_loop.cc",),
    "sanitizer/": ("src/swim/members/identity_slab.h",),
    "page_files.inc": ("src/app/agent/api/page.cc",),  # CMake writes it
    "CLI/": ("src/app/", "sim/"),
    "fmt/": ("include/gossipod/fmt.h", "tests/"),
    "spdlog/": ("include/gossipod/spdlog.h", "tests/"),
    "nlohmann/": ("src/app/", "sim/", "tests/", "bench/"),
    "gtest/": ("tests/",),
    "gmock/": ("tests/",),
    "benchmark/": ("bench/",),
}
C_HEADER = re.compile(r"^std(?:def|int)\.h$")  # for the headers that C reads
SYSTEM_HEADER = re.compile(r"^(?:(?:sys|netinet|arpa|linux|net|netpacket)/.*|"
                           r"(?:unistd|fcntl|poll|pthread|signal|errno|time|ifaddrs|netdb|dlfcn|"
                           r"sched|spawn|termios|getopt|dirent|pwd)\.h)$")
STANDARD_HEADER = re.compile(r"^[a-z_0-9]+$")

FORBIDDEN_HEADERS_IN_PURE = re.compile(
    r"^(?:thread|mutex|shared_mutex|condition_variable|future|semaphore|latch|barrier|stop_token|"
    r"random|iostream|fstream|filesystem)$")
FORBIDDEN_WORDS_IN_PURE = [
    (re.compile(r"\b(?:system|steady|high_resolution|utc)_clock\b|\bclock_gettime\b|"
                r"\bgettimeofday\b|\bstd::time\b"), "clock", "time is passed in, never read"),
    (re.compile(r"\b(?:random_device|mt19937(?:_64)?|default_random_engine|s?rand\s*\(|"
                r"uniform_int_distribution|getrandom)\b"), "random",
     "chance comes from Rng, nonces from outside"),
    (re.compile(r"\bstd::(?:thread|jthread|mutex|condition_variable|async)\b|\bthread_local\b"),
     "thread", "this layer is single-threaded and takes no locks"),
    (re.compile(r"\bunordered_(?:multi)?(?:map|set)\b"), "unordered",
     "its order differs between libraries, and sooner or later somebody iterates"),
    (re.compile(r"\bstd::hash\b"), "unordered",
     "differs between libraries; hash with a given seed"),
    (re.compile(r"\b(?:throw|try|catch)\b"), "exceptions", "errors are values here"),
]

# Files that a script builds instead of CMake.
BUILT_BY_SCRIPTS = (
    "tests/distribution/builds/without_exceptions.cc",
    "tests/distribution/builds/without_io_uring.cc",
    "tests/distribution/install/consumer/snippet.cc",
    "tests/distribution/ports/on_musl.c",
)

COLUMNS_MAX = 100

UNFINISHED = re.compile(r"\b(?:TODO|FIXME|XXX|HACK)\b|\bDISABLED_|\bGTEST_SKIP\(\)\s*;")
MACHINE_PATH = re.compile(r"(?<![\w.$}*])/(?:work|farm|home|root|Users)/")

SOURCE_DIRS = ("include", "src", "sim", "tests", "bench", "fuzz", "examples")
TEXT_DIRS = SOURCE_DIRS + ("tools", "docs", "cmake", ".ci")
TEXT_SUFFIXES = (".h", ".c", ".cc", ".inc", ".py", ".sh", ".md", ".cmake", ".txt", ".go", ".yml",
                 "")
CODE_SUFFIXES = (".h", ".cc")
COLUMN_SUFFIXES = (".h", ".cc", ".inc", ".py", ".sh", ".cmake", ".txt")


@dataclass
class Offence:
    path: str
    line: int
    rule: str
    what: str

    def __str__(self):
        return f"{self.path}:{self.line}: {self.rule}: {self.what}"


# --- Reading ------------------------------------------------------------------------------------


@dataclass
class Source:
    path: str  # relative to the root, with slashes
    text: str

    def __post_init__(self):
        self.lines = self.text.split("\n")
        if self.lines and self.lines[-1] == "":
            self.lines.pop()
        self.is_code = self.path.endswith(CODE_SUFFIXES)
        self.code = strip(self.text).split("\n") if self.is_code else []

    @property
    def layer(self):
        """Of a file of a layer, its name; base for public headers that no other layer claims."""
        parts = self.path.split("/")
        if parts[0] == "src" and len(parts) > 2:
            return parts[1]
        if self.path.startswith("include/gossipod/"):
            return public_layer(self.path[len("include/gossipod/"):])
        return None

    def includes(self):
        for number, line in enumerate(self.lines, 1):
            match = re.match(r'\s*#\s*include\s*([<"])([^>"]+)[>"]', line)
            if match:
                yield number, match.group(1) == '"', match.group(2)

    def allows(self, rule, line):
        near = self.lines[max(0, line - 2):line]
        return any(re.search(rf"tidy: allow {re.escape(rule)}: \S", text) for text in near)


def strip(text):
    """The code without comments and the inside of literals; lines stay where they are."""
    pattern = re.compile(
        r'//[^\n]*|/\*.*?\*/|R"([^(\s]*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|'
        r"(?<![0-9a-fA-F])'(?:\\.|[^'\\\n])+'", re.S)

    def blank(match):
        found = match.group(0)
        if found.startswith(("//", "/*")):
            return "\n" * found.count("\n")
        return '""' + "\n" * found.count("\n")

    # An include's name is no literal.
    return pattern.sub(blank, re.sub(r'(#\s*include\s*)"([^"\n]*)"', r"\1<\2>", text))


def public_layer(header):
    for start, layer in PUBLIC_LAYER.items():
        if header == start or (start.endswith("/") and header.startswith(start)):
            return layer
    return "base"


def closure(graph, start):
    reached, todo = set(), [start]
    while todo:
        for used in graph.get(todo.pop(), []):
            if used not in reached:
                reached.add(used)
                todo.append(used)
    return reached


def read_tree(root):
    sources = []
    roots = [Path(root) / name for name in TEXT_DIRS]
    files = [path for top in roots if top.is_dir() for path in sorted(top.rglob("*"))]
    files += sorted(Path(root).glob("*"))
    for path in files:
        relative = path.relative_to(root).as_posix()
        if not path.is_file() or path.suffix not in TEXT_SUFFIXES or "__pycache__" in relative:
            continue
        if relative == ".git":  # a file in a git worktree
            continue
        if relative.startswith("fuzz/") and "/corpus/" in f"/{relative}":
            continue
        if relative.startswith("fuzz/found/"):
            continue
        try:
            sources.append(Source(relative, path.read_text(encoding="utf-8")))
        except UnicodeDecodeError:
            if path.suffix:
                sources.append(Source(relative, "not UTF-8"))
    return sources


# --- The rules ----------------------------------------------------------------------------------


def arrows(root, sources):
    """USES lists keep to the law; includes keep to the USES lists."""
    uses = {}
    for source in sources:
        match = re.match(r"src/([^/]+)/CMakeLists\.txt$", source.path)
        if not match:
            continue
        text = re.sub(r"#[^\n]*", "", source.text)
        for call in re.finditer(r"gossipod_layer\(\s*(\w+)([^)]*)\)", text):
            words = call.group(2).split()
            listed, taking = [], False
            for word in words:
                if word in ("USES", "SOURCES", "LINKS"):
                    taking = word == "USES"
                elif taking:
                    listed.append(word)
            name = call.group(1)
            uses[name] = listed
            line = text[:call.start()].count("\n") + 1
            if name not in LAW:
                yield Offence(source.path, line, "arrows", f"no such layer in the law: {name}")
            for used in listed:
                if used not in closure(LAW, name):
                    yield Offence(source.path, line, "arrows", f"{name} must not use {used}")

    for source in sources:
        layer = source.layer
        if layer is None or not source.is_code:
            continue
        in_header = source.path.startswith("include/")
        # A public header can be included by all; it keeps to the law, whatever the lists say.
        allowed = closure(LAW, layer) if in_header or layer not in uses else closure(uses, layer)
        allowed |= {layer}
        for line, quoted, name in source.includes():
            if quoted:
                target = name.split("/")[0]
                if "/" not in name or target not in LAW:
                    continue  # the rule "includes" speaks of these
            elif name.startswith("gossipod/"):
                target = public_layer(name[len("gossipod/"):])
                if target == "base":
                    continue
            else:
                continue
            if target not in allowed:
                yield Offence(source.path, line, "arrows", f"{layer} must not include {name}")


def swim_layers(root, sources):
    """A folder of src/swim includes only the folders below it."""
    for source in sources:
        if not source.is_code or not source.path.startswith("src/swim/"):
            continue
        folder = os.path.dirname(source.path.removeprefix("src/swim/"))
        below = closure(SWIM_LAYERS, folder)
        if folder not in SWIM_LAYERS or folder in below:
            yield Offence(source.path, 1, "arrows", f"swim/{folder} is unlisted or in a cycle")
        for line, quoted, name in source.includes():
            is_node = name == "gossipod/swim/node.h"  # it belongs to node.cc, above all folders
            target = "" if is_node else os.path.dirname(name.removeprefix("swim/"))
            if (is_node or quoted and name.startswith("swim/")) and target not in below | {folder}:
                yield Offence(source.path, line, "arrows", f"swim/{folder} must not include {name}")


def includes(root, sources):
    """Inner headers in quotes from src, public ones as <gossipod/...>, others where they may be."""
    for source in sources:
        if not source.is_code or not source.path.startswith(SOURCE_DIRS):
            continue
        public = source.path.startswith("include/")
        own = next((also for folder, also in PUBLIC_ONLY.items()
                    if source.path.startswith(folder + "/")), None)
        for line, quoted, name in source.includes():
            if quoted:
                if public:
                    yield Offence(source.path, line, "includes", f"public, but includes {name}")
                elif own is not None and not name.startswith(tuple(own)) and "/" in name:
                    yield Offence(source.path, line, "includes", f"only public headers: {name}")
                elif source.path.startswith("src/") and not (Path(root) / "src" / name).is_file():
                    yield Offence(source.path, line, "includes", f"no such file in src: {name}")
                continue
            if name.startswith("gossipod/"):
                if not (Path(root) / "include" / name).is_file():
                    yield Offence(source.path, line, "includes", f"no such public header: {name}")
                continue
            if STANDARD_HEADER.match(name) or (public and C_HEADER.match(name)):
                continue
            yield from other_include(source, line, name, public)


def other_include(source, line, name, public):
    if SYSTEM_HEADER.match(name):
        if public or source.layer in NO_SYSTEM:
            yield Offence(source.path, line, "includes", f"the system's {name} has no place here")
        return
    for start, places in THIRD_PARTY.items():
        if name.startswith(start):
            if not source.path.startswith(places):
                yield Offence(source.path, line, "includes",
                              f"{name} belongs to {', '.join(places)}")
            return
    yield Offence(source.path, line, "includes", f"nobody may include {name}; see tools/tidy.py")


def purity(root, sources):
    """No clock, chance, thread, I/O or unordered container below runtime."""
    for source in sources:
        if not source.is_code or source.layer not in PURE:
            continue
        for line, quoted, name in source.includes():
            if not quoted and FORBIDDEN_HEADERS_IN_PURE.match(name):
                yield Offence(source.path, line, "pure", f"<{name}> below runtime")
        for number, text in enumerate(source.code, 1):
            for pattern, rule, why in FORBIDDEN_WORDS_IN_PURE:
                found = pattern.search(text)
                if found:
                    yield Offence(source.path, number, rule, f"{found.group(0)}: {why}")


def forgotten(root, sources):
    """Every source and CMake folder is named in a CMakeLists.txt at or above it; no globbing."""
    lists = {}
    for source in sources:
        if os.path.basename(source.path) != "CMakeLists.txt":
            continue
        text = re.sub(r"#[^\n]*", "", source.text)
        words = set(re.split(r"[\s()\";]+", text))
        words |= {f"{name}/CMakeLists.txt"
                  for name in re.findall(r"add_subdirectory\(([\w/]+)", text)}
        if source.path == "CMakeLists.txt" or "project" in words:
            words.add("CMakeLists.txt")
        lists[os.path.dirname(source.path)] = words
        if re.search(r"file\s*\(\s*GLOB[^)]*\.(?:cc|\*)", text):
            yield Offence(source.path, 1, "forgotten", "file(GLOB) hides what is built")
    for source in sources:
        if not source.path.endswith((".c", ".cc", "CMakeLists.txt")):
            continue
        if source.path in BUILT_BY_SCRIPTS:
            continue
        folder = os.path.dirname(source.path)
        while True:
            relative = os.path.relpath(source.path, folder or ".")
            if relative in lists.get(folder, ()):
                break
            if not folder:
                yield Offence(source.path, 1, "forgotten", "no CMakeLists.txt names it")
                break
            folder = os.path.dirname(folder)


def shape(root, sources):
    """Length of lines; how headers begin."""
    for source in sources:
        if source.path.endswith(COLUMN_SUFFIXES):
            for number, line in enumerate(source.lines, 1):
                if len(line) > COLUMNS_MAX:
                    yield Offence(source.path, number, "columns", f"{len(line)} columns")
                if line != line.rstrip():
                    yield Offence(source.path, number, "columns", "ends in white space")
                if "\t" in line:
                    yield Offence(source.path, number, "columns", "a tab")
        if source.path.endswith(".h"):
            if "#pragma once" not in source.lines:
                yield Offence(source.path, 1, "header", "no #pragma once")
            if not source.path.startswith(("src/", "include/", "sim/")):
                continue
            if re.search(r"^\s*using namespace", "\n".join(source.code), re.M):
                yield Offence(source.path, 1, "header", "using namespace in a header")
            if not source.text.startswith("// "):
                yield Offence(source.path, 1, "header", "does not begin with its idea, a comment")


def words(root, sources):
    """Nothing unfinished, nothing of one machine."""
    for source in sources:
        if source.path in ("tools/tidy.py", "tools/tests/tidy_test.py"):
            continue
        for number, line in enumerate(source.lines, 1):
            found = UNFINISHED.search(line)
            if found and not source.path.endswith(".md"):
                yield Offence(source.path, number, "unfinished", found.group(0))
            if MACHINE_PATH.search(line):
                yield Offence(source.path, number, "machine", "a path of one machine")


RULES = [arrows, swim_layers, includes, purity, forgotten, shape, words]


def check(root):
    sources = read_tree(root)
    by_path = {source.path: source for source in sources}
    offences = [offence for rule in RULES for offence in rule(root, sources)]
    return sorted((offence for offence in offences
                   if not by_path[offence.path].allows(offence.rule, offence.line)),
                  key=lambda offence: (offence.path, offence.line))


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    parser.add_argument("--root", default=Path(__file__).resolve().parent.parent)
    offences = check(parser.parse_args().root)
    for offence in offences:
        print(offence)
    if offences:
        print(f"{len(offences)} offences against the house rules; see tools/tidy.py")
    return 1 if offences else 0


if __name__ == "__main__":
    sys.exit(main())
