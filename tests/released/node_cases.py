"""Flags of `node` and `run`: each is passed, with each of its listed values."""

import base64
import json
import signal
import socket
import subprocess
from pathlib import Path

from agents import OURS, PATIENCE, free_address, wait_until
from harness import Node
from patterns import expect
from rpc_case import KEY, NEW_KEY, Case

HERE = Path(__file__).resolve().parent
FIRST_OPTIONS = json.loads((HERE / "command.json").read_text())["options"]
METRICS = json.loads((HERE / "metrics.json").read_text())["library"]
CHOICES = {
    **{flag: values.split() for flag, values in FIRST_OPTIONS["node"].items() if values},
    **{flag: ["on", "off"] for flag in (
        "--adaptive-ack-timeout", "--eager-gossip", "--early-verdict", "--flap-damping",
        "--private-checks", "--refusals", "--self-doubt", "--staggered-probes", "--verification")},
    "--transport": ["auto"],  # see test_transports
}
SWITCHES = ["--answer-members-only", "--incarnation-from-clock", "--memberlist-detector",
            "--no-compress", "--refuse-encryption-v0", "--trace"]
VALUES = {
    "--ack-timeout": "300ms", "--bonds": "3", "--cidr": "127.0.0.0/8,::1/128",
    "--dead-reclaim-time": "0s", "--delegate-protocol": "2:5:5", "--gossip-interval": "100ms",
    "--gossip-nodes": "4", "--gossip-to-the-dead": "1m", "--indirect-ack-timeout": "1.5s",
    "--indirect-checks": "2", "--join-retry": "5s", "--key": KEY, "--label": "blue",
    "--members-max": "100", "--members-per-source-max": "50", "--meta": "x",
    "--probing-interval": "2s", "--protocol": "5", "--push-pull-interval": "1m",
    "--reconnect-interval": "10s", "--reconnect-timeout": "1h", "--refused-timeout": "500ms",
    "--retransmit-multiplier": "3", "--suspicion-multiplier": "5", "--suspicious-timeout": "6s",
    "--wait-for": "1", "--witness-timeout": "5s",
}
COMMON = ["--json", "--bind", "127.0.0.1:0"]


def execute(*words):
    return subprocess.run([OURS, *words], input="quit\n", capture_output=True, text=True,
                          timeout=PATIENCE, check=False)


def wait_for_metadata(node, metadata):
    wait_until(lambda: node.members()["service"]["meta"] == metadata, node.story)


class NodeAndRun(Case):
    def node(self, name, *flags, env=()):
        node = Node(["env", *env, OURS, "node", "--json", "--bind", free_address(), "--name", name,
                     *flags], name)
        self.addCleanup(node.close)
        return node

    def service(self, seed, *flags):
        """Exits with the code that it reads from stdin. `run` prints its JSON lines on stderr."""
        node = Node(["sh", "-c", 'exec "$0" "$@" 2>&1', OURS, "run", "--json",
                     "--bind", free_address(), "--name=service", "--join", seed.addr, *flags,
                     "--", "sh", "-c", "read code; exit $code"], "run")
        self.addCleanup(node.close)
        node.wait_kind("joined")
        seed.wait_kind("join", node="service")
        return node

    def test_every_flag_is_accepted(self):
        for index in range(max(map(len, CHOICES.values()))):
            given = {**VALUES, "--dns-servers": free_address(), "--advertise": free_address(),
                     **{flag: values[index % len(values)] for flag, values in CHOICES.items()}}
            flags = [*COMMON, "--name=a", *SWITCHES, *sum(given.items(), ())]
            for done in (execute("node", *flags), execute("run", *flags, "--", "true")):
                self.assertEqual(done.returncode, 0, done)
                self.assertIn(given["--advertise"], done.stdout + done.stderr)

    def test_usage_errors_name_the_flag(self):
        for flag in ("--no-such-flag", "--bonds=1000", "--refusals=maybe", "--witness-timeout=x"):
            done = execute("node", *COMMON, flag)
            self.assertEqual(done.returncode, 2, done)
            self.assertIn(flag.partition("=")[0], done.stderr)

    def test_transports(self):
        """The build or the kernel may lack one, which is not a usage error."""
        for transport in FIRST_OPTIONS["node"]["--transport"].split():
            self.assertIn(execute("node", *COMMON, "--transport", transport).returncode, (0, 1))

    def test_help_version_and_keygen(self):
        for subcommand in (*FIRST_OPTIONS, "run"):
            self.assertEqual(execute(*subcommand.split(), "--help").returncode, 0, subcommand)
        self.assertRegex(execute("demo", "--help").stdout, r"--guest\s")
        self.assertRegex(execute("--version").stdout, r"\d+\.\d+\.\d+")
        self.assertEqual(len(base64.b64decode(execute("keygen").stdout)), 32)

    def test_key_sources(self):
        file = self.folder() / "gossipod.key"
        file.write_text(f"# a comment\n{KEY}\n{'32' * 16}\n")
        for node in (self.node("a", "--key-file", str(file)),
                     self.node("a", "--key", KEY, "--key", NEW_KEY),
                     self.node("a", env=[f"GOSSIPOD_KEY={KEY} {NEW_KEY}"]),
                     self.node("a", env=[f"CREDENTIALS_DIRECTORY={file.parent}"])):
            expect(node.ask("keys", "keys"), {"list": [KEY, NEW_KEY]})
        self.assertEqual(execute("run", *COMMON, "--key-file", file, "--", "true").returncode, 0)

    def test_seed_sources_and_wait_for(self):
        a = self.node("a", "--wait-for", "3")
        file = self.folder() / "seeds"
        file.write_text(f"# a comment\n{a.addr}\n")
        self.node("b", "--join", f"file:{file}")
        self.node("c", "--join", f"exec:echo {a.addr}")
        expect(a.wait_kind("gathered"), {"members": 3})

    def test_stats_and_evidence(self):
        a = self.node("a")
        expect(a.ask("stats", "stats"), dict.fromkeys(METRICS, int))
        b = self.node("b", "--join", a.addr)
        a.wait_kind("join", node="b")
        b.kill()
        expect(a.wait_kind("dead"), {"evidence": ("silence", "refused", "bond_ended")})
        a.signal(signal.SIGTERM)
        self.assertEqual(a.exit_code(), 0)

    def test_run_reports_how_the_service_ended(self):
        for code, kind, by in ((0, "leave", "service"), (7, "dead", "gossipod run")):
            a = self.node("a")
            service = self.service(a)
            service.write(str(code))
            self.assertEqual(service.exit_code(), code)
            a.wait_kind(kind, node="service", by=by)
        self.assertEqual(execute("run", *COMMON, "--", "/no/such/program").returncode, 127)

    def test_run_check(self):
        a, file = self.node("a"), self.folder() / "healthy"
        self.service(a, "--meta=web", "--check", f"test -e '{file}'", "--check-interval=100ms")
        wait_for_metadata(a, "web health=failing")
        file.touch()
        wait_for_metadata(a, "web")

    def test_run_check_http(self):
        a, silent = self.node("a"), self.enterContext(socket.create_server(("127.0.0.1", 0)))
        self.service(a, "--check-http", f"http://127.0.0.1:{silent.getsockname()[1]}/health",
                     "--check-interval=100ms", "--check-timeout=100ms")
        wait_for_metadata(a, "health=failing")
