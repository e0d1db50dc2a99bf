"""Defaults that must not report a success or an address that is wrong."""

import json
import signal
import subprocess
import unittest

from support.agents import OURS, Agent
from support.harness import PATIENCE
from support.steady_ports import steady_port
from support.waiting import wait_until


class Results(unittest.TestCase):
    def test_a_query_names_the_members_that_did_not_reply(self):
        patient = "-probing-interval=1m"  # so that the frozen member stays alive
        with (Agent("a", patient, "-tag=role=web") as a,
              Agent("bert", patient, "-tag=role=db", "-join", a.address) as bert):
            a.wait_for_status("bert")
            bert.signal(signal.SIGSTOP)
            for flags, silent in (([], "bert"), (["-tag=role=d."], "bert"), (["-node=a"], None),
                                  (["-tag=role=web"], None), (["-tag=role=d"], None),
                                  (["-no-ack"], None), (["-node=bert", "-tag=role=web"], None),
                                  (["-node=a", "-node=typo"], "typo"),
                                  (["-no-ack", "-node=typo"], "typo")):
                with self.subTest(flags):
                    done = a.ask("query", "-format=json", "-timeout=200ms", *flags, "q",
                                 check=False)
                    self.assertIn("Acks", json.loads(done.stdout))
                    error = f"No reply from {silent}; see gossipod members\n" if silent else ""
                    self.assertEqual((done.returncode, done.stderr), (1 if silent else 0, error))

    def test_a_query_fails_while_the_agent_may_not_know_the_members(self):
        def assert_incomplete(agent):
            for flags in ([], ["-tag=role=db"], ["-no-ack"]):
                done = agent.ask("query", "-timeout=200ms", *flags, "q", check=False)
                self.assertEqual(done.returncode, 1, flags)
                self.assertIn("Members may not have been asked", done.stderr)
            agent.ask("query", "-timeout=200ms", f"-node={agent.name}", "q")

        with Agent("a", "-retry-join=127.0.0.1:1") as a:
            assert_incomplete(a)
        with Agent("a") as a, Agent("b", "-snapshot=snapshot", "-join", a.address) as b:
            wait_until(lambda: "alive: a " in b.read("snapshot"), "the snapshot lists the seed")
            a.signal(signal.SIGSTOP)
            b.signal(signal.SIGKILL)
            b.wait()
            with Agent("b", f"-snapshot={b.folder}/snapshot") as restarted:
                assert_incomplete(restarted)

    def test_a_query_fails_if_its_agent_stops(self):
        for stop in (lambda a: a.signal(signal.SIGTERM), lambda a: a.ask("leave")):
            with (Agent("a") as a, Agent("b", "-join", a.address),
                  subprocess.Popen([OURS, "query", f"-rpc-addr={a.rpc}", "-timeout=1h", "-no-ack",
                                    "q"], stdout=subprocess.PIPE, text=True) as query):
                self.addCleanup(query.kill)
                self.assertIn("dispatched", query.stdout.readline())
                stop(a)
                self.assertEqual(query.wait(PATIENCE), 1)

    def test_a_query_names_a_member_that_fails_after_its_ack(self):
        with (Agent("a", "-profile=local") as a,
              Agent("bert", "-profile=local", "-join", a.address) as bert):
            a.wait_for_status("bert")
            with subprocess.Popen([OURS, "query", f"-rpc-addr={a.rpc}", "-timeout=20s", "q"],
                                  stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                                  text=True) as query:
                self.assertIn("Ack from 'bert'\n", query.stdout)
                bert.stop(signal.SIGKILL)
                self.assertIn("The response of bert ", query.communicate(timeout=PATIENCE)[1])
                self.assertEqual(query.returncode, 1)

    def test_a_second_filter_for_one_tag_does_not_replace_the_first(self):
        with Agent("a", "-tag=role=web") as a:
            for command, *name in (["members"], ["query", "q"]):
                done = a.ask(command, "-tag=role=db", "-tag=role=web", *name, check=False)
                self.assertEqual(done.returncode, 1)
                self.assertIn("role=a|b", done.stderr)

    def test_a_query_succeeds_once_a_seed_has_joined_the_agent(self):
        seed = f"127.0.4.2:{steady_port()}"
        with Agent("a", "-retry-join", seed, "-retry-interval=1h",
                   address=f"127.0.4.1:{steady_port()}") as a:
            a.wait_for_line("Join failed")
            with Agent("b", "-join", a.address, address=seed):
                wait_until(lambda: a.ask("query", "-timeout=1s", "q", check=False).returncode == 0,
                           "a complete query")

    def test_a_query_succeeds_on_a_joined_agent_whose_seed_is_down(self):
        def succeeds():
            return a.ask("query", "-timeout=1s", "q", check=False).returncode == 0

        with Agent("a", "-retry-join", f"127.0.4.3:{steady_port()}", "-blind-max=1s",
                   address=f"127.0.4.1:{steady_port()}") as a:
            self.assertEqual([succeeds() for _ in range(3)], [False] * 3)  # also after blind_max
            with Agent("b", "-join", a.address, address=f"127.0.4.2:{steady_port()}"):
                wait_until(succeeds, "a complete query")

    def test_an_advertised_host_has_the_bound_port(self):
        with Agent("a", "-advertise=127.0.0.1") as a:
            self.assertEqual(a.members()["a"]["addr"], a.address)

    def test_consuls_switches_forbid_command_checks(self):
        service = {"name": "web", "check": {"args": ["true"]}}
        config = {"service": service, "enable_script_checks": False}
        with Agent("a", config=config, ready=False) as a:
            self.assertEqual(a.wait(), 1)
            self.assertIn("'web' has a command check, but enable_script_checks", a.output())
        for allowed in ({"enable_local_script_checks": True}, {"service": {"name": "web"}}):
            with Agent("a", config={**config, **allowed}) as a:
                self.assertEqual(a.stop(), 0)
