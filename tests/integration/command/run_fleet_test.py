"""`gossipod run --fleet`: a service and its member, as seen by an agent.

  run_fleet_test.py --command gossipod
"""

import argparse
import base64
import json
import os
import signal
import socket
import struct
import sys
import tempfile
from pathlib import Path

from command_story import CommandStory
from run_test import SLEEP, RunCase, is_up, trapping
from support import runner, story
from support.harness import PATIENCE, until
from support.steady_ports import reserved, steady_port

OLD_KEY, NEW_KEY = (base64.b64encode(bytes([byte]) * 32).decode() for byte in (1, 2))


class FleetCase(RunCase):
    def start_agent(self, *flags):
        self.rpc, self.dns_port, address = reserved(), steady_port(), reserved()
        self.agent = self.process("agent", "-node=agent", f"-bind={address}", "-profile=local",
                                  f"-rpc-addr={self.rpc}", f"-dns-addr={self.dns_port}", *flags)
        self.agent.addr = address
        self.agent.wait(lambda line: "Log data will now stream" in line, "start")

    def start_member(self, script, *arguments, **more):
        member = self.run_service(self.agent, script, *arguments, **more)
        self.wait_status("alive", member)
        return member

    def ask(self, command, *arguments):
        answer = self.run_command(command, f"-rpc-addr={self.rpc}", *arguments)
        self.assertEqual(answer.returncode, 0, answer)
        return answer.stdout

    def members(self):
        rows = json.loads(self.ask("members", "-format=json"))["members"]
        return {row["name"]: row for row in rows}

    def wait_status(self, status, member):
        until(lambda: self.members().get("service", {}).get("status") == status, status, member)

    def services(self):
        rows = json.loads(self.ask("services", "-all", "-format=json"))["services"]
        return [(row["name"], row["port"], row["health"]) for row in rows]

    def in_dns(self, service="web"):
        labels = (service, "service", "gossipod", "internal", "")
        name = b"".join(bytes([len(label)]) + label.encode() for label in labels)
        with socket.socket(type=socket.SOCK_DGRAM) as link:
            link.settimeout(PATIENCE)
            link.sendto(struct.pack("!6H", 1, 0, 1, 0, 0, 0) + name + struct.pack("!2H", 1, 1),
                        ("127.0.0.1", self.dns_port))
            return struct.unpack_from("!6H", link.recv(4096))[3] > 0

    def folder(self):
        return Path(self.enterContext(tempfile.TemporaryDirectory()))


class Services(FleetCase):
    def follows_its_check(self, *arguments):
        self.start_agent()
        port = steady_port()
        member = self.start_member(SLEEP, *arguments, f"--check-tcp=localhost:{port}",
                                   "--check-interval=100ms")
        until(lambda: "Connection refused; the service is not" in member.stderr(), "a hint", member)
        self.assertEqual(self.services(), [("web", 8080, "starting")])
        self.assertFalse(self.in_dns())
        with socket.create_server(("127.0.0.1", port), backlog=1000):
            until(self.in_dns, "listed", member)
        until(lambda: "the service is now advertised" in member.stderr(), "a message", member)
        until(lambda: not self.in_dns(), "withdrawn", member)
        self.assertEqual(self.services(), [("web", 8080, "failing")])

    def test_a_service_is_listed_only_while_its_check_passes(self):
        self.follows_its_check("--service=web:8080")

    def test_metadata_becomes_tags_and_the_role_follows_the_check(self):
        self.follows_its_check("--fleet", "--meta=role=web,port=8080")
        self.assertLessEqual({"role": "web", "port": "8080"}.items(),
                             self.members()["service"]["tags"].items())

    def test_the_first_pass_does_not_wait_for_the_interval(self):
        self.start_agent()
        ready = self.folder() / "ready"
        member = self.start_member(SLEEP, "--service=web", f"--check=test -e '{ready}'",
                                   "--check-interval=1h")
        ready.touch()
        until(self.in_dns, "listed", member)

    def test_a_crash_is_a_failure_and_a_restart_is_listed_again(self):
        self.start_agent()
        for _ in range(2):  # at two addresses
            member = self.start_member("read line; exit 3", "--service=web:8080")
            until(self.in_dns, "listed", member)
            member.write("end")
            self.assertEqual(member.exit_code(), 3)
            self.wait_status("failed", member)
            self.assertFalse(self.in_dns())
            self.assertEqual(self.services(), [("web", 8080, "failing")])
            self.assertNotIn("gossipod: leave:", member.stderr())

    def test_a_stop_signal_withdraws_the_service_before_it_exits(self):
        self.start_agent()
        member = self.start_member(trapping("TERM", ":"), "--tag=role=web", "--service=api:9000")
        member.wait(is_up, "up")
        until(lambda: self.in_dns() and self.in_dns("api"), "listed", member)
        member.signal(signal.SIGTERM)
        until(lambda: not self.in_dns() and not self.in_dns("api"), "withdrawn", member)
        self.wait_status("alive", member)
        member.write("end")
        self.assertEqual(member.exit_code(), 0)
        self.wait_status("left", member)
        self.assertEqual(member.stderr(), "")

    def follows_its_port(self, port, *arguments):
        self.start_agent()
        with socket.create_server(("127.0.0.1", port)):
            member = self.start_member(trapping("QUIT", "echo quit"), *arguments)
            member.wait(is_up, "up")
            until(self.in_dns, "listed", member)
            member.signal(signal.SIGQUIT)
            member.wait(lambda line: line.startswith("quit"), "the signal")
            self.assertTrue(self.in_dns())  # Java keeps running after SIGQUIT
        until(lambda: not self.in_dns(), "withdrawn", member)
        services = self.services()
        with socket.create_server(("127.0.0.1", port)):
            until(self.in_dns, "listed again", member)
        return services

    def test_a_service_is_withdrawn_while_its_port_is_closed(self):
        port = steady_port()
        self.assertEqual(
            self.follows_its_port(port, "--tag=role=web", f"--tag=port={port}", "--service=udp:1"),
            [("udp", 1, "passing"), ("web", port, "failing")])

    def test_the_checked_port_stands_in_for_a_mapped_one(self):
        port = steady_port()
        self.follows_its_port(port, "--service=web:1", f"--check-tcp=localhost:{port}",
                              "--check-interval=1h")

    def test_a_flapping_service_is_held_back(self):
        self.start_agent()
        log = self.folder() / "log"
        log.touch()
        member = self.start_member(SLEEP, "--service=web", "--check-interval=10ms", "--check",
                                   f"echo >> '{log}'; exit $(($(wc -l < '{log}') % 2))")
        until(lambda: log.stat().st_size >= 40, "20 failures", member)
        member.kill()
        self.assertIn(member.stderr().count("is withdrawn"), range(4, 11), member.stderr())


class Membership(FleetCase):
    def test_it_answers_queries_prints_events_and_keeps_rotated_keys(self):
        self.start_agent(f"-encrypt={OLD_KEY}")
        keyring = self.folder() / "keyring"
        arguments = ("--tag=zone=a,b", "--json", f"--key={OLD_KEY}", f"--keyring-file={keyring}")
        member = self.start_member(SLEEP, *arguments)
        self.ask("event", "deploy", "v2")
        for flag in (f"-install={NEW_KEY}", f"-use={NEW_KEY}", f"-remove={OLD_KEY}"):
            self.ask("keys", flag)
        self.assertEqual(json.loads(keyring.read_text()), [NEW_KEY])
        self.assertIn("Successfully contacted all", self.ask("reachability"))
        until(lambda: '"kind":"user"' in member.stderr(), "the event", member)
        lines = [json.loads(line) for line in member.stderr().splitlines() if line[0] == "{"]
        self.assertEqual([(line["name"], line["payload"], line["ltime"] > 0) for line in lines
                          if line["kind"] == "user"], [("deploy", "v2", True)])
        self.assertIn({"zone": "a,b"}, [line.get("tags") for line in lines])
        member.signal(signal.SIGTERM)
        member.exit_code()
        self.wait_status("left", member)
        self.start_member(SLEEP, *arguments)

    def test_it_joins_an_agent_that_starts_later_under_a_name_of_its_own(self):
        seed, bind = reserved(), reserved()
        member = self.process("run", "--fleet", f"--bind={bind}", f"--join={seed}",
                              "--join-retry=100ms", "--", "sleep", "1000")
        until(lambda: "join" in member.stderr(), "a failed join", member)
        self.start_agent(f"-bind={seed}")
        name = f"{socket.gethostname()}-{bind.split(':')[1]}"
        until(lambda: name in self.members(), "joined", member)

    def test_a_join_between_the_two_kinds_names_the_remedy(self):
        self.start_agent()
        node = self.node("node")
        self.assertIn("gossipod run --fleet", node.join(self.agent)["error"])
        plain = self.run_service(self.agent, SLEEP)
        until(lambda: "gossipod run --fleet" in plain.stderr(), "the remedy", plain)
        member = self.run_service(node, SLEEP, "--fleet", name="member")
        until(lambda: "without --fleet" in member.stderr(), "the remedy", member)
        for command in (("join", f"-rpc-addr={self.rpc}", node.addr),
                        ("agent", "-node=other", f"-bind={reserved()}", f"-rpc-addr={reserved()}",
                         f"-join={node.addr}")):
            answer = self.run_command(*command)
            self.assertIn("it is a plain node", answer.stdout + answer.stderr)

    def test_bad_options_are_refused_before_the_command_starts(self):
        for arguments, text in (
                (["--tag=a=" + "x" * 600], "512 bytes"),
                (["--tag=a=" + "x" * 500], "512 bytes"),  # no room for the health
                (["--tag=web"], "KEY=VALUE"),
                (["--tag=role=web,port=80"], "KEY=VALUE"),
                (["--fleet", "--meta=role=web port=80"], "--tag KEY=VALUE"),
                (["--tag=gossipod_svc=web:1:p"], "--service"),
                (["--service=a.b"], "invalid name"),
                (["--service=web:http"], "1 to 65535"),
                (["--service=web:1", "--service=WEB:1"], "twice"),
                (["--keyring-file=keys"], "--fleet"),
                (["--fleet", f"--keyring-file={os.devnull}/keys"], "--keyring-file"),
                (["--check-tcp=8080"], "HOST:PORT"),
                (["--check-http=ftp://localhost/"], "http://HOST:PORT/PATH")):
            answer = self.run_command("run", "--bind=127.0.0.1:0", *arguments, "--", "echo", "up")
            self.assertNotEqual(answer.returncode, 0, answer)
            self.assertEqual(answer.stdout, "")
            self.assertIn(text, answer.stderr)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--command", required=True)
    parser.add_argument("--workers", type=int, default=6)
    parser.add_argument("--only", help="tests whose name contains this")
    options = parser.parse_args()
    CommandStory.command = story.executable(options.command)
    return runner.run([Membership, Services], options.workers, options.only)


if __name__ == "__main__":
    signal.signal(signal.SIGQUIT, signal.SIG_DFL)  # a background job starts with it ignored
    sys.exit(main())
