"""`explain` and `reach`."""

import json
import signal

from support.agents import Agent
from support.http_agent import HttpAgent, HttpCase
from support.http_wire import Stream
from support.rpc_wire import Connection
from support.stand_ins import StandIns
from support.waiting import wait_until


def matrix(result):
    """Returns a row per responder: + reachable, x unreachable, . self or unknown."""
    order = sorted(range(len(result["members"])), key=result["members"].__getitem__)
    return {row["from"]: "".join({None: ".", 0: "x"}.get(row["us"][at], "+") for at in order)
            for row in result["rows"]}


def wait_for_reach(agent, names, wanted):
    """Repeats the test, because a loaded machine may lose a ping."""
    results = []

    def tested():
        response = agent.call("POST", "/v1/reach", {"members": list(names)})
        if response.status != 429:
            results.append(response.json())
        return results and matrix(results[-1]) == wanted
    wait_until(tested, lambda: f"{wanted} in {results}", 120)
    return results[-1]


class Explain(HttpCase):
    def test_the_history_names_the_accuser(self):
        a = self.agent("a")
        others = self.stand_ins(a, {"web-7": {}, "web-3": {}, "db-1": {}})
        self.assert_has(others.suspect("web-7", by="web-3"), accuser="web-3", cause="claim")
        member = others.fail("web-7", by="db-1")
        self.assert_has(member, accuser="web-3", by="db-1")
        self.assertEqual([(step["kind"], step["by"]) for step in member["history"]],
                         [("join", None), ("suspect", "web-3"), ("dead", "db-1")])
        self.assertLessEqual({"t", "health_score", "late_turns"}, member["history"][-1].keys())
        self.assertIn("web-3", member["explanation"])
        text = a.ask("explain", "web-7").stdout
        for step in member["history"]:
            self.assertIn(step["text"], text)
        self.assert_has(json.loads(a.ask("explain", "-format=json", "web-7").stdout),
                        name="web-7", history=member["history"])
        by_rpc = self.enterContext(Connection(a)).call("gossipod-explain", Node="web-7")
        self.assert_has(json.loads(by_rpc["JSON"]), name="web-7", estimated_rtt_us=None)

    def test_the_newest_steps_are_kept(self):
        a = self.agent("a")
        others = self.stand_ins(a, {})
        for number in range(20):
            others.join({"b": {}})
            history = others.fail("b", by=f"w{number}")["history"]
        self.assertEqual((len(history), history[-1]["by"]), (32, "w19"))

    def test_a_killed_process_is_explained_without_http(self):
        with Agent("a") as a, Agent("b", "-join", a.address) as b:
            a.wait_for_status("b")
            b.stop(signal.SIGKILL)
            wait_until(lambda: "the process is down" in a.ask("explain", "b").stdout,
                       lambda: "the cause in " + a.ask("explain", "b").stdout)
            unknown = a.ask("explain", "web-9", check=False)
            self.assertEqual(unknown.returncode, 1)
            self.assertIn("web-9", unknown.stdout + unknown.stderr)


class Reach(HttpCase):
    def test_full_connectivity_and_the_query_is_hidden_from_handlers_and_streams(self):
        script = ("-event-handler", "query=echo $SERF_QUERY_NAME >> asked")
        a = self.agent("a", *script)
        b = self.agent("b", "-join", a.address, *script)
        a.wait_for_member("b")
        client = self.enterContext(Connection(b))
        stream = client.call("stream", Type="query")
        result = wait_for_reach(a, "ba", {"a": ".+", "b": "+."})
        self.assert_has(result, members=["b", "a"], silent=[])
        self.wait_for_equal(lambda: a.call("POST", "/v1/reach", {}).outcome(), "429 too_often")
        client.call("query", Name="later", Timeout=60 * 10**9)
        self.assertEqual(client.record(stream)["Name"], "later")
        for each in (a, b):
            self.wait_for_equal(lambda each=each: each.read("asked"), "later\n")

    def test_rows_are_streamed_and_failing_members_are_selected_first(self):
        a = self.agent("a")
        others = self.stand_ins(a, {f"m{number}": {} for number in range(10, 60)})
        others.suspect("m57", by="m58")
        others.fail("m59", by="m58")
        with Stream(a.unix, "POST", "/v1/reach", {}, {"Accept": "text/event-stream"}) as stream:
            start, *rows, done = stream
        self.assertEqual((start.kind, done.kind), ("start", "done"))
        self.assertEqual(len(start.data["members"]), 32)
        self.assertLessEqual({"m57", "m58", "m59"}, set(start.data["members"]))
        self.assert_has(done.data, members=start.data["members"], rows=[row.data for row in rows])
        self.assertCountEqual([*matrix(done.data), *done.data["silent"]], done.data["members"])

    def test_rpc_selects_the_members(self):
        a = self.agent("a")
        self.stand_ins(a, {"b": {}, "c": {}})
        by_rpc = self.enterContext(Connection(a)).call("gossipod-reach", Nodes=["a", "b"])
        self.assert_has(json.loads(by_rpc["JSON"]), members=["a", "b"])

    def test_an_accuser_that_has_left_is_not_selected(self):
        a = self.agent("a")
        others = self.stand_ins(a, {"b": {}, "c": {}})
        others.fail("b", by="c")
        others.leave("c")
        a.wait_for_member("c", "left")
        self.assertCountEqual(a.call("POST", "/v1/reach", {}).json()["members"], ["a", "b"])

    def test_long_names_make_a_smaller_test(self):
        a = self.agent("a")
        others = self.stand_ins(a, {letter * 255: {} for letter in "bcdefg"})
        for letter in "bcde":
            others.fail(letter * 255)
        chosen = a.call("POST", "/v1/reach", {}).json()["members"]
        self.assertIn("a", chosen)
        self.assertEqual(len(chosen), 4)

    def test_the_command_exits_with_0_if_no_link_is_broken(self):
        def passes():  # uses a new agent each time, since only one test is allowed every 10 s
            with HttpAgent("a") as a, StandIns(a) as others:
                others.join({"b": {}})
                done = a.ask("reach", "-format=json", check=False)
            return (done.returncode, matrix(json.loads(done.stdout))) == (0, {"a": ".+"})
        wait_until(passes, "a test without a lost ping")

    def test_the_command_marks_members_that_were_not_asked(self):
        a = self.agent("a")
        self.stand_ins(a, {"serf": {}, "failed": {"gossipod": "1.0.0"}}).fail("failed")
        text = a.ask("reach", "serf", "failed", "a", check=False).stdout
        self.assertRegex(text, r"serf +- +- +- *\n2 +failed +\? +\? +\?")

    def test_the_command_exits_with_1_and_names_the_unreachable_member(self):
        a = self.agent("a")
        b = self.agent("b", "-join", a.address)
        a.wait_for_member("b")
        b.stop(signal.SIGKILL)
        done = wait_until(
            lambda: "b is unreachable" in (run := a.ask("reach", check=False)).stdout and run,
            "the finding")
        self.assertEqual(done.returncode, 1)
