"""The agent, `run` and the C API without UDP."""

import base64
import json
import os
import re
import signal
import socket
import subprocess

from support.agents import OURS, Agent, free_address
from support.harness import PATIENCE, Process
from support.http_agent import HttpAgent
from support.waiting import wait_until
from transport_fixture import NAME, TransportCase, as_flags, udp_sockets
from wire_client import endpoint

OLD_KEY, NEW_KEY = (base64.b64encode(bytes([byte]) * 32).decode() for byte in (1, 2))


class AgentCase(TransportCase):
    def agent(self, name, options, *flags, kind=Agent, **named):
        return self.enterContext(kind(name, "-io-backend", self.backend, *as_flags(options), *flags,
                                      **named))

    def fleet(self, names, *flags, **named):
        agents = []
        for name in names:
            seed = ["-join", agents[0].address] if agents else []
            agents.append(self.agent(name, self.options_for(self.transport, name), *seed, *flags,
                                     **named))
        for agent in agents:
            for name in names:
                agent.wait_for_status(name)
        return agents


class OverTcp(AgentCase):
    transport = "tcp"

    def test_agents(self):
        a, b, c = self.fleet("abc", "-state", "-keyring-file=keys", "-event-handler=user=cat >>got",
                             "-event-handler=query:who=echo I am $SERF_SELF_NAME",
                             files={"keys": [OLD_KEY]})
        for agent in (a, b, c):
            self.assertEqual(udp_sockets(agent.process.pid), [])
        for words in (("-install", NEW_KEY), ("-use", NEW_KEY), ("-remove", OLD_KEY)):
            a.ask("keys", *words)
        self.assertEqual(json.loads(c.read("keys")), [NEW_KEY])
        answers = json.loads(b.ask("query", "-format=json", "-timeout=3s", "who").stdout)
        self.assertEqual(answers["Responses"], {name: f"I am {name}\n" for name in "abc"})
        b.ask("event", "deploy", "v2")
        wait_until(lambda: a.read("got") == c.read("got") == "v2\n", "the event")
        value = os.urandom(20_000).hex()
        c.ask("state", "set", "large", value)
        wait_until(lambda: value in a.ask("state", "get", "-node=c", "large", check=False).stdout,
                   "the state")
        c.signal(signal.SIGKILL)
        a.wait_for_status("c", "failed")
        b.ask("leave")
        a.wait_for_status("b", "left")
        self.assertNotRegex(a.output(), "tls_failed|_dropped")

    def test_the_udp_port_may_be_in_use(self):
        address = free_address()
        with socket.socket(type=socket.SOCK_DGRAM) as taken:
            taken.bind(endpoint(address))
            self.agent("a", self.options_for(self.transport, "a"), address=address)

    def test_run(self):
        a = self.node("a", self.options_for(self.transport, "a"))
        service = Process([OURS, "run", "--name=b", f"--bind={free_address()}", f"--join={a.addr}",
                           f"--transport={self.backend}",
                           *as_flags(self.options_for(self.transport, "b")), "--", "cat"], "b")
        self.addCleanup(service.close)
        a.wait_kind("join", node="b")
        self.assertEqual(udp_sockets(service.pid()), [])
        service.close_input()
        a.wait_kind("leave", node="b")

    def test_run_joins_agents(self):
        a, = self.fleet("a")
        service = Process([OURS, "run", "--name=b", f"--bind={free_address()}", "--fleet",
                           f"--join={a.address}", f"--transport={self.backend}",
                           *as_flags(self.options_for(self.transport, "b")), "--", "cat"], "b")
        self.addCleanup(service.close)
        a.wait_for_status("b")
        service.close_input()
        a.wait_for_status("b", "left")


class OverTls(OverTcp):
    transport = "tls"


class Diagnostics(AgentCase):
    transport = "tls"

    def test_reach_explain_and_metrics(self):
        a, b, c = self.fleet("abc", kind=HttpAgent)
        a.ask("reach")
        metrics = a.call("GET", "/metrics").body.decode()
        seconds = re.search(r"^gossipod_tls_expiry_seconds (\d+)$", metrics, re.M)[1]
        self.assertAlmostEqual(int(seconds), 30 * 86_400, delta=600)
        self.assertEqual(a.get("/v1/self")["packet_transport"], "tls")
        c.signal(signal.SIGKILL)
        a.wait_for_status("c", "failed")
        self.assertIn("the process is down", a.ask("explain", "c").stdout)
        self.assertNotIn("tls_failed", a.output() + b.output())
        with socket.create_server(endpoint(c.address)):
            self.assertIn("certificate", a.ask("explain", "c").stdout)


class Settings(AgentCase):
    def test_tls_replaces_a_key_unless_another_transport_is_accepted(self):
        options = self.tls_options("a")
        self.assertEqual(self.validate(options).returncode, 0)
        nameless = self.validate({**options, "tls_server_name": ""}).stderr
        self.assertRegex(nameless, r"\A[^\n]*tls_server_name: missing[^\n]*\n\Z")
        self.assertIn("could join without TLS",
                      self.validate({**options, "accept_transports": "udp"}).stderr)

    def validate(self, options):
        return subprocess.run([OURS, "agent", "-validate", *as_flags(options)], capture_output=True,
                              text=True, timeout=PATIENCE, check=False)

    def relative_settings(self, name):
        """Returns the settings, and the files for the agent's folder."""
        options = self.tls_options(name)
        paths = {key: path for key, path in options.items() if key.endswith("_file")}
        return ({**options, **{key: path.name for key, path in paths.items()}},
                {path.name: path.read_bytes() for path in paths.values()})

    def test_keys_and_variables_with_relative_paths(self):
        settings, files = self.relative_settings("a")
        a = self.agent("a", {}, config=settings, files=files)
        variables = {f"GOSSIPOD_{key.upper()}": value for key, value in settings.items()}
        self.agent("b", {}, "-join", a.address, env=variables, files=files)
        a.wait_for_status("b")
        self.assertRegex(a.output(), r"Transport: tls\n")
        a.write("cert.pem", files["cert.pem"] + b"\n")
        a.wait_for_line("tls_reloaded")

    def test_a_migrating_agent_opens_udp(self):
        a = self.agent("a", self.tls_options("a"), "-accept-transports=udp")
        self.assertEqual(len(udp_sockets(a.process.pid)), 1)
        self.assertRegex(a.output(), r"Transport: tls \(also accepts udp\)\n")

    def test_validate_checks_the_files(self):
        options = self.tls_options("a")
        self.assertEqual(json.loads(self.validate(options).stdout)["tls_server_name"], NAME)
        for change, problem in (
                ({"tls_key_file": self.issue().key}, "tls_key_file: .* is not the key"),
                ({"tls_ca_file": self.folder / "absent"}, "tls_ca_file: .*absent: No such file"),
                ({"tls_server_name": "other.example"}, "tls_cert_file: .* wrong name"),
                ({"tls_cert_file": ""}, "tls_cert_file: missing"),
                ({"packet_transport": "udp"}, "packet_transport: must be tls")):
            done = self.validate({**options, **change})
            self.assertEqual(done.returncode, 1, done)
            self.assertRegex(done.stderr, "Invalid " + problem)

    def test_a_reload_reports_changed_options_and_invalid_files(self):
        settings, files = self.relative_settings("a")
        a = self.agent("a", {}, config=settings, files=files)
        a.write("config.json", {**settings, "accept_transports": "udp"})
        a.signal(signal.SIGHUP)
        a.wait_for_line("the new 'accept_transports' needs a restart")
        self.assertEqual(udp_sockets(a.process.pid), [])
        a.write("config.json", {**settings, "tls_ca_file": "absent"})
        a.signal(signal.SIGHUP)
        a.wait_for_line("Invalid tls_ca_file: absent: No such file")
        a.write("config.json", settings)
        a.write("key.pem", "")
        a.signal(signal.SIGHUP)
        a.wait_for_line("Invalid tls_key_file: key.pem: is empty")
        a.wait_for_line("Failed to reload configs", 2)

    def test_a_failed_join_names_the_cause(self):
        seed = self.agent("seed", {})
        a = self.agent("a", self.tls_options("a"), "-join", seed.address, ready=False)
        self.assertEqual(a.wait(), 1)
        self.assertRegex(a.output(), "Failed to join.*not use TLS")


class CProgram(TransportCase):
    program = None

    def start(self, seed, **options):
        options = {**self.tls_options("c"), "name": "c", "bind": free_address(), **options}
        words = [str(word) for pair in options.items() for word in pair]
        return subprocess.run([self.program, seed.addr, *words], capture_output=True, text=True,
                              timeout=PATIENCE, check=False)

    def test_it_joins_over_tls(self):
        a = self.node("a")
        done = self.start(a)
        self.assertEqual(done.returncode, 0, done)
        a.wait_kind("leave", node="c")
        self.assertRegex(self.start(a, tls_key_file=self.issue().key).stderr,
                         "^invalid_config tls_key_file: .* is not the key")
