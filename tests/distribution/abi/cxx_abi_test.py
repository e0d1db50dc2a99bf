"""The C++ ABI check fails for each kind of break, and passes compatible changes."""

import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import cxx_abi

LIBRARY = {
    "include/gossipod/node.h": """
        #include <memory>
        #include <optional>
        #include <variant>
        #pragma GCC visibility push(default)
        enum class State { alive, dead };
        struct Timing { int interval; };
        struct Config { int port; int fanout; std::optional<Timing> timing; };
        struct Handler { virtual ~Handler() = default; virtual void on_join() {} };
        struct __attribute__((visibility("hidden"))) Core;
        struct Report { int joined; };
        struct Node {
          static std::variant<Node, Report> create();
          State start(const Config&, Handler&);
          short size() const;
          std::shared_ptr<Core> core;
        };
        #pragma GCC visibility pop
    """,
    "src/node.cc": """
        #include <gossipod/node.h>
        struct Step { enum class Kind { ping, ack }; Kind kind; };
        struct Core { Config config; char rows; Handler none; Step step; };
        std::variant<Node, Report> Node::create() { return Report{}; }
        State Node::start(const Config& config, Handler& handler) {
          core = std::make_shared<Core>();
          core->config = config;
          handler.on_join();
          return State::alive;
        }
        short Node::size() const { return core->rows; }
    """,
}
BREAKS = [("int port;", "int port; bool bonds;"),
          ("int port; int fanout;", "int fanout; int port;"),
          ("int interval;", "float interval;"),
          ("int joined;", "float joined;"),
          ("<Node, Report>", "<Report, Node>"),
          ("alive, dead", "alive, suspect, dead"),
          ("virtual void on_join", "virtual void on_dead() {} virtual void on_join"),
          ("on_join() {}", "on_join() {} virtual void on_dead() {}"),
          ("short", "long"),
          ("size()", "count()")]
COMPATIBLE = [("char rows;", "long more[9]; char rows;"),
              ("ping, ack", "ping, nack, ack"),
              ("alive, dead", "alive, dead, left"),
              ("State Node::", '[[gnu::visibility("default")]] void added() {} State Node::')]


class CxxAbi(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, text):
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_text(text)

    def library(self, output, before="", after=""):
        for name, text in LIBRARY.items():
            self.write(name, text.replace(before, after))
        self.write("exports", "{ local: _ZSt*; _ZNSt*; _ZNKSt*; _ZN9__gnu*; };")
        cxx_abi.run("c++", "-std=c++20", "-g", "-fPIC", "-shared", "-fvisibility=hidden",
                    "-fvisibility-inlines-hidden", "-Wl,--version-script=exports", "-Iinclude",
                    "src/node.cc", "-o", output, cwd=self.folder)
        return self.folder / output

    def test_changes(self):
        old = self.library("old.so")
        for change in BREAKS + COMPATIBLE:
            with self.subTest(change):
                new = self.library("new.so", *change)
                report = cxx_abi.incompatibilities(old, new, self.folder / "include")
                self.assertEqual(change in BREAKS, bool(report), report)

    def test_a_container_counts_once_a_public_header_uses_it(self):
        for name, place in (("deque<int>", "_Deque_iterator<int> at stl_deque.h"),
                            ("unordered_map<int, int>", "unordered_map<int> at unordered_map.h")):
            entry = f"'struct std::{place}:113:1' changed:\n  type size hasn't changed\n"
            self.assertTrue(cxx_abi.is_false_positive(entry, {"node.h": "std::vector<int> a;"}))
            self.assertFalse(cxx_abi.is_false_positive(entry, {"node.h": f"std::{name} a;"}))

    def test_the_incompatible_bit_counts_only_with_a_reported_change(self):
        summary = "Leaf changes summary: 0 artifact changed (15 filtered out)\n\n"
        for status in (1, 4, 8, 9, 12):
            done = subprocess.CompletedProcess([], status, summary, "")
            with self.subTest(status), mock.patch("subprocess.run", return_value=done):
                self.assertEqual(status != 8, bool(cxx_abi.incompatibilities("old.so", "new.so")))

    def test_releases_are_the_commits_with_the_same_soname(self):
        def git(*words):
            return cxx_abi.run("git", "-c", "user.name=a", "-c", "user.email=a@example.org", *words,
                               cwd=self.folder).strip()
        git("init")
        commits = []
        for minor, patch, comment in ((1, 0, ""), (2, 0, ""), (2, 0, "// edited"), (2, 1, "")):
            self.write(cxx_abi.VERSION_HEADER, "".join(
                f"#define GOSSIPOD_VERSION_{part} {number}\n"
                for part, number in (("MAJOR", 0), ("MINOR", minor), ("PATCH", patch))) + comment)
            git("add", ".")
            git("commit", "--message", "version")
            commits.append(git("rev-parse", "--short", "HEAD"))
        self.assertEqual([commits[3], commits[1]], cxx_abi.releases(self.folder))


if __name__ == "__main__":
    unittest.main(verbosity=2)
