"""Checks cffi's struct layouts against those of a C compiler."""

import os
import subprocess
from pathlib import Path

from gossipod._library import ffi
from support.paths import ROOT

STRUCTS = ["bytes", "key", "error", "member", "event", "done", "metric", "handlers", "tag",
           "serf_member", "serf_event", "query_options", "reply", "key_usage", "key_report",
           "participant", "stamp", "state_change", "state_edit", "state_entry", "state_difference",
           "event_run"]


def test_struct_layouts_match_the_compiler(tmp_path: Path) -> None:
    expected, lines = [], []
    for struct in (f"gossipod_{name}" for name in STRUCTS):
        expected.append(f"{struct} {ffi.sizeof(struct)}")
        lines.append(f'printf("{struct} %zu\\n", sizeof({struct}));')
        for name, field in ffi.typeof(struct).fields:
            size = ffi.sizeof(field.type)
            expected.append(f"{struct}.{name} {field.offset} {size}")
            lines.append(f'printf("{struct}.{name} %zu %zu\\n", offsetof({struct}, {name}), '
                         f"sizeof((({struct}*)0)->{name}));")
    source = tmp_path / "layout.c"
    source.write_text("#include <gossipod/c.h>\n#include <stdio.h>\nint main(void) {\n"
                      + "\n".join(lines) + "\n}\n")
    program = tmp_path / "layout"
    compiler = os.environ.get("CC", "cc")
    subprocess.run([compiler, "-std=c99", f"-I{ROOT / 'include'}", source, "-o", program],
                   check=True)
    said = subprocess.run([program], check=True, capture_output=True, text=True).stdout
    assert said.splitlines() == expected


def test_each_struct_is_compared() -> None:
    _, structs, _ = ffi.list_types()
    named = set(ffi.list_types()[0])
    opaque = {"config", "node", "members", "stats", "serf_members", "query", "rendezvous",
              "state", "states", "state_entries", "state_differences", "event_runs"}
    assert {name.removeprefix("gossipod_") for name in named | set(structs)} == {
        *STRUCTS, *opaque, "status", "serf_callback", "weigh"}
