#!/usr/bin/env python3
"""The commands on stdin of `gossipod node`, and the fields of each line of --json.

  command_test.py --command gossipod

command.json has the fields as released. node_cases.py tests its options.
"""

import argparse
import json
import socket
import sys
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path[:0] = [str(HERE.parent / "interop"), str(HERE.parent / "hostile")]

import lies  # noqa: E402
from harness import Node  # noqa: E402
from steady_ports import reserved  # noqa: E402

RECORD = HERE / "command.json"
KEY = "000102030405060708090a0b0c0d0e0f"
OTHER_KEY = "101112131415161718191a1b1c1d1e1f"
BYTES = b"\xff\xfe"  # no text


class Session:
    """Everything that makes a line: two members, and a stranger who says things about them."""

    def __init__(self, command):
        self.command = command
        self.nodes = []

    def start(self, name, *more):
        node = Node([self.command, "node", "--json", "--trace", "--name", name, "--bind",
                     reserved(), "--profile", "local", *more], name)
        self.nodes.append(node)
        return node

    def run(self):
        """kind of line -> its fields in all lines of that kind, each with its types."""
        try:
            self.play()
            return self.fields()
        finally:
            for node in self.nodes:
                node.close()

    def play(self):
        anna = self.start("anna", "--meta", "first")
        bert = self.start("bert")
        for commands, answer in (
                ([f"join {anna.addr}", "join 127.0.0.1:1"], "joined"),
                (["send anna hello", "send-reliable anna hello", "send-size anna 5000",
                  "broadcast hello", "send nobody hello"], "sent"),
                (["ping anna", "ping nobody"], "pinged"),
                (["members"], "members"),
                (["stats"], "stats"),
                (["remove nobody"], "removed"),
                (["dance"], "error")):
            for command in commands:
                bert.ask(command, answer)
        anna.wait_kind("message", size=5000)
        bert.write("meta second")
        anna.wait_kind("update", node="bert")
        bert.write_bytes(b"meta " + BYTES + b"\nsend-reliable anna " + BYTES + b"\n")
        anna.wait(lambda line: "data_hex" in line, "bytes that are no text")
        anna.wait(lambda line: line["kind"] == "update" and "meta_hex" in line, "such metadata")
        self.claim(anna, lies.SUSPECT, Incarnation=1 << 20, Node="bert", From="anna")
        anna.wait_kind("suspect", node="bert")
        anna.wait_kind("alive", node="bert")
        bert.wait_kind("refuted")
        self.claim(anna, lies.ALIVE, **lies.member("bert", "127.0.0.9", 9, 1 << 21))
        anna.wait_kind("conflict", node="bert")
        carl = self.start("carl")
        carl.join(anna)
        anna.wait_kind("join", node="carl")
        carl.kill()
        anna.wait_kind("dead", node="carl")
        anna.ask("remove carl", "removed")
        bert.ask("leave", "left")
        anna.wait_kind("leave", node="bert")
        keyed = self.start("dora", "--key", KEY)
        for command in ("keys", f"key-add {OTHER_KEY}", f"key-use {OTHER_KEY}",
                        f"key-remove {KEY}"):
            keyed.ask(command, "keys")
        keyed.write("quit")
        keyed.exit_code()

    @staticmethod
    def claim(node, kind, **fields):
        host, port = node.addr.rsplit(":", 1)
        with socket.socket(type=socket.SOCK_DGRAM) as stranger:
            stranger.sendto(lies.message(kind, **fields), (host, int(port)))

    def fields(self):
        found = {}
        for line in (line for node in self.nodes for line in node.lines()):
            self.note(found.setdefault(line["kind"], {}), line)
        return {kind: {name: " ".join(sorted(types)) for name, types in sorted(fields.items())}
                for kind, fields in sorted(found.items())}

    def note(self, fields, line, before=""):
        for name, value in line.items():
            name = name.removesuffix("_hex")  # bytes that are no text: play() has looked for them
            kind = "number" if type(value) in (int, float) else type(value).__name__
            fields.setdefault(before + name, set()).add(kind)
            if isinstance(value, list):
                for row in (row for row in value if isinstance(row, dict)):
                    self.note(fields, row, before + name + ".")


class Released(unittest.TestCase):
    command = None

    def setUp(self):
        self.record = json.loads(RECORD.read_text(encoding="utf-8"))

    def test_lines(self):
        today = Session(self.command).run()
        for kind, released in self.record["lines"].items():
            for name, types in released.items():
                with self.subTest(kind=kind, field=name):
                    self.assertIn(name, today.get(kind, {}))
                    self.assertLessEqual(set(today[kind][name].split()), set(types.split()))


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n", maxsplit=1)[0])
    parser.add_argument("--command", required=True)
    given = parser.parse_args()
    Released.command = given.command
    unittest.main(argv=[sys.argv[0]], verbosity=2)


if __name__ == "__main__":
    main()
