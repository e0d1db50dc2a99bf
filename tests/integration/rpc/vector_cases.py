"""Sends the recorded requests to our agent and expects the recorded response bytes.

Only the ports are substituted. Each case that differs has a method that explains how.
"""

import io
import json
import socket

from support.agents import free_address
from support.paths import TESTS
from support.rpc_fixture import Case
from support.rpc_wire import read_value, request

CASES = json.loads((TESTS / "golden/serf_rpc.json").read_text())["cases"]
FLAGS = ("-tag", "role=web", "-encrypt", "MDEyMzQ1Njc4OWFiY2RlZg==")
OK = {"Error": "", "Seq": 1}


def shape(value):
    """Keys, lengths and types."""
    if isinstance(value, dict):
        return {key: shape(item) for key, item in value.items()}
    return list(map(shape, value)) if isinstance(value, list) else type(value)


class Vectors(Case):
    def test_the_agent_answers_as_recorded(self):
        self.first = self.agent("n1", *FLAGS)
        self.second = self.agent("n2", *FLAGS, config={"rpc_auth": "secret"})
        shared = self.connect(self.first, handshake=False)
        for case in CASES:
            name = case["name"]
            guarded = name in ("auth-missing", "auth-wrong", "auth-good")
            alone = "server_closed" in case
            agent = self.second if guarded else self.first
            client = self.connect(agent, handshake=False) if alone else shared
            answer = io.BytesIO(self.with_our_ports(case["response_hex"]))
            recorded = [read_value(answer) for _ in case["response"]]
            check = getattr(self, "check_" + name.replace("-", "_"), self.check)
            try:
                check(client, self.with_our_ports(case["request_hex"]), recorded)
                if alone:
                    self.check_end(client, case["server_closed"] and name != "bad-regex")
            except Exception as error:
                error.add_note(f"in the case {name}")
                raise
        self.assertEqual(self.first.wait(), 0)

    def with_our_ports(self, text):
        def field(port):
            return b"Port\xcd" + int(port).to_bytes(2, "big")

        parts = bytes.fromhex(text).replace(b"127.0.0.1:27951", self.second.address.encode())
        first, second = (field(each.address.split(":")[1]) for each in (self.first, self.second))
        return first.join(part.replace(field(27951), second) for part in parts.split(field(27950)))

    def exchange(self, client, sent, count):
        client.socket.sendall(sent)
        return [read_value(client.file) for _ in range(count)]

    def values(self, client, sent, count):
        return [value for value, _ in self.exchange(client, sent, count)]

    def check(self, client, sent, recorded):
        self.assertEqual(self.exchange(client, sent, len(recorded)), recorded)

    def check_end(self, client, closed):
        if not closed:
            self.assertEqual(client.error("handshake", Version=9), "Unsupported IPC version")
            client.socket.shutdown(socket.SHUT_WR)
        self.assertEqual(client.rest(), b"")

    # --- Responses that vary between runs, in Serf too

    def check_shape(self, client, sent, recorded):
        header, (body, _) = self.exchange(client, sent, 2)
        self.assertEqual((header, shape(body)), (recorded[0], shape(recorded[1][0])))

    check_stats = check_get_coordinate = check_shape

    def check_auth_good(self, client, sent, recorded):
        """Members are sorted by name, and n2 may not have n1's latest tags yet."""
        *headers, (body, _) = self.exchange(client, sent, 4)
        self.assertEqual(headers, recorded[:3])
        self.assertEqual([member["Name"] for member in body["Members"]], ["n1", "n2"])

    def check_stream_start(self, client, sent, recorded):
        """In the recording, all earlier events had been delivered at this point."""
        self.first.wait_for_line("Received event: user-event: foo", 2)
        self.first.wait_for_line("Received event: member-update")
        self.check(client, sent, recorded)

    def check_stream_user_event(self, client, sent, recorded):
        self.assertCountEqual(self.exchange(client, sent, 3), recorded)

    def check_query(self, client, sent, recorded):
        """Uses 4 s instead of 0.5 s for slow machines. Each use-key costs us an extra query."""
        sent = sent.replace(b"\xd2" + (5 * 10**8).to_bytes(4, "big"),
                            b"\xce" + (4 * 10**9).to_bytes(4, "big"))
        respond = sent.rindex(b"\x82\xa7Command")
        got = self.exchange(client, sent[:respond], 1)
        while "ID" not in got[-1][0]:
            got.append(read_value(client.file))
        got += self.exchange(client, sent[respond:], len(recorded) - len(got))
        self.assertCountEqual([raw for _, raw in got],
                              [raw.replace(b"LTime\x08", b"LTime\x0a") for _, raw in recorded])
        self.assertEqual(got[-1], recorded[-1])

    def check_stream_member_update(self, client, sent, recorded):
        self.first.ask("tags", "-set", "role=db", "-delete", "a")
        self.check(client, sent, recorded)

    def check_monitor(self, client, sent, recorded):
        """Our log lines differ. They are skipped until the monitor is stopped."""
        *headers, (record, _) = self.exchange(client, sent, 3)
        self.assertEqual(headers, recorded[:2])
        self.assertRegex(record["Log"], r"^\d{4}/\d\d/\d\d \d\d:\d\d:\d\d \[(WARN|ERR)\] ")

    def check_behind_log_lines(self, client, sent, recorded):
        client.socket.sendall(sent)
        while (header := read_value(client.file))[0]["Seq"] == 36:
            self.assertEqual(list(client.read()), ["Log"])
        self.assertEqual([header], recorded)

    check_monitor_twice = check_stop_monitor = check_behind_log_lines

    # --- Intentional differences

    def check_join_failed(self, client, _, recorded):
        """The error text differs from Serf's."""
        nobody = free_address()
        (header, _), body = self.exchange(client, request("join", 4, Existing=[nobody]), 2)
        self.assertIn(nobody, header["Error"])
        self.assertEqual(body, recorded[1])

    def check_list_keys(self, client, sent, recorded):
        self.assertEqual(self.values(client, sent, 2),
                         [recorded[0][0], {**recorded[1][0], "PrimaryKeys": {FLAGS[-1]: 2}}])

    def check_bad_regex(self, client, sent, _):
        """Serf closes the connection without a response."""
        handshake, header, body = self.values(client, sent, 3)
        self.assertRegex(header["Error"], "^Failed to compile regex: .")
        self.assertEqual((handshake, body), (OK, {"Members": []}))

    def check_auth_missing(self, client, sent, recorded):
        """Serf parses the body as another request and responds twice."""
        self.check(client, sent, recorded[:-1])
