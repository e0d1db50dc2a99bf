"""The client commands, against a gossipod agent and against a scripted fake agent."""

import json
import os
import signal
import socket
import subprocess

from support.agents import OURS, PATIENCE, free_address
from support.rpc_fixture import KEY, NEW_KEY, Case
from support.rpc_wire import pack
from support.waiting import wait_until

NASTY = "x\x1b[2J\x7f\x9b\ry\nforged"
CONTROL = r"[\x00-\x08\x0b-\x1f\x7f-\x9f]"


class Commands(Case):
    def assert_prints(self, agent, line, text):
        self.assertEqual(agent.ask(*line.split()).stdout, text + "\n")

    def assert_fails(self, agent, line, text):
        done = agent.ask(*line.split(), check=False)
        self.assertEqual((done.returncode, done.stderr[:len(text)]), (1, text), done)

    def test_mistakes_are_named(self):
        agent = self.agent("a")
        for line, text in {
                "event": "An event name must be specified.\n\nUsage: gossipod event",
                "event a b c": "Too many command line arguments.",
                "event a " + "x" * 600: "Error sending event: user event exceeds",
                "force-leave": "A node name must be specified to force leave.",
                "info -format=xml": 'Encoding error: Invalid output format "xml"',
                "info -x": "flag provided but not defined: -x\n\nUsage: gossipod info",
                "join": "At least one address to join must be specified.",
                "join " + free_address(): "Error joining the cluster: ",
                "keys": "Usage: gossipod keys",
                "keys -list -use k": "Only one of -install, -use, -remove, or -list allowed",
                "keys -list -force": "-force requires -use",
                "keys -list": "failed:  a  Keyring is empty (encryption not enabled)\n\n"
                              "Failed to gather member keys: 1/1 nodes reported failure",
                "keys -install " + KEY: "failed:  a  No keyring to modify",
                "leave b": "leave takes no arguments",
                "members -tag a=1 b=2": "Unexpected argument",
                "members -tag foo": "Error: Invalid tag: 'foo'",
                "members -name (": "Error retrieving members: Failed to compile regex: ",
                "monitor -log-level=loud": "Error starting monitor: Unknown log level: LOUD",
                "query": "A query name must be specified.",
                "query a b c": "Too many command line arguments.",
                "query -relay-factor=256 q": "Relay factor must be between 0 and 255",
                "query -relay-factor=-1 q": "Relay factor must be between 0 and 255",
                "query -tag a=( q": "Error: Failed to compile regex: ",
                "query -tag a=b)|(c q": "Error: Failed to compile regex: ",
                "query -format=xml q": "Invalid format: xml",
                "rtt": "One or two node names must be specified",
                "rtt a b c": "One or two node names must be specified",
                "rtt b": 'Could not find a coordinate for node "b"',
                "tags": "Usage: gossipod tags",
                "tags -set a=1 b=2": "Unexpected argument",
                "tags -set a=" + "x" * 600: "Error setting tags: Encoded length"}.items():
            self.assert_fails(agent, line, text)

    def test_a_flag_after_an_argument_is_an_error(self):
        agent = self.agent("a", "-state")
        for line in ("event deploy -coalesce", "event deploy --coalesce=false", "event deploy -h",
                     "event deploy v1 -rpc-auth=sesame", "query load -no-ack", "join b -replay",
                     "force-leave b -prune", "rtt a -rpc-addr=b:1", "reach a -format=json",
                     "services web -all", "state set key -clear", "info x -format=json"):
            self.assert_fails(agent, line, "Options must precede the arguments; move -")
            self.assertNotIn("sesame", agent.ask(*line.split(), check=False).stderr)

    def test_events_keep_their_payloads_and_are_coalesced_only_on_request(self):
        agent = self.agent("a")
        client = self.connect(agent)
        stream = client.call("stream", Type="user")
        payloads = {"deploy api": b"api", "deploy -5": b"-5", "deploy --": b"--",
                    "-- deploy -coalesce": b"-coalesce", "deploy -- -h": b"-h"}
        for line in [*payloads, "-coalesce last"]:
            agent.ask("event", *line.split())
        records = [client.record(stream) for _ in range(len(payloads) + 1)]
        self.assertEqual([(each["Payload"], each["Coalesce"]) for each in records],
                         [*((payload, False) for payload in payloads.values()), (None, True)])

    def test_help_shows_defaults(self):
        for command, flag, default in (("event", "coalesce", "false"), ("info", "format", "text"),
                                       ("query", "relay-factor", "0"),
                                       ("join", "rpc-addr", "127.0.0.1:7373")):
            text = subprocess.check_output([OURS, command, "-help"], text=True)
            self.assertRegex(text, rf"-{flag}\s[^(]*\(default:[^)]*\s{default}\)")

    def test_address_and_token_come_from_flags_or_the_environment(self):
        agent = self.agent("a", config={"rpc_auth": "secret"})
        refused, unused = "Error connecting to Serf agent: ", free_address()
        self.assert_fails(agent, "members", "Error retrieving members: Authentication required")
        self.assert_fails(agent, "info -rpc-auth=x", refused + "Invalid authentication token")
        self.assert_fails(agent, f"info -rpc-addr={unused}",
                          refused + f"dial tcp {unused}: connect: connection refused")
        self.assert_fails(agent, "info -rpc-addr=host", refused + "address host: missing port")
        env = {**os.environ, "SERF_RPC_AUTH": "secret",
               "SERF_RPC_ADDR": agent.rpc.replace("127.0.0.1", "localhost")}
        self.assertIn(b"\tname = a\n", subprocess.check_output([OURS, "info"], env=env))

    def test_join_tags_members_rtt_leave(self):
        a, b = self.agent("a"), self.agent("b\u00e4r", "-tag", "old=1")
        self.assert_prints(b, "join " + a.address,
                         "Successfully joined cluster by contacting 1 nodes.")
        self.assert_prints(b, "tags -set z=<|> -set role=db -delete old",
                         "Successfully updated agent tags")
        row = f"{b.name}  {b.address}  alive  role=db,z=<|>"
        self.assert_prints(b, "members", f"a    {a.address}  alive  \n{row}")
        self.assert_prints(b, "members -name a", f"a  {a.address}  alive")
        self.assert_prints(b, "members -detailed -role d.",
                         row + "  Protocol Version: 5  Available Protocol Range: [2, 5]")
        for partial in ("-tag role=web", "-tag role=d|web", "-name b|c", "-status a|left"):
            self.assert_prints(b, "members " + partial, "")
        self.assert_prints(b, "members -tag role=web|db", row)
        self.assert_prints(b, "members -status left -format json", '{\n  "members": null\n}')
        self.assertIn('\n    "z": "\\u003c|\\u003e"\n', b.ask("info", "-format=json").stdout)
        self.assertIn("\nruntime:\n\tarch = ", b.ask("info").stdout)
        estimate = wait_until(lambda: b.ask("rtt", "a", check=False).stdout, "a coordinate")
        self.assertRegex(estimate, rf"^Estimated a <-> {b.name} rtt: \d+\.\d{{3}} ms\n$")
        self.assertIn("Estimated a <-> a rtt", b.ask("rtt", "a", "a").stdout)
        self.assert_prints(b, "leave", "Graceful leave complete")
        self.assertEqual(b.wait(), 0)

    def test_keys(self):
        agent = self.agent("a", "-encrypt", KEY)
        self.assert_fails(agent, "keys -use " + NEW_KEY, "failed:  a  ")
        for _ in range(2):
            self.assert_prints(agent, "keys -install " + NEW_KEY,
                             "==> Installing key on all members...\n"
                             "==> Successfully installed key!")
        agent.ask("keys", "-use", NEW_KEY)
        self.assertIn(f"\n\n{KEY}  [1/1]\n{NEW_KEY}  [1/1]  primary on 1\n",
                      agent.ask("keys", "-list").stdout)
        self.assert_fails(agent, "keys -remove " + NEW_KEY, "failed:  a  removing the primary key")
        for _ in range(2):
            agent.ask("keys", "-remove", KEY)
        self.assertNotIn(KEY, agent.ask("keys", "-list").stdout)

    def test_query(self):
        agent = self.agent("a", "-tag", "role=web", "-event-handler", "query:echo=cat")
        for left_out in ("-tag=role=db", "-tag=role=we", "-tag=role=eb", "-tag=role=",
                         "-tag=role=we|db", "-tag=role=db|eb"):
            self.assert_prints(agent, f"query {left_out} -timeout=200ms -format=json echo",
                             '{\n  "Acks": null,\n  "Responses": {}\n}')
        self.assert_prints(agent, "query -no-ack -timeout=200ms q",
                         "Query 'q' dispatched\nTotal Responses: 0")
        query = self.background(agent, "query", "-timeout=1h", "-node=a", "-tag=role=db|we.",
                                "echo", "hi")
        query.wait_for("Query 'echo' dispatched\nAck from 'a'\nResponse from 'a': hi\n")
        query.process.send_signal(signal.SIGINT)
        self.assertEqual(query.process.wait(PATIENCE), 1)

    def test_reachability(self):
        self.assertRegex(self.agent("a").ask("reachability", "-verbose").stdout,
                         "^Total members: 1, live members: 1\nStarting reachability test...\n"
                         "\tAck from 'a'\nQuery time: .*\nSuccessfully contacted all live nodes\n$")

    def test_monitor_ends_by_interrupt_or_with_the_agent(self):
        agent = self.agent("a")
        first, second = self.background(agent, "monitor"), self.background(agent, "monitor")
        for monitor in (first, second):
            monitor.wait_for("Accepted client")
        self.assert_prints(agent, "event -coalesce=false go hi",
                         "Event 'go' dispatched! Coalescing enabled: false")
        first.wait_for('Event Info:\n\tEvent: "user"\n\tName: "go"\n'
                       '\tPayload: []byte{0x68, 0x69}\n')
        first.process.send_signal(signal.SIGINT)
        self.assertEqual(first.process.wait(PATIENCE), 0)
        agent.stop()
        self.assertEqual(second.process.wait(PATIENCE), 1)
        self.assertIn("\nRemote side ended the monitor!", second.output())

    def test_output_that_cannot_be_written_is_a_failure(self):
        with open("/dev/full", "wb") as full:
            done = subprocess.run([OURS, "version"], stdout=full, stderr=subprocess.PIPE)
        self.assertEqual((done.returncode, done.stderr), (1, b"Error writing the output\n"))


def records(seq, *bodies):
    return [value for body in bodies for value in ({"Seq": seq}, body)]


def replies(seq, *bodies):
    return [{"Seq": seq}, *records(seq, *bodies, {"Type": "done"})]


def query_replies(*sent):
    """`query` asks for the members first."""
    return records(2, {"Members": []}) + replies(3, *sent)


class OddAgents(Case):
    def run_against(self, line, values):
        """Returns exit code and output. The agent sends a handshake and `values`, or nothing."""
        command, *words = line.split()
        with socket.create_server(("127.0.0.1", 0)) as server:
            server.settimeout(PATIENCE)
            process = subprocess.Popen(
                [OURS, command, f"-rpc-addr=127.0.0.1:{server.getsockname()[1]}", *words],
                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
            self.addCleanup(process.kill)
            with server.accept()[0] as peer:
                if values is not None:
                    peer.sendall(b"".join(map(pack, [{"Seq": 1}, *values])))
                    peer.shutdown(socket.SHUT_WR)
                output = process.communicate(timeout=PATIENCE)[0]
        return process.returncode, output.decode()

    def test_a_silent_agent_times_out(self):
        self.assertEqual(self.run_against("info", None),
                         (1, "Error connecting to Serf agent: i/o timeout\n"))

    def test_truncated_and_malformed_responses(self):
        self.assertEqual(self.run_against("info", [{"Seq": 2}]),
                         (1, "Error querying agent: client closed\n"))
        self.assertEqual(self.run_against("info", records(2, 7)),
                         (1, "Error querying agent: the answer is not Serf's RPC\n"))
        self.assertEqual(self.run_against("query -format=json q", query_replies()[:3]),
                         (1, "Error receiving replies: client closed\n"))
        nine_dimensions = {"Ok": True, "Coord": {"Vec": [1] * 9}}
        self.assertEqual(self.run_against("rtt a b", records(2, nine_dimensions)),
                         (1, 'Could not find a coordinate for node "a"\n'))

    def test_control_characters_are_escaped(self):
        members = {"Members": [{"Name": NASTY, "Status": "alive", "Tags": {NASTY: b"\xff\x1b"}}]}
        response = {"Type": "response", "From": NASTY, "Payload": b"\x1b\xff"}
        for line, values in {
                "members": records(2, members),
                "members -format=json": records(2, members),
                "info": records(2, {NASTY: {NASTY: NASTY}}),
                "query q": query_replies(response),
                "query -format=json q": query_replies(response),
                "keys -list": [{"Seq": 2, "Error": "\x1b"}, {"Messages": {NASTY: NASTY}}],
                "reachability": records(2, members) + replies(3),
                "monitor": [{"Seq": 2}, *records(2, members, {"Name": NASTY}),
                            {"Seq": 3}, *records(3, {"Log": "\x1b"})]}.items():
            _, output = self.run_against(line, values)
            self.assertIn("forged", output, line)
            self.assertNotRegex(output, CONTROL + "|\nforged", line)

    def test_responses_keep_their_lines_and_json_keeps_all(self):
        values = query_replies({"Type": "ack", "From": NASTY},
                               {"Type": "response", "From": "a", "Payload": b"1\n\t2\n"},
                               {"Type": "ack", "From": ""})
        self.assertIn("Response from 'a': 1\n\t2\nTotal Acks: 1\nTotal Responses: 1\n",
                      self.run_against("query q", values)[1])
        self.assertEqual(json.loads(self.run_against("query -format=json q", values)[1]),
                         {"Acks": [NASTY], "Responses": {"a": "1\n\t2\n"}})

    def test_reachability_names_who_is_missing_unexpected_or_twice_there(self):
        members = {"Members": [{"Name": name, "Status": "alive"} for name in "ab"]}
        for acks, text in (("a", "Missing acks from:\n\tb\n"),
                           ("abc", "Acks from non-live nodes:\n\tc\n"),
                           ("ac", "Missing acks from:\n\tb\n"),
                           ("abb", "Duplicate response from 'b'\n")):
            code, output = self.run_against("reachability", records(2, members) + replies(
                3, *({"Type": "ack", "From": name} for name in acks)))
            self.assertEqual(code, 1, acks)
            self.assertIn(text, output)
