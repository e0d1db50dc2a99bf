#!/usr/bin/env python3
"""Goals, scheduling and saved runs of the jobs that have a baseline column, on synthetic data."""

import dataclasses
import re
import subprocess
import sys
import threading
import unittest

from bench_page_test import ABOUT, synthetic_results
from compare import goals, jobs, loss, record, rows, runner, summary, table
from compare.jobs import ASIO, BASELINE, THEIRS, URING


def results_of(**values):
    columns = {THEIRS: values["theirs"], ASIO: values["asio"], URING: values["uring"],
               BASELINE: values.get("baseline")}
    return {column: [{"absent": "absent"} if value is None else {"x": value}]
            for column, value in columns.items()}


class Goals(unittest.TestCase):
    def goal_text(self, goal, **values):
        row = rows.compared("a", "x", "", "", goal=goal)
        return table.line(row, {"a": results_of(**values)})[7]

    def test_a_lower_limit(self):
        self.assertEqual(self.goal_text(goals.Goal(least=2000), theirs=1, asio=2000, uring=1999),
                         "at least 2,000; missed: io_uring")

    def test_a_limit_relative_to_the_baseline(self):
        goal = goals.Goal(baseline=1 / 3)
        self.assertEqual(self.goal_text(goal, theirs=None, asio=10.1, uring=9.9, baseline=30),
                         f"0.33 × {BASELINE} (10.0); missed: Asio")
        self.assertIn("not judged", self.goal_text(goal, theirs=None, asio=1, uring=1))

    def test_the_baseline_may_come_from_another_job(self):
        row = rows.Row("a", "x", "", "", goal=goals.Goal(baseline=1.5), baseline="b")
        results = {"a": results_of(theirs=None, asio=16, uring=15),
                   "b": results_of(theirs=None, asio=1, uring=1, baseline=10)}
        self.assertEqual(table.line(row, results)[7], f"1.5 × {BASELINE} (15.0); missed: Asio")


class Page(unittest.TestCase):
    def test_every_row_has_as_many_cells_as_its_header(self):
        page = "\n".join(table.as_markdown(rows.SECTIONS, synthetic_results()))
        for section in page.split("\n## ")[1:]:
            widths = {line.count("|") for line in section.split("\n") if line.startswith("|")}
            self.assertEqual(widths, {8 if f"| {BASELINE} |" in section else 7}, section)
        self.assertIn(f"| | Serf | {BASELINE} |", page)

    def test_a_baseline_is_shown_only_if_it_is_measured(self):
        shown = {row.baseline for _, each in rows.SECTIONS for row in each if row.baseline}
        self.assertEqual(shown, {job.key for job in jobs.JOBS if BASELINE in job.columns})

    def test_the_summary_has_broadcast_throughput(self):
        self.assertRegex(summary.markdown(synthetic_results()),
                         re.compile(r"^\| Broadcasts .* \| 2.00 per second \|$", re.M))


class Scheduling(unittest.TestCase):
    JOB = jobs.Job("a", "a", columns=jobs.WITH_BASELINE, runs=1)

    @staticmethod
    def measure(job, once, **more):
        made = runner.Runner("folder", "scratch", 3, False, **more)
        made.once = once
        return made.measure(job)

    def test_only_sharing_columns_run_side_by_side(self):
        meeting = threading.Barrier(2, timeout=30)

        def once(_, column):
            if column in (THEIRS, BASELINE):
                meeting.wait()
            return {"alone": threading.current_thread() is threading.main_thread()}

        measured = self.measure(dataclasses.replace(self.JOB, sharing=(THEIRS, BASELINE)), once)
        self.assertEqual([column for column, runs in measured.items() if runs[0]["alone"]],
                         [ASIO, URING])

    def test_a_known_timeout_is_tried_once(self):
        measured = self.measure(dataclasses.replace(self.JOB, runs=3, theirs_timeout=1),
                                lambda *_: {"failed": "timed out", "hopeless": True})
        self.assertEqual((len(measured[THEIRS]), len(measured[ASIO])), (1, 2))

    def test_the_baseline_gets_its_own_words_first(self):
        job = jobs.Job("a", "cluster --kill 1", baseline="--kill 0")
        made = runner.Runner("folder", "scratch", 3, False, baseline="old")
        self.assertEqual(" ".join(made.command(job, BASELINE)),
                         "old/measure cluster --kill 0 --kill 1 --body io_uring")

    def test_a_missing_baseline_says_why(self):
        measured = self.measure(self.JOB, lambda *_: {"x": 1}, baseline_absent="no history")
        self.assertEqual(measured[BASELINE], [{"absent": "no history"}])


class Resuming(unittest.TestCase):
    def test_finished_jobs_are_kept_unless_their_arguments_changed(self):
        results = synthetic_results()
        run = record.create(ABOUT, "", {key: results[key] for key in ("dense", "grow")}, runs=5)
        run["arguments"]["grow"] = "cluster --nodes 2"
        self.assertEqual(record.resumable(run, ABOUT, 5, False), {"dense": results["dense"]})

    def test_another_commit_or_other_options_are_refused(self):
        run = record.create(ABOUT, "", {}, runs=5)
        for arguments in (({**ABOUT, "commit": "other"}, 5, False), (ABOUT, 6, False),
                          (ABOUT, 5, True)):
            with self.assertRaises(ValueError):
                record.resumable(run, *arguments)


class Loss(unittest.TestCase):
    PROGRAM = """
import select, socket
link = socket.socket(type=socket.SOCK_DGRAM)
link.bind(("127.0.0.1", 0))
received = 0
for _ in range(10_000):
    link.sendto(b"x", link.getsockname())
    while select.select([link], [], [], 0)[0]:
        received += len(link.recv(1))
print(received)
"""

    def test_the_given_share_of_datagrams_is_dropped(self):
        if not loss.available():
            self.skipTest("needs nftables and network namespaces")
        output = subprocess.check_output([*loss.prefix(5), sys.executable, "-c", self.PROGRAM])
        self.assertAlmostEqual(int(output), 9500, delta=150)  # seven standard deviations


if __name__ == "__main__":
    unittest.main()
