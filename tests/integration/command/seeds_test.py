"""file: and exec: seeds of `gossipod node`, and --wait-for.

  seeds_test.py --command gossipod
"""

import argparse
import pathlib
import socket
import sys
import tempfile

from command_story import CommandStory
from support import runner, story
from support.harness import PATIENCE, Node, until
from support.steady_ports import reserved


class Seeds(CommandStory):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="gossipod_seeds.")
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.list = self.folder / "seeds"

    def test_a_file_is_read_again_when_it_changes(self):
        seed, other = self.node("seed"), self.node("other")
        self.list.write_bytes(b"\xef\xbb\xbf# empty so far\r\n\r\n")
        node = self.node("node", "--join", f"file:{self.list}")
        self.list.write_text(f"{seed.addr}  # the first\n", encoding="ascii")
        node.wait_kind("join", node="seed")
        self.list.write_text(f"{seed.addr}\n{other.addr}\n", encoding="ascii")
        node.wait_kind("join", node="other")

    def test_a_failing_command_is_reported_and_retried(self):
        seed = self.node("seed")
        node = self.node("node", "--join", f"exec:grep : {self.list} | sort, >&2; cat {self.list}")
        error = node.wait_kind("error", command="join")["error"]
        self.assertIn("No such file", error)
        self.list.write_text(f"{seed.addr}\n", encoding="ascii")
        node.wait_kind("join", node="seed")
        self.assertEqual(len(node.seen("error")), 1, node.story())

    def test_output_that_follows_the_exit_is_read(self):
        seed = self.node("seed")
        late = ("(while grep -sqv ') Z' /proc/$$/stat; do sleep 0.01; done; "
                f"sleep 0.1; echo {seed.addr}) &")
        self.node("node", "--join", f"exec:{late}").wait_kind("join", node="seed")

    def test_a_daemon_of_the_command_blocks_nothing_and_may_write_on(self):
        seed = self.node("seed")
        daemon = f"until test -e gate || test ! -d {self.folder}; do sleep 0.05; done"
        node = self.node("node", "--join", f"exec:cd {self.folder}; echo {seed.addr}; "
                         f"({daemon}; echo late; echo late >&2; : > lived) &")
        node.wait_kind("join", node="seed")
        (self.folder / "gate").touch()
        until((self.folder / "lived").exists, "the daemon goes on", node)

    def test_a_hanging_command_blocks_nothing(self):
        seed = self.node("seed")
        node = self.node("node", "--join", "exec:sleep 1000 | cat")
        self.assertEqual(node.join(seed)["contacted"], 1)
        node.write("quit")
        self.assertEqual(node.exit_code(PATIENCE / 3), 0)

    def test_ready_once_enough_members_have_joined(self):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
            manager.bind(str(self.folder / "manager"))
            manager.settimeout(PATIENCE)
            node = Node(["/usr/bin/env", f"NOTIFY_SOCKET={self.folder / 'manager'}", self.command,
                         "node", "--json", "--name", "node", "--bind", reserved(),
                         "--wait-for", "3"], "node")
            self.addCleanup(node.close)
            self.node("second", "--join", node.addr)
            node.wait_kind("join", node="second")
            self.assertEqual(node.seen("gathered"), [])
            self.node("third", "--join", node.addr)
            self.assertEqual(node.wait_kind("gathered")["members"], 3)
            self.assertEqual(manager.recv(100), b"READY=1")
        interrupted = self.node("interrupted", "--wait-for", "2")
        interrupted.write("quit")
        self.assertEqual(interrupted.exit_code(), 0)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--command", required=True)
    parser.add_argument("--only", help="tests whose name contains this")
    options = parser.parse_args()
    CommandStory.command = story.executable(options.command)
    return runner.run([Seeds], 4, options.only)


if __name__ == "__main__":
    sys.exit(main())
