"""The flags, keys and files that differential_test.py gives to both agents.

They are what people and deployment templates write. differential_host.py describes the host.
"""

import base64
import json
from dataclasses import dataclass, field
from itertools import cycle
from pathlib import PurePath

from differential_host import SEED_IP


@dataclass(frozen=True)
class Expected:
    serf_starts: bool
    ours_starts: bool
    row: str = ""  # documents a difference: the first column of the table in docs/migrating.md
    ours_shows: dict = field(default_factory=dict)  # instead of what Serf shows


@dataclass(frozen=True)
class Case:
    flags: list
    files: dict  # contents by name: bytes, text, a PurePath for a symlink, None for a folder
    expected: Expected


START = Expected(True, True)
FAIL = Expected(False, False)

LENIENT = Expected(False, True, "Values that Serf rejects")
EXTRA = Expected(True, False, "Extra arguments after the flags, or text after a file's JSON")
BAD_NAME = Expected(True, False, "Node names")
BAD_TEXT = Expected(True, False, "A file that is not valid Unicode")
BLANK_KEY = Expected(True, False, "A key that is only a line break")
BAD_ADDRESS = Expected(True, False, "Advertising a link-local or multicast address")
BAD_CLUSTER = Expected(True, False, "A `discover` name that is too long for DNS")
BAD_SNAPSHOT = Expected(True, False, "`snapshot_path` names some other file")
TRIMMED_NAME = Expected(True, True, "Node names", {"Node name": "web-1", "Name": "web-1"})
UNCOMPRESSED = Expected(True, True,
                        "`disable_coordinates`, `validate_node_names`, `enable_compression`",
                        {"Message Compression Enabled": "false"})
INVALID_NAME = Expected(True, False, UNCOMPRESSED.row)


def reachable_at(address):
    return Expected(True, True, "Advertising `0.0.0.0` or `::`", {"Address": address})


def keeps_earlier(shown):
    return Expected(True, True, "A repeated flag whose last value is empty or 0", shown)


CASES = []
# Serf 0.11 has these flags and keys, and 0.9 does not.
NEWER = {"mdns", "disable_ipv4", "disable_ipv6", "mdns-iface", "mdns-disable-ipv4",
         "mdns-disable-ipv6", "validate_node_names", "MsgpackUseNewTimeFormat"}
SPELLINGS = cycle(("-{}={}", "-{}\0{}", "--{}={}", "--{}\0{}"))


def flags(expected, *lines, files=None):
    """Each line is a list of words, or words separated by spaces."""
    for line in lines:
        CASES.append(Case(line.split() if isinstance(line, str) else line, files or {}, expected))


def configs(expected, *contents, files=None):
    for content in contents:
        flags(expected, "-config-file=a.json", files={"a.json": content, **(files or {})})


def setting(key, flag, *groups, files=None):
    """Each group is an expectation and its values. A value goes into a file, and a string, or a
    list of them, also after the flag.
    """
    for expected, values in groups:
        for value in values:
            configs(expected, {key: value}, files=files)
            items = value if isinstance(value, list) else [value]
            if not flag or not items or not all(isinstance(item, str) for item in items):
                continue
            words = [word for item in items
                     for word in next(SPELLINGS).format(flag, item).split("\0")]
            flags(expected, words, files=files)


def key_of(size):
    return base64.b64encode(bytes(range(251 - size, 251))).decode()


KEY = key_of(32)
HAND_MADE_KEY = "1234567890123456789012=="  # the unused bits of its last digit are not zero

# --- Identity

setting("node_name", "node",
        (START, ["", "Web-01", "ip-10-0-1-23.eu-west-1.compute.internal", "web_1", "web 1", " web ",
                 "10.9.0.1:7946", "dc1/web", "1", "-", "köln-🌍", "<no value>", "${HOSTNAME}",
                 '"web"', "n" * 255]),
        (TRIMMED_NAME, ["web-1\n", "web-1\r"]), (BAD_NAME, ["n" * 256, "web\t1"]), (FAIL, [1]))
setting("role", "role", (START, ["", "web", "web,db", "Load Balancer\n"]), (FAIL, ["r" * 600]))
setting("tags", None,
        (START, [{}, {"a": ""}, {"a": None}, {"": "x"}, {"Role": "A", "role": "b"},
                 {"app.kubernetes.io/name": "web", "url": "http://h/?a=b&c", "é": "🌍", "n": "1\n"},
                 {"json": '{"a": [1]}', "zero": "a\0b"}, {"a": "x" * 505},
                 {f"t{n}": "" for n in range(100)}]),
        (FAIL, [{"port": 80}, {"on": True}, {"a": ["b"]}, {"a": "x" * 520}, "", ["a=b"]]),
        (LENIENT, [[]]))
flags(START, "-tag a=b --tag=c=d=e -tag a=last -tag empty=", "-tag a=1,b=2", ["-tag", " a = b "],
      "-role web -tag role=db", "-protocol 2 -tag role=web -tag a=b",
      ["-protocol=2", "-tag", "a=" + "x" * 600])
flags(FAIL, "-tag a", "-tag =a", "-tag=", "-tag")

# --- Addresses

setting("bind", "bind",
        (START, ["", "0.0.0.0", "0.0.0.0:8000", "10.9.0.1", "10.9.0.1:08000", "127.0.0.1:0",
                 "10.9.0.1:", "[10.9.0.1]:8000", "localhost", "LOCALHOST:8000", "[localhost]:8000",
                 "host-1.example.test", "[::1]", "[fd00::1]:8000", "[FD00:0::1]",
                 "[::ffff:10.9.0.1]", "[fd00::1%eth0]:8000"]),
        (reachable_at("10.9.0.1:8000"), [":8000"]), (reachable_at("[fd00::1]:7946"), ["[::]"]),
        (LENIENT, ["::1", "fd00::1"]),
        (FAIL, ["10.9.0.99", "10.9.0.1/24", "10.9.0.1:65536", "missing.test", "tcp://10.9.0.1:1",
                "10.9.0.1\n", 7946]))
setting("advertise", "advertise",
        (START, ["", "203.0.113.7", "203.0.113.7:30000", "[203.0.113.7]:30000", "localhost",
                 "169.254.0.7", "host-1.example.test:8000", "[2001:db8::7]", "[2001:db8::7]:1"]),
        (reachable_at("10.9.0.1:7946"), ["0.0.0.0", "[::]:7946"]),
        (reachable_at("10.9.0.1:8000"), ["0.0.0.0:8000"]),
        (Expected(True, True, "Advertising port 0", {"Address": "203.0.113.7:7946"}),
         ["203.0.113.7:", "203.0.113.7:0"]),
        (BAD_ADDRESS, ["[fe80::1]", "224.0.0.1"]), (LENIENT, ["2001:db8::7"]),
        (FAIL, [":7946", "missing.test", "None"]))
flags(Expected(True, True, "Advertising a host without a port", {"Address": "10.9.0.1:8000"}),
      "-bind 0.0.0.0:8000 -advertise 10.9.0.1")
flags(START, "-bind 10.9.0.1:0 -advertise 203.0.113.7",
      "-bind :8000 -advertise 10.9.0.1:8000", "-bind [::]:8000 -advertise 10.9.0.1:8000")
flags(reachable_at("127.0.0.1:8000"), "-bind 127.0.0.1:8000 -advertise 0.0.0.0:8000")
setting("interface", "iface", (START, ["", "eth0", "lo"]), (FAIL, ["ETH0", "eth9", "bare0"]))
flags(START, "-iface eth0 -bind 0.0.0.0:8000", "-iface eth0 -bind [fd00::1]")
flags(FAIL, "-iface lo -bind 10.9.0.1")
setting("rpc_addr", "rpc-addr",
        (START, ["", "0.0.0.0:7373", ":7400", "localhost:7373", "[::1]:7373", "[::]:7373",
                 "[127.0.0.1]:7373", "host-1:7373", "127.0.0.1:0", "127.0.0.1:"]),
        (LENIENT, ["unix:rpc.sock"]), (FAIL, ["7373", "127.0.0.1", "10.9.0.99:7373"]))
setting("rpc_auth", None, (START, ["", "sesame", "with space\n"]), (FAIL, [1234]))
for sink in ("statsd_addr", "statsite_addr"):
    setting(sink, None, (START, ["", "127.0.0.1:8125", ":8125", "[::1]:8125", "missing.test:8125",
                                 "localhost", "localhost:", ":", "udp://127.0.0.1:8125"]))

# --- Joining. The host has a seed while a case names its address.

setting("start_join", "join", (START, [[]]), (FAIL, [[""], ["missing.test"], ["10.9.0.1:1"]]))
configs(FAIL, {"start_join": "10.9.0.1"}, {"retry_join": ""})
flags(START, *(["-bind=10.9.0.1", *words] for words in (
    ["-join", SEED_IP], ["-join", f"[{SEED_IP}]:7946"], ["-join", f"seed/{SEED_IP}"],
    ["-join=", "-join", SEED_IP, "-replay"], ["-join=missing.test", "-join", SEED_IP],
    ["-join=:7946", "-join", SEED_IP], ["-join", SEED_IP, "-join", SEED_IP],
    ["-join=10.9.0.1"], ["-join=HOST-1:7946"])))
configs(START, {"bind": "10.9.0.1", "start_join": [None, "", SEED_IP]})
flags(LENIENT, f"-bind=10.9.0.1 -join={SEED_IP},10.9.0.1")
setting("retry_join", "retry-join",
        (START, [[], [""], [None], ["missing.test", "10.9.0.1:1"], ["[::1]:1", "::1"],
                 ["provider=aws tag_key=serf"], [f"10.9.0.1:{n}" for n in range(1, 101)]]))
setting("discover", "discover",
        (START, ["", "prod", "My Cluster", "serf.example.test", "c" * 57,
                 "serf.production.eu-west-1.platform-services.internal.example.test"]),
        (BAD_CLUSTER, ["c" * 58]))
flags(START, "-discover prod -iface eth0", "-discover prod -mdns-iface eth0",
      "-discover prod -mdns-disable-ipv6", "-discover prod -mdns-disable-ipv4=true", "-mdns-iface=")
flags(FAIL, "-mdns-iface eth0", "-discover prod -mdns-iface eth9")
configs(START, {"mdns": {}}, {"mdns": None},
        {"discover": "a", "mdns": {"interface": "", "disable_ipv4": False, "disable_ipv6": True}})

# --- Durations and numbers

DURATIONS = ["", "0", "0s", "1ns", "500µs", "1ms", ".5s", "1.5h", "+1h30m0s", "72h", "8760h",
             "999999h", "2562047h", "-1s"]
for key, flag in (("retry_interval", "retry-interval"), ("broadcast_timeout", "broadcast-timeout"),
                  ("reconnect_interval", None), ("reconnect_timeout", None),
                  ("tombstone_timeout", None)):
    setting(key, flag, (START, DURATIONS), (FAIL, ["30", "3d", 30]))
setting("retry_interval", None, (LENIENT, ["30 s"]), (FAIL, ["30S", "-1", "9999999h"]))

for key in ("query_size_limit", "query_response_size_limit", "retry_max_attempts"):
    setting(key, None, (START, [0, -1, 1, 1024.0, 1433.6, 65536, 2**31, 2**63 - 1]),
            (FAIL, ["1024", ""]))
setting("user_event_size_limit", None, (START, [0, -1, 1, 921.6, 9216]), (FAIL, [9217, "512"]))
configs(START, '{"query_size_limit": 1e3, "user_event_size_limit": 1.0E+3, "protocol": 40e-1}')
setting("protocol", None, (START, [0, -1, 2, 3, 4, 5, 5.0]), (FAIL, [1, 6, "5"]))
flags(START, "-protocol 4", "-protocol=0", "-protocol -1", "-protocol=04", "-retry-max 0",
      "-retry-max=-1", "-retry-max +3", "-retry-max 9223372036854775807")
flags(FAIL, "-protocol=", "-protocol 5.0", "-retry-max=", "-retry-max 1e3")

# --- Booleans and choices

SWITCHES = ["replay_on_join", "rejoin_after_leave", "leave_on_terminate", "skip_leave_on_interrupt",
            "disable_name_resolution", "disable_coordinates", "enable_syslog"]
for key in (*SWITCHES, "validate_node_names", "MsgpackUseNewTimeFormat"):
    setting(key, None, (START, [True, False]), (FAIL, ["true"]))
setting("enable_compression", None, (START, [True]), (UNCOMPRESSED, [False]), (FAIL, [1, ""]))
configs(INVALID_NAME, {"validate_node_names": True, "node_name": "web_1"})
for flag in ("replay", "rejoin", "syslog", "disable-compression"):
    flags(START, f"-{flag}", f"--{flag}=false", f"-{flag}=True", f"-{flag}=0")
flags(FAIL, "-rejoin=")
flags(LENIENT, "-rejoin=yes")
setting("profile", "profile", (START, ["", "lan", "wan", "local"]), (FAIL, ["LAN", "default"]))
setting("log_level", "log-level", (START, ["", "trace", "DEBUG", "Info", "warn", "ERR"]),
        (FAIL, ["warning", "error"]))
configs(START, {"syslog_facility": "none"}, *(
    {"enable_syslog": True, "syslog_facility": name} for name in ("", "local7", "AuthPriv")))
configs(FAIL, {"enable_syslog": True, "syslog_facility": "LOG_LOCAL0"})
setting("event_handlers", "event-handler",
        (START, [[], [""], [None], ["true", "true"], ["./missing.sh --flag"], ["=true"], ["user="],
                 ["*=A=1 true"], ["member-join,member-leave=true", "user:=true", "query:a b=true"],
                 ["user:deploy=true\n"]]),
        (FAIL, [["A=1 true"], ["member-join, member-leave=true"], ["User=true"], ["user,=true"]]))

# --- Keys and state files

setting("encrypt_key", "encrypt",
        (START, ["", key_of(16), key_of(24), KEY, KEY + "\n", KEY + "\r\n", "ab12" * 8,
                 KEY[:20] + "\n" + KEY[20:], HAND_MADE_KEY]),
        (BLANK_KEY, ["\n"]), (LENIENT, [KEY + " "]),
        (FAIL, [KEY.rstrip("="), key_of(20), "ab12" * 16, "changeme"]))
setting("keyring_file", "keyring-file", (START, ["", "ring"]), (FAIL, ["missing"]),
        files={"ring": [KEY]})
for expected, contents in (
        (START, [[KEY, key_of(16), key_of(24)], [KEY, KEY], [KEY + "\n"], [HAND_MADE_KEY],
                 f'[\r\n\t"{KEY}"\r\n]\r\n', json.dumps([KEY]).replace("/", "\\/")]),
        (FAIL, ["", [], "null", [""], [KEY, ""], [KEY, None], KEY, {"keys": [KEY]}])):
    for content in contents:
        flags(expected, "-keyring-file=ring", files={"ring": content})
flags(START, "-keyring-file=ring -encrypt=", files={"ring": PurePath("real"), "real": [KEY]})
flags(FAIL, f"-keyring-file=ring -encrypt={KEY}", files={"ring": [KEY]})

setting("tags_file", "tags-file", (START, ["", "new", "missing/tags"]), (FAIL, [".", "/dev/null"]))
for expected, contents in ((START, [{}, "null\n", {"a": "b", "c": None}, '{"a": "1", "a": "2"}']),
                           (FAIL, ["", [], {"port": 80}])):
    for content in contents:
        flags(expected, "-tags-file=tags", files={"tags": content})
configs(START, {"tags_file": "tags", "tags": {}, "role": ""}, files={"tags": {"a": "b"}})
flags(FAIL, "-tags-file=tags -role=web")

setting("snapshot_path", "snapshot", (START, ["", "new", "./a b", "/dev/null"]),
        (FAIL, [".", "missing/snapshot"]))
for content in ("", "\n", "leave\n", "clock: 5\nevent-clock: 1\nalive: b 10.9.0.1:1\nalive: c 1"):
    flags(START, "-snapshot=snap -rejoin", files={"snap": content})
flags(BAD_SNAPSHOT, "-snapshot=snap", files={"snap": '{\n"bind": "0.0.0.0"\n}\n'})

# --- Whole files, folders and command lines

TEXTS = ["node_name", "role", "tags_file", "bind", "advertise", "encrypt_key", "keyring_file",
         "log_level", "rpc_addr", "rpc_auth", "profile", "snapshot_path", "discover", "interface",
         "reconnect_interval", "reconnect_timeout", "tombstone_timeout", "retry_interval",
         "broadcast_timeout", "syslog_facility", "statsite_addr", "statsd_addr"]
OTHERS = ["tags", "protocol", "query_size_limit", "query_response_size_limit", "start_join",
          "user_event_size_limit", "event_handlers", "retry_join", "retry_max_attempts",
          "enable_compression"]
configs(START, {}, "null", dict.fromkeys(TEXTS, ""), dict.fromkeys(TEXTS + OTHERS + SWITCHES),
        {"NODE_NAME": "a", "Tags": {"A": "b"}, "Encrypt_Key": KEY},
        '{"node_name": "a", "tags": {"a": "1"}, "node_name": "b", "tags": {"b": "2"}}',
        '{"protocol": "5", "protocol": 4}', '\r\n{\r\n\t"node_name" : "\\u0061\\/b"\r\n}\r\n\r\n')
configs(FAIL, "", "\n", [], {"_comment": "x"}, {"node": "a"}, '{"role": "a",}', "{'role': 'a'}",
        "# managed by Ansible\n{}", '{"rejoin_after_leave": True}')
configs(LENIENT, "\ufeff{}", "{}".encode("utf-16"), {"role": "a", "ROLE": "b"})
configs(EXTRA, "{}\n{}", "{}\nEOF\n", "{}}")
configs(BAD_TEXT, b'{"role": "K\xf6ln"}', '{"role": "K\\udcf6ln"}')

flags(START, "-config-dir=d", "-config-dir d/", "-config-file=d", files={"d": None})
flags(START, "-config-dir=d", "-config-dir=d -config-file=d/10.json -node=flag -tag=t=flag",
      "-config-dir=d/9.json", "-config-dir=d -config-dir=d -node= -protocol=0",
      files={"d/10.json": {"node_name": "ten", "tags": {"t": "10", "u": "10"}, "protocol": 4},
             "d/9.json": {"node_name": "nine", "tags": {"t": "9"}, "event_handlers": ["true"]},
             "d/B.json": {"role": "B"}, "d/a.json": {"role": "a", "node_name": "", "protocol": 0},
             "d/.hidden.json": {"tags": {"hidden": "1"}}, "d/a.json.bak": "x", "d/a.json~": "x",
             "d/C.JSON": "x", "d/README": "x", "d/sub.json/a.json": "x"})
flags(START, "-config-dir=map", "-config-dir=map/..data", "-config-file=map/serf.json",
      files={"map/..2024_01_01_00_00_00.1/serf.json": {"role": "web"},
             "map/..data": PurePath("..2024_01_01_00_00_00.1"),
             "map/serf.json": PurePath("..data/serf.json")})
flags(FAIL, "-config-dir=d", files={"d/empty.json": ""})
flags(FAIL, "-config-dir=d", files={"d/dangling.json": PurePath("missing")})
flags(FAIL, "-config-dir=missing", "-config-file=", "-config-file=/dev/null", "-Node=a",
      "---node=a")
flags(START, [], "--", "-node a -node b", "-node -bind", [""], ["-node=a", "", ""],
      "-disable-compression -disable-compression=false")
flags(keeps_earlier({"Node name": "a", "Name": "a"}), "-node=a -node=")
flags(keeps_earlier({"Encrypted": "true", "Keys": {KEY: 1}}), f"-encrypt={KEY} -encrypt=")
flags(keeps_earlier({"Protocol": 4}), "-protocol=4 -protocol=0")
flags(EXTRA, "-rejoin true -node=a", "-syslog false", "-tag a=1 b=2", ["", "-node=a"])
