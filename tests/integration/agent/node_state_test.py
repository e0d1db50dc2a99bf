"""node_state_test.py [PART OF A NAME]: tests replicated state in `gossipod node`."""

import contextlib
import sys
import unittest

from support.agents import OURS, free_address
from support.harness import Node, Process
from support.runner import run


class TextNode(Process):
    def wait_for(self, end):
        self.wait(lambda line: line.endswith(end), end)


def command(name, *flags):
    return [OURS, "node", "--name", name, "--bind", free_address(), *flags]


class NodeState(unittest.TestCase):
    def start(self, kind, name, *flags):
        return self.enterContext(contextlib.closing(kind(command(name, *flags), name)))

    def test_changes_are_printed_as_json_and_as_text(self):
        a = self.start(Node, "a", "--json", "--state")
        b = self.start(TextNode, "b", "--state", "--join", a.addr)
        b.wait_for("a                 start")
        a.write_bytes(b'state-set "a key" \x1b[2J \xff\n')
        entry = {"key": "a key", "value_hex": "1b5b324a20ff"}
        event = a.wait_kind("state_changed", node="a", changes=[entry])
        self.assertRegex(event["generation"], r"^\d{16,}$")
        self.assertEqual(a.ask("state", "state")["entries"], [entry])
        b.wait_for(r'set a key = "\x1b[2J \xff"')
        b.write("state a")
        b.wait_for("1 keys, 11 bytes")
        a.write('state-erase "a key"')
        a.wait_kind("state_changed", changes=[{"key": "a key", "value": None}])
        b.wait_for("delete a key")
        a.write("state-set long " + "x" * 5000)
        b.wait(lambda line: "set long = 5000 bytes, fnv1a" in line, "the size")
        a.write("quit")
        b.wait_for("a                 end")

    def test_mistakes_are_reported(self):
        on, off = self.start(Node, "a", "--json", "--state"), self.start(Node, "b", "--json")
        for node, line, text in ((on, "state c", "no map"), (on, "state-set", "empty"),
                                 (on, "state-erase a b", "one KEY"), (off, "state", "--state"),
                                 (on, "state-set k " + "x" * 65537, "65536"),
                                 (off, "state-set k v", "state")):
            self.assertIn(text, node.ask(line, "error")["error"])


if __name__ == "__main__":
    sys.exit(run([NodeState], 2, *sys.argv[1:]))
