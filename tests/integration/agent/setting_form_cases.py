"""The agent's own settings can each be given as a key, an environment variable and a flag."""

import json
import socket
import tempfile
import unittest
from pathlib import Path

from setting_cases import KEY, effective, execute, typed

SETTINGS = {
    "node_name": "anna", "start_join": ["127.0.0.1:7003+self"], "retry_join": ["exec:true"],
    "tags": {"role": "web", "dc": "east"}, "profile": "wan", "event_handlers": ["true"],
    "snapshot_path": "snapshot", "log_level": "debug", "interface": "lo", "retry_interval": "7s",
    "retry_max_attempts": 7, "replay_on_join": True, "rejoin_after_leave": True, "discover": "test",
    "rpc_addr": "127.0.0.1:7004", "rpc_socket": "rpc.sock", "http_addr": ["127.0.0.1:7005"],
    "http_hosts": ["status.test"], "sd_file": "targets.json", "sd_port": 7, "ready_members": 7,
    "blind_max": "7s", "dns_addr": ["127.0.0.1:7006"], "dns_allow": ["127.0.0.0/8", "::1/128"],
    "dns_rate_limit": 7, "dns_domain": "own.test", "dns_ttl": "7s", "dns_service_tag": "job",
    "dns_port_tag": "at", "maintenance_file": "drained", "script_timeout": "7s",
    "script_stop_timeout": "7s", "serialize_handlers": True, "leave_on_terminate": False,
    "skip_leave_on_interrupt": True, "enable_syslog": True, "syslog_facility": "DAEMON",
    "statsd_addr": "127.0.0.1:7007", "statsite_addr": "127.0.0.1:7008", "protocol": 4,
    "broadcast_timeout": "7s", "tombstone_timeout": "7s", "user_event_size_limit": 700,
    "query_size_limit": 700, "query_response_size_limit": 700, "disable_coordinates": True,
    "disable_name_resolution": True, "validate_node_names": True, "enable_compression": False,
}


def items_of(value):
    if isinstance(value, dict):
        return [f"{key}={text}" for key, text in value.items()]
    return value if isinstance(value, list) else [typed(value)]


class SettingForms(unittest.TestCase):
    def assert_all_forms(self, settings):
        names = {row["name"]: row["flag"]
                 for row in json.loads(execute("help", "--json").stdout)["agent"]}
        flags = [f"-{names[key]}={item}"
                 for key, value in settings.items() for item in items_of(value)]
        env = {f"GOSSIPOD_{key.upper()}": ",".join(items_of(value))
               for key, value in settings.items()}
        for shown in (effective(config=settings), effective(env=env), effective(*flags)):
            self.assertEqual({key: shown[key] for key in settings}, settings)

    def test_key_variable_and_flag_agree(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        files = {"keyring_file": json.dumps([KEY]), "http_token_file": "w" * 16,
                 "http_read_token_file": "r" * 16, "tags_file": "{}"}
        for name, text in files.items():
            (folder / name).touch(0o600)
            (folder / name).write_text(text)
        syslog = self.enterContext(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        syslog.bind(str(folder / "syslog_socket"))
        self.assert_all_forms({**SETTINGS, "syslog_socket": syslog.getsockname()})
        self.assert_all_forms({name: str(folder / name) for name in files})

    def test_mdns(self):
        for key, flag, value in (("interface", "-mdns-iface=lo", "lo"),
                                 ("disable_ipv4", "-mdns-disable-ipv4", True),
                                 ("disable_ipv6", "-mdns-disable-ipv6", True)):
            env = {f"GOSSIPOD_MDNS_{key.upper()}": typed(value)}
            for shown in (effective("-discover=test", config={"mdns": {key: value}}),
                          effective("-discover=test", env=env), effective("-discover=test", flag)):
                self.assertEqual(shown["mdns"][key], value)
