#!/usr/bin/env python3
"""runs_test.py --measure PROGRAM: every run of bench/ours, as small as can be, on every body. What
it prints must be sane; how fast it was is not looked at."""

import argparse
import sys
import tempfile
import unittest
from pathlib import Path

import usage
from compare import jobs, programs, runner
from support.http_agent import HttpAgent

BODIES = (jobs.ASIO, jobs.URING)


class Runs(unittest.TestCase):
    measure = ""
    command = ""

    def setUp(self):
        self.scratch = tempfile.TemporaryDirectory()
        self.addCleanup(self.scratch.cleanup)

    def run_it(self, words, body, script=()):
        command = [*script, self.measure, *words.split(), "--body", body]
        result = runner.execute(command, 120)
        self.assertNotIn("failed", result, command)
        if body == jobs.URING and "absent" in result:
            self.skipTest(result["absent"])
        self.assertNotIn("absent", result)
        return result

    def on_every_body(self, words, check, script=()):
        for body in BODIES:
            with self.subTest(body=body):
                result = self.run_it(words, body, script)
                if "body" in result:
                    self.assertEqual(result["body"], body)
                check(result)

    def test_a_cluster_goes_through_all_phases(self):
        def check(result):
            self.assertEqual(result["nodes"], 5)
            self.assertEqual(result["joins_failed"], 0)
            self.assertGreater(result["all_s"], 0)
            # A ping and an ack a second, give or take the phase.
            self.assertGreater(result["idle_packets"], 0)
            self.assertGreater(result["idle_bytes"], result["idle_packets"])
            for figure in ("change_packets", "change_bytes", "broadcast_packets", "kill_packets",
                           "one_join_packets", "one_join_bytes", "resident_kib"):
                self.assertGreater(result[figure], 0, figure)
            self.assertGreaterEqual(result["one_join_streams"], 1)  # and bonds
            self.assertLessEqual(result["change_ms_p50"], result["change_ms_p99"])
            self.assertLessEqual(result["kill_first_s"], result["kill_all_s"])
            self.assertLess(result["kill_over_s"], result["kill_all_s"])
            self.assertGreater(result["idle_packet_us"], 0)
            self.assertGreaterEqual(min(result["idle_late_turns"], result["idle_accusations"]), 0)

        self.on_every_body("cluster --nodes 5 --idle 1 --changes 2 --broadcasts 2 --joins 1 "
                           "--kill 2 --rejoin 1", check)

    def test_a_window_may_be_too_short_for_any_packet(self):
        self.on_every_body("cluster --nodes 2 --idle 0.01",
                           lambda result: self.assertGreaterEqual(result["idle_packets"], 0))

    def test_all_join_at_once_with_keys(self):
        def check(result):
            self.assertEqual(result["joins_failed"], 0)
            self.assertLessEqual(result["join_ms_p50"], result["join_ms_p99"])

        self.on_every_body("cluster --nodes 5 --at-once 5 --keys 1 --idle 0.2", check)

    def check_all_delivered(self, result, rate):
        self.assertGreater(result["accepted_per_s"], 0)
        self.assertLessEqual(result["accepted_per_s"], rate)
        self.assertEqual(result["complete_per_s"], result["accepted_per_s"])
        self.assertEqual((result["delivered_percent"], result["missed"], result["duplicates"]),
                         (100, 0, 0))
        self.assertLessEqual(result["latency_ms_p50"], result["latency_ms_p99"])
        self.assertGreater(min(result["cpu_cores"], result["peak_mib"]), 0)

    def test_a_light_load_of_broadcasts_is_delivered_and_a_crash_is_detected(self):
        def check(result):
            self.check_all_delivered(result, 20)
            self.assertGreater(result["bytes_per_byte"], 0.75)  # 6 bits of entropy per byte
            self.assertGreater(result["kill_all_s"], 0)

        for senders in (1, 3):
            self.on_every_body(f"broadcast --nodes 3 --senders {senders} --rate 20 --seconds 0.5 "
                               "--bytes 400 --idle 0.2 --drain 30 --kill 1", check)

    def test_a_load_without_senders_is_refused(self):
        result = runner.execute([self.measure, "broadcast", "--senders", "0"], 60)
        self.assertIn("invalid", result["failed"])

    def test_a_light_load_of_events_is_delivered(self):
        if not self.command:
            self.skipTest("this build has no agent")
        words = "--nodes 3 --rate 10 --seconds 0.6 --idle 0 --drain 30".split()
        result = runner.execute(
            [sys.executable, "-B", programs.BENCH / "events.py", self.command, *words], 120)
        self.assertNotIn("failed", result)
        self.check_all_delivered(result, 10)

    def test_the_backend_of_an_agent_is_the_one_that_it_reports(self):
        if not self.command:
            self.skipTest("this build has no agent")
        with HttpAgent("a", program=self.command) as agent:
            self.assertEqual(usage.backend_of(agent.process.pid, self.command),
                             {"body": agent.get("/v1/self")["body"]})

    def test_two_processes_form_one_cluster(self):
        def check(result):
            self.assertEqual((result["nodes"], result["joins_failed"]), (7, 0))
            self.assertLessEqual(result["join_s"], result["all_s"])
            self.assertLessEqual(result["all_s"], result["total_s"])
            for figure in ("join_ms_p50", "total_cpu_s", "resident_kib", "resident_gib",
                           "peak_gib"):
                self.assertGreater(result[figure], 0, figure)
            self.assertGreaterEqual(result["idle_cores"], 0)

        self.on_every_body("pair --nodes 7 --at-once 4 --idle 0.2", check)

    def test_reliable_messages_arrive_whole(self):
        def check(result):
            self.assertEqual(result["received_bytes"], 3 * 100_000)
            self.assertGreater(result["reliable_mb_s"], 0)

        self.on_every_body("reliable --messages 3 --bytes 100000", check)

    def test_the_packet_has_twenty_claims_and_is_full(self):
        packet = Path(self.scratch.name) / "packet"
        written = runner.execute([self.measure, "packet", "--packet", str(packet)], 60)
        self.assertEqual(written["bytes"], 1400)
        decoded = runner.execute(
            [self.measure, "decode", "--packet", str(packet), "--seconds", "0.05"], 60)
        self.assertEqual((decoded["bytes"], decoded["claims"]), (1400, 20))
        self.assertGreater(decoded["decode_ns"], 0)

    def test_what_is_sealed_opens(self):
        sealed = runner.execute([self.measure, "seal", "--seconds", "0.05"], 60)
        self.assertEqual(sealed["sealed_bytes"], 1 + 12 + 1400 + 16)
        self.assertGreater(min(sealed["seal_ns"], sealed["open_ns"]), 0)

    def test_a_node_knows_a_crowd(self):
        def check(result):
            self.assertEqual(result["members"], 301)
            self.assertGreaterEqual(result["view_with_ms"], result["view_idle_ms"])
            self.assertGreaterEqual(result["view_peak_mib"], result["view_mib"])

        for body in BODIES:
            with self.subTest(body=body), runner.Crowd(self.measure, 300) as crowd:
                check(self.run_it("view --members 300 --idle 0.2 --exchanges 2 " +
                                  " ".join(crowd.words()), body))

    def test_a_loop_without_a_protocol_is_answered(self):
        with runner.Crowd(self.measure, 300) as crowd:
            result = self.run_it("bare --idle 2 " + " ".join(crowd.words()), BODIES[0])
        self.assertGreater(result["view_idle_ms"], 0)

    def test_nodes_answer_a_flood(self):
        def check(result):
            self.assertGreater(result["load_packets_s"], 0)
            self.assertGreater(result["load_packet_us"], 0)

        for body in BODIES:
            with self.subTest(body=body), runner.Crowd(self.measure, 1, "0.3") as crowd:
                check(self.run_it("load --nodes 3 " + " ".join(crowd.words()), body))

    def test_separate_processes_go_through_all_phases(self):
        def check(result):
            self.assertLessEqual(result["change_ms_p50"], result["change_ms_max"])
            self.assertEqual(result["false_positives"], 0)
            for figure in ("change_ms_p50", "idle_cpu_ms", "idle_bytes", "resident_mib",
                           "kill_all_s", "freeze_all_s"):
                self.assertGreater(result[figure], 0, figure)

        self.on_every_body("--nodes 4 --changes 1 --warm-up 0 --idle 1.5 --kill 1", check,
                           [sys.executable, programs.BENCH / "processes.py"])

    def test_separate_processes_form_a_full_mesh_over_tls(self):
        def check(result):
            self.assertGreaterEqual(result["connections"], 3)
            self.assertGreaterEqual(result["mesh_handshakes"], 6)
            self.assertGreater(min(result["peer_kib"], result["kill_all_s"]), 0)
            self.assertNotIn("freeze_all_s", result)

        made = programs.Programs(Path(self.scratch.name))
        if reason := made.write_certificates():
            self.skipTest(reason)
        words = ["--tls", str(made.paths["certificates"])]
        started = runner.execute([self.measure, "member", *words], 60)
        if "absent" in started:
            self.skipTest(started["absent"])
        self.on_every_body("--nodes 4 --changes 1 --warm-up 0 --idle 0.2 --kill 1 --freeze 0 " +
                           " ".join(words), check,
                           [sys.executable, programs.BENCH / "processes.py"])

    def test_nonsense_is_refused(self):
        for words in ("", "nothing", "cluster --nodes", "cluster --no-such 1",
                      "cluster --body none"):
            with self.subTest(words=words):
                result = runner.execute([self.measure, *words.split()], 60)
                self.assertIn("ended with 2", result["failed"])


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--measure", required=True)
    parser.add_argument("--command", default="", help="the gossipod command, if it is built")
    args, rest = parser.parse_known_args()
    Runs.measure, Runs.command = args.measure, args.command
    unittest.main(argv=[sys.argv[0], *rest])
