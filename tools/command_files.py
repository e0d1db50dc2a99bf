#!/usr/bin/env python3
"""command_files.py [--check] COMMAND: generates the files that list the options.

Runs the built COMMAND with --help, `agent --help-all` and `help --json`, and writes

* packaging/completion/: for bash, zsh and fish
* in packaging/man/gossipod.1 the lists between `.\\" options of NAME` and `.\\" end`
* the tables of docs/configuration.md, and the Options type of the Python package

With --check nothing is written; exits with 1 if something would change.
"""

import argparse
import json
import re
import subprocess
import sys
from dataclasses import dataclass, field
from pathlib import Path

sys.dont_write_bytecode = True
import option_reference  # noqa: E402

ROOT = Path(__file__).resolve().parent.parent


@dataclass
class Option:
    name: str  # without the dashes
    value: str  # what stands for it, or nothing if it takes none
    about: str
    choices: list = field(default_factory=list)
    again: bool = False
    dashes: str = "--"  # Serf's flags have one

    @property
    def flag(self):
        return self.dashes + self.name

    @property
    def is_file(self):
        return self.value in ("FILE", "DIR")


@dataclass
class Program:
    options: dict  # of each subcommand; of the program itself under ""
    subcommands: dict  # name -> what it is for


def entries(text):
    """The rows that src/app/options/help_page.cc writes: (term, value, description)."""
    rows = re.findall(r"^  (\S+)(?: (\S+))?((?: {2,}.*)?(?:\n {3,}.*)*)", text, re.M)
    return [(term, value, " ".join(about.split())) for term, value, about in rows]


def option_of(term, value, about):
    choices = value[1:-1].split(",") if value.startswith("{") else []
    name = term.lstrip("-")
    return Option(name, "WORD" if choices else value, about, choices,
                  again="repeatable" in about.lower(), dashes=term.removesuffix(name))


def output_of(command, *arguments):
    return subprocess.run([command, *arguments], capture_output=True, text=True, check=True,
                          timeout=60).stdout


def read_program(command):
    rows = entries(output_of(command, "--help"))
    program = Program({}, {term: about for term, _, about in rows if term[0] != "-"})
    for name in ("", *program.subcommands):
        flag = "--help-all" if name == "agent" else "--help"
        rows = entries(output_of(command, *name.split(), flag))
        program.options[name] = [option_of(*row) for row in rows if row[0][0] == "-"]
    return program


# --- bash

BASH = """\
# gossipod(1) completed by bash. Written by tools/command_files.py.
_gossipod() {
  local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]} subcommand= i
  COMPREPLY=()
  # --level=basic comes as three words.
  if [[ $word == = ]]; then
    word=
  elif [[ $before == = && COMP_CWORD -gt 2 ]]; then
    before=${COMP_WORDS[COMP_CWORD - 2]}
  fi
  for ((i = 1; i < COMP_CWORD; ++i)); do
    case ${COMP_WORDS[i]} in
      SUBCOMMANDS) subcommand=${COMP_WORDS[i]} && break ;;
    esac
  done
  case $subcommand:$before in
VALUES
  esac
  case $subcommand in
OPTIONS
  esac
}
complete -F _gossipod gossipod
"""


def bash(program):
    values = {}  # what to do -> after which words
    for subcommand, options in program.options.items():
        for option in options:
            if not option.value:
                continue
            reply = ("return" if not option.choices and not option.is_file else
                     "COMPREPLY=($(compgen -f -- \"$word\")); return" if option.is_file else
                     f"COMPREPLY=($(compgen -W '{' '.join(option.choices)}' -- \"$word\")); return")
            values.setdefault(reply, []).append(f"{subcommand}:{option.flag}")
    cases = []
    for reply, places in values.items():
        cases += ["    " + " | \\\n      ".join(places) + ")", f"      {reply} ;;"]
    words = []
    for subcommand, options in program.options.items():
        offered = [option.flag for option in options]
        if not subcommand:
            offered = [*program.subcommands, *offered]
        words += [f"    {subcommand or chr(39) * 2})",
                  "      COMPREPLY=($(compgen -W '", *wrapped(offered, "        "),
                  "      ' -- \"$word\")) ;;"]
    return (BASH.replace("SUBCOMMANDS", " | ".join(program.subcommands))
            .replace("VALUES", "\n".join(cases)).replace("OPTIONS", "\n".join(words)))


def wrapped(words, indent):
    lines = [indent]
    for word in words:
        if len(lines[-1]) + len(word) > 95:
            lines.append(indent)
        lines[-1] += ("" if lines[-1].isspace() else " ") + word
    return lines


# --- zsh and fish

ZSH = """\
#compdef gossipod
# gossipod(1) completed by zsh. Written by tools/command_files.py.
if ((CURRENT == 2)); then
  local -a subcommands=(
SUBCOMMANDS
  )
  _describe -t commands subcommand subcommands
  _arguments \\
    OWN
  return
fi
shift words
((CURRENT--))
case $words[1] in
CASES
esac
"""


def zsh_quoted(text):
    return text.replace("'", "'\\''")


def zsh_option(option):
    about = re.sub(r"([\[\]:\\])", r"\\\1", option.about)
    text = option.flag
    if option.value:
        action = "_files" if option.is_file else f"({' '.join(option.choices)})"
        value = option.value.replace(":", "\\:")
        text += f"=[{about}]:{value}:{action if action != '()' else ' '}"
    else:
        text += f"[{about}]"
    return f"'{'*' if option.again else ''}{zsh_quoted(text)}'"


def zsh(program):
    def arguments(options, indent):
        return (" \\\n" + indent).join(map(zsh_option, options))

    subcommands = [f"    '{name}:{zsh_quoted(about)}'"
                   for name, about in program.subcommands.items()]
    cases = []
    for name in program.subcommands:
        if not program.options[name]:
            cases.append(f"  {name}) ;;")
            continue
        cases += [f"  {name})", "    _arguments \\",
                  "      " + arguments(program.options[name], "      ") + " ;;"]
    return (ZSH.replace("SUBCOMMANDS", "\n".join(subcommands)).replace("CASES", "\n".join(cases))
            .replace("OWN", arguments(program.options[""], "    ")))


def fish(program):
    def quoted(text):
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'"

    lines = ["# gossipod(1) completed by fish. Written by tools/command_files.py.",
             "complete -c gossipod -f"]
    for name, about in program.subcommands.items():
        lines.append(f"complete -c gossipod -n __fish_use_subcommand -a {name} -d {quoted(about)}")
    for name, options in program.options.items():
        when = f"'__fish_seen_subcommand_from {name}'" if name else "__fish_use_subcommand"
        for option in options:
            takes = "" if not option.value else " -r -F" if option.is_file else " -x"
            choices = f" -a {quoted(' '.join(option.choices))}" if option.choices else ""
            kind = "-l" if option.dashes == "--" else "-o"
            lines.append(f"complete -c gossipod -n {when} {kind} {option.name}{takes}{choices}"
                         f" -d {quoted(option.about)}")
    return "\n".join(lines) + "\n"


# --- the manual page

def roff(text):
    text = text.replace("\\", "\\e").replace("-", "\\-")
    return "\\&" + text if text.startswith((".", "'")) else text


def manual_list(options):
    lines = []
    for option in options:
        value = "|".join(option.choices) or option.value
        lines += [".TP", f"\\fB{roff(option.flag)}\\fR"
                  + (f" \\fI{roff(value)}\\fR" if value else "")]
        lines.append(roff(option.about) + ".")
    return lines


def own_options(program, name):
    """Who takes all options of `node` lists only the others."""
    common = program.options.get("node", [])
    options = program.options[name]
    if name == "node" or any(option not in options for option in common):
        return options
    return [option for option in options if option not in common]


def manual(program, text):
    for name in program.options:
        options = own_options(program, name)
        begin, end = f'.\\" options of {name or "gossipod"}\n', '.\\" end\n'
        head, found, rest = text.partition(begin)
        if not found:
            raise SystemExit(f"the man page has no place for the options of {name or 'gossipod'}")
        text = head + begin + "\n".join([*manual_list(options), end]) + rest.split(end, 1)[1]
    return text


def files(command, root=ROOT):
    """Path below root -> what should stand there."""
    program = read_program(command)
    page = root / "packaging/man/gossipod.1"
    reference = json.loads(output_of(command, "help", "--json"))
    generated = {path: render(reference, (root / path).read_text(encoding="utf-8"))
                 for path, render in (("docs/configuration.md", option_reference.manual),
                                      ("python/gossipod/options.py",
                                       option_reference.python_module))}
    return {**generated, "packaging/completion/gossipod.bash": bash(program),
            "packaging/completion/_gossipod": zsh(program),
            "packaging/completion/gossipod.fish": fish(program),
            "packaging/man/gossipod.1": manual(program, page.read_text(encoding="utf-8"))}


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    parser.add_argument("--check", action="store_true")
    parser.add_argument("command")
    options = parser.parse_args()
    stale = 0
    for path, text in files(options.command).items():
        file = ROOT / path
        if file.is_file() and file.read_text(encoding="utf-8") == text:
            continue
        stale += 1
        if options.check:
            print(f"{path} is out of date: run tools/command_files.py")
        else:
            file.write_text(text, encoding="utf-8")
            print(f"wrote {path}")
    return 1 if options.check and stale else 0


if __name__ == "__main__":
    sys.exit(main())
