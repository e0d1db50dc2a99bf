"""`gossipod state`, and the RPC commands behind it."""

import contextlib
import json
import os
import pty
import signal
import subprocess
import unittest

from support.agents import OURS, PATIENCE, Agent
from support.harness import Process
from support.rpc_wire import Connection
from support.waiting import wait_until

ALL_BYTES = bytes(range(256))
FULL_VALUE = 64 * 1024


def command(agent, *words):
    return [OURS, "state", f"-rpc-addr={agent.rpc}", *words]


def state(agent, *words, **options):
    options.setdefault("stdout", subprocess.PIPE)
    return subprocess.run(command(agent, *words), cwd=agent.folder, env=agent.env, check=False,
                          stderr=subprocess.PIPE, timeout=PATIENCE, **options)


class Watch(Process):
    def wait_for(self, wanted):
        wait_until(lambda: len(self.lines()) >= len(wanted), self.story)
        assert self.lines() == wanted, self.story()


class StateCase(unittest.TestCase):
    def agent(self, name, *flags):
        return self.enterContext(Agent(name, "-state", *flags))

    def output(self, agent, *words, **options):
        done = state(agent, *words, **options)
        self.assertEqual((done.returncode, done.stderr), (0, b""))
        return done.stdout

    def wait_for_output(self, agent, words, wanted):
        wait_until(lambda: state(agent, *words).stdout == wanted, lambda: state(agent, *words))

    def assert_fails(self, agent, words, text, code=1, **options):
        done = state(agent, *words, **options)
        self.assertEqual((done.returncode, done.stdout), (code, b""), words[:5])
        self.assertIn(text, done.stderr.decode().split("\n")[0])

    def watch(self, agent, *words):
        return self.enterContext(contextlib.closing(Watch(command(agent, "watch", *words), "w")))


class StateCommands(StateCase):
    def test_other_members_read_what_is_set_and_deleted(self):
        a = self.agent("a")
        b = self.agent("b", "-join", a.address)
        with Agent("plain", "-join", a.address):
            self.assertEqual(self.output(a, "list"), b"")
            self.assertEqual(self.output(a, "set", "s/1", " x ", "s/2", "", "load", "-3"), b"")
            self.output(b, "set", "s/9", "y")
            b.wait_for_status("plain")
            self.wait_for_output(b, ["list", "-all", "s/"], b"a\ts/1\t x \na\ts/2\t\nb\ts/9\ty\n")
            self.assertEqual(self.output(b, "-node", "a", "get", "load"), b"-3")
            self.assertEqual(self.output(b, "get", "-node", "a", "s/2"), b"")
            self.assert_fails(b, ["get", "-node=a", "s/"], '"a" has no key "s/"', 3)
            self.assert_fails(b, ["get", "-node=plain", "k"], '"plain" has no state', 4)
        for action in ("get", "list", "watch"):
            self.assert_fails(b, [action, "-node=c", "k"], 'unknown member "c"', 4)
        for words, left in (("delete -prefix s/ t/", b"load\t-3\n"),
                            ("set -delete load x 1 y 2", b"x\t1\ny\t2\n"),
                            ("delete x missing", b"y\t2\n"), ("set -clear z 3", b"z\t3\n"),
                            ("delete -clear", b"")):
            self.output(a, *words.split())
            self.assertEqual(self.output(a, "list"), left)
        self.wait_for_output(b, ["list", "-all"], b"b\ts/9\ty\n")

    def test_json_has_the_stamp_and_one_version_per_batch(self):
        a = self.agent("a")

        def report(action, *words):
            return json.loads(self.output(a, action, "-format=json", *words))
        before = report("list")
        stamp = report("set", "k", "\x7f\u202e", b"\xff", b"\xfe")
        self.assertRegex(stamp["generation"], r"^\d{16,}$")
        self.assertEqual(stamp, {"node": "a", "generation": before["generation"],
                                 "version": before["version"] + 1})
        entries = [{"key": "k", "value": "\x7f\u202e"}, {"key_hex": "ff", "value_hex": "fe"}]
        self.assertEqual(report("get", "k"), stamp | entries[0])
        self.assertEqual(report("list"), stamp | {"keys": 2, "bytes": 7, "entries": entries})
        self.assertEqual(report("list", "-all"), {"maps": [report("list")]})
        self.assertEqual(report("delete", "missing"), stamp)

    def test_values_are_exact_in_a_pipe_and_escaped_elsewhere(self):
        a = self.agent("a")
        a.write("value", ALL_BYTES * 256)
        self.output(a, "set", "-file", "value", "file")
        self.assertEqual(self.output(a, "get", "file"), ALL_BYTES * 256)
        self.output(a, "set", "-file=-", "--", "-=\x1b\t", input=b"\x1b[2J\n\0\xff")
        self.assertEqual(self.output(a, "list", "--", "-"),
                         rb"-=\x1b\x09" + b"\t" + rb"\x1b[2J\x0a\x00\xff" + b"\n")
        self.output(a, "set", "path", "C:\\x0a\\d\\\n")
        self.assertEqual(self.output(a, "list", "path"), b"path\t" + rb"C:\x5cx0a\d\\x0a" + b"\n")
        screen, terminal = pty.openpty()
        self.addCleanup(os.close, screen)
        self.addCleanup(os.close, terminal)
        self.output(a, "get", "--", "-=\x1b\t", stdout=terminal)
        shown = b""
        while shown.count(b"\n") < 2:
            shown += os.read(screen, 100)
        self.assertEqual(shown, b"\\x1b[2J\r\n\\x00\\xff\r\n")

    def test_a_refused_write_changes_nothing(self):
        a = self.agent("a")
        self.output(a, "set", "kept", "1")
        self.assert_fails(a, ["set", "-file=-", "k"], "65536", input=b"x" * (FULL_VALUE + 1))
        self.assert_fails(a, ["set", "-file=missing", "k"], "No such file")

        def pairs(count, value=""):
            return [word for number in range(count) for word in (str(number), value)]
        for words, limit in ((["k" * 256, ""], "255"), (["k", "x" * (FULL_VALUE + 1)], "65536"),
                             (pairs(4, "x" * FULL_VALUE), "262144"), (pairs(4095), "4096"),
                             (pairs(9000), "4096")):
            self.assert_fails(a, ["set", "new", "1", *words], limit)
        for words, text in (
                ("", "one of get"), ("put k v", "one of get"), ("get", "one KEY"),
                ("get k -node b", "must precede"), ("get k l", "one KEY"), ("set k", "VALUE"),
                ("set a=1 b=2", "not KEY=VALUE"), ("set a=1", "not KEY=VALUE"),
                ("set k v -format json", "must precede"), ("delete kept -node b", "must precede"),
                ("delete -node b kept", "own map"), ("delete", "either"),
                ("delete -all", "only for list"), ("delete -clear kept", "either"),
                ("list -prefix k", "only for delete"), ("list -all -node a", "only one"),
                ("list a b", "one PREFIX"), ("list -node=", "invalid value"),
                ("set -format=xml k v", "Invalid output format")):
            self.assert_fails(a, words.split(), text)
        self.assert_fails(a, ["get", ""], "must not be empty")
        self.assert_fails(a, ["delete", "-prefix", ""], "must not be empty")
        self.assertEqual(self.output(a, "list"), b"kept\t1\n")
        self.output(a, "set", "-clear", *pairs(4096))
        self.output(a, "delete", "-prefix", *"0123456789")
        self.assertEqual(self.output(a, "list"), b"")

    def test_the_error_for_a_refused_map_names_the_option(self):
        a = self.agent("a")
        self.output(a, "set", "k", "x" * 5000)
        b = self.agent("b", "-state-bytes=1000", "-join", a.address)
        wait_until(lambda: "state_refused" in b.output(), b.output)
        self.assert_fails(b, ["get", "-node=a", "k"], "-state-bytes", 4)

    def test_state_is_off_unless_it_is_enabled(self):
        with Agent("a") as a:
            for words in ("get k", "set k v", "delete k", "list", "list -all", "watch"):
                self.assert_fails(a, words.split(), "start the agent with -state")
            self.assertNotIn("replicates_state", a.ask("info").stdout)
        for options in ({"config": {"state": True}}, {"env": {"GOSSIPOD_STATE": "on"}}):
            with Agent("a", **options) as a:
                self.output(a, "set", "k", "v")
                self.assertIn("replicates_state = true", a.ask("info").stdout)
        with Agent("a", "-state=false", config={"state": True}) as a:
            self.assert_fails(a, ["list"], "state is off")

    def test_handlers_streams_and_the_log_do_not_see_changes(self):
        a = self.agent("a", "-log-level=debug", "-event-handler=echo $SERF_EVENT >> events")
        with Connection(a) as client:
            stream = client.call("stream", Type="*")
            self.output(a, "set", "secret-key", "secret-value")
            client.call("event", Name="last")
            while (kind := client.record(stream)["Event"]) != "user":
                self.assertEqual(kind, "member-join")
        wait_until(lambda: "user" in a.read("events"), "the handler")
        self.assertLessEqual(set(a.read("events").split()), {"member-join", "user"})
        self.assertNotRegex(a.output(), "secret|state.changed")


class StateWatches(StateCase):
    def test_shows_the_content_then_changes_then_the_end(self):
        a = self.agent("a")
        b = self.agent("b", "-join", a.address)
        self.output(a, "set", "s/1", "x", "other", "y")
        self.wait_for_output(b, ["get", "-node=a", "s/1"], b"x")
        watch = self.watch(b, "-node=a", "s/")
        lines = ["a\tstart", "a\tset\ts/1\tx"]
        watch.wait_for(lines)
        self.output(b, "set", "s/own", "z")
        self.output(a, "set", "other", "z")
        self.output(a, "set", "-delete=s/1", "s/2", "\x1b\n")
        lines += ["a\tdelete\ts/1", "a\tset\ts/2\t\\x1b\\x0a"]
        watch.wait_for(lines)
        a.stop()
        lines += ["a\tdelete\ts/2", "a\tend"]
        watch.wait_for(lines)
        self.assert_fails(b, ["list", "-node=a"], '"a" has no state', 4)
        self.watch(b, "-node=a").wait_for(["a\tend"])
        a.flags += ["-join", b.address]
        a.start()
        watch.wait_for([*lines, "a\tstart"])
        watch.signal(signal.SIGINT)
        self.assertEqual(watch.exit_code(), 0)

    def test_all_members_in_json_until_the_agent_stops(self):
        a = self.agent("a")
        watch = self.watch(a, "-all", "-format=json")

        def record(**fields):
            return json.loads(watch.wait(lambda line: fields.items() <= json.loads(line).items(),
                                         str(fields)))
        self.assertEqual(record(node="a", kind="state_changed")["changes"], [])
        b = self.agent("b", "-join", a.address)
        self.output(b, "set", "k", "v")
        self.assertEqual(record(node="b", keys=1)["changes"], [{"key": "k", "value": "v"}])
        b.stop(signal.SIGKILL)
        self.assertEqual(record(node="b", generation=None)["changes"],
                         [{"key": "k", "value": None}])
        a.stop()
        self.assertEqual(watch.exit_code(), 1)
        self.assertIn("the agent closed the connection", watch.stderr())

    def test_a_slow_reader_skips_versions_and_gets_the_last(self):
        a = self.agent("a")
        self.output(a, "set", "k", "first")
        with subprocess.Popen(command(a, "watch"), stdout=subprocess.PIPE, text=True) as watch:
            try:
                self.assertEqual(watch.stdout.readline(), "a\tstart\n")
                with Connection(a) as client:
                    for number in range(200):  # more than the agent queues for a client
                        client.call("gossipod-update-state",
                                    Set={"k": str(number).ljust(FULL_VALUE, ".")})
                    client.call("gossipod-update-state", Delete=["k"], Set={"last": ""})
                lines = []
                while not lines or lines[-1] != "a\tset\tlast\t\n":
                    lines.append(watch.stdout.readline())
                    self.assertTrue(lines[-1])
            finally:
                watch.kill()
        self.assertEqual(lines[-2], "a\tdelete\tk\n")
        self.assertLess(len(lines), 50)

    def piped(self, words):
        process = self.enterContext(subprocess.Popen(words, stdout=subprocess.PIPE))
        self.addCleanup(process.kill)
        return process

    def test_ends_when_its_reader_has_gone(self):
        a = self.agent("a")
        watch = self.piped(command(a, "watch"))
        self.assertEqual(watch.stdout.readline(), b"a\tstart\n")
        watch.stdout.close()
        self.assertEqual(watch.wait(PATIENCE), 0)

    def test_ends_on_sigint_while_its_output_is_blocked(self):
        a = self.agent("a")
        self.output(a, "set", *[word for key in "abc" for word in (key, "x" * FULL_VALUE)])
        watch = self.piped(command(a, "watch"))
        self.assertEqual(watch.stdout.readline(), b"a\tstart\n")
        watch.send_signal(signal.SIGINT)
        self.assertEqual(watch.wait(PATIENCE), 0)

    def test_each_request_permits_one_record(self):
        with Connection(self.agent("a")) as client:
            self.assertEqual(client.error("gossipod-next-state"), "No watch exists")
            client.call("gossipod-watch-state", Prefix="")
            watch = client.seq
            self.assertEqual(client.error("gossipod-watch-state", All=True), "Watch already exists")
            for value in ("1", "2"):
                client.call("gossipod-update-state", Set={"k": value})
            client.call("gossipod-next-state")
            self.assertEqual(client.record(watch)["Set"], {b"k": b"2"})
            client.call("gossipod-next-state")
            client.call("stop", Stop=watch)
            client.call("gossipod-update-state", Clear=True)
            self.assertEqual(client.call("gossipod-state", Node="a")["Keys"], 0)
            self.assertEqual(client.records, [])
