"""A rolling upgrade from Serf to gossipod and back, host by host, under a steady load of events
and queries, with two key rotations by `serf keys`.

A host must receive everything that is sent while it is a member. Half of the load originates at an
extra gossipod agent and half at random hosts. Serf's gossip occasionally misses a member, so 1 % of
the responses to queries from Serf agents may be missing. The count is printed.
"""

import argparse
import base64
import collections
import contextlib
import json
import random
import re
import signal
import subprocess
import sys
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

from support.agents import OURS, SERF, Agent
from support.waiting import wait_until

ARGS = argparse.Namespace()
KEYS = [base64.b64encode(bytes([number]) * 32).decode() for number in range(3)]
CONFIG = {
    "keyring_file": "keyring",
    "snapshot_path": "snapshot",
    "event_handlers": ["user=cat >> events", "query=echo here", "member-failed=cat >> failed"],
}
PUSH_PULLS = 150  # seconds to wait for anti-entropy to deliver an event that gossip missed


class Load:
    """Sends two events and two queries per second, or fewer if responses are slow."""

    def __init__(self, console, hosts):
        self.console = console
        self.members = list(hosts)
        self.expected = collections.defaultdict(set)
        self.counts = collections.Counter()
        self.locks = {self.event: threading.Lock(), self.query: threading.Lock()}
        self.finished = threading.Event()

    def run(self, send):
        rng = random.Random(1)
        number = 0
        while not self.finished.wait(0.5):
            number += 1
            with self.locks[send]:
                members = list(self.members)
                send(self.console if number % 2 else rng.choice(members), members, str(number))

    def event(self, origin, members, number):
        origin.ask("event", "-coalesce=false", "tick", number, program=SERF)
        self.counts["events"] += 1
        for host in [self.console, *members]:
            self.expected[host.name].add(number)

    def query(self, origin, members, _):
        silent = {host.name for host in members}
        command = [SERF, "query", f"-rpc-addr={origin.rpc}", "-timeout=20s", "-no-ack", "who"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as query:
            while silent and (line := query.stdout.readline()):
                silent -= set(re.findall(r"Response from '(.*)': here", line))
            query.kill()
        kind = "ours" if origin.program == OURS else "Serf's"
        self.counts["queries"] += 1
        self.counts[f"responses expected at {kind}"] += len(members)
        self.counts[f"responses missing at {kind}"] += len(silent)

    def wait_for_events(self, host):
        def missing():
            return self.expected[host.name] - set(host.read("events").split())
        wait_until(lambda: not missing(), lambda: f"{missing()} at {host.name}", PUSH_PULLS)

    def wait_for_seed(self):
        """Waits until the console, which is everyone's seed, has all events so far."""
        with self.locks[self.event]:
            self.wait_for_events(self.console)

    @contextlib.contextmanager
    def without(self, host):
        self.members.remove(host)
        for lock in self.locks.values():
            with lock:  # wait for sends in progress that still include the host
                pass
        self.wait_for_events(host)
        yield
        self.members.append(host)


class Fleet(unittest.TestCase):
    def agent(self, name, *flags, program=OURS):
        return self.enterContext(
            Agent(name, *flags, program=program, config=CONFIG, files={"keyring": KEYS[:1]}))

    def rotate(self, at, old, new):
        for action, key in (("-install", new), ("-use", new), ("-remove", old)):
            done = at.ask("keys", action, key, program=SERF, check=False)
            if at.program == SERF and "nodes reported success" in done.stdout:
                print("retrying because Serf's gossip missed a member:", action)
                done = at.ask("keys", action, key, program=SERF, check=False)
            self.assertEqual(0, done.returncode, done.stdout)

    def replace(self, host, program, load):
        if host.program == OURS:
            self.assertEqual(0, host.stop(signal.SIGTERM))
        else:
            host.ask("leave")
            self.assertEqual(0, host.wait())
            # As in docs/migrating.md: Serf's snapshot omits the events that it ran while leaving,
            # so only the seed can show the next process that they are old.
            load.wait_for_seed()
        self.logged += host.output().count("EventMemberFailed")
        host.program = program
        host.start()
        load.console.wait_for_status(host.name)

    def test_rolling_upgrade_and_rollback(self):
        console = self.agent("console")
        hosts = [self.agent(f"host-{number}", "-join", console.address, program=SERF)
                 for number in range(ARGS.hosts)]
        for host in hosts:
            wait_until(lambda host=host: len(host.members()) > len(hosts), "all", PUSH_PULLS)
        begun = time.monotonic()
        self.logged = 0
        load = Load(console, hosts)
        with ThreadPoolExecutor() as pool:
            senders = [pool.submit(load.run, send) for send in load.locks]
            try:
                for rotation, program in enumerate((OURS, SERF)):
                    for number, host in enumerate(hosts):
                        if number == len(hosts) // 2:  # once on a Serf agent, once on gossipod
                            for other in hosts:  # a key change waits only for known members
                                host.wait_for_status(other.name)
                            self.rotate(host, KEYS[rotation], KEYS[rotation + 1])
                        with load.without(host):
                            self.replace(host, program, load)
            finally:
                load.finished.set()
        for sender in senders:
            sender.result()

        for host in [console, *hosts]:
            load.wait_for_events(host)
            ran = collections.Counter(host.read("events").split())
            self.assertEqual([], [event for event, times in ran.items() if times > 1], host.name)
            self.assertEqual("", host.read("failed"), host.name)
            self.assertEqual(KEYS[2:], json.loads(host.read("keyring")))
            self.logged += host.output().count("EventMemberFailed")
            load.counts["scripts run for events"] += ran.total()
        counts = load.counts
        print(f"fleet of {len(hosts)}: {time.monotonic() - begun:.0f} s;",
              *(f"{name} {count};" for name, count in sorted(counts.items())),
              f"failures in logs, before coalescing {self.logged}")
        self.assertGreater(min(counts["events"], counts["queries"]), len(hosts))
        self.assertEqual(0, counts["responses missing at ours"])
        self.assertLessEqual(counts["responses missing at Serf's"],
                             1 + counts["responses expected at Serf's"] // 100)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hosts", type=int, default=10)
    parser.parse_args(namespace=ARGS)
    unittest.main(argv=sys.argv[:1])
