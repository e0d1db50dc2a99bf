"""What `node` and `run` gained from 0.3.0 to 0.5.0: flags, state, isolation and agent fleets."""

import json
import signal
import socket

from agents import OURS, free_address, wait_until
from harness import Node
from node_cases import COMMON, execute
from patterns import expect
from released_case import ReleasedCase, members
from rpc_case import KEY

FLAGS = ["--broadcast-bandwidth=65536", "--compression=off", "--event-queue-bytes=65536",
         "--health-max-multiplier=3", "--packet-bytes=1300", "--relay-broadcasts=off",
         "--skip-inbound-label-check", "--socket-buffer-bytes=65536", "--state",
         "--state-bytes=65536", "--state-generation=7", "--stream-fallback=off",
         "--stream-timeout=1m30s", "--suspicion-max-multiplier=3"]
MAP = {"node": "a", "generation": str, "version": int, "keys": 1, "bytes": 6}


class NodeAndFleet(ReleasedCase):
    def node(self, name, *flags):
        node = Node([OURS, "node", "--json", "--bind", free_address(), "--name", name, *flags],
                    name)
        self.addCleanup(node.close)
        return node

    def test_every_flag_is_accepted(self):
        flags = [*COMMON, *FLAGS]
        for done in (execute("node", *flags), execute("run", *flags, "--", "true")):
            self.assertEqual(done.returncode, 0, done)

    def test_state(self):
        a = self.node("a", "--state")
        b = self.node("b", "--state", "--join", a.addr)
        a.write('state-set "a key" x')
        entries = [{"key": "a key", "value": "x"}]
        expect(b.wait_kind("state_changed", node="a", keys=1), {**MAP, "changes": entries})
        expect([a.ask("state", "state"), b.ask("state a", "state")],
               [{**MAP, "entries": entries}] * 2)
        a.write('state-erase "a key"')
        b.wait_kind("state_changed", node="a", changes=[{"key": "a key", "value": None}])
        a.write_bytes(b"state-set \xfe \xff\n")
        b.wait_kind("state_changed", node="a", changes=[{"key_hex": "fe", "value_hex": "ff"}])
        a.write("quit")
        expect(b.wait_kind("state_changed", node="a", generation=None),
               {"version": None, "keys": None, "bytes": None})

    def test_missed(self):
        a = self.node("a", "--event-queue-bytes=1")
        b = self.node("b", "--join", a.addr)
        b.wait_kind("join", node="a")

        def overflowed():  # the messages of a pause arrive together
            a.signal(signal.SIGSTOP)
            for _ in range(10):
                b.ask("broadcast hello", "sent")
            a.signal(signal.SIGCONT)
            return a.seen("missed")
        wait_until(overflowed, a.story)
        expect(a.wait_kind("missed"), {"count": int})

    def test_isolation(self):
        a = self.node("a", "--profile=local", "--probing-interval=200ms")
        b = self.node("b", "--join", a.addr)
        a.wait_kind("join", node="b")
        b.signal(signal.SIGSTOP)
        own = {"node": "a", "addr": a.addr, "meta": "", "incarnation": int}
        expect(a.wait_kind("isolated"), own)
        b.signal(signal.SIGCONT)
        expect(a.wait_kind("reconnected"), own)

    def test_run_in_a_fleet(self):
        a, keyring = self.start("a", encrypt_key=KEY, role="db"), self.folder() / "keyring"
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0), backlog=4096))
        run = Node(["sh", "-c", 'exec "$0" "$@" 2>&1', OURS, "run", "--json", "--fleet",
                    "--bind", free_address(), "--name=service", "--join", a.address, "--key", KEY,
                    "--keyring-file", str(keyring), "--tag=zone=b", "--service=web:8080",
                    "--service=cron", f"--check-tcp=127.0.0.1:{listener.getsockname()[1]}",
                    "--check-interval=100ms", "--check-successes=2", "--check-failures=2",
                    "--", "sh", "-c", "read line"], "run")
        self.addCleanup(run.close)

        def wait_for_entries(*entries):
            def found():
                tags = members(a).get("service", {}).get("Tags", {})
                return set(tags.get("gossipod_svc", "").split(";")) == set(entries) and tags
            return wait_until(found, run.story)
        expect(wait_for_entries("web:8080:p", "cron:0:p"), {"zone": "b"})
        expect(run.wait_kind("join", node="a"), {"tags": {"role": "db"}})
        self.assertEqual(json.loads(keyring.read_text()), [KEY])
        self.connect(a).call("event", Name="deploy", Payload=b"v42")
        expect(run.wait_kind("user"),
               {"name": "deploy", "payload": "v42", "ltime": int, "coalesce": False})
        listener.close()
        wait_for_entries("web:8080:f", "cron:0:f")
