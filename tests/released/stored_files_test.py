"""Today's agent opens the files that released agents stored, and loses nothing of them."""

import json
import re
import unittest
from pathlib import Path

from support.agents import free_address
from support.rpc_fixture import Case
from support.waiting import wait_until

HERE = Path(__file__).resolve().parent
# The services of the agent that wrote 0.18/maintenance.
SERVICES = [{"name": "web", "port": 8080}, {"name": "web", "port": 8081},
            {"name": "db", "id": "db-main", "port": 5432, "address": "192.0.2.7"}, {"name": "cron"}]


def stored(name):
    return (HERE / name).read_text(encoding="utf-8")


class StoredFiles(Case):
    def test_snapshot(self):
        peers = {name: self.agent(name) for name in ("web-1", "web 2")}
        for version in ("v1", "v2", "v3"):  # the snapshot has seen the first two
            peers["web-1"].ask("event", "-coalesce=false", "deploy", version)
        peers["web 2"].ask("join", peers["web-1"].address)
        # Other programs may have the recorded ports by now.
        addresses = {"host": free_address(), "db-1": free_address(),
                     **{name: peer.address for name, peer in peers.items()}}
        snapshot = re.sub(r"(?m)(?<=: )(.+) 127\.0\.0\.1:\d+$",
                          lambda line: f"{line[1]} {addresses.get(line[1]) or free_address()}",
                          stored("0.18/snapshot"))
        host = self.agent("host", "-snapshot=snapshot", "-event-handler=user=cat >> events",
                          address=addresses["host"], files={"snapshot": snapshot})
        for name in peers:
            host.wait_for_status(name)
        self.assertEqual({name: member["status"] for name, member in host.members().items()},
                         {"host": "alive", "web-1": "alive", "web 2": "alive", "db-1": "failed"})
        self.assertEqual(wait_until(lambda: host.read("events"), host.output), "v3\n")
        clocks = self.connect(host).call("stats")["serf"]
        self.assertGreater(int(clocks["member_time"]), 10)
        self.assertEqual(clocks["query_time"], "6")
        self.assertNotIn("snapshot line", host.output())

    def test_keyring(self):
        for name in ("keyring.1", "0.18/keyring"):
            with self.subTest(name):
                host = self.agent("host", "-keyring-file=keyring", files={"keyring": stored(name)})
                report, keys = self.connect(host).call("list-keys"), json.loads(stored(name))
                self.assertCountEqual(report["Keys"], keys)
                self.assertEqual(report["PrimaryKeys"], {keys[0]: 1})

    def test_tags(self):
        for name in ("tags.1", "0.18/tags"):
            with self.subTest(name):
                host = self.agent("host", "-tags-file=tags", files={"tags": stored(name)})
                self.assertEqual(host.members()["host"]["tags"], json.loads(stored(name)))

    def test_maintenance(self):
        host = self.agent("host", "-maintenance-file=maintenance", config={"services": SERVICES},
                          files={"maintenance": stored("0.18/maintenance")})
        shown = json.loads(host.ask("maint", "-format=json").stdout)
        self.assertEqual(shown["maintenance"], {"reason": "kernel upgrade", "since": 1799465355})
        self.assertEqual([each["maintenance"] for each in shown["services"]], [
            None, {"reason": "canary", "since": 1799465353},
            {"reason": 'new "disk" é', "since": 1799465354}, {"reason": "", "since": 1799465354}])

        # Restoring the host rewrites the file, which shows that every other field was read.
        host.ask("maint", "-disable")
        before, after = json.loads(stored("0.18/maintenance")), json.loads(host.read("maintenance"))
        self.assertCountEqual(after["drained"],
                              [each for each in before["drained"] if each["service"]])
        self.assertCountEqual(after["instances"], before["instances"])


if __name__ == "__main__":
    unittest.main(verbosity=2)
