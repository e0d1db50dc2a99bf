#!/usr/bin/env python3
"""What the documents show is true: programs, commands, what they print, and bytes.

* every ```cpp block compiles: all of them together, as one unit, without code being made
* every other block has a name, by which a test reads and runs it
* the options of each `gossipod` command are in its help, and each goal of `make` exists
* the example of README.md prints what is shown
* the bytes that docs/wire.md shows are in the vectors of tests/golden
* the index in README.md links to every page of the manual

A block that is a whole program, or declares things only, is taken as it is. Any other is put into a
function that has a `node`, and returns a number. Blocks that include gossipod/asio.h are compiled
only in builds with Asio.
"""

import argparse
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from support.code_blocks import all_blocks, code_block, pages
from support.paths import ROOT

ARGS = argparse.Namespace()
WERROR = ["-Werror"] if os.environ.get("GOSSIPOD_WERROR") == "ON" else []
TOOLS = {"until", "openssl", "chmod", "cmake", "ldconfig", "apt-get", "c++", "pip", "serf",
         "install", "systemctl", "journalctl", "curl", "dig", "getent", "promtool", "cd", "echo",
         "docker", "kubectl", "haproxy", "mkdir", "python3", "rm", "touch", "systemd-sysusers",
         "cat"}


def documents():
    return [ROOT / "README.md", *sorted((ROOT / "docs").glob("*.md"))]


def blocks(language):
    """(where, text) of each block in that language."""
    return [(block.where, block.text) for block in all_blocks() if block.language == language]


def compiled_form(where, text, number):
    """The block inside a namespace of its own, with its includes in front of that."""
    path, line = where.split(":")
    lines = text.split("\n")
    includes = [each for each in lines if each.startswith("#include")]
    body = "\n".join("" if each.startswith("#include") else each for each in lines)
    if not re.search(r"^(?:int main\(|class |struct |[\w:<>]+ \w+\([^;]*\) \{$)", body, re.M):
        body = f"int snippet(gossipod::Gossipod& node) {{ {{\n{body}}} (void)node; return 0; }}"
        line = int(line) - 1
    return includes, f'namespace snippet_{number} {{\n#line {line} "{path}"\n{body}\n}}\n'


class Snippets(unittest.TestCase):
    def test_programs_compile(self):
        includes, bodies = set(), []
        for number, (where, text) in enumerate(blocks("cpp")):
            if "<gossipod/asio.h>" in text and not ARGS.asio_include:
                continue
            with self.subTest(where):
                more, body = compiled_form(where, text, number)
                includes |= set(more)
                bodies.append(body)
        self.assertGreater(len(bodies), 5)
        usual = "".join(f"#include <{name}>\n" for name in (
            "gossipod/gossipod.h", "gossipod/leader.h", "gossipod/metadata.h", "gossipod/metrics.h",
            "gossipod/rendezvous.h", "chrono", "cstdio", "cstdlib", "string", "vector"))
        unit = (usual + "\n".join(sorted(includes)) + "\nusing namespace std::chrono_literals;\n"
                "#define main program\n" + "".join(bodies))
        asio = ["-idirafter", ARGS.asio_include] if ARGS.asio_include else []
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder) / "snippets.cc"
            file.write_text(unit, encoding="utf-8")
            done = subprocess.run(
                [ARGS.compiler, "-std=c++20", "-fsyntax-only", "-Wall", "-Wextra", *WERROR,
                 "-Wno-return-type", "-Wno-unused-function",
                 f"-I{ROOT / 'include'}", *asio, file],
                capture_output=True, text=True, check=False, timeout=120)
        self.assertEqual(0, done.returncode, done.stderr)

    def test_commands_exist(self):
        lines = []
        for where, text in blocks("sh"):
            lines += [(where, line) for line in text.split("\n")]
        for where, text in blocks("console"):
            lines += [(where, line[2:]) for line in text.split("\n") if line.startswith("$ ")]
        self.assertGreater(len(lines), 5)
        for where, line in lines:
            words = re.sub(r"^[A-Z_]+=\$\(cat [\w.]+\) ", "", line).split("#")[0].split()
            if words and words[0] == "sudo":
                del words[0]
            if words:
                with self.subTest(f"{where}: {line}"):
                    self.check_command(words)

    def check_command(self, words):
        program = words[0]
        name = program.rsplit("/", 1)[-1]
        if program == "make":
            makefile = (ROOT / "Makefile").read_text(encoding="utf-8")
            for goal in words[1:]:
                if "=" not in goal:
                    self.assertRegex(makefile, rf"(?m)^{re.escape(goal)}:")
                else:
                    self.assertRegex(makefile, rf"(?m)^{goal.split('=')[0]} \?=")
        elif name == "gossipod":
            self.check_options(words[1:])
        elif "examples/" in program:
            self.assertTrue((ROOT / "examples" / f"{name}.cc").is_file())
        elif program.startswith(("tools/", "tests/", "bench/", "python/")):
            self.assertTrue((ROOT / program).is_file())
        elif not program.startswith("build/"):  # what the document has just told to build
            self.assertIn(program, TOOLS)

    def check_options(self, words):
        """Subcommand and options are in the command's own help."""
        plain = [word for word in words if not word.startswith("-")]
        sub = plain[:1] if words and not words[0].startswith("-") else []
        flag = "--help-all" if sub == ["agent"] else "--help"
        done = subprocess.run([ARGS.command, *sub, flag], capture_output=True, text=True,
                              check=False, timeout=60)
        self.assertEqual(0, done.returncode, done.stdout + done.stderr)
        for word in words[:words.index("--")] if "--" in words else words:
            if word.startswith("--"):
                self.assertRegex(done.stdout, rf"{re.escape(word.split('=')[0])}\b")

    def test_examples_print_what_is_shown(self):
        command, shown = code_block("readme-hello").split("\n", 1)
        done = subprocess.run([ARGS.examples / command.removeprefix("$ build/release/examples/")],
                              capture_output=True, text=True, check=False, timeout=60)
        self.assertEqual((0, shown, ""), (done.returncode, done.stdout, done.stderr))

    def test_bytes_are_those_of_the_vectors(self):
        golden = "".join(path.read_text(encoding="utf-8")
                         for path in sorted((ROOT / "tests" / "golden").glob("*.json")))
        text = (ROOT / "docs" / "wire.md").read_text(encoding="utf-8")
        shown = re.findall(r"`([0-9a-f ]{10,})`", text)
        for _, block in blocks("hex"):
            begins = [re.match(r"(?: {3})?((?:[0-9a-f]{2,} +)+)", line)
                      for line in block.rstrip("\n").split("\n")]
            shown.append("".join(begin.group(1) for begin in begins))
        self.assertGreater(len(shown), 6)
        for each in shown:
            self.assertIn(each.replace(" ", ""), golden)

    def test_the_index_lists_every_page(self):
        readme, *others = documents()
        index = readme.read_text(encoding="utf-8").split("\n## Manual\n")[1]
        for page in others:
            self.assertIn(f"](docs/{page.name})", index)

    def test_every_block_is_read_by_a_test(self):
        tests = "".join(path.read_text(encoding="utf-8") for path in ROOT.glob("tests/**/*.py"))
        read = set(re.findall(r'code_block\(\s*"([\w-]+)"', tests))
        self.assertEqual([], [block.where for block in all_blocks()
                              if block.language not in ("cpp", "hex") and block.name not in read])
        for name in read:
            code_block(name)

    def test_the_manual_is_short(self):
        words = {page.name: len(page.read_text(encoding="utf-8").split()) for page in pages()}
        self.assertLessEqual(len(words), 30)
        self.assertLessEqual(sum(words.values()), 62_000)
        self.assertLess(words["README.md"] + words["getting_started.md"] + words["cpp.md"], 4_500)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--examples", type=Path, required=True)
    parser.add_argument("--compiler", default="c++")
    parser.add_argument("--asio-include", default="")
    parser.add_argument("--command", type=Path, required=True)
    parser.parse_args(namespace=ARGS)
    unittest.main(argv=["snippets_test"], verbosity=2)


if __name__ == "__main__":
    main()
