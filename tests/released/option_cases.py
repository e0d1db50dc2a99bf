"""Every agent setting as a key, an environment variable and a flag, as `-validate` reports it."""

import json
import socket
import subprocess
from pathlib import Path

from agents import OURS, PATIENCE
from patterns import expect
from released_case import FLAGS, ReleasedCase, members
from rpc_case import KEY

# The library options that the agent lacks, or has under another name.
NOT_IN_AGENT = {"name", "addr", "port", "metadata", "network_type", "delegate_versions", "key",
                "compression"}
SETTINGS = {
    "node_name": "anna", "start_join": ["127.0.0.1:7003+self"],
    "retry_join": ["exec:true"], "tags": {"role": "web", "dc": "east"}, "profile": "wan",
    "event_handlers": ["true"], "snapshot_path": "snapshot", "keyring_file": "keys",
    "log_level": "debug", "interface": "lo", "retry_interval": "7s", "retry_max_attempts": 7,
    "replay_on_join": True, "rejoin_after_leave": True, "discover": "test",
    "rpc_addr": "127.0.0.1:7004", "rpc_socket": "rpc.sock", "http_addr": ["127.0.0.1:7005"],
    "http_hosts": ["status.test"], "http_token_file": "token", "http_read_token_file": "read-token",
    "sd_file": "targets.json", "sd_port": 7, "ready_members": 7, "blind_max": "7s",
    "dns_addr": ["127.0.0.1:7006"], "dns_allow": ["127.0.0.0/8", "::1/128"], "dns_rate_limit": 7,
    "dns_domain": "own.test", "dns_ttl": "7s", "dns_service_tag": "job", "dns_port_tag": "at",
    "maintenance_file": "drained", "script_timeout": "7s", "script_stop_timeout": "7s",
    "serialize_handlers": True, "leave_on_terminate": False, "skip_leave_on_interrupt": True,
    "enable_syslog": True, "syslog_facility": "DAEMON",
    "statsd_addr": "127.0.0.1:7007", "statsite_addr": "127.0.0.1:7008", "protocol": 4,
    "broadcast_timeout": "7s", "tombstone_timeout": "7s", "user_event_size_limit": 700,
    "query_size_limit": 700, "query_response_size_limit": 700, "disable_coordinates": True,
    "disable_name_resolution": True, "validate_node_names": True, "require_key": True,
    "enable_compression": False,
}
AS_SHOWN = {"1.5s": "1500ms", "1m": "60s"}
FILES = {"keys": json.dumps([KEY]), "tags": "{}", "token": "w" * 16, "read-token": "r" * 16}


def as_text(value):
    if isinstance(value, dict):
        return [f"{key}={text}" for key, text in value.items()]
    return value if isinstance(value, list) else [json.dumps(value).strip('"')]


class Options(ReleasedCase):
    def validate(self, *flags, env=None, config=None):
        folder = self.folder()
        for name, text in {**FILES, "config": json.dumps(config or {})}.items():
            (folder / name).touch(0o600)
            (folder / name).write_text(text)
        (folder / "keyless").write_text('{"require_key": false}')
        return subprocess.run([OURS, "agent", "-config-file=keyless", "-config-file=config",
                               *flags, "-validate"],
                              cwd=folder, env=env or {}, capture_output=True, text=True,
                              timeout=PATIENCE, check=False)

    def effective(self, *flags, **sources):
        done = self.validate(*flags, **sources)
        self.assertEqual(done.returncode, 0, done)
        return json.loads(done.stdout)

    def assert_all_forms(self, settings, shown=None):
        names = {**FLAGS, "node_name": "-node"}
        flags = [f"{names.get(key, '-' + key.replace('_', '-'))}={text}"
                 for key, value in settings.items() for text in as_text(value)]
        env = {f"GOSSIPOD_{key.upper()}": ",".join(as_text(v)) for key, v in settings.items()}
        expect([self.effective(config=settings), self.effective(env=env), self.effective(*flags)],
               [shown or settings] * 3)

    def test_agent_settings(self):
        syslog = self.enterContext(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        syslog.bind(str(self.folder() / "log"))
        self.assert_all_forms({**SETTINGS, "syslog_socket": syslog.getsockname()})
        self.assert_all_forms({"tags_file": "tags"})
        self.assert_all_forms({"role": "web", "encrypt_key": KEY},
                              {"role": "web", "encrypt_key": "<hidden>"})
        expect(self.effective(env={"GOSSIPOD_RPC_AUTH": "secret"}), {"rpc_auth": "<hidden>"})
        for key, text, value in (("interface", "lo", "lo"), ("disable_ipv4", "on", True),
                                 ("disable_ipv6", "on", True)):
            expect(self.effective("-discover=test", env={f"GOSSIPOD_MDNS_{key.upper()}": text}),
                   {"mdns": {key: value}})

    def test_library_options(self):
        lines = Path(__file__).with_name("options.txt").read_text().splitlines()
        defaults = self.effective()
        for name, kind, text in (line.split() for line in lines):
            # A build may lack io_uring, and Serf needs the gossip that the level basic lacks.
            if name in NOT_IN_AGENT or text in ("io_uring", "basic"):
                continue
            value = int(text) if kind == "number" else AS_SHOWN.get(text, text)
            # verify_outgoing may be off only with verify_incoming.
            more = {"verify_incoming": False} if name == "verify_outgoing" else {}
            with self.subTest(name):
                self.assert_all_forms(
                    {name: not defaults[name] if kind == "flag" else value, **more})

    def test_precedence(self):
        config = {"bonds": 1, "gossip_nodes": 1, "indirect_checks": 1, "retry_join": ["file:a"],
                  "tags": {"x": "file", "y": "file"}}
        env = {"GOSSIPOD_BONDS": "0", "GOSSIPOD_GOSSIP_NODES": "2", "GOSSIPOD_INDIRECT_CHECKS": "",
               "GOSSIPOD_RETRY_JOIN": '["file:b"]', "GOSSIPOD_TAGS": '{"y": "env"}'}
        expect(self.effective("-gossip-nodes=5", config=config, env=env),
               {"bonds": 0, "gossip_nodes": 5, "indirect_checks": 1, "retry_join": ["file:b"],
                "tags": {"x": "file", "y": "env"}})
        expect(members(self.agent("a", env={"GOSSIPOD_TAGS": "x=1"}))["a"]["Tags"], {"x": "1"})

    def test_invalid_settings(self):
        for done in (self.validate("-require-key"), self.validate(env={"GOSSIPOD_BONDS": "many"})):
            self.assertEqual((done.returncode, done.stdout), (1, ""))

    def test_help(self):
        subprocess.check_output([OURS, "help", "agent"], timeout=PATIENCE)
        tables = json.loads(subprocess.check_output([OURS, "help", "--json"], timeout=PATIENCE))
        expect(tables, {"library": list, "agent": list})
        expect({option["name"]: option for option in tables["library"]}, {"name": {
            "kind": "text", "group": str, "default": "", "range": str, "choices": [], "help": str,
            "node": {"name": "name"}, "agent": {"name": "node_name"}}})
