#!/usr/bin/env python3
"""Generates the performance page from synthetic results. Only `Plots` needs matplotlib."""

import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

from compare import jobs, record, rows, summary, table

ROOT = Path(__file__).resolve().parent.parent.parent
ABOUT = {"machine": "a synthetic machine", "load": "a synthetic load"}


def synthetic_results():
    """Three runs per column: 10, 20 and 40 for memberlist, and a tenth of that for gossipod."""
    results = {}
    for job in jobs.JOBS:
        figures = [row.figure for _, each in rows.SECTIONS for row in each if row.job == job.key]
        results[job.key] = {
            column: [dict.fromkeys(figures, value * (10 if column == jobs.THEIRS else 1))
                     for value in (1, 2, 4)] if column in job.columns else [{"absent": job.absent}]
            for column in (*jobs.COLUMNS, *job.columns)}
    return results


class PageCase(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.json, self.page = self.folder / "run.json", self.folder / "performance.md"

    def save(self, results=None, runs=5, **more):
        run = record.create(ABOUT, "BUSY", results or synthetic_results(), runs=runs, **more)
        record.write(run, self.json)
        return run

    def render(self):
        return subprocess.run([sys.executable, "-B", ROOT / "bench" / "run.py", "--from-json",
                               self.json, "--write", self.page], capture_output=True, text=True,
                              check=False)


class Records(PageCase):
    def assert_refused(self, reason):
        done = self.render()
        self.assertEqual(done.returncode, 1)
        self.assertIn(reason, done.stderr)
        self.assertNotIn("Traceback", done.stderr)
        self.assertFalse(self.page.exists())

    def test_a_complete_run_is_read_back_unchanged(self):
        run = self.save()
        self.assertEqual(record.read(self.json), run)
        record.check_complete(run)

    def test_results_pasted_from_another_run_are_refused(self):
        run = self.save()
        run["results"]["thousands"][jobs.ASIO][0]["total_s"] = 59
        record.write(run, self.json)
        self.assert_refused("edited after the run")

    def test_results_reused_with_earlier_are_refused(self):
        self.save(reused=["dense"])
        self.assert_refused("from an earlier run: dense")

    def test_short_runs_are_refused(self):
        for options in ({"quick": True}, {"runs": 4}):
            self.save(**options)
            self.assert_refused("fewer than 5 runs")

    def test_a_missing_job_is_refused(self):
        self.save({key: value for key, value in synthetic_results().items() if key != "view"})
        self.assert_refused("missing or had other arguments: view")

    def test_a_job_whose_arguments_changed_is_refused(self):
        run = self.save()
        run["arguments"]["dense"] = "cluster --nodes 2"
        record.write({**run, "checksum": record.checksum(run)}, self.json)
        self.assert_refused("missing or had other arguments: dense")

    def test_other_files_are_refused(self):
        self.assert_refused("No such file")
        for text in ("{", "[]", '{"results": {}}'):
            self.json.write_text(text, encoding="utf-8")
            self.assert_refused("cannot use")


class Summary(unittest.TestCase):
    @staticmethod
    def series(results, plot):
        return [each["points"] for each in summary.plot_data(results)[plot]["panels"][0]["series"]]

    def test_plots_have_the_median_and_range_of_each_measured_size(self):
        memberlist, asio, _ = self.series(synthetic_results(), 0)
        self.assertEqual(memberlist, [[size, 20, 10, 40] for size in (10, 50, 100, 200)])
        self.assertEqual(asio, [[size, 2, 1, 4] for size in (10, 50, 100, 200, 1370, 5000)])
        for points in self.series(synthetic_results(), 1):
            self.assertEqual([point[0] for point in points], [10, 50, 100, 200])

    def test_a_job_that_always_failed_has_no_point_and_no_number(self):
        results = synthetic_results()
        results["events"][jobs.THEIRS] = [{"failed": "did not converge"}]
        self.assertEqual([point[0] for point in self.series(results, 0)[0]], [10, 100, 200])
        self.assertIn("50 members | no result | 2.00 s | 2.00 s |", summary.markdown(results))

    def test_notes_give_the_reason_of_a_later_failed_run(self):
        results = synthetic_results()
        results["news"][jobs.ASIO] += 2 * [{"failed": "did not converge"}]
        self.assertEqual(list(table.notes(results)), ["news, asio: did not converge"])


class Plots(PageCase):
    def files(self):
        done = self.render()
        self.assertEqual(done.returncode, 0, done.stderr)
        page = self.page.read_text(encoding="utf-8")
        links = re.findall(r"!\[.*\]\((.*)\)", page)
        return page, [(self.folder / link).read_bytes() for link in links]

    def test_the_page_and_its_plots_are_reproducible(self):
        self.save()
        page, plots = self.files()
        self.assertEqual((page, plots), self.files())
        self.assertEqual(re.findall(r"^## (.*)", page, re.M)[0], "Summary")
        for part in ("* machine: a synthetic machine", "* load: a synthetic load", "**BUSY**"):
            self.assertIn(part, page)
        self.assertEqual(len(plots), 2)
        for plot in plots:
            self.assertLess(len(plot), 30_000)
            self.assertLessEqual(set(summary.LABELS.values()),
                                 set(ElementTree.fromstring(plot).itertext()))

    def test_plots_are_drawn_without_memberlist(self):
        results = synthetic_results()
        for columns in results.values():
            columns[jobs.THEIRS] = [{"absent": "needs Go"}]
        self.save(results)
        self.assertNotIn(b"memberlist", self.files()[1][0])


if __name__ == "__main__":
    unittest.main()
