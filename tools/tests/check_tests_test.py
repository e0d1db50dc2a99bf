"""Each rule of tools/check_tests.py can fail: a small correct tree, and one fault per case."""

import tempfile
import unittest
from pathlib import Path
from unittest import mock

import check_tests
import tidy
from check_tests import Entry

CASE = "class {}:\n    def test_x(self): pass\n"
GOOD = {
    "tools/test.sh": "ctest -L '^(unit|tool)$' -E '^codec$'\n"
                     'GTEST_FILTER="-*.Slow*" tests/unit/codec\n'
                     "python3 tests/soak_test.py\n",
    "tests/unit/codec_test.cc": "TEST(Codec, SlowInput) {}\n",
    "tests/soak_test.py": "",
    "tests/agent_test.py": "from life_cases import Life\nLife.seconds = 1\nrun([Life])\n",
    "tests/life_cases.py": CASE.format("Life"),
    "tests/page_test.py": CASE.format("Page") + "unittest.main()\n",
}
ENTRIES = [Entry("codec", "tests/unit", ["unit"], []),
           Entry("agent", "tests", ["tool"], ["/tests/agent_test.py"]),
           Entry("page", "tests", ["tool"], ["/tests/page_test.py", "Page"])]


def findings(changes: dict[str, str], *entries: Entry) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        for name, text in (GOOD | changes).items():
            Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
            Path(folder, name).write_text(text, "utf-8")
        return check_tests.check(Path(folder), [*ENTRIES, *entries])


class Rules(unittest.TestCase):
    def expect(self, name: str, old: str, new: str, finding: str) -> None:
        found = findings({name: GOOD.get(name, "").replace(old, new)})
        self.assertIn(finding, "\n".join(found))

    def test_the_correct_tree_passes(self) -> None:
        self.assertEqual([], findings({}))

    def test_an_entry_without_a_stage(self) -> None:
        for labels, shown in (([], ""), (["unit", "thread"], "thread")):
            self.assertEqual([f"lost: no stage runs the label '{shown}'"],
                             findings({}, Entry("lost", "tests", labels, [])))

    def test_a_selection_that_matches_nothing(self) -> None:
        for old, new in (("tool", "tool|gone"), ("^codec", "^code"), ("Slow*", "Slow*:*.Gone")):
            self.expect("tools/test.sh", old, new, "selects no test")

    def test_a_missing_path(self) -> None:
        for path in ("src/gone/", "tests/codec", "tests/gone_test.py"):
            self.expect("tools/new.py", "", f'PATHS = ["{path}"]', f"there is no {path}")

    def test_a_missing_header_in_the_include_rules(self) -> None:
        with (mock.patch.dict(tidy.PUBLIC_LAYER, {"gone.h": "base"}),
              mock.patch.dict(tidy.PUBLIC_ONLY, examples=["base/gone.h"])):
            self.assertEqual([f"tools/tidy.py: there is no {name}"
                              for name in ("gone.h", "base/gone.h")],
                             list(check_tests.include_rules(check_tests.ROOT)))

    def test_a_script_that_nothing_runs(self) -> None:
        self.expect("tests/other/agent_test.py", "", "", "nothing runs it")
        self.expect("tools/test.sh", "python3", "# python3", "soak_test.py: nothing runs it")

    def test_a_class_that_no_script_lists(self) -> None:
        self.expect("tests/agent_test.py", "[Life]", "[]", "life_cases.py: nothing runs Life")
        self.expect("tests/new_cases.py", "", CASE.format("Life"), "new_cases.py: nothing runs")

    def test_a_file_of_cases_that_could_run_itself(self) -> None:
        self.expect("tests/new_cases.py", "", CASE.format("New") + "unittest.main()\n",
                    "new_cases.py: nothing runs New")

    def test_a_class_that_no_entry_selects(self) -> None:
        self.expect("tests/page_test.py", "unittest", CASE.format("New") + "unittest",
                    "nothing runs New.test_x")

    def test_a_name_outside_the_convention(self) -> None:
        self.expect("tests/test_new.py", "", "def test_x(): pass", "its name must end in")


if __name__ == "__main__":
    unittest.main()
