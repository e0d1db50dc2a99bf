#!/usr/bin/env python3
"""Each rule of tools/check_docs.py bites: a small tree that is right, then one bad change."""

import tempfile
import unittest
from pathlib import Path
from unittest import mock

import check_docs

GOOD = {
    "src/base/metric_table.h": """
    // --- Probes

    {Counter::probes, "probes", "times", "started"},
    // --- Gauges

    {&Stats::health, "health", "", "health"},
""",
    "include/gossipod/observer.h": """
    // info: by. It failed.
    died = 1,
""",
    "include/gossipod/config.h": "B& with_name(int n);\nB& with_key(int n);\n",
    "include/gossipod/limits.h": """
// --- Names

// names: known. If exceeded: refused.
inline constexpr std::size_t names_max = 1;
""",
    "docs/metrics.md": """
<!-- table counters -->

### Probes

| counter | description |
| --- | --- |
| `probes` | started |

<!-- end of table -->
""",
    "docs/configuration.md": "| `name` | x |\n| `key` | x |\n",
    "docs/migrating.md": "| Keys | `with_key` |\n",
    "docs/limits.md": """# Limits
<!-- table limits -->

## Names

| limit | value | applies to | if exceeded |
| --- | --- | --- | --- |
| `names_max` | 1 names | known | refused |

<!-- end of table -->
""",
    "tests/interop/README.md": "| P1 | x | `A.B`, `test_c` |\n| Q1 | x | none: y |\n",
    **dict.fromkeys(check_docs.INDEXES, "`A.B`, `test_c`\n"),
    "tests/a_test.cc": "TEST_F(A, B) {}\n",
    "tests/c_test.py": "class C:\n    def test_c(self):\n        pass\n",
    "README.md": "See [keys](docs/limits.md#limits).\n```cpp\nint main() {}\n```\n",
    "examples/hello.cc": "int main() {}\n",
}


class Rules(unittest.TestCase):
    def offences(self, changes):
        with tempfile.TemporaryDirectory() as folder:
            for path, text in {**GOOD, **changes}.items():
                file = Path(folder) / path
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_text(text, encoding="utf-8")
            return check_docs.run(folder)

    def expect(self, path, old, new, what):
        self.assertIn(old, GOOD[path])
        found = self.offences({path: GOOD[path].replace(old, new)})
        self.assertTrue(any(what in each for each in found), found)

    def test_right_documents_are_right(self):
        self.assertEqual([], self.offences({}))

    def test_tables(self):
        self.expect("docs/metrics.md", "started", "ended", "is out of date")
        self.expect("src/base/metric_table.h", "started", "ended", "docs/metrics.md: is out of")
        self.expect("docs/limits.md", "names_max", "name_max", "docs/limits.md: is out of date")
        self.expect("include/gossipod/limits.h", "// names: known", "// known", "the comment above")

    def test_knobs(self):
        self.expect("docs/configuration.md", "| `name` | x |\n", "", "knob with_name is not")
        self.expect("docs/configuration.md", "name", "x", "knob with_x does not exist")
        self.expect("README.md", "See", "`with_color`, see", "knob with_color does not exist")
        self.expect("docs/migrating.md", "with_key", "key", "knob with_key is not")

    def test_indexes(self) -> None:
        self.expect(check_docs.INDEXES[0], "test_c", "test_d", "there is no test test_d")
        with mock.patch.object(check_docs, "INDEXES", ["tests/moved.md"]):
            self.assertEqual(["tests/moved.md: is missing"], self.offences({}))

    def test_parity(self):
        for old, new, what in (
                ("A.B", "A.C", "row P1: there is no test A.C"),
                ("test_c", "test_d", "row P1: there is no test test_d"),
                (", `test_c`", ", by eye", "row P1 names no tests and does not say why"),
                ("none: y", "y", "row Q1 names no tests and does not say why"),
                ("| P1 | x |", "| P1 |", "row P1 has 2 columns"),
                ("| Q1 |", "| Q2 |", "the rows Q are not numbered from 1 on")):
            self.expect("tests/interop/README.md", old, new, what)
        self.expect("tests/a_test.cc", "B", "C", "row P1: there is no test A.B")

    def test_links(self):
        self.expect("README.md", "limits.md#", "limit.md#", "leads nowhere")
        self.expect("README.md", "#limits", "#bounds", "has no such heading")
        self.expect("README.md", "See", "See `src/absent.cc` and", "there is no src/absent.cc")

    def test_the_program_of_the_readme(self):
        self.expect("examples/hello.cc", "{}", "{ }", "is not examples/hello.cc")


if __name__ == "__main__":
    unittest.main()
