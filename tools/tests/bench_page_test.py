#!/usr/bin/env python3
"""Generates the performance page from synthetic results. Only `Plots` needs matplotlib."""

import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

from compare import document, jobs, record, rows, slower, summary

ROOT = Path(__file__).resolve().parent.parent.parent
ABOUT = {"machine": "a synthetic machine", "kernel": "a synthetic kernel",
         "load": "a synthetic load"}


def synthetic_results(theirs=10):
    """Runs with 1, 2 and 4 for gossipod, and `theirs` times that for the other columns."""
    results = {}
    for job in jobs.JOBS:
        figures = [row.figure for table in rows.TABLES for row in table.rows if row.job == job.key]
        results[job.key] = {
            column: [dict.fromkeys(figures, value * (theirs if column in jobs.RIVALS else 1))
                     for value in (1, 2, 4, 2, 2)[:max(job.runs, 3)]] for column in job.commands}
    return results


class PageCase(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.json, self.page = self.folder / "run.json", self.folder / "performance.md"

    def save(self, results=None, **more):
        run = record.create(ABOUT, "BUSY", results or synthetic_results(), **more)
        record.write(run, self.json)
        return run

    def render(self, *words):
        return subprocess.run([sys.executable, "-B", ROOT / "bench" / "run.py", "--from-json",
                               self.json, "--write", self.page, *words], capture_output=True,
                              text=True, check=False)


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
        run["results"]["cluster_5000"][jobs.ASIO][0]["total_s"] = 59
        record.write(run, self.json)
        self.assert_refused("edited after the run")

    def test_a_smoke_test_is_refused(self):
        self.save(quick=True)
        self.assert_refused("measured with --quick")

    def test_too_few_runs_are_refused(self):
        results = synthetic_results()
        results["burst"][jobs.MEMBERLIST].pop()
        self.save(results)
        self.assert_refused("burst, memberlist has fewer than 3 runs")

    def test_a_headline_needs_three_complete_runs_in_every_column(self):
        for column in jobs.BY_KEY["processes"].commands:
            results = synthetic_results()
            results["processes"][column][0] = {"failed": "why"}
            self.save(results)
            self.assert_refused(f"processes, {column} has fewer than 3 complete runs")

    def test_a_missing_job_is_refused(self):
        self.save({key: value for key, value in synthetic_results().items() if key != "view"})
        self.assert_refused("missing or had other arguments: view")

    def test_a_job_whose_arguments_changed_is_refused(self):
        run = self.save()
        run["arguments"]["burst"]["commands"] = {jobs.ASIO: "cluster --nodes 2"}
        record.write({**run, "checksum": record.checksum(run)}, self.json)
        self.assert_refused("missing or had other arguments: burst")

    def test_a_section_needs_all_of_its_own_jobs_and_no_others(self):
        published = (ROOT / "docs" / "performance.md").read_text(encoding="utf-8")
        self.page.write_text(published, encoding="utf-8")
        results = {job.key: synthetic_results()[job.key] for job in rows.section("TLS")[0]}
        self.save({"tls": results["tls"]})
        self.assertIn("other arguments: tls_fanout", self.render("--section", "TLS").stderr)
        self.assertEqual(self.page.read_text(encoding="utf-8"), published)
        self.save(results)
        self.assertEqual(self.render("--section", "TLS").stderr, "")
        self.assertIn("separately: a synthetic machine", self.page.read_text(encoding="utf-8"))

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
        self.assertEqual(memberlist, [[size, 20, 10, 40] for size in (10, 50, 137)])
        self.assertEqual(asio, [[size, 2, 1, 4] for size in (10, 50, 137, 1000, 5000)])
        for plot, sizes in ((1, [10, 50, 137]), (2, [1, 9, 49])):
            for points in self.series(synthetic_results(), plot):
                self.assertEqual([point[0] for point in points], sizes)

    def test_a_job_that_always_failed_has_no_point_and_no_number(self):
        results = synthetic_results()
        results["fanout_9_100"][jobs.ZEROMQ] = [{"failed": "why"}]
        self.assertEqual([point[0] for point in self.series(results, 2)[0]], [1, 49])
        self.assertIn("9 receivers, raised limits | 2.00 | no result | ZeroMQ |",
                      summary.headlines(results))

    def test_the_headlines_count_failed_runs(self):
        results = synthetic_results()
        results["processes"][jobs.URING].append({"failed": "why"})
        self.assertIn("| 2.00, 1 of 4 runs failed |", summary.headlines(results))

    def test_the_headlines_name_their_backend(self):
        results = synthetic_results()
        self.assertIn("| gossipod, io_uring |", summary.headlines(results))
        for columns in results.values():
            columns[jobs.URING] = [{"absent": "not in this kernel"}]
        self.assertIn("| gossipod, Asio |", summary.headlines(results))

    def test_every_headline_and_every_point_is_a_row_of_a_table(self):
        keys = [row.key for table in rows.TABLES for row in table.rows]
        self.assertEqual(len(keys), len(set(keys)))
        plotted = [row for plot in summary.PLOTS for row in plot.rows.values()]
        self.assertLessEqual({row.key for row in (*rows.HEADLINES, *plotted)}, set(keys))


class Page(unittest.TestCase):
    @staticmethod
    def page(results, warning=""):
        return document.page(record.create({**ABOUT, "commit": "1234567"}, warning, results))

    def test_the_page_has_every_table_once(self):
        page = self.page(synthetic_results())
        self.assertNotIn("1234567", page)
        for table in rows.TABLES:
            self.assertEqual(page.count(f"\n| {table.title} |"), 1, table.title)
        for text in document.TABLE.findall(page):
            self.assertEqual(len({line.count("|") for line in text.splitlines()}), 1, text)

    def test_the_page_fits_even_if_gossipod_is_behind_in_every_row(self):
        results = synthetic_results()
        for row in (row for table in rows.TABLES for row in table.rows if not row.more):
            for column in set(results[row.job]) & set(jobs.RIVALS):
                for run in results[row.job][column]:
                    run[row.figure] /= 100
        page = self.page(results)
        self.assertLessEqual(len(page.split()), 3500)
        self.assertIn("Latency by cluster size", document.SLOWER.search(page)[1])

    def test_a_section_replaces_only_itself_and_its_slower_rows(self):
        before, after = synthetic_results(), synthetic_results()
        for job, figure, results in (("tls", "peer_kib", before), ("tls", "kill_all_s", after),
                                     ("burst", "all_s", before), ("burst", "all_s", after)):
            for run in results[job][jobs.MEMBERLIST]:
                run[figure] /= 100
        alone = {job.key: after[job.key] for job in rows.section("TLS")[0]}
        run = record.create({**ABOUT, jobs.ALERTMANAGER: "v1"}, "BUSY", alone)
        note = ("\nMeasured separately: a synthetic machine; a synthetic kernel; Alertmanager v1."
                "\n\n**BUSY**\n")
        expected = self.page(after).replace("## TLS\n", f"## TLS\n{note}")
        for old in (self.page(before), self.page(before).partition("\n## TLS\n")[0], expected):
            self.assertEqual(document.with_section(old, "TLS", run), expected)

    def test_the_slower_list_can_become_empty_and_fill_again(self):
        tables, line = rows.section("TLS")[1], "* **TLS, 50 processes**, behind memberlist: a."
        self.assertEqual(slower.updated(line, tables, synthetic_results()), slower.NOTHING)
        self.assertNotIn(slower.NOTHING,
                         slower.updated(slower.NOTHING, tables, synthetic_results(theirs=0.5)))

    def test_a_longer_page_is_refused(self):
        with self.assertRaisesRegex(ValueError, "the limit is 3,500"):
            self.page(synthetic_results(), "word " * 3500)

    def test_the_readme_gets_the_headlines_and_keeps_the_rest(self):
        results = synthetic_results()
        old = "## A\n\n| a |\n\n## Performance\n\nText.\n\n| old |\n| --- |\n\n## B\n\n| b |\n"
        self.assertEqual(document.readme(old, self.page(results)),
                         old.replace("| old |\n| --- |", summary.headlines(results)))
        with self.assertRaises(ValueError):
            document.readme("## Performance\n\n## B\n\n| b |\n", self.page(results))


class Published(unittest.TestCase):
    def setUp(self):
        self.page = (ROOT / "docs" / "performance.md").read_text(encoding="utf-8")

    def test_the_page_is_within_its_word_limit(self):
        self.assertLessEqual(len(self.page.split()), document.WORDS_MAX)

    def test_the_readme_has_the_headlines_of_the_page(self):
        readme = (ROOT / "README.md").read_text(encoding="utf-8")
        self.assertEqual(document.readme(readme, self.page), readme)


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
        self.assertEqual(len(plots), 3)
        for plot, rival in zip(plots, ("memberlist", "memberlist", "ZeroMQ"), strict=True):
            self.assertLess(len(plot), 30_000)
            self.assertLessEqual({rival, "gossipod, Asio", "gossipod, io_uring"},
                                 set(ElementTree.fromstring(plot).itertext()))

    def test_the_readme_is_written_with_the_page(self):
        self.save()
        readme = self.folder / "README.md"
        readme.write_text("## Performance\n\n| old |\n", encoding="utf-8")
        self.assertEqual(self.render("--readme", readme).returncode, 0)
        self.assertIn(summary.headlines(synthetic_results()), readme.read_text(encoding="utf-8"))

    def test_plots_are_drawn_without_memberlist(self):
        results = synthetic_results()
        for columns in results.values():
            columns[jobs.MEMBERLIST] = [{"absent": "needs Go"}]
        self.save(results)
        self.assertNotIn(b"memberlist", self.files()[1][0])


if __name__ == "__main__":
    unittest.main()
