"""The command itself: its options, commands, lines, signals, exit codes, and the demo.

  command_test.py --command gossipod
"""

import argparse
import base64
import json
import os
import signal
import socket
import subprocess
import sys
import tempfile

from support import runner
from support import story
from command_host_cases import Host, Signals
from command_inherited_cases import InheritedSignals, InheritedStreams
from command_people import Demo, People
from command_story import CommandStory
from command_trace import Trace
from support.harness import PATIENCE


class CommandLine(CommandStory):
    def test_version_and_help(self):
        version = self.run_command("--version")
        self.assertEqual(version.returncode, 0)
        self.assertRegex(version.stdout, r"^gossipod \d+\.\d+\.\d+\n"
                                         r"transports: .*\basio\b.*\n"
                                         r"libraries: OpenSSL 3[\w.]*, zlib 1[\d.]*, Asio \d.*\n$")
        for arguments in (("--help",), ("node", "--help"), ("demo", "--help")):
            self.assertEqual(self.run_command(*arguments).returncode, 0)
        self.assertIn("--suspicious-timeout", self.run_command("node", "--help").stdout)

    def test_keygen_draws_keys_that_nodes_take(self):
        keys = [self.run_command("keygen").stdout.strip() for _ in range(2)]
        self.assertNotEqual(*keys)
        for key in keys:
            self.assertEqual(len(base64.b64decode(key, validate=True)), 32)
        node = self.node("keyed", "--key", keys[0], "--key=" + keys[1])
        self.assertEqual(node.ask("keys", "keys")["list"], keys)

    def test_keys_that_nobody_else_can_see(self):
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, "gossipod.key")
            with open(path, "w", encoding="ascii") as file:
                os.fchmod(file.fileno(), 0o600)
                subprocess.run([self.command, "keygen"], stdout=file, check=True, timeout=PATIENCE)
            with open(path, encoding="ascii") as file:
                key = file.read().strip()
            seed = self.node("file", "--key-file", path)
            self.assertEqual((seed.ask("keys", "keys")["list"], seed.stderr()), ([key], ""))
            for name, setting in (("variable", "GOSSIPOD_KEY=" + key),
                                  ("credential", "CREDENTIALS_DIRECTORY=" + folder)):
                node = self.node(name, through=["env", setting])
                self.assertEqual(node.join(seed)["contacted"], 1, node.story())
            os.chmod(path, 0o644)
            self.assertIn("any user can read", self.node("open", "--key-file", path).stderr())

    def test_no_message_repeats_a_key(self):
        good = ["node", "--name", "a", "--bind", "127.0.0.1:0"]
        for arguments in (["--key", story.KEY, story.OTHER_KEY], ["--kye=" + story.OTHER_KEY],
                          ["--key-file", story.OTHER_KEY], ["--json=" + story.OTHER_KEY]):
            with self.subTest(arguments=arguments):
                answer = self.run_command(*good, *arguments)
                self.assertEqual((answer.returncode, answer.stderr.count("\n")), (2, 1), answer)
                self.assertNotIn(story.OTHER_KEY, answer.stderr)
        node = self.node("a")
        self.assertNotIn(story.KEY, str(node.ask(story.KEY, "error")))

    def test_the_host_has_a_name(self):
        node = self.process("node", "--json", "--bind", "127.0.0.1:0")
        ready = node.wait(lambda line: '"kind":"ready"' in line, "ready")
        self.assertEqual(json.loads(ready)["name"], socket.gethostname())

    def test_a_bad_command_line_is_one_line_that_names_the_option(self):
        good = ["node", "--name", "a", "--bind", "127.0.0.1:0"]
        for arguments, blamed in (
                (["node", "--name", "a\nb", "--bind", "127.0.0.1:0"], "--name"),
                (["node", "--name", "a", "--bind"], "--bind"),
                (["node", "--name", "a", "--bind", "224.0.0.1:0"], "--bind"),
                ([*good, "--nmae", "b"], "--nmae"),
                ([*good, "stray"], "stray"),
                ([*good, "--profile", "moon"], "--profile"),
                ([*good, "--level", "high"], "--level"),
                ([*good, "--protocol", "6"], "--protocol"),
                ([*good, "--log", "loud"], "--log"),
                ([*good, "--verify-incoming", "maybe"], "--verify-incoming"),
                ([*good, "--key", "abc"], "--key"),
                ([*good, "--key", "00" * 17], "--key"),
                ([*good, "--meta", "x" * 513], "--meta"),
                ([*good, "--label", "x" * 256], "--label"),
                ([*good, "--delegate-protocol", "2:5"], "--delegate-protocol"),
                ([*good, "--delegate-protocol", "5:2:3"], "--delegate-protocol"),
                ([*good, "--probing-interval", "fast"], "--probing-interval"),
                ([*good, "--probing-interval", "5"], "--probing-interval"),
                ([*good, "--ack-timeout", "9s", "--probing-interval", "1s"], "--ack-timeout"),
                ([*good, "--advertise", "nowhere"], "--advertise"),
                (["node", "--name", "a", "--bind", "127.0.0.1:70000"], "--bind"),
                (["node", "--name", "", "--bind", "127.0.0.1:0"], "--name"),
                (["demo", "--guest", "/nowhere/peer"], "--guest"),
                (["fly"], "fly"),
                ([*good, "--level", "two\nlines"], "--level"),
                ([*good, "two\nlines"], "two")):
            with self.subTest(arguments=arguments):
                answer = self.run_command(*arguments)
                self.assertEqual(answer.returncode, 2, answer)
                self.assertEqual(answer.stdout, "")
                self.assertEqual(answer.stderr.count("\n"), 1, answer.stderr)
                self.assertIn(blamed, answer.stderr)

    def test_no_arguments_at_all(self):
        answer = self.run_command()
        self.assertEqual((answer.returncode, answer.stderr.count("\n")), (2, 1), answer)

    def test_a_port_in_use_is_said(self):
        with socket.socket() as taken:
            taken.bind(("127.0.0.1", 0))
            taken.listen()
            port = str(taken.getsockname()[1])
            answer = self.run_command("node", "--name", "a", "--bind", "127.0.0.1:" + port)
        self.assertEqual(answer.returncode, 1, answer)
        self.assertEqual(answer.stderr.count("\n"), 1, answer.stderr)
        self.assertIn(port, answer.stderr)
        self.assertIn("use", answer.stderr)

    def test_options_with_equal_signs_and_lists(self):
        seed = self.node("seed")
        other = self.process("node", "--name=other", "--bind=127.0.0.1:0", "--json",
                             f"--join=127.0.0.1:1,{seed.addr}", "--profile=local")
        other.wait(lambda line: '"kind":"joined"' in line and '"contacted":1' in line, "joined")
        seed.wait_kind("join", node="other")

    def test_lists_may_have_blanks(self):
        seeds = [self.node("one"), self.node("two")]
        for name, separator in (("commas", ", "), ("blanks", " "), ("lines", "\r\n")):
            other = self.node(name, "--join", separator.join(seed.addr for seed in seeds))
            other.wait_kind("joined", contacted=2)

    def test_nodes_meet_whatever_their_dialect(self):
        for arguments in (["--protocol", "1"], ["--protocol", "2"], ["--protocol", "5"],
                          ["--no-compress"],
                          ["--level", "basic"], ["--level", "infection"],
                          ["--label", "blue", "--key", story.KEY],
                          ["--delegate-protocol=1:4:3"], ["--profile", "wan"]):
            with self.subTest(arguments=arguments):
                # Version 1 carries no ports: all members have the same one.
                first, second = self.pair(*arguments, same_port="1" in arguments)
                self.assertIsNone(first.ask("send-reliable second hello", "sent")["error"])
                second.wait_kind("message", data="hello", reliable=True)

    def test_a_key_is_introduced_while_the_cluster_runs(self):
        plain = self.node("plain")
        half = self.node("half", "--key", story.KEY, "--verify-incoming", "off",
                         "--verify-outgoing", "off")
        talking = self.node("talking", "--key", story.KEY, "--verify-incoming=off")
        self.assertEqual(half.join(plain)["contacted"], 1)
        self.assertEqual(talking.join(half)["contacted"], 1)
        for node in (half, talking):
            for other in ("half", "talking"):
                node.wait_kind("join", node=other)

    def test_another_address_is_advertised(self):
        node = self.node("a", "--advertise", "127.0.0.9:4000")
        self.assertEqual(node.addr, "127.0.0.9:4000")


class Commands(CommandStory):
    def test_events_of_one_member_in_order(self):
        first, second = self.pair("--meta", "early")
        second.write("meta late")
        first.wait_kind("update", node="second", meta="late")
        second.write("quit")
        self.assertEqual(second.exit_code(), 0)
        first.wait_kind("leave", node="second")
        about = [line["kind"] for line in first.lines() if line.get("node") == "second"]
        self.assertEqual(about, ["join", "update", "leave"])
        self.assertEqual(first.members()["second"]["state"], "left")

    def test_every_line_has_kind_and_time(self):
        first, _ = self.pair()
        first.ask("stats", "stats")
        times = []
        for line in first.lines():
            self.assertIsInstance(line["kind"], str)
            times.append(line["t"])
        self.assertGreater(min(times), 1.7e9)
        self.assertLess(max(times) - min(times), 600)

    def test_bytes_that_are_no_text_come_in_hex(self):
        first, second = self.pair()
        first.write_bytes(b"send-reliable second \xff\xfe\xc3\n")
        second.wait_kind("message", data_hex="fffec3", size=3)
        first.write_bytes(b"meta \x80\n")
        second.wait_kind("update", node="first", meta_hex="80")

    def test_a_long_message_is_shown_whole(self):
        first, second = self.pair()
        self.assertIsNone(first.ask("send-size second 10000", "sent")["error"])
        message = second.wait_kind("message", size=10000, reliable=True)
        self.assertEqual(message["data"], "\0" * 10000)
        self.assertRegex(message["from"], r"^127\.0\.0\.1:\d+$")

    def test_a_member_that_is_gone_for_good_is_removed(self):
        first, second = self.pair()
        second.kill()
        first.wait_kind("dead", node="second")
        self.assertEqual(first.ask("remove second", "removed")["error"], None)
        self.assertEqual(first.members()["second"]["state"], "left")
        self.assertIn("stranger: ", first.ask("remove stranger", "removed")["error"])

    def test_what_cannot_be_done_is_said_and_the_node_goes_on(self):
        node = self.node("alone")
        self.assertIn("no such command", node.ask("dance", "error")["error"])
        self.assertIn("stranger: ", node.ask("send stranger hello", "sent")["error"])
        self.assertIsNotNone(node.ask("send-reliable stranger hello", "sent")["error"])
        self.assertIsNotNone(node.ask("broadcast " + "x" * 3000, "sent")["error"])
        self.assertIsNotNone(node.ask("ping stranger", "pinged")["error"])
        for command in ("send-size alone many", "key-add abc", "meta " + "x" * 513):
            self.assertEqual(node.ask(command, "error")["command"], command.split()[0])
        answer = node.ask("join 127.0.0.1:1", "joined")
        self.assertEqual(answer["contacted"], 0)
        self.assertIn("127.0.0.1:1", answer["error"])
        self.assertEqual(node.ask("join :::", "joined")["contacted"], 0)
        self.assertIn("1 MiB", node.ask("meta " + "x" * 1_100_000, "error")["error"])
        self.assertEqual(list(node.members()), ["alone"])

    def test_strangers_are_counted(self):
        for options, stranger_options, counters in (
                (["--key", story.KEY], ["--key", story.OTHER_KEY], ["stream_drop_unauthentic"]),
                (["--label", "blue"], ["--label", "green"], ["stream_drop_label"])):
            node, stranger = self.node("node", *options), self.node("stranger", *stranger_options)
            self.assertEqual(stranger.join(node)["contacted"], 0)
            stats = node.ask("stats", "stats")
            self.assertGreater(sum(stats[name] for name in counters), 0, stats)
            self.assertEqual(stats["members_alive"], 1)

    def test_names_may_have_blanks(self):
        node = self.node("node")
        for name in ("blue 2", '"quoted"', "o'neill"):
            other = self.node(name)
            for quoted in ([f"'{name}'"] if "'" not in name else [f'"{name}"', name]):
                with self.subTest(name=quoted):
                    self.assertEqual(node.ask(f"join {quoted}/{other.addr}", "joined")["contacted"],
                                     1, node.story())
                    self.assertIsNone(node.ask(f"ping {quoted}", "pinged")["error"])
                    for command in ("send", "send-reliable"):
                        answer = node.ask(f"{command} {quoted} it's 'it'", "sent")
                        self.assertIsNone(answer["error"])
                    other.wait_kind("message", data="it's 'it'", reliable=True)
                    self.assertIsNone(node.ask(f"send-size {quoted} 9", "sent")["error"])
            # As it was before there were quotes.
            self.assertIsNone(node.ask(f"ping {name}", "pinged")["error"])
            # It is alive, so it will contradict.
            self.assertIsNone(node.ask(f"remove {quoted}", "removed")["error"])
        self.assertIn("no one: ", node.ask("send \"no one\" hello", "sent")["error"])

    def test_a_silent_seed_holds_no_other_command(self):
        with socket.socket() as silent:  # connects, and never says a word
            silent.bind(("127.0.0.1", 0))
            silent.listen()
            node = self.node("node", "--profile", "lan", "--join",
                             "127.0.0.1:%d" % silent.getsockname()[1])
            node.members()
            self.assertEqual(node.seen("joined"), [])
            silent.accept()[0].close()
            self.assertEqual(node.wait_kind("joined")["contacted"], 0)

    def test_a_ping_takes_time(self):
        first, second = self.pair()
        for node, other in ((first, second), (second, first)):
            answer = node.ask("ping " + other.name, "pinged")
            self.assertIsNone(answer["error"])
            self.assertGreater(answer["us"], 0)

    def test_leave_keeps_the_process(self):
        first, second = self.pair()
        self.assertIsNone(second.ask("leave", "left")["error"])
        first.wait_kind("leave", node="second")
        self.assertTrue(second.running())
        self.assertIn("second", second.members())
        second.write("quit")
        self.assertEqual(second.exit_code(), 0)

    def test_the_end_of_the_input_ends_only_the_commands(self):
        first, second = self.pair()
        second.write_bytes(b"meta last words")  # without the end of a line
        second.close_input()
        first.wait_kind("update", node="second", meta="last words")
        self.assertIsNone(first.ask("ping second", "pinged")["error"])
        second.signal(signal.SIGTERM)
        self.assertEqual(second.exit_code(), 0)
        first.wait_kind("leave", node="second")


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--command", required=True)
    parser.add_argument("--guest", help="the Go peer, for the demo")
    parser.add_argument("--serf", help="Serf, for the demo")
    parser.add_argument("--workers", type=int, default=6)
    parser.add_argument("--only", help="tests whose name contains this")
    options = parser.parse_args()
    CommandStory.command = story.executable(options.command)
    Demo.serf = options.serf or None
    Demo.guest = options.guest and story.executable(options.guest)
    return runner.run([CommandLine, Commands, Host, Signals, People, Trace, Demo,
                       InheritedSignals, InheritedStreams], options.workers, options.only)


if __name__ == "__main__":
    sys.exit(main())
