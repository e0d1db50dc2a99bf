"""The routes and events of replicated state."""

import json

from support.http_agent import READ_TOKEN, TOKEN, WITH_READ_TOKEN, WITH_TOKEN, HttpCase, bearer
from support.http_wire import Client
from support.waiting import wait_until

OWN = "/v1/self/state"


def write(agent, **body):
    return agent.call("PATCH", OWN, body).json()


class ReplicatedState(HttpCase):
    def test_a_batch_is_read_on_another_member(self):
        a = self.agent("a/%", "-state")
        b = self.agent("b", "-state", "-join", a.address)
        stamp = write(a, set={"s/1%": "\0é", "s/2": "", "t": "x"}, set_hex={"ff": "00FE"})
        self.assertRegex(stamp["generation"], r"^\d{16,}$")
        entries = [{"key": "s/1%", "value": "\0é"}, {"key": "s/2", "value": ""},
                   {"key": "t", "value": "x"}, {"key_hex": "ff", "value_hex": "00fe"}]
        summary, path = stamp | {"node": "a/%", "keys": 4, "bytes": 15}, "/v1/state/a%2F%25"
        self.assertEqual(a.get(OWN), summary | {"entries": entries})
        self.wait_for_equal(lambda: b.wait_for_answer(path).json(), a.get(OWN))
        self.assertEqual(b.get("/v1/state")["maps"][0], summary)
        for query, wanted in (("prefix=s/", entries[:2]), ("key=s%2F1%25", entries[:1]),
                              ("key=%ff&key=t&key=s", entries[2:]), ("key=", []),
                              ("prefix=s/&prefix=t&prefix=s", entries[:3]),
                              ("prefix=s/2&key=t", entries[1:3])):
            self.assertEqual(b.get(f"{path}?{query}")["entries"], wanted)
        after = write(a, delete=["s/1%", "s/2", "t"], delete_hex=["ff"], set={"t": "y"})
        self.assertEqual(after, stamp | {"version": stamp["version"] + 1})
        self.assertEqual(a.get(OWN)["entries"], [{"key": "t", "value": "y"}])
        write(a, clear=True)
        self.assertEqual(a.get(OWN)["entries"], [])

    def test_errors_have_codes_and_change_nothing(self):
        a, off = self.agent("a", "-state"), self.agent("off")
        self.assertEqual([each.get("/v1/self")["replicates_state"] for each in (a, off)],
                         [True, False])
        for parts in (("GET", "/v1/state"), ("GET", "/v1/state/off"), ("PATCH", OWN, {})):
            self.assertEqual(off.call(*parts).outcome(), "409 state_off")
        off.ask("join", a.address)
        a.wait_for_member("off")
        self.assertEqual(a.call("GET", "/v1/state/off").outcome(), "404 no_state")
        self.assertEqual(a.call("GET", "/v1/state/x").outcome(), "404 unknown_member")
        stamp = write(a, set={"kept": ""})
        for outcome, bodies in {
            "422 too_large": [{"set": {"k" * 256: ""}}, {"set": {"k": "x" * 65537}},
                              {"set": dict.fromkeys(map(str, range(4097)), "")},
                              {"set": dict.fromkeys("abcd", "x" * 65536)}],
            "422 bad_value": [{"set": {"": "x"}}, {"set": {"k": 1}}, {"set": {"k": None}},
                              {"put": {}}, {"set_hex": {"6": ""}}, {"set_hex": {"6b": "0g"}},
                              {"delete_hex": ["-1"]}],
        }.items():
            for body in bodies:
                self.assertEqual(a.call("PATCH", OWN, body | {"clear": True}).outcome(), outcome)
        self.assert_has(a.get(OWN), **stamp, keys=1)

    def test_only_writers_may_send_a_full_map(self):
        a = self.agent("a", "-state", *WITH_TOKEN, *WITH_READ_TOKEN)
        full = {"set_hex": {f"{number:04x}": "ff" * 62 for number in range(4096)}}
        for headers, outcome in (({}, "401 token_missing"), (bearer(READ_TOKEN), "401 token_wrong"),
                                 (bearer(TOKEN) | {"Origin": "null"}, "403 foreign_origin")):
            self.assertEqual(a.call_tcp("PATCH", OWN, {}, headers).outcome(), outcome)
            announced = headers | {"Content-Length": 65537}
            self.assertEqual(a.call_tcp("PATCH", OWN, None, announced).outcome(), outcome)
        with Client(a.tcp) as client:
            self.assertEqual(client.call("PATCH", OWN, full, bearer(TOKEN)).outcome(), "200")
            self.assertEqual(client.call("PATCH", "/v1/self/tags", full, bearer(TOKEN)).outcome(),
                             "413 body")
        for path in (OWN, "/v1/state", "/v1/state/a"):
            self.assertEqual(a.call_tcp("GET", path).outcome(), "401 token_missing")
            self.assertEqual(a.call_tcp("GET", path, None, bearer(READ_TOKEN)).outcome(), "200")
        self.assert_has(a.get(OWN), keys=4096, bytes=256 * 1024)
        self.assertEqual(a.call("PATCH", OWN, b"{}".ljust(2**20 + 1)).outcome(), "413 body")
        body = json.dumps(full).encode()
        chunked = b"%x\r\n%s\r\n0\r\n\r\n" % (len(body), body)
        headers = {"Transfer-Encoding": "chunked", "Content-Length": None}
        self.assertEqual(a.call("PATCH", OWN, chunked, headers).outcome(), "200")

    def test_events_describe_changes_and_stay_out_of_the_event_log(self):
        a = self.agent("a", "-state")
        b = self.agent("b", "-state", "-join", a.address)
        before = a.wait_for_member("b")
        wait_until(lambda: len(a.get("/v1/state")["maps"]) == 2, "the map of b")
        last_id = a.get("/v1/members")["event"]
        stream = self.enterContext(a.events("?kind=state_changed"))

        def next_with(**fields):
            while not fields.items() <= (event := stream.next()).data.items():
                self.assertEqual((event.id, event.kind), (None, "state_changed"))
            return event.data
        for number in range(20):
            stamp = write(b, set={"k": str(number).ljust(5000)})
        data = next_with(**stamp)
        self.assertEqual(data, stamp | {"kind": "state_changed", "t": data["t"], "keys": 1,
                                        "bytes": 5001})
        self.assertEqual(a.get("/v1/members")["event"], last_id)
        self.assert_has(a.get("/v1/members/b"), since=before["since"])
        b.stop()
        self.assert_has(next_with(node="b", generation=None), version=None, keys=None)
