#!/usr/bin/env python3
"""member_test.py EXAMPLES COMMANDS: the C example and the command are members of one cluster."""

import base64
import json
import os
import signal
import textwrap
import unittest
import unittest.mock

from examples_test import Running
from support.code_blocks import code_block
from support.paths import ROOT
from support.steady_ports import steady_port
from support.waiting import wait_until


class Member(unittest.TestCase):
    def started(self, *words):
        running = Running(*words)
        self.addCleanup(running.stop)
        return running

    def test_joins_the_command(self):
        command = self.started("gossipod", "node", "--name", "anna", "--bind", "127.0.0.1:0")
        address = command.wait_for(r".*?(127\.0\.0\.1:\d+).*").group(1)
        member = self.started("member", "bert", "127.0.0.1:0", address)
        member.wait_for("join bert")
        member.wait_for("join anna")
        command.wait_for(r".*join.*bert.*")
        member.program.stdin.close()
        self.assertEqual(0, member.end(), member.lines)
        command.wait_for(r".*leave.*bert.*")

    def test_examples_take_a_key_from_the_environment(self):
        key = "ab" * 32
        command = self.started("gossipod", "node", "--name=anna", "--bind=127.0.0.1:0", "--state",
                               f"--key={key}")
        address = command.wait_for(r".*?(127\.0\.0\.1:\d+).*").group(1)
        with unittest.mock.patch.dict(os.environ, GOSSIPOD_KEY=key):
            for example in ("member", "shards", "watch"):
                self.started(example, example, "127.0.0.1:0", address)
            self.started("pong_node", "--name", "pong", "--port", "0", "--join-addr", address)
        for name in ("member", "shards", "watch", "pong"):
            wait_until(lambda name=name: any("join" in line and name in line
                                             for line in command.lines), lambda: command.lines)

    def test_prints_the_shards_of_all_members(self):
        command = self.started("gossipod", "node", "--name=anna", "--bind=127.0.0.1:0", "--state")
        address = command.wait_for(r".*?(127\.0\.0\.1:\d+).*").group(1)
        print("state-set shard/3 primary", file=command.program.stdin, flush=True)
        command.wait_for(r".*shard/3.*")
        member = self.started("shards", "bert", "127.0.0.1:0", address)
        self.assertEqual(0, member.end(), member.lines)
        self.assertEqual(["anna shard/3", "bert shard/7"], member.lines)
        self.assertEqual(1, self.started("shards", "bert", "no address", address).end())

    def test_reports_isolation(self):
        command = self.started("gossipod", "node", "--name", "anna", "--bind", "127.0.0.1:0")
        address = command.wait_for(r".*?(127\.0\.0\.1:\d+).*").group(1)
        member = self.started("member", "bert", "127.0.0.1:0", address)
        member.wait_for("join anna")
        command.program.send_signal(signal.SIGSTOP)
        member.wait_for("isolated bert")
        command.program.send_signal(signal.SIGCONT)
        member.wait_for("reconnected bert")

    def test_the_command_reports_isolation(self):
        command = self.started("gossipod", "node", "--json", "--name", "anna",
                               "--bind", "127.0.0.1:0")

        def line(kind, pattern=""):
            return json.loads(command.wait_for(rf'(?=.*"kind":"{kind}").*{pattern}.*').group())

        def expect_gauge(value):
            print("stats", file=command.program.stdin, flush=True)
            line("stats", f'"isolated":{value}')

        address = line("ready")["addr"]
        member = self.started("member", "bert", "127.0.0.1:0", address)
        line("join", '"node":"bert"')
        member.program.send_signal(signal.SIGSTOP)
        isolated = line("isolated")
        self.assertEqual((isolated["node"], isolated["addr"]), ("anna", address))
        expect_gauge(1)
        member.program.send_signal(signal.SIGCONT)
        self.assertEqual(line("reconnected")["node"], "anna")
        expect_gauge(0)

    def test_reports_invalid_arguments(self):
        member = self.started("member", "bert", "nowhere")
        member.wait_for('bind: "nowhere": must be an IP address')
        self.assertEqual(1, member.end())
        self.assertEqual(2, self.started("member").end())

    def test_keeps_running_after_a_failed_join(self):
        member = self.started("member", "bert", "127.0.0.1:0", "not a seed")
        member.wait_for("join bert")
        self.assertTrue(any("not a seed" in line for line in member.lines), member.lines)

    def started_agent(self, *options):
        """Returns the gossip address of a new agent, and a function that runs a command on it."""
        address, rpc = f"127.0.0.1:{steady_port()}", f"-rpc-addr=127.0.0.1:{steady_port()}"
        agent = self.started("gossipod", "agent", "-node=anna", f"-bind={address}", rpc, *options)
        agent.wait_for(".*EventMemberJoin: anna.*")

        def run(name, *arguments):
            command = self.started("gossipod", name, rpc, *arguments)
            self.assertEqual(0, command.end(), command.lines)
            return "\n".join(command.lines)

        return address, run

    def test_fleet_examples_are_full_members(self):
        old, new = (base64.b64encode(bytes([byte]) * 32).decode() for byte in (1, 2))
        address, run = self.started_agent(f"-encrypt={old}")
        members = [self.started(example, name, "127.0.0.1:0", address, old)
                   for example, name in (("fleet_member", "bert"), ("fleet_member_cpp", "carl"))]
        for member in members:
            member.wait_for("joined")
        self.assertRegex(run("members", "-tag", "language=c"), r"^bert .* alive +language=c$")
        for action, key in (("-install", new), ("-use", new), ("-remove", old)):
            run("keys", action, key)
        run("event", "-coalesce=false", "deploy", "v1\nv2")
        answer = json.loads(run("query", "-format=json", "-timeout=2s", "language"))
        self.assertEqual({"bert": "c", "carl": "c++"}, answer["Responses"])
        for member in members:
            member.wait_for("event deploy .*")
            member.program.send_signal(signal.SIGTERM)
        for member in members:
            self.assertEqual(0, member.end(), member.lines)
            self.assertEqual(["event deploy v1?v2"],
                             [line for line in member.lines if line.startswith("event")])
        self.assertEqual(2, len(run("members", "-status=left").splitlines()))

    def test_a_plain_member_of_a_fleet_is_shown_the_remedy(self):
        address, _ = self.started_agent()
        member = self.started("member", "bert", "127.0.0.1:0", address)
        member.wait_for(".*belongs to an agent fleet.*Serf API.*")

    def test_matches_the_manual(self):
        program = (ROOT / "examples" / "member.c").read_text(encoding="utf-8")
        self.assertIn(textwrap.indent(code_block("c-member"), "  "), program)


if __name__ == "__main__":
    unittest.main(argv=["member_test"], verbosity=2)
