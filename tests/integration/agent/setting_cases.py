"""The option table's front ends, environment variables, and -validate."""

import json
import os
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path
from signal import SIGHUP, SIGKILL

from support.agents import OURS, PATIENCE, Agent, free_address
from support.certificates import Authority
from support.waiting import wait_until

KEY = "5K9OtfP7efFrNKe5WCQvXvnaXJ5cWP0SvXiwe0kkjM4="
TEXTS = {"name": "b", "bind": "127.0.0.1:0", "advertise": "127.0.0.1:7001", "metadata": "m",
         "dns_servers": "127.0.0.1:5353", "key": KEY, "allowed": "127.0.0.0/8", "label": "blue",
         "delegate_versions": "2:5:5", "accept_transports": "tcp"}


def execute(*words, env=None, config=None):
    with tempfile.TemporaryDirectory() as folder:
        if config is not None:
            Path(folder, "a.json").write_text(json.dumps(config))
            words = (*words, "-config-file", "a.json")
        env = {**os.environ, "GOSSIPOD_REQUIRE_KEY": "false", **(env or {})}
        done = subprocess.run([OURS, *words], env=env, cwd=folder,
                              input="quit\n", capture_output=True, text=True, timeout=PATIENCE,
                              check=False)
        done.files = sorted(os.listdir(folder))
        return done


def effective(*flags, **sources):
    done = execute("agent", "-validate", *flags, **sources)
    assert done.returncode == 0, done
    return json.loads(done.stdout)


def library_options():
    return json.loads(execute("help", "--json").stdout)["library"]


def other_value(option):
    """Returns a valid JSON value that is not the default."""
    default = option["default"].split(";")[0]
    if option["kind"] == "flag":
        return default == "off"
    if option["kind"] == "number":
        return abs(int(default) - 1) if option["name"] != "protocol_version" else 3
    if option["kind"] == "choice":
        return next(name for name in option["choices"] if name not in (default, "basic"))
    return "750ms" if option["kind"] == "time" else TEXTS[option["name"]]


def typed(value):
    return value if isinstance(value, str) else json.dumps(value)


class FrontEnds(unittest.TestCase):
    def value_and_companions(self, option):
        """Returns a value for the option, and the flags without which it is not valid."""
        if not option["name"].startswith("tls_"):
            return other_value(option), []
        authority = Authority(self.enterContext(tempfile.TemporaryDirectory()))
        issued = authority.issue("a", ["DNS:a.test"])
        tls = {"tls_ca_file": authority.cert, "tls_cert_file": issued.cert,
               "tls_key_file": issued.key, "tls_crl_file": authority.write_crl(),
               "tls_server_name": "a.test", "packet_transport": "tls"}
        value = str(tls.pop(option["name"]))
        return value, [f"--{name.replace('_', '-')}={text}" for name, text in tls.items()]

    def test_node_and_run_have_every_option_or_state_why_not(self):
        for option in library_options():
            if option["node"].get("omitted_because") or option["name"] == "bind":
                continue
            flag = f"--{option['node']['name']}"
            value, companions = self.value_and_companions(option)
            value = "auto" if flag == "--transport" else typed(value)
            for command, *rest in (["node"], ["run", "--", "true"]):
                self.assertRegex(execute("help", command).stdout, rf"(?m)^  {flag}\s")
                done = execute(command, "--bind=127.0.0.1:0", f"{flag}={value}", *companions, *rest)
                self.assertEqual(done.returncode, 0, done)

    def test_the_agent_has_every_option_or_states_why_not(self):
        flags = {row["name"]: row["flag"]
                 for row in json.loads(execute("help", "--json").stdout)["agent"]}
        for option in library_options():
            if option["agent"].get("omitted_because"):
                continue
            key = option["agent"]["name"]
            value, more = self.value_and_companions(option)
            flag = flags.get(key, key.replace("_", "-"))
            for settings in (effective(*more, config={key: value}),
                             effective(*more, env={f"GOSSIPOD_{key.upper()}": typed(value)}),
                             effective(*more, f"-{flag}={typed(value)}")):
                self.assertEqual(settings[key], "<hidden>" if value == KEY else value, key)

    def test_a_later_file_can_empty_accept_transports(self):
        base = Path(self.enterContext(tempfile.TemporaryDirectory()), "base.json")
        base.write_text(json.dumps({"packet_transport": "tcp", "accept_transports": "udp"}))
        default = effective()["accept_transports"]
        for value, expected in (("", default), ([], default), (None, "udp")):
            settings = effective("-config-file", base, config={"accept_transports": value})
            self.assertEqual(settings["accept_transports"], expected, value)

    def test_a_round_number_keeps_its_digits(self):
        settings = effective(config={"event_queue_bytes": 1000000})
        self.assertEqual(settings["event_queue_bytes"], 1000000)

    def test_library_options_reach_the_running_agent(self):
        with Agent("a", config={"label": "blue"}) as a, \
                Agent("b", "-join", a.address, env={"GOSSIPOD_LABEL": "blue"}), \
                Agent("c", "-label", "red", "-join", a.address, ready=False):
            a.wait_for_status("b")
            a.wait_for_line("reason=label")
            self.assertNotIn("c", a.members())

    def test_durations_have_one_syntax(self):
        for text, shown in (("0", "0s"), ("1m30s", "90s"), ("900 ms", "900ms"), ("5ns", "5ns")):
            done = execute("node", "--bind=127.0.0.1:0", "--dead-reclaim-time", text)
            self.assertEqual(done.returncode, 0, done)
            self.assertEqual(effective("-dead-reclaim-time", text)["dead_reclaim_time"], shown)

    def test_help_is_grouped_and_shows_defaults(self):
        for command in ("node", "run", "agent"):
            text = execute("help", command).stdout
            self.assertEqual(text, execute(command, "--help").stdout)
            if command == "agent":
                text = execute(command, "--help-all").stdout
            self.assertLess(text.index("Common options:"), text.index("Failure detection:"))
            self.assertIn("(default: 4s; local: 2500ms; wan: 10s)", " ".join(text.split()))
            self.assertLessEqual(max(map(len, text.splitlines())), 100)
        self.assertEqual(execute("help").stdout, execute("--help").stdout)
        self.assertIn("no subcommand agnet", execute("help", "agnet").stderr)

    def test_a_flag_in_another_style_gets_a_hint(self):
        for words, hint in (
                ("node -bind 127.0.0.1:0", "did you mean --bind?"),
                ("node --label -bind --node a", "did you mean --name?"),
                ("run --ack_timeout=1s -- true", "did you mean --ack-timeout?"),
                ("node -http-addr 7374", "but of gossipod agent"),
                ("agent --name a", "did you mean -node?"),
                ("agent --transport asio", "did you mean -io-backend?"),
                ("agent -node_name a", "did you mean -node?"),
                ("agent -refusals off", "-refusals=off"),
                ("agnet", "did you mean agent?"),
                ("members --json", "did you mean -format?")):
            done = execute(*words.split())
            self.assertNotEqual(done.returncode, 0, words)
            self.assertIn(hint, done.stdout + done.stderr)


class Environment(unittest.TestCase):
    def test_flags_override_variables_which_override_files(self):
        config = {"node_name": "file", "watch_connections": 3, "retry_max_attempts": 5,
                  "retry_join": ["a"],
                  "tags": {"f": "file", "e": "file", "x": "file"}, "allowed": ["10.0.0.0/8"]}
        env = {"GOSSIPOD_NODE_NAME": "env", "GOSSIPOD_WATCH_CONNECTIONS": "0",
               "GOSSIPOD_RETRY_JOIN": "[::1]",
               "GOSSIPOD_RETRY_MAX_ATTEMPTS": "0", "GOSSIPOD_TAGS": "e=env, x=env",
               "GOSSIPOD_ALLOWED": "127.0.0.0/8"}
        settings = effective(config=config, env=env)
        self.assertEqual([settings[key] for key in config],
                         ["env", 0, 0, ["[::1]"], {"f": "file", "e": "env", "x": "env"},
                          "127.0.0.0/8"])
        settings = effective("-node=flag", "-watch-connections=1", "-tag", "x=flag",
                             config=config, env=env)
        self.assertEqual([settings[key] for key in ("node_name", "watch_connections", "tags")],
                         ["flag", 1, {"f": "file", "e": "env", "x": "flag"}])
        settings = effective("-retry-max=0", "-retry-join=b", "-retry-join=c", "-node=",
                             config=config, env={**env, "GOSSIPOD_RETRY_MAX_ATTEMPTS": "3"})
        self.assertEqual(
            [settings[key] for key in ("retry_max_attempts", "retry_join", "node_name")],
            [0, ["b", "c"], "env"])

    def test_a_flag_of_zero_that_serf_ignores_leaves_a_variable_in_force(self):
        settings = effective("-protocol=0", "-broadcast-timeout=0",
                             env={"GOSSIPOD_PROTOCOL": "4", "GOSSIPOD_BROADCAST_TIMEOUT": "8s"})
        self.assertEqual((settings["protocol"], settings["broadcast_timeout"]), (4, "8s"))

    def test_lists_and_tags(self):
        handler = "member-join,member-leave=[ -n x ]"
        for name, text, value in (
                ("dns_allow", "10.0.0.0/8, ::1/128,", ["10.0.0.0/8", "::1/128"]),
                ("event_handlers", handler, [handler]),
                ("event_handlers", '["a", "b"]', ["a", "b"]),
                ("event_handlers", '[ "$A" ] && b', ['[ "$A" ] && b']),
                ("tags", '{"a": "1,2"}', {"a": "1,2"}),
                ("tags", '"a=1,b=2"', {"a": "1", "b": "2"}),
                ("label", "prod\r", "prod"),
                ("log_level", "", "info")):
            self.assertEqual(effective(env={f"GOSSIPOD_{name.upper()}": text})[name], value)

    def test_kubernetes_service_variables_do_no_harm(self):
        env = {"GOSSIPOD_PORT": "tcp://10.96.0.5:7946", "GOSSIPOD_SERVICE_HOST": "10.96.0.5",
               "GOSSIPOD_SERVICE_PORT": "7946", "GOSSIPOD_PORT_7946_TCP_ADDR": "10.96.0.5",
               "GOSSIPOD_SD_PORT": "tcp://10.96.0.6:80", "GOSSIPOD_DNS_PORT": "udp://10.96.0.7:53",
               "GOSSIPOD_PORT_7946_UDP": "udp://10.96.0.5:7946", "GOSSIPOD_SERVICE_PORT_RPC": "1",
               "GOSSIPOD_DNS_SERVICE_HOST": "fd00::7", "GOSSIPOD_RPC_PORT_7373_TCP_PROTO": "tcp"}
        self.assertEqual(effective(env=env), effective())
        with Agent("a", env=env) as a:
            for name in env:
                self.assertNotIn(name, a.output())

    def test_errors_and_warnings_name_the_variable(self):
        for name, value in (("WATCH_CONNECTIONS", "9"), ("RETRY_INTERVAL", "5"),
                            ("PROFILE", "moon"),
                            ("TAGS", "{"), ("SD_PORT", "70000"), ("ENCRYPT_KEY", KEY[1:])):
            done = execute("agent", "-validate", env={f"GOSSIPOD_{name}": value})
            self.assertEqual((done.returncode, done.stdout), (1, ""))
            self.assertIn(f"GOSSIPOD_{name}", done.stderr)
            self.assertNotIn(KEY[1:], done.stderr)
        done = execute("agent", "-validate", env={"GOSSIPOD_JOIN": "a"})
        self.assertIn("GOSSIPOD_JOIN is ignored; did you mean GOSSIPOD_START_JOIN?", done.stderr)
        for name in ("GOSSIPOD_ENCRYPTION_KEY", "GOSSIPOD_KEY_FILE", "GOSSIPOD_LABLE"):
            done = execute("agent", "-validate", env={name: "a"})
            self.assertIn(f"{name} is ignored", done.stderr)

    def test_an_invalid_variable_is_no_error_if_a_flag_overrides_it(self):
        for name, flag in (("WATCH_CONNECTIONS", "-watch-connections=1"),
                           ("RETRY_INTERVAL", "-retry-interval=5s"),
                           ("RETRY_MAX_ATTEMPTS", "-retry-max=0"), ("PROFILE", "-profile=wan"),
                           ("ENABLE_COMPRESSION", "-disable-compression")):
            self.assertEqual(effective(flag, env={f"GOSSIPOD_{name}": "x"}), effective(flag))
        for name, flag, code in (("WATCH_CONNECTIONS", "-watch-connections=1", 0),
                                 ("PROTOCOL", "-protocol=0", 1),
                                 ("RETRY_INTERVAL", "-retry-interval=", 1),
                                 ("TAGS", "-tag=a=b", 1)):
            done = execute("agent", "-validate", flag, env={f"GOSSIPOD_{name}": "x"})
            self.assertEqual(done.returncode, code, done)
            self.assertIn(f"Invalid GOSSIPOD_{name}", done.stderr)

    def test_handlers_do_not_inherit_secrets(self):
        env = {"GOSSIPOD_ENCRYPT_KEY": KEY, "GOSSIPOD_RPC_AUTH": "sesame"}
        with Agent("a", "-event-handler", "env > tmp; mv tmp seen", env=env) as a:
            seen = wait_until(lambda: a.read("seen"), "the handler")
            self.assertNotIn(KEY, seen)
            self.assertNotIn("sesame", seen)
            self.assertRegex(a.output(), "Encrypted: true")


class Validate(unittest.TestCase):
    def test_it_has_no_side_effects_and_hides_secrets(self):
        with (socket.create_server(("127.0.0.1", 0)) as first,
              socket.create_server(("127.0.0.1", 0)) as second):
            address, rpc = (f"127.0.0.1:{taken.getsockname()[1]}" for taken in (first, second))
            done = execute("agent", "-validate", "-bind", address, "-rpc-addr", rpc,
                           "-snapshot=snapshot", "-keyring-file=keyring", "-join=exec:touch ran",
                           config={"rpc_auth": "sesame"}, env={"GOSSIPOD_KEY": KEY})
        self.assertEqual((done.returncode, done.files), (0, ["a.json"]), done)
        self.assertEqual(json.loads(done.stdout)["rpc_auth"], "<hidden>")
        self.assertNotIn(KEY, done.stdout)

    def test_errors_go_to_stderr_however_the_flag_is_written(self):
        for flag in ("-validate", "--validate", "-validate=true", "--validate=1"):
            done = execute("agent", flag, "-watch-connections=9")
            self.assertEqual((done.returncode, done.stdout), (1, ""), flag)
            self.assertIn("-watch-connections", done.stderr)

    def test_it_shows_that_there_is_a_key(self):
        self.assertEqual(effective(env={"GOSSIPOD_KEY": KEY})["encrypt_key"], "<hidden>")

    def test_reconnect_timeout_may_exceed_a_day_as_in_serf(self):
        with Agent("a", config={"reconnect_timeout": "72h"}) as a:
            self.assertIn("a", a.members())

    def test_the_longest_durations_do_not_overflow(self):
        config = dict.fromkeys(("reconnect_timeout", "reconnect_interval", "tombstone_timeout",
                                "broadcast_timeout"), "2562047h")
        with (Agent("a", config=config) as a, Agent("b", "-join", a.address, config=config) as b,
              Agent("c", "-join", a.address) as c):
            self.assertEqual(b.stop(), 0)
            c.stop(SIGKILL)
            a.wait_for_status("c", "failed")
            self.assertEqual(a.members()["b"]["status"], "left")

    def test_a_key_that_was_made_up_by_hand_can_be_installed(self):
        with Agent("a", "-encrypt", KEY) as a:
            a.ask("keys", "-install", "1234567890123456789012==")
            self.assertIn("123456789012345678901w==", a.ask("keys", "-list").stdout)

    def test_node_has_long_reconnect_times_too(self):
        done = execute("node", "--bind=127.0.0.1:0", "--reconnect-timeout=8760h",
                       "--reconnect-interval=72h")
        self.assertEqual(done.returncode, 0, done)

    def test_it_shows_what_becomes_of_odd_values_that_serf_accepts(self):
        for key, given, used, warns in (
                ("reconnect_interval", "72h", "72h", False),
                ("reconnect_interval", "1us", "1ms", True),
                ("reconnect_interval", "-1s", "30s", True),
                ("reconnect_timeout", "999999h", "876600h", False),
                ("tombstone_timeout", "-1s", "0s", True),
                ("query_size_limit", 1433.6, 1433, False), ("query_size_limit", -1, 1024, False),
                ("query_size_limit", 2**63 - 1, 10**15, False),
                ("retry_join", [None, "[host]:1"], ["", "host:1"], False),
                ("node_name", "a\r\n", "a", True), ("bind", "127.0.0.1:", "127.0.0.1:0", True),
                ("statsd_addr", "nowhere", "", True)):
            done = execute("agent", "-validate", config={key: given})
            self.assertEqual(done.returncode, 0, done)
            self.assertEqual(json.loads(done.stdout)[key], used)
            self.assertEqual(f"Warning: '{key}'" in done.stderr, warns, done.stderr)

    def test_a_reload_rejects_contradictory_options(self):
        with Agent("a", config={}) as a:
            a.write("config.json", {"tags": {"x": "1"}, "ack_timeout": "8s",
                                    "probing_interval": "1s"})
            a.signal(SIGHUP)
            a.wait_for_line("Failed to reload configs")
            self.assertEqual(a.members()["a"]["tags"], {})

    def test_a_real_start_reads_a_token_file_only_once(self):
        piped = ["sh", "-c", 'echo 0123456789abcdef | "$@"', "sh"]
        done = subprocess.run(
            [*piped, OURS, "agent", "-bind", free_address(), "-rpc-addr", free_address(),
             "-http-addr", free_address(), "-http-token-file=/dev/stdin", "-join", free_address()],
            capture_output=True, text=True, timeout=PATIENCE, check=False)
        self.assertIn("HTTP addr", done.stdout)  # it then exits, because the seed does not exist

    def test_its_output_is_a_config_file(self):
        settings = effective("-profile=wan", "-memberlist-detector", "-tag", "a=b")
        self.assertEqual((settings["probing_interval"], settings["watch_connections"]), ("5s", 0))
        self.assertEqual(effective(config=settings), settings)

    def test_it_finds_what_would_stop_the_start(self):
        for config, cause in (
                ({"watch_connections": 9}, "line 1: 'watch_connections': 9: must be from 0 to 8"),
                ({"witness_timeout": 6}, "must be a duration"),
                ({"label": {}}, "not an object"), ({"node_name": "a\0"}, "zero byte"),
                ({"ack_timeout": "2s", "probing_interval": "1s"}, "ack_timeout must be less"),
                ({"gossip_interval": "0"}, "gossip_interval"),
                ({"packet_bytes": 512}, "packet_bytes"),
                ({"metadata": "x"}, "`tags`"), ({"name": "x"}, "calls it 'node_name'"),
                ({"tags": {"a": "x" * 600}}, "tags"),
                ({"keyring_file": "missing"}, "missing"),
                ({"snapshot_path": "no/file"}, "no/"), ({"rpc_socket": "no/file"}, "no/"),
                ({"bind": "127.0.0.1", "allowed": "10.0.0.0/8"}, "allowed"),
                ({"rpc_addr": "7373"}, "7373"),
                ({"enable_syslog": True, "syslog_facility": "LOCAL9"}, "LOCAL9"),
                ({"discover": "x" * 100}, "mDNS")):
            done = execute("agent", "-validate", config=config)
            self.assertEqual((done.returncode, done.stdout), (1, ""), config)
            self.assertIn(cause, done.stderr)
