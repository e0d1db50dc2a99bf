"""Configuration as people write it: Consul's keys, several mistakes, secrets and shared folders."""

import re
import unittest
from signal import SIGHUP

from setting_cases import KEY, effective, execute
from support.agents import Agent, free_address
from support.steady_ports import steady_port
from support.waiting import wait_until

SECRET = "s3cr3t-0123456789abcdef"


def checked(**check):
    return {"service": {"name": "web", "check": check}}


def errors(*flags, **sources):
    done = execute("agent", "-validate", *flags, **sources)
    assert (done.returncode, done.stdout) == (1, ""), done
    return done.stderr


class ConsulKeys(unittest.TestCase):
    def test_values_that_ask_for_nothing_change_nothing(self):
        check = {"tcp": "127.0.0.1:1", "tls_skip_verify": False, "header": {}, "method": "GET",
                 "args": [], "ttl": "", "status": "critical", "FailuresBeforeCritical": 0,
                 "DeregisterCriticalServiceAfter": "0s", "disable_redirects": True}
        service = {"name": "web", "tags": [], "meta": {}, "address": "", "token": None,
                   "enable_tag_override": False, "enableTagOverride": False, "check": {},
                   "weights": {"passing": 1, "warning": 1}, "connect": {"native": False},
                   "namespace": "default", "checks": [check]}
        config = {"service": service, "services": {}, "checks": [], "tags": [], "server": False,
                  "datacenter": "", "acl": {"enabled": False}, "enable_script_checks": True}
        self.assertEqual(effective(config=config), effective(config=checked(tcp="127.0.0.1:1")))

    def test_other_values_get_one_message_that_names_consul(self):
        mesh = {"sidecar_service": {"proxy": {"upstreams": [{"config": {"a": 1}}]}}}
        services = [(key, {"services": [{"name": "web", key: value}]}) for key, value in (
            ("meta", {"a": "b"}), ("connect", {"sidecar_service": {}}), ("connect", mesh),
            ("weights", {"passing": 5}), ("enable_tag_override", True))]
        for key, config in (*services, ("datacenter", {"datacenter": "dc1"}),
                            ("encrypt_verify_incoming", {"encrypt_verify_incoming": False}),
                            ("ttl", checked(ttl="5s")),
                            ("status", checked(command="true", status="passing"))):
            self.assertRegex(errors(config=config), rf"\A.*'{key}' is a Consul key.*\n\Z")

    def test_an_unknown_key_is_refused_even_if_it_is_empty(self):
        self.assertIn("unknown key 'colour_scheme'; remove it",
                      errors(config={"colour_scheme": ""}))


class AllProblems(unittest.TestCase):
    def test_each_problem_has_one_line(self):
        config = {"datacenter": "a", "x\ny": 1, "tags": {"m": 1, "n": 2}, "services": [
            {"name": 1, "port": "1", "check": {"tcp": "a", "interval": 1}}, {"name": "a b"}],
            "profile": "moon\nbase", "log_level": "loud", "protocol": 9, "bind": "7001",
            "encrypt_key": "x", "rpc_addr": "7373"}
        expected = ["'datacenter'", r"'x\x0ay'", "tag 'm'", "tag 'n'", "'name'", "'port'",
                    "'interval'", "'tcp'", "'a b'", "profile", "log level", "protocol", "bind",
                    "encryption key", "RPC"]
        lines = errors(config=config).splitlines()
        self.assertEqual(len(lines), len(expected), lines)
        for part, line in zip(expected, lines, strict=True):
            self.assertIn(part, line)

    def test_a_start_reports_all_files_and_writes_none(self):
        with Agent("a", "-config-dir=d", "-keyring-file=ring", env={"GOSSIPOD_KEY": KEY},
                   files={"d/1.json": {"a": 1, "b": 1}, "d/2.json": {"c": 1}}, ready=False) as a:
            self.assertEqual(a.wait(), 1)
            self.assertEqual(re.findall("(?m)^==> .*unknown key '(.)'", a.output()), list("abc"))
            self.assertEqual(a.read("ring"), "")

    def test_the_list_is_bounded(self):
        lines = errors(config={f"key{n}": 1 for n in range(1000)}).splitlines()
        self.assertEqual(lines[100:], ["gossipod: There are more problems; fix these first"])


class Secrets(unittest.TestCase):
    def test_validate_repeats_none(self):
        for config in (
                {"acl": {"tokens": {"agent": SECRET}}, "encrypt": KEY, "rpc_auth": [SECRET]},
                {"service": {"name": "web", "token": SECRET, "address": f"u:{SECRET}@db"}},
                {KEY: 1}, {"keyring_file": KEY}, {"require_key": KEY, "verify_incoming": KEY},
                {"http_addr": ["0"], "http_token_file": SECRET},
                {"statsd_addr": f"udp://u:{SECRET}@localhost:1"},
                {"event_handlers": [f"TOKEN={SECRET} notify"]},
                {"event_handlers": [f"notify http://localhost/?k={SECRET}"]},
                {"event_handlers": [f"user=notify --token {SECRET}"]},
                {"retry_join": [f"provider=aws secret_access_key={SECRET}"]},
                checked(http=f"http://localhost/?k={SECRET}"),
                checked(http=f"https://u:{SECRET}@localhost/"), checked(tcp=f"u:{SECRET}@db:1"),
                checked(http="http://localhost/", header={f"X-Mine: {SECRET}": [""]}),
                checked(command=f"mysqladmin ping --password={SECRET}"),
                checked(args=["curl", "-H", f"Authorization: Bearer {SECRET}"])):
            done = execute("agent", "-validate", config=config)
            self.assertIn(done.returncode, (0, 1))
            for secret in (SECRET, KEY[:20]):
                self.assertNotIn(secret, done.stdout + done.stderr, config)
        for flag in ("-require-key", "-protocol", "-config-file"):
            self.assertNotIn(KEY[:20], errors(f"{flag}={KEY}"))


class ConfigFolder(unittest.TestCase):
    def test_other_formats_get_a_warning(self):
        names = ["d/a.hcl", "d/b.yaml", "d/c.YML", "d/d.JSON"]
        files = dict.fromkeys([*names, "d/README", "d/a.json.dpkg-old"], "a = 1")
        with Agent("a", "-config-dir=d", files=files) as a:
            self.assertEqual(re.findall("Warning: '(d/.*)' is ignored", a.output()), names)
            self.assertIn("must be JSON", errors(f"-config-file={a.folder}/d/a.hcl"))

    def test_the_agents_own_files_are_not_configuration(self):
        config = {"maintenance_file": "maintenance.json", "tags_file": "./a.json",
                  "service": {"name": "web"}, "sd_file": "sd.json"}
        with Agent("a", "-config-dir=.", "-keyring-file=ring.json", files={"web.json": config},
                   env={"GOSSIPOD_KEY": KEY, "GOSSIPOD_SNAPSHOT_PATH": "snap.json"}) as a:
            a.ask("maint", "-enable")
            a.ask("tags", "-set", "sd_file=web.json")
            wait_until(lambda: a.read("sd.json"), "the targets")
            a.write("more.json", {"service": {"name": "db"}})
            a.signal(SIGHUP)
            wait_until(lambda: "db:" in a.members()["a"]["tags"]["gossipod_svc"], a.output)
            a.stop()
            a.start()
            self.assertRegex(a.members()["a"]["tags"]["gossipod_svc"], r"^\*;db:.*;web:")

    def test_a_maintenance_file_is_recognised_without_its_setting(self):
        with Agent("a", "-maintenance-file=m.json") as a:
            a.ask("maint", "-enable")
            self.assertEqual(effective(f"-config-dir={a.folder}"), effective())


class Addresses(unittest.TestCase):
    def test_a_number_is_not_a_host(self):
        for flag in ("-bind", "-advertise", "-rpc-addr", "-join"):
            self.assertIn("HOST:PORT", errors(flag, "7001"))
        for flag in ("-bind", "-advertise", "-rpc-addr", "-http-addr", "-dns-addr"):
            for address in ("7001:7001", "10.0.1:7001", "010.0.0.1:7001"):
                self.assertIn("four numbers", errors(flag, address))
        self.assertEqual(effective("-bind=0:7001", "-statsd-addr=8125:8125")["statsd_addr"], "")

    def test_rpc_addr_may_name_the_rpc_socket(self):
        with Agent("a", "-rpc-socket=./rpc.sock", rpc="unix:rpc.sock") as a:
            self.assertIn("a", a.members())

    def test_validate_refuses_what_can_never_start(self):
        for flags, cause in (
                ("-bind=:7373", "rpc_addr: port 7373 is also used by bind"),
                ("-http-addr=7373", "used by rpc_addr"), ("-dns-addr=[::1]:7946", "used by bind"),
                ("-http-addr=8000 -dns-addr=localhost:8000", "used by http_addr"),
                ("-rpc-socket=s -http-addr=unix:./s", "used by rpc_socket"),
                ("-tags-file=f -maintenance-file=f", "used by tags_file"),
                ("-rpc-socket=" + "s" * 108, "1 to 107 bytes"),
                ("-snapshot=.", "not a snapshot"), (f"-snapshot={__file__}", "not a snapshot"),
                ("-join=", "no seed"), ("-retry-join=a:x -retry-max=1", "no seed")):
            self.assertIn(cause, errors(*flags.split()))
        effective("-bind=127.0.0.2:7373", "-snapshot=/dev/null", "-maintenance-file=/dev/null",
                  "-join=", "-join=a/dnssrv+_a._tcp.example.test.+self")


class DiscoveryAddresses(unittest.TestCase):
    def test_an_address_may_be_given_twice(self):
        http, dns = steady_port(), free_address()
        config = {"http_addr": [f"localhost:{http}", "unix:./s"], "dns_addr": [dns]}
        with Agent("a", "-http-addr", http, "-http-addr=unix:s", "-dns-addr", dns,
                   config=config) as a:
            self.assertEqual(re.findall("(HTTP|DNS) addr", a.output()), ["HTTP", "HTTP", "DNS"])

    def test_a_wildcard_includes_the_address_of_the_unit(self):
        for given, used in ((["0.0.0.0:7374", "[::1]:7374"], ["0.0.0.0:7374", "[::1]:7374"]),
                            (["0.0.0.0:7374", "[::]:7374"], ["[::]:7374"])):
            self.assertEqual(effective("-http-addr=7374", config={"http_addr": given})["http_addr"],
                             used)
