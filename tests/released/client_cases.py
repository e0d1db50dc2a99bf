"""Client subcommands: flags, environment, exit codes and JSON output."""

import json
import signal
import subprocess

from agents import OURS, PATIENCE, wait_until
from patterns import expect
from released_case import ReleasedCase, ask_json, members, port_of, wait_for_status
from rpc_case import KEY, NEW_KEY
from rpc_cases import STATS


class Clients(ReleasedCase):
    def test_members(self):
        a = self.start("a", role="web")
        expect(ask_json(a, "members"), {"members": [{
            "name": "a", "addr": a.address, "port": port_of(a.address), "tags": {"role": "web"},
            "status": "alive", "protocol": {"min": 2, "max": 5, "version": 5}}]})
        self.assertEqual(a.ask("members", "--format=text").stdout.split()[:4],
                         ["a", a.address, "alive", "role=web"])
        self.assertIn("Protocol Version: 5", a.ask("members", "-detailed").stdout)
        self.assertEqual(a.ask("members", "-no-such-flag", check=False).returncode, 1)

    def test_info(self):
        a = self.start("a", role="web", event_handlers=["user:deploy=true"])
        expect(ask_json(a, "info"), STATS)

    def test_address_and_token(self):
        a = self.start("a", rpc_auth="secret")
        self.assertEqual(a.ask("members", check=False).returncode, 1)
        a.ask("members", "-rpc-auth", "secret")
        env = {**a.env, "SERF_RPC_ADDR": a.rpc, "SERF_RPC_AUTH": "secret"}
        self.assertIn(a.address, subprocess.check_output([OURS, "members"], env=env, text=True,
                                                         timeout=PATIENCE))

    def test_tags(self):
        a = self.start("a", tags={"old": "1"})
        a.ask("tags", "-set", "x=1", "-set", "y=2", "-delete", "old")
        expect({"old": None, **members(a)["a"]["Tags"]}, {"x": "1", "y": "2", "old": None})

    def test_event(self):
        a = self.agent("a")
        rpc = self.connect(a)
        stream = rpc.call("stream", Type="user")
        for flags in ([], ["-coalesce=false"], ["-coalesce"]):
            a.ask("event", *flags, "deploy", "v42")
            expect(rpc.record(stream),
                   {"Name": "deploy", "Payload": b"v42", "Coalesce": flags == ["-coalesce"]})

    def test_query(self):
        a = self.start("a", event_handlers=["query:echo=cat"])

        def query(*flags):
            return ask_json(a, "query", "-timeout=500ms", *flags, "echo", "hello")

        def answered(*flags):  # a loaded machine may miss the timeout
            return wait_until(lambda: (got := query(*flags))["Responses"] and got, "a response")
        expect(answered("-node=a", "-relay-factor=1"),
               {"Acks": ["a"], "Responses": {"a": "hello\n"}})
        expect(answered("-no-ack"), {"Acks": None})
        unknown = a.ask("query", "-format=json", "-timeout=500ms", "-node=b", "echo", check=False)
        expect(json.loads(unknown.stdout), {"Acks": None})

    def test_join_force_leave_and_leave(self):
        a, b = self.agent("a"), self.agent("b")
        self.connect(b).call("event", Name="past")
        a.ask("join", "-replay", b.address)
        a.wait_for_line("user-event: past")
        b.stop(signal.SIGKILL)
        wait_for_status(a, "b", "failed")
        a.ask("force-leave", "b")
        wait_for_status(a, "b", "left")
        a.ask("force-leave", "-prune", "b")
        wait_for_status(a, "b", None)
        a.ask("leave")
        self.assertEqual(a.wait(), 0)

    def test_keys(self):
        a = self.start("a", encrypt_key=KEY)
        for flags in (["-install", NEW_KEY], ["-use", KEY], ["-force", "-use", NEW_KEY],
                      ["-remove", KEY]):
            a.ask("keys", *flags)
        listed = a.ask("keys", "-list").stdout
        self.assertIn(NEW_KEY, listed)
        self.assertNotIn(KEY, listed)

    def test_monitor(self):
        self.background(self.agent("a"), "monitor", "-log-level=debug").wait_for("[DEBUG]")

    def test_rtt_and_reachability(self):
        a = self.agent("a")
        for nodes in (["a"], ["a", "a"]):
            self.assertRegex(a.ask("rtt", *nodes).stdout, r"a <-> a rtt: [\d.]+ ms")
        wait_until(lambda: a.ask("reachability", "-verbose", check=False).returncode == 0, "an ack")

    def test_version(self):
        self.assertRegex(subprocess.check_output([OURS, "version"], timeout=PATIENCE),
                         rb"^gossipod v\d+\.\d+\.\d+.*\nAgent Protocol: 5")
