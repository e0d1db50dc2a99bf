#!/usr/bin/env python3
"""The benchmark's jobs, the order of their runs, and saved runs. The results are synthetic."""

import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from bench_page_test import ABOUT, synthetic_results
from compare import jobs, loss, record, rows, runner
from compare.jobs import ASIO, MEMBERLIST, URING
from compare.programs import Programs, names_of
from support.waiting import wait_until


class Jobs(unittest.TestCase):
    def test_every_row_has_a_job_and_every_command_a_row(self):
        shown = {(row.job, key) for table in (*rows.TABLES, *rows.EXTRA_TABLES)
                 for row in table.rows for key in row.sources().values()}
        self.assertEqual(shown, {(job.key, key) for job in jobs.BY_KEY.values()
                                 for key in job.commands})

    def test_every_program_is_known(self):
        self.assertLessEqual(names_of([*jobs.BY_KEY.values()]),
                             Programs(Path("build")).paths.keys())

    def test_the_filter_chooses_rows_and_only_their_jobs(self):
        wanted, tables = rows.chosen(re.compile("decode"))
        self.assertEqual([job.key for job in wanted], ["decode"])
        self.assertEqual([len(table.rows) for table in tables], [1])

    def test_an_extra_job_runs_only_if_a_filter_selects_it(self):
        self.assertEqual(rows.chosen(re.compile(""))[0], jobs.JOBS)
        self.assertEqual(rows.chosen(re.compile("tls_500"))[0], jobs.EXTRA_JOBS)

    def test_memberlist_and_serf_get_the_same_options_as_gossipod(self):
        for job in jobs.JOBS:
            if job.commands.keys() & {MEMBERLIST, jobs.SERF}:
                options = {re.sub(r" --(body|tls) \S+|\{\w+\}", "", command)
                           for column, command in job.commands.items() if column != jobs.BARE}
                self.assertEqual(len(options), 1, options)

    def test_the_whole_benchmark_fits_into_100_minutes(self):
        self.assertLessEqual(jobs.minutes(jobs.JOBS), 100)

    def test_headline_jobs_have_three_runs(self):
        self.assertGreaterEqual(min(jobs.BY_KEY[key].runs for key in rows.HEADLINE_JOBS), 3)

    def test_a_smoke_test_replaces_only_the_options_that_a_command_has(self):
        job = jobs.Job("a", {ASIO: "run --nodes 50 --kill 1"}, 1, "--nodes 5 --idle 1")
        self.assertEqual(" ".join(job.words(ASIO, True)), "run --nodes 5 --kill 1")
        self.assertEqual(" ".join(job.words(ASIO, False)), "run --nodes 50 --kill 1")


class Scheduling(unittest.TestCase):
    COLUMNS = [MEMBERLIST, ASIO, URING]
    JOB = jobs.Job("a", jobs.versus_memberlist("cluster"), 1)

    def measure(self, results, retry=False, **special):
        """Returns the order of the runs. `special` has the first results of some columns."""
        order, saved = [], []

        def logged(_, column):
            order.append(column)
            return special[column].pop(0) if special.get(column) else {"x": 1}

        made = runner.Runner(Programs(Path("build")), False)
        made.logged = logged
        made.measure(self.JOB, 3, results, retry, lambda: saved.append(len(order)))
        self.assertEqual(saved, list(range(1, len(order) + 1)))
        return order

    def test_columns_take_turns(self):
        self.assertEqual(self.measure({}), 3 * self.COLUMNS)

    def test_a_failure_costs_no_column_its_other_runs(self):
        self.assertEqual(self.measure({}, memberlist=3 * [{"failed": "why"}]), 3 * self.COLUMNS)

    def test_an_absent_column_is_not_tried_again(self):
        self.assertEqual(self.measure({}, True, io_uring=[{"absent": "why"}]).count(URING), 1)

    def test_a_retry_makes_up_for_a_failed_run_and_keeps_it(self):
        results = {}
        self.measure(results, True, memberlist=[{"failed": "why"}])
        self.assertEqual(results[MEMBERLIST], [{"failed": "why"}, *3 * [{"x": 1}]])
        self.assertEqual(len(results[ASIO]), 3)

    def test_retries_are_limited(self):
        order = self.measure({}, True, asio=99 * [{"failed": "why"}])
        self.assertEqual(order.count(ASIO), 3 + runner.RETRIES)

    def test_an_interrupted_job_continues_with_its_next_run(self):
        results = {MEMBERLIST: 2 * [{"x": 1}], ASIO: [{"x": 1}], URING: [{"x": 1}]}
        self.assertEqual(self.measure(results), [ASIO, URING, *self.COLUMNS])


class Executing(unittest.TestCase):
    def test_a_run_that_prints_nothing_says_how_it_ended(self):
        self.assertEqual(runner.parsed(1, "", "some\nlast words\n"),
                         {"failed": "ended with 1: last words"})
        self.assertEqual(runner.parsed(0, '{"ready": 1}\n{"x": 2}\n', ""), {"x": 2})

    def test_a_run_with_another_backend_than_its_column_fails(self):
        self.assertEqual(runner.checked({"body": ASIO, "x": 1}, f"keyed/{URING}"),
                         {"failed": "ran with asio"})
        for column in (ASIO, jobs.AUTOMATIC):
            self.assertEqual(runner.checked({"body": ASIO}, column), {"body": ASIO})

    def test_a_phase_that_gave_up_fails_the_run(self):
        self.assertEqual(runner.checked({"x": 1, "join_s": "over 9 s"}, ASIO)["failed"], "over 9 s")
        self.assertEqual(runner.checked({"absent": "why"}, ASIO), {"absent": "why"})

    def test_a_missing_program_says_why(self):
        programs = Programs(Path("no such folder"))
        programs.prepare(["fanout"])
        result = runner.Runner(programs, True).once(jobs.BY_KEY["fanout_1_100"], ASIO)
        self.assertEqual(result, {"absent": "not built"})

    def test_go_runs_with_its_defaults(self):
        with mock.patch.dict("os.environ", GOGC="1"):
            self.assertEqual(runner.execute(["sh", "-c", 'echo "{\\"x\\": ${GOGC:-0}}"'], 60),
                             {"x": 0})

    def test_a_timeout_ends_the_run(self):
        self.assertEqual(runner.execute(["sleep", "600"], 0.1), {"failed": "timed out after 0.1 s"})

    def test_no_process_outlives_its_run(self):
        pid = runner.execute(["sh", "-c", 'sleep 600 >&- 2>&- & echo "{\\"pid\\": $!}"'], 60)["pid"]

        def has_ended():
            try:
                return " Z " in Path(f"/proc/{pid}/stat").read_text()
            except (FileNotFoundError, ProcessLookupError):
                return True
        wait_until(has_ended, "the end of the process")


class Resuming(unittest.TestCase):
    def test_finished_runs_are_kept_unless_their_arguments_changed(self):
        results = synthetic_results()
        run = record.create(ABOUT, "", {key: results[key] for key in ("burst", "view")})
        run["arguments"]["view"]["loss_percent"] = 1
        with tempfile.TemporaryDirectory() as folder:
            record.write({**run, "checksum": record.checksum(run)}, Path(folder) / "run.json")
            run = record.read(Path(folder) / "run.json")
        self.assertEqual(record.resumable(run, ABOUT, False), {"burst": results["burst"]})

    def test_an_absent_column_is_tried_again(self):
        run = record.create(ABOUT, "", {"burst": {MEMBERLIST: [{"absent": "needs Go"}]}})
        self.assertEqual(record.resumable(run, ABOUT, False), {"burst": {}})

    def test_another_commit_or_other_options_are_refused(self):
        run = record.create(ABOUT, "", {})
        for arguments in (({**ABOUT, "commit": "other"}, False), (ABOUT, True)):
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
