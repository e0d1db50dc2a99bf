#!/usr/bin/env python3
"""version.py [--set VERSION]: prints gossipod's version and checks that all files agree on it.

include/gossipod/version.h defines the version. The changelogs and the man page repeat it with the
release date, the vcpkg port repeats it, and Debian's library package is named after the soname.
--set updates all of them. The "Unreleased" section of CHANGELOG.md becomes the new version's
section, dated today. If it is empty, the newest section must already have that version.
"""

import argparse
import datetime
import email.utils
import re
import sys
from pathlib import Path

HEADER = "include/gossipod/version.h"
CHANGES = "CHANGELOG.md"
DEBIAN = "debian/changelog"
MANUAL = "packaging/man/gossipod.1"
CONTROL = "debian/control"
PORT = "packaging/vcpkg/gossipod/vcpkg.json"

UNRELEASED = re.compile(r"^## Unreleased\n(.*?)(?=^## |\Z)", re.M | re.S)
RELEASED = re.compile(r"^## (\d+\.\d+\.\d+) - (\d{4}-\d\d-\d\d)$", re.M)
ENTRY = re.compile(r"gossipod \((?P<version>[^)]*)-[^-)]*\).*?^ -- (?P<who>.*?>)  (?P<date>.*?)$",
                   re.M | re.S)
TITLE = re.compile(r'^\.TH GOSSIPOD 1 "([^"]*)" "gossipod ?([^"]*)"', re.M)
PORT_VERSION = re.compile(r'(?<="version": ")[^"]*')
PACKAGE_ABI = re.compile(r"(?<=libgossipod)\d[\d.]*")


class VersionError(Exception):
    """A file lacks the expected content, or the version cannot be set."""


def read(root: Path, name: str) -> str:
    try:
        return (root / name).read_text(encoding="utf-8")
    except OSError as error:
        raise VersionError(f"{name}: {error.strerror}") from error


def in_header(root: Path) -> str:
    text = read(root, HEADER)
    numbers = [re.search(rf"^#define GOSSIPOD_VERSION_{part} (\d+)$", text, re.M)
               for part in ("MAJOR", "MINOR", "PATCH")]
    if not all(numbers):
        raise VersionError(f"{HEADER} does not define GOSSIPOD_VERSION_MAJOR, _MINOR and _PATCH")
    return ".".join(number.group(1) for number in numbers if number)


def unreleased(root: Path) -> str:
    """Returns the text of the "Unreleased" section of CHANGELOG.md."""
    found = UNRELEASED.search(read(root, CHANGES))
    return found.group(1).strip() if found else ""


def disagreements(root: Path) -> list[str]:
    """Lists the files that differ from the header's version or the changelog's date."""
    version = in_header(root)
    released = RELEASED.search(read(root, CHANGES))
    if released is None:
        return [f'{CHANGES} has no section "## {version} - <year-month-day>"']
    day = released.group(2)
    said = [(CHANGES, released.group(1), version)]
    entry = ENTRY.match(read(root, DEBIAN))
    if entry is None:
        raise VersionError(f"{DEBIAN} does not start with a gossipod version")
    date = email.utils.parsedate_to_datetime(entry["date"]).date().isoformat()
    said += [(DEBIAN, entry["version"], version), (DEBIAN, date, day)]
    title = TITLE.search(read(root, MANUAL))
    if title is None:
        raise VersionError(f"{MANUAL} has no title with a date and a version")
    said += [(MANUAL, title.group(2), version), (MANUAL, title.group(1), day)]
    said += [(PORT, found, version) for found in PORT_VERSION.findall(read(root, PORT))]
    said += [(CONTROL, found, abi(version)) for found in PACKAGE_ABI.findall(read(root, CONTROL))]
    return [f"{name} says {here or 'nothing'}, not {there}"
            for name, here, there in said if here != there]


def newest_changes(root: Path, version: str, today: str) -> tuple[str, str]:
    """Returns CHANGELOG.md with a dated section for the version on top, and that date."""
    text = read(root, CHANGES)
    released = RELEASED.search(text)
    newest = released.group(1) if released else "0.0.0"
    changes = unreleased(root)
    if not changes:
        if released is None or newest != version:
            raise VersionError(f'{CHANGES} has nothing under "Unreleased", and its newest section '
                               f"is {newest}; describe the changes in {version}")
        return text, released.group(2)
    if numbers(version) <= numbers(newest):
        raise VersionError(f'{CHANGES} has changes under "Unreleased", which need a version newer '
                           f"than {newest}; or move them into its section")
    section = f"## Unreleased\n\n## {version} - {today}\n\n{changes}\n\n"
    return UNRELEASED.sub(lambda _: section, text, count=1), today


def numbers(version: str) -> list[int]:
    if not re.fullmatch(r"(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}", version):
        raise VersionError(f"{version!r} is not a valid version; use a form like 0.2.0")
    return [int(each) for each in version.split(".")]


def abi(version: str) -> str:
    """The version in the soname, as in cmake/version.cmake."""
    major, minor, _ = numbers(version)
    return f"0.{minor}" if major == 0 else str(major)


def entry_date(debian: str, version: str, day: str) -> str:
    """Noon of that day, or just after its last release: lintian requires increasing dates."""
    times = [datetime.datetime.fromisoformat(f"{day}T12:00:00+00:00")]
    for entry in ENTRY.finditer(debian):
        time = email.utils.parsedate_to_datetime(entry["date"])
        if entry["version"] != version and time.date().isoformat() == day:
            times.append(time + datetime.timedelta(minutes=1))
    return email.utils.format_datetime(max(times))


def write(root: Path, version: str, today: str) -> None:
    """Sets the version everywhere. Writes nothing if any file has an unexpected format."""
    parts = numbers(version)
    changes, day = newest_changes(root, version, today)

    header = read(root, HEADER)
    for part, number in zip(("MAJOR", "MINOR", "PATCH"), parts, strict=True):
        header = re.sub(rf"^(#define GOSSIPOD_VERSION_{part}) \d+$", rf"\1 {number}", header,
                        flags=re.M)
    debian = read(root, DEBIAN)
    newest = ENTRY.match(debian)
    if newest is None:
        raise VersionError(f"{DEBIAN} does not start with a gossipod version")
    date = entry_date(debian, version, day)
    if newest["version"] == version:
        debian = debian[:newest.start("date")] + date + debian[newest.end("date"):]
    else:
        debian = (f"gossipod ({version}-0gossipod1) unstable; urgency=medium\n\n"
                  f"  * New release; its changes are in {CHANGES}.\n\n"
                  f" -- {newest['who']}  {date}\n\n") + debian
    manual = read(root, MANUAL)
    if not TITLE.search(manual):
        raise VersionError(f"{MANUAL} has no title with a date and a version")
    manual = TITLE.sub(f'.TH GOSSIPOD 1 "{day}" "gossipod {version}"', manual)

    texts = {HEADER: header, CHANGES: changes, DEBIAN: debian, MANUAL: manual,
             PORT: PORT_VERSION.sub(version, read(root, PORT)),
             CONTROL: PACKAGE_ABI.sub(abi(version), read(root, CONTROL))}
    for name, text in texts.items():
        (root / name).write_text(text, encoding="utf-8")
    for path in list((root / "debian").glob("libgossipod[0-9]*.install")):
        path.rename(path.with_name(f"libgossipod{abi(version)}.install"))


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n")[0])
    parser.add_argument("--root", type=Path, default=Path(__file__).resolve().parent.parent)
    parser.add_argument("--set", metavar="VERSION", help="set this version in all files")
    parser.add_argument("--release", action="store_true", help="fail if not ready for release")
    options = parser.parse_args()
    try:
        if options.set:
            today = datetime.datetime.now(datetime.UTC).date()
            write(options.root, options.set, today.isoformat())
        wrong = disagreements(options.root)
        version = in_header(options.root)
        if options.release and unreleased(options.root):
            wrong.append(f'{CHANGES} has changes under "Unreleased"; move them into the section of '
                         f"{version}, or create a new one with tools/version.py --set VERSION")
    except VersionError as error:
        wrong = [str(error)]
    for each in wrong:
        print(f"version.py: {each}", file=sys.stderr)
    if wrong:
        return 1
    print(version)
    return 0


if __name__ == "__main__":
    sys.exit(main())
