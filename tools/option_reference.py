"""Renders the option tables, as `gossipod help --json` prints them, for docs/configuration.md and
for the Python package. tools/command_files.py writes the results."""

import json
import re
from typing import Any

Row = dict[str, Any]

PYTHON_ARGUMENTS = {"name", "bind", "metadata", "key"}  # Node has its own parameters for these
PYTHON_TYPES = {"text": "str", "number": "int", "flag": "bool", "time": "Time"}
TYPES = {"flag": "boolean", "time": "duration"}


def grouped(rows: list[Row]) -> dict[str, list[Row]]:
    groups: dict[str, list[Row]] = {}
    for row in rows:
        groups.setdefault(row["group"], []).append(row)
    return groups


def table(head: list[str], rows: list[list[str]]) -> str:
    lines = ("| " + " | ".join(row) + " |\n" for row in [head, ["---"] * len(head), *rows])
    return "".join(re.sub(r"  +", " ", line) for line in lines)


def values(row: Row) -> str:
    return str(row["range"] or TYPES.get(row["kind"], row["kind"]))


def front_end_notes(row: Row) -> str:
    """Lists the front ends that lack the option, or that use another name."""
    notes = ""
    for title, spelling, prefix, usual in (
            ("`node` and `run`", row["node"], "--", row["name"].replace("_", "-")),
            ("the agent", row["agent"], "", row["name"])):
        if "omitted_because" in spelling:
            notes += f" Not in {title}: {spelling['omitted_because']}."
        elif spelling["name"] != usual:
            notes += f" Called `{prefix}{spelling['name']}` in {title}."
    return notes


def library_tables(rows: list[Row]) -> str:
    return "\n".join(
        f"### {title}\n\n" + table(
            ["Option", "Default", "Values", "Description"],
            [[f"`{row['name']}`", row["default"], values(row),
              f"{row['help']}.{front_end_notes(row)}"] for row in group])
        for title, group in grouped(rows).items())


def agent_tables(rows: list[Row]) -> str:
    return "\n".join(
        f"### Agent: {title}\n\n" + table(
            ["Key", "Flag", "Default", "Values", "Description"],
            [[f"`{row['name']}`", f"`-{row['flag']}`" if row["flag"] else "", row["default"],
              values(row), f"{row['help']}."] for row in group])
        for title, group in grouped(rows).items())


def python_type(row: Row) -> str:
    if row["choices"]:
        return "Literal" + json.dumps(row["choices"])
    if row["name"].endswith("_file"):
        return "str | bytes | os.PathLike[str]"
    if row["name"] == "tls_server_name":
        return "str | bytes | list[str] | tuple[str, ...]"
    takes_bytes = row["kind"] == "text" and row["range"]
    return "str | bytes" if takes_bytes else PYTHON_TYPES[row["kind"]]


def python_fields(rows: list[Row]) -> str:
    offered = [row for row in rows if row["name"] not in PYTHON_ARGUMENTS]
    return "\n".join(
        f"    # {title}\n" + "".join(f"    {row['name']}: {python_type(row)}\n" for row in group)
        for title, group in grouped(offered).items())


def replace_section(text: str, name: str, content: str) -> str:
    """Replaces the lines between the two comments that mark a generated section."""
    pattern = rf"(^[^\n]*begin {name},[^\n]*\n).*?(^[^\n]*end {name}\b)"
    text, count = re.subn(pattern, lambda found: f"{found[1]}\n{content}\n{found[2]}", text,
                          flags=re.M | re.S)
    if count != 1:
        raise SystemExit(f"the markers of the generated section '{name}' are missing")
    return text


def manual(reference: Row, text: str) -> str:
    text = replace_section(text, "library options", library_tables(reference["library"]))
    return replace_section(text, "agent settings", agent_tables(reference["agent"]))


def python_module(reference: Row, text: str) -> str:
    return replace_section(text, "library options", python_fields(reference["library"]))
