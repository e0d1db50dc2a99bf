#!/usr/bin/env python3
"""The comparison's arithmetic and its table, on figures made up here."""

import subprocess
import sys
import unittest
from pathlib import Path

from compare import figures, load, regression, rows, slower, table
from compare.jobs import ASIO, AUTOMATIC, MEMBERLIST, SERF, URING, ZEROMQ

ROOT = Path(__file__).resolve().parent.parent.parent


def runs(*values):
    return [{"failed": "why"} if value is None else {"x": value} for value in values]


class Figures(unittest.TestCase):
    def test_median(self):
        for values, median in (([3, 1, 2], 2), ([4, 1, 3, 2], 2.5), ([7], 7)):
            self.assertEqual(figures.Cell(runs(*values), "x").median, median)

    def test_percentile(self):
        self.assertEqual([figures.percentile(range(101, 0, -1), rank) for rank in (0, 50, 99)],
                         [1, 51, 100])

    def test_numbers_have_three_digits_that_count(self):
        for value, text in ((123456, "123,456"), (123.4, "123"), (12.34, "12.3"), (1.234, "1.23"),
                            (0.1234, "0.123"), (0.00123, "0.0012"), (0, "0")):
            self.assertEqual(figures.number(value), text)

    def test_a_cell_is_its_median_with_the_least_and_the_most(self):
        cell = figures.Cell([{"x": 1}, {"x": 5}, {"x": 2}], "x")
        self.assertEqual(cell.text(), "2.00 (1.00–5.00)")
        self.assertEqual(figures.Cell([{"x": 3}], "x").text(), "3.00")

    def test_a_cell_without_figures_says_why(self):
        self.assertEqual(figures.Cell([{"absent": "no such body"}], "x").text(), "no such body")
        self.assertEqual(figures.Cell([{"failed": "not within 60 s"}], "x").text(),
                         "not within 60 s")
        self.assertIsNone(figures.Cell([{}], "x").median)

    def test_a_failed_run_is_not_blamed_for_a_figure_that_no_run_reports(self):
        self.assertEqual(figures.Cell([{"y": 1}, {"failed": "timed out"}], "x").text(), "-")

    def test_runs_that_failed_are_not_hidden_by_those_that_did_not(self):
        cell = figures.Cell([{"x": 1}, {"failed": "why"}, {"x": 1}], "x")
        self.assertEqual(cell.text(), "1.00, 1 of 3 runs failed")

    def test_the_ratio_says_how_many_times_better_we_are(self):
        self.assertEqual(figures.advantage(10, 2, more=False), 5)
        self.assertEqual(figures.advantage(10, 20, more=True), 2)
        self.assertEqual(figures.advantage(10, 20, more=False), 0.5)
        for theirs, ours in ((None, 1), (1, None), (1, 0)):
            self.assertIsNone(figures.advantage(theirs, ours, more=False))


class Table(unittest.TestCase):
    def test_a_table_has_the_columns_of_its_jobs(self):
        shown = rows.Table("", "Part", (rows.Row("burst", "x", "time"), rows.Row("pair", "x", "b")))
        results = {"burst": {MEMBERLIST: runs(4), ASIO: runs(1), URING: [{"absent": "no\nring"}]},
                   "pair": {URING: runs(8, None)}}
        self.assertEqual(table.render(shown, results).split("\n"), [
            "| Part | memberlist | gossipod, Asio | gossipod, io_uring |",
            "| --- | ---: | ---: | ---: |",
            "| time | 4.00 | 1.00 | no ring |",
            "| b | - | - | 8.00, 1 of 2 runs failed |"])

    def test_a_variant_replaces_only_the_columns_that_have_it(self):
        self.assertEqual(rows.Row("fanout_9_100", "x", "", variant="keyed").sources(),
                         {ZEROMQ: ZEROMQ, ASIO: "keyed/asio", URING: "keyed/io_uring"})
        self.assertEqual(rows.Row("fanout_9_100", "x", "").sources(),
                         {ZEROMQ: ZEROMQ, ASIO: ASIO, URING: URING})

    def test_the_agent_is_labelled_with_the_backend_that_it_reported(self):
        shown = rows.Table("", "Agent", (rows.Row("agent_idle", "x", ""),))
        for backend, name in ((ASIO, "Asio"), (URING, "io_uring")):
            results = {"agent_idle": {SERF: runs(1), AUTOMATIC: [{"x": 1, "body": backend}]}}
            self.assertIn(f"| Agent | Serf | gossipod, {name} |", table.render(shown, results))


class Slower(unittest.TestCase):
    @staticmethod
    def entry(theirs, asio, uring, **options):
        results = {"burst": {MEMBERLIST: runs(*theirs), ASIO: runs(*asio), URING: runs(*uring)}}
        found = slower.entry(rows.Row("burst", "x", "time (s)", **options), results)
        return found and found[1]

    def test_the_worse_backend_counts(self):
        self.assertEqual(self.entry([4], [1], [8]), "time (2.00×)")
        self.assertEqual(self.entry([4], [1], [8], more=True), "time (4.00×)")

    def test_a_lead_or_a_tie_is_not_listed(self):
        self.assertIsNone(self.entry([4], [1], [4.01]))
        self.assertIsNone(self.entry([0], [0], [0]))
        self.assertIsNone(self.entry([None], [1], [1]))

    def test_a_failure_is_listed(self):
        self.assertEqual(self.entry([4], [1], [None]), "time (failed)")

    def test_a_zero_is_listed_without_a_factor(self):
        self.assertEqual(self.entry([0], [1], [0]), "time")
        self.assertEqual(self.entry([1], [1], [0], more=True), "time")

    def test_one_false_positive_is_listed(self):
        self.assertEqual(self.entry([0, 0, 0], [0, 0, 1], [0, 0, 0], worst=True), "time")

    def test_the_best_alternative_counts(self):
        shown = rows.Table("", "State", (rows.Row("state_50", "x", "time"),))
        results = {"state_50": {"chitchat, 1 s": runs(9), "chitchat, 100 ms": runs(1),
                                ASIO: runs(3), URING: runs(2)}}
        self.assertEqual(slower.render([shown], results),
                         "* **State**, behind chitchat, 100 ms: time (3.00×).")


class Regression(unittest.TestCase):
    @staticmethod
    def change(old, new, **options):
        return regression.change(rows.Row("burst", "x", "", **options), runs(*old), runs(*new), 0.1)

    def test_ratios_are_of_pairs_of_runs(self):
        self.assertEqual(self.change([1, 10, 4], [2, 15, 12]).cells[2], "2.00 (1.50–3.00)")

    def test_the_direction_depends_on_the_row(self):
        for old, new, more, verdict in (([1], [2], False, regression.WORSE),
                                        ([1], [2], True, regression.BETTER),
                                        ([2], [1], False, regression.BETTER),
                                        ([2], [1], True, regression.WORSE)):
            self.assertEqual(self.change(old, new, more=more).verdict, verdict)

    def test_noise_and_small_changes_have_no_verdict(self):
        self.assertEqual(self.change([1, 1, 1], [2, 2, 0.9]).verdict, "")
        self.assertEqual(self.change([1, 1, 1], [1.05, 1.05, 1.05]).verdict, "")

    def test_a_new_failure_or_false_positive_is_worse(self):
        self.assertEqual(self.change([1, 1], [1, None]).verdict, regression.WORSE)
        self.assertEqual(self.change([0, 0], [0, 1], worst=True).verdict, regression.WORSE)
        self.assertEqual(self.change([None], [1]).verdict, "")


class Busy(unittest.TestCase):
    def test_a_page_warns_if_others_had_the_machine(self):
        machine = load.Load(looking=0.01)
        for before, meanwhile, warns in ((0, (0, 0), False), (1, (0, 0), True), (0, (0.5, 0), True),
                                         (0, (0, 0.5), True)):
            machine.before, machine.meanwhile = before, lambda value=meanwhile: value
            self.assertEqual(bool(machine.warning()), warns, (before, meanwhile))

    def test_a_page_is_of_all_rows_and_enough_runs(self):
        for words in (["--filter", "decode"], ["--runs", "2"], ["--quick"]):
            done = subprocess.run([sys.executable, "-B", ROOT / "bench" / "run.py", "--write",
                                   "/dev/null", *words], capture_output=True, text=True,
                                  check=False)
            self.assertEqual(done.returncode, 2, words)
            self.assertIn("--write requires one complete run", done.stderr)


if __name__ == "__main__":
    unittest.main()
