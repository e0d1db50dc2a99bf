"""Prometheus targets, over HTTP and in a file."""

import json
import shutil

from support.agents import Agent
from support.http_agent import HttpCase
from support.waiting import wait_until

META = "__meta_gossipod_"


def ports(groups):
    return " ".join(group["labels"][META + "name"] + group["targets"][0].removeprefix("127.0.0.1")
                    for group in groups)


class Targets(HttpCase):
    def test_labels(self):
        a = self.agent("a")
        others = self.stand_ins(a, {"b": {"role": "web", "x_y": "3", "x-y": "1", "x.y": "2",
                                          "é1": ""}})
        labels = {"name": "b", "state": "alive", "address": "127.0.0.1", "tag_role": "web",
                  "gossip_port": str(others.port), "tag_x_y": "1", "tag___1": "",
                  "health": "passing"}
        self.assertEqual(a.get("/sd/prometheus?port=9100&tag=role=web"), [{
            "targets": ["127.0.0.1:9100"],
            "labels": {META + name: value for name, value in labels.items()}}])

    def test_the_port_is_the_tag_then_the_query_then_the_setting(self):
        members = {name: {"metrics_port": port}
                   for name, port in {"b": "65535", "c": "65536", "d": "0", "e": "80x"}.items()}
        bare, with_port = self.agent("a"), self.agent("a", "-sd-port=1")
        for agent in (bare, with_port):
            self.stand_ins(agent, members)
        for agent, query, wanted, left_out in (
                (bare, "", "b:65535", "4"), (with_port, "", "a:1 b:65535 c:1 d:1 e:1", "0"),
                (with_port, "?port=2", "a:2 b:65535 c:2 d:2 e:2", "0")):
            response = agent.call("GET", "/sd/prometheus" + query)
            self.assertEqual(ports(response.json()), wanted)
            self.assertEqual(response.headers.get("x-gossipod-left-out", "0"), left_out)

    def test_dead_members_stay_and_leaving_members_are_removed(self):
        a = self.agent("a", "-sd-port=1", "-sd-file=t.json")
        others = self.stand_ins(a, {name: {"role": "web", "id": name} for name in "bcde"})
        others.fail("c")
        others.leave("d")
        others.begin_to_leave("e")
        others.suspect("b", by="e")
        for query, wanted in (("", "a:1 b:1 c:1"), ("state=alive&state=dead", "a:1 c:1"),
                              ("tag=role=web&tag=id=c", "c:1"), ("tag=role=db", "")):
            self.assertEqual(ports(a.get("/sd/prometheus?" + query)), wanted, query)
        wait_until(lambda: json.loads(a.read("t.json") or "0") == a.get("/sd/prometheus"),
                   "the same in the file")

    def test_dead_members_stay_after_a_restart(self):
        def dead():
            response = a.call("GET", "/sd/prometheus?tag=role=web&state=dead")
            return response.json() if response.status == 200 else None

        a = self.agent("a", "-sd-port=1", "-snapshot=snapshot", "-blind-max=1ms")
        self.stand_ins(a, {"b": {"role": "web", "metrics_port": "2"}}).fail("b", by="a")
        before = wait_until(dead, "b's death")
        self.assertEqual(ports(before), "b:2")
        a.stop()
        a.start()
        wait_until(lambda: dead() == before, "the same target")
        self.assertIn("has not responded since this agent restarted", a.ask("explain", "b").stdout)
        a.ask("force-leave", "b")
        wait_until(lambda: dead() == [], "its removal")

    def test_the_file_needs_no_http_is_replaced_atomically_and_survives_exit(self):
        with Agent("a", "-sd-file=sd/t.json", "-sd-port=1", files={"sd/t.json": "[]"}) as a:
            path = a.folder / "sd/t.json"

            def written():
                return ports(json.loads(path.read_text()))
            self.wait_for_equal(written, "a:1")
            self.assertTrue(path.stat().st_mode & 0o004, "Prometheus runs as another user")
            with path.open() as opened, Agent("b", "-join", a.address):
                self.wait_for_equal(written, "a:1 b:1")
                self.assertEqual(ports(json.load(opened)), "a:1")
                self.assertEqual(a.stop(), 0)
            self.assertIn("b:1", written())
            self.assertEqual(list(path.parent.iterdir()), [path])

    def test_a_failed_write_is_logged_and_retried(self):
        a = self.agent("a", "-sd-file=sd/t.json", "-sd-port=1", files={"sd/t.json": ""})
        wait_until(lambda: a.read("sd/t.json"), "the targets")
        shutil.move(a.folder / "sd", a.folder / "away")
        self.stand_ins(a, {"b": {}})
        a.wait_for_line(r"\[(ERR|WARN)\].*t\.json")
        shutil.move(a.folder / "away", a.folder / "sd")
        self.wait_for_equal(lambda: ports(json.loads(a.read("sd/t.json"))), "a:1 b:1")
