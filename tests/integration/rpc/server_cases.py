"""Request behaviour that the recorded cases do not cover, and the Unix socket."""

import json
import os
import signal
import socket
import stat
import time

from support.rpc_fixture import HOUR_NS, KEY, NEW_KEY, Case
from support.rpc_wire import request
from support.waiting import wait_until


def names(client, **filters):
    return [member["Name"] for member in client.call("members-filtered", **filters)["Members"]]


class Requests(Case):
    def test_members_are_filtered_by_whole_name_tags_and_status(self):
        client = self.connect(self.agent("web1", "-tag", "role=web", "-tag", "dc=east"))
        other = self.agent("db1", "-tag", "role=db")
        self.assertEqual(client.call("join", Existing=[other.address]), {"Num": 1})
        self.assertEqual(names(client, Name=".*1"), ["db1", "web1"])
        self.assertEqual(names(client, Name="web"), [])
        self.assertEqual(names(client, Name="we|nobody"), ["web1"])
        self.assertEqual(names(client, Tags={"role": "web|db", "dc": "e.*"}), ["web1"])
        self.assertEqual(names(client, Tags={"dc": ""}), ["db1"])
        self.assertEqual(names(client, Status="leaving|left"), [])
        other.ask("leave")
        wait_until(lambda: names(client, Status="leaving|left") == ["db1"], "db1 to leave")

    def test_a_status_that_no_member_can_have_gets_a_warning(self):
        a = self.agent("a")
        possible = a.ask("members", "-status=dead|fail.*")
        self.assertEqual(possible.stderr, "")
        for status in ("dead", "Alive", "alive,left"):
            done = a.ask("members", "-status", status)
            self.assertEqual(done.stdout, possible.stdout)
            self.assertIn("none of alive, leaving, left and failed", done.stderr)

    def test_force_leave_and_prune(self):
        a = self.agent("a")
        b = self.agent("b", "-join", a.address)
        a.wait_for_status("b")
        b.stop(signal.SIGKILL)
        a.wait_for_status("b", "failed")
        self.assertEqual(a.ask("force-leave", "b").stdout, "")
        a.wait_for_status("b", "left")
        self.assertEqual(a.ask("force-leave", "-prune", "b").stderr, "")
        wait_until(lambda: list(a.members()) == ["a"], "b to be pruned")
        done = a.ask("force-leave", "typo")
        self.assertEqual(done.stdout, "")
        self.assertIn("no member named 'typo'", done.stderr)
        a.wait_for_line(r"\[WARN\] .*no known member is named typo")

    def test_each_stream_has_its_own_events_in_order_until_it_is_stopped(self):
        client = self.connect(self.agent("a"))
        every = client.call("stream", Type="user")
        some = client.call("stream", Type="user:b,user:c")
        client.seq -= 1
        self.assertEqual(client.error("stream", Type="*"), "Stream with given sequence exists")
        for name in "abc":
            client.call("event", Name=name)
        self.assertEqual([client.record(every)["Name"] for _ in range(3)], ["a", "b", "c"])
        self.assertEqual([client.record(some)["Name"] for _ in range(2)], ["b", "c"])
        client.call("stop", Stop=every)
        client.call("stop", Stop=999)
        client.call("event", Name="b", Payload=b"\0\xff")
        self.assertEqual(client.record(some)["Payload"], b"\0\xff")
        self.assertEqual(client.records, [])

    def test_a_monitor_sends_old_then_new_lines_at_its_level(self):
        agent = self.agent("a", "-log-level=err")
        verbose, terse = self.connect(agent), self.connect(agent)
        debug = verbose.call("monitor", LogLevel="debug")
        warn = terse.call("monitor", LogLevel="WARN")
        verbose.error("event", Name="big", Payload=bytes(600))

        def lines(client, seq):
            text = ""
            while "failed to send user event" not in text:
                text += client.record(seq)["Log"] + "\n"
            return text
        self.assertRegex(lines(verbose, debug), r"(?s)Accepted client: 127.0.0.1:.*\[DEBUG\].* big")
        self.assertNotRegex(lines(terse, warn), r"\[(DEBUG|INFO)\]")

    def test_only_the_connection_that_received_a_query_can_respond_once(self):
        a = self.agent("a")
        b = self.agent("b", "-join", a.address)
        a.wait_for_status("b")
        asker, responder = self.connect(a), self.connect(b)
        stream = responder.call("stream", Type="query:load")
        query = asker.call("query", Name="load", FilterNodes=["b"], Timeout=HOUR_NS)
        self.assertEqual(responder.record(stream)["ID"], 1)
        self.assertEqual(self.connect(b).error("respond", ID=1), "No pending queries matching ID")
        large = bytes(range(256)) * 100
        responder.call("respond", ID=1, Payload=large)
        self.assertEqual(asker.record(query), {"From": "b", "Payload": large, "Type": "response"})
        self.assertEqual(responder.error("respond", ID=1),
                         "failed to respond to key query: response already sent")

    def test_queries_with_extreme_timeouts(self):
        client = self.connect(self.agent("a"))
        over = client.call("query", Name="q", Timeout=-1)
        self.assertEqual(client.record(over), {"From": "", "Payload": None, "Type": "done"})
        stream = client.call("stream", Type="query:long")
        endless = client.call("query", Name="long", Timeout=2**63 - 1)
        client.call("respond", ID=client.record(stream)["ID"], Payload=b"x")
        self.assertEqual(client.record(endless)["Payload"], b"x")

    def test_only_the_exact_token_authenticates(self):
        client = self.connect(self.agent("a", config={"rpc_auth": "secret"}))
        for wrong in ("", "secre", "secreT", "secretsecret", "secret\0"):
            self.assertEqual(client.error("auth", AuthKey=wrong), "Invalid authentication token")
            self.assertEqual(client.error("tags", Tags={"a": "1"}), "Authentication required")
        client.call("auth", AuthKey="secret")
        self.assertEqual(client.call("stats")["tags"], {})

    def test_a_slow_request_blocks_only_its_own_connection(self):
        agent = self.agent("a")
        slow = self.connect(agent)
        with socket.create_server(("127.0.0.1", 0)) as mute:
            slow.socket.sendall(request("join", 7, Existing=[f"127.0.0.1:{mute.getsockname()[1]}"])
                                + request("stop", 8, Stop=1))
            slow.socket.shutdown(socket.SHUT_WR)
            agent.wait_for_line("agent: joining")
            self.assertEqual(names(self.connect(agent), Name=""), ["a"])
            self.assertNotIn("error joining", agent.output())
        self.assertEqual([slow.read().get("Seq") for _ in range(3)], [7, None, 8])
        self.assertEqual(slow.rest(), b"")

    def test_disconnected_clients_leak_no_descriptors(self):
        agent = self.agent("a")
        stays = self.connect(agent)
        descriptors = f"/proc/{agent.process.pid}/fd"
        before = len(os.listdir(descriptors))
        for _ in range(20):
            with self.connect(agent) as client:
                client.call("stream", Type="*")
                client.call("monitor", LogLevel="debug")
                client.call("query", Name="q", Timeout=HOUR_NS)
                client.send("event", Name="last")
        wait_until(lambda: len(os.listdir(descriptors)) <= before, "their sockets to be closed")
        stays.send("leave")
        stays.close()
        self.assertEqual(agent.wait(), 0)

    def test_after_leave_the_client_has_a_second_to_disconnect_first(self):
        agent = self.agent("a")
        client, start = self.connect(agent), time.monotonic()
        client.call("leave")
        self.assertEqual(client.rest(), b"")
        self.assertGreaterEqual(time.monotonic() - start, 1)
        self.assertEqual(agent.wait(), 0)

    def test_one_leave_does_not_disconnect_the_client_of_another(self):
        agent = self.agent("a")
        first, second, start = self.connect(agent), self.connect(agent), time.monotonic()
        second.call("leave")
        first.send("leave")
        first.close()
        self.assertEqual(second.rest(), b"")
        self.assertGreaterEqual(time.monotonic() - start, 1)
        self.assertEqual(agent.wait(), 0)

    def test_a_leave_by_signal_does_not_disconnect_the_client_of_another(self):
        agent = self.agent("a", "-join", self.agent("b").address)
        agent.wait_for_status("b")
        client = self.connect(agent)
        agent.signal(signal.SIGINT)
        client.socket.sendall(request("leave", 2) + request("members", 3))
        self.assertEqual(client.read(), {"Seq": 2, "Error": ""})
        self.assertEqual(client.read(), {"Seq": 3, "Error": ""})
        self.assertEqual(agent.wait(), 0)

    def test_a_key_that_a_member_lacks_is_used_only_by_force(self):
        a = self.agent("a", "-keyring-file", "keys", files={"keys": [KEY, NEW_KEY]})
        b = self.agent("bert", "-encrypt", KEY, "-join", a.address)
        a.wait_for_status("bert")
        client = self.connect(a)
        refused = a.ask("keys", "-use", NEW_KEY, check=False)
        self.assertEqual(refused.returncode, 1)
        self.assertIn("bert", refused.stderr)
        self.assertEqual(client.call("list-keys")["PrimaryKeys"], {KEY: 2})
        a.ask("keys", "-use", NEW_KEY, "--force", check=False)
        b.stop(signal.SIGKILL)
        self.assertEqual(client.attempt("list-keys")[1]["PrimaryKeys"], {NEW_KEY: 1})

    def test_force_is_a_field_of_use_key(self):
        a = self.agent("a", "-keyring-file", "keys", files={"keys": [KEY, NEW_KEY]})
        self.agent("bert", "-encrypt", KEY, "-join", a.address)
        a.wait_for_status("bert")
        self.assertIn("reported failure", self.connect(a).error("use-key", Key=NEW_KEY, Force=True))
        wait_until(lambda: json.loads(a.read("keys"))[0] == NEW_KEY, "the new primary key")

    def test_services_are_drained_and_listed(self):
        services = [{"name": "web"}, {"name": "db"}]
        client = self.connect(self.agent("a", "-maintenance-file=m", config={"services": services}))

        def listed(command, **fields):
            return json.loads(client.call(command, **fields)["JSON"])["services"]
        web, _ = listed("gossipod-maintenance", Action="enable", Service="web", Reason="upgrade")
        self.assertEqual(web["maintenance"]["reason"], "upgrade")
        wait_until(lambda: [each["health"] for each in listed(
            "gossipod-services", Name="web", All=True)] == ["maintenance"], "the drain")
        self.assertEqual([each["name"] for each in listed("gossipod-services", Name="")], ["db"])

    def test_a_state_record_has_the_selected_key_and_an_error_a_code(self):
        client = self.connect(self.agent("a", "-state"))
        client.call("gossipod-update-state", Set={"a/1": "x", "b/1": "y"})
        record = client.call("gossipod-state", Node="a", Key="a/1")
        self.assertEqual([record[field] for field in ("Present", "Keys", "Bytes", "Set")],
                         [True, 2, 8, {b"a/1": b"x"}])
        self.assertEqual(client.attempt("gossipod-state", Node="b")[1]["Code"], "unknown_member")
        without = self.connect(self.agent("b"))
        self.assertEqual(without.attempt("gossipod-state", Node="")[1]["Code"], "state_off")

    def test_maintenance_requests_take_effect_in_order_after_a_start(self):
        agent = self.agent("a", "-maintenance-file=m", config={"service": {"name": "web"}})
        first, second = self.connect(agent), self.connect(agent)
        first.send("gossipod-maintenance", Action="disable", Service="blue")  # not known yet
        second.call("members")
        second.send("gossipod-maintenance", Action="enable", Service="web")
        agent.members()
        agent.write("config.json", {"service": {"name": "web", "id": "blue"}})
        agent.signal(signal.SIGHUP)
        first.read()
        self.assertEqual(second.read()["Error"], "")
        self.assertEqual(agent.members()["a"]["tags"]["gossipod_svc"], "web:0:m")


class UnixSocket(Case):
    def setUp(self):
        self.path = self.folder() / "rpc"
        self.rpc = f"unix:{self.path}"

    def assert_refused(self, why):
        agent = self.agent("late", rpc=self.rpc, ready=False)
        self.assertEqual(agent.wait(), 1)
        self.assertIn(why, agent.output())

    def test_socket_is_not_world_accessible_and_is_removed_on_exit(self):
        for umask, mode in (("000", 0o660), ("077", 0o600)):
            agent = self.agent("a", rpc=self.rpc,
                               prefix=["sh", "-c", f'umask {umask}; exec "$@"', "sh"])
            self.assertEqual(stat.S_IMODE(self.path.stat().st_mode), mode)
            agent.ask("leave")
            self.assertEqual(agent.wait(), 0)
            self.assertFalse(self.path.exists())

    def test_a_stale_socket_is_replaced_and_a_live_one_is_not(self):
        first = self.agent("a", rpc=self.rpc)
        self.assert_refused("address already in use")
        self.assertEqual(list(first.members()), ["a"])
        first.stop(signal.SIGKILL)
        self.assertTrue(self.path.is_socket())
        self.assertEqual(list(self.agent("b", rpc=self.rpc).members()), ["b"])

    def test_a_regular_file_is_not_removed(self):
        agent = self.agent("a", rpc=self.rpc)
        self.path.unlink()
        self.path.write_text("precious")
        agent.stop()
        self.assert_refused("is not a socket")
        self.assertEqual(self.path.read_text(), "precious")

    def test_a_long_path_is_rejected(self):
        self.rpc += "x" * 108
        self.assert_refused("1 to 107 bytes")
