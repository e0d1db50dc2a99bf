"""Runs the examples of docs/command.md and docs/http.md unchanged, in private namespaces.

  reference_examples_test.py --command gossipod
"""

import argparse
import contextlib
import json
import os
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from support import runner, sandbox
from support.code_blocks import code_block
from support.harness import PATIENCE, Node, Process, until

SOCKET = "/run/gossipod/http.sock"
KEY = "A" * 43 + "="


def shell(line):
    return subprocess.run(["sh", "-ec", line], stdout=subprocess.PIPE, text=True, check=True,
                          timeout=PATIENCE).stdout


def get(path):
    return json.loads(shell(f"curl --fail --unix-socket {SOCKET} 'http://localhost/v1/{path}'"))


class Examples(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        Path("health").touch()
        Path("cluster.key").write_text(KEY)
        Path("server").write_text(f'#!/bin/sh\nexec "{sys.executable}" -m http.server "$2"\n')
        Path("server").chmod(0o755)

    def start(self, line, kind=Process):
        process = kind(["sh", "-c", "exec " + line.removesuffix("&")], line)
        return self.enterContext(contextlib.closing(process))

    def start_service(self, line):
        service = self.start(line)
        self.addCleanup(service.exit_code)
        self.addCleanup(service.signal, signal.SIGTERM)
        return service

    def start_agent(self):
        Path("agent.json").write_text(json.dumps({
            "node_name": "web-1", "bind": "10.0.0.1", "tags": {"role": "web"}, "state": True,
            "http_addr": [f"unix:{SOCKET}"], "encrypt_key": KEY,
            "services": [{"name": "web", "port": 8080, "tags": ["v2"]}]}))
        agent = self.start("gossipod agent -config-file agent.json")
        agent.wait(lambda line: "Log data will now stream" in line, "startup")
        until(lambda: get("services")["services"], "its service passes", agent)
        return agent

    def test_two_nodes(self):
        first, second = code_block("command-node").splitlines()
        self.start(first).wait(bool, "its first line")
        self.start(second, Node).wait_kind("gathered", members=2)

    def test_a_supervised_service(self):
        seed = self.start(f"gossipod node --name seed --bind 10.0.0.1:7946 --key {KEY} --json",
                          Node)
        service = self.start_service(code_block("command-run"))
        seed.wait_kind("join", addr="10.0.0.3:7946")
        until(lambda: '"GET /health HTTP/1.1" 200' in service.stderr(), "a check passes", service)
        service.signal(signal.SIGTERM)
        seed.wait_kind("leave", addr="10.0.0.3:7946")

    def test_a_service_in_a_fleet(self):
        agent = self.start_agent()
        service = self.start_service(code_block("command-run-fleet"))
        until(lambda: ("10.0.0.3", 8080) in [(each["address"], each["port"])
                                             for each in get("services?name=web")["services"]],
              "the service passes", agent, service)
        (member,) = get("members?tag=zone=b")["members"]
        self.assertRegex(member["name"], "-7947$")

    def test_state_commands(self):
        self.start_agent()
        write, watch = code_block("command-state").splitlines()
        shell(write)
        watcher = self.start(watch)
        watcher.wait(lambda line: "shard/9" in line, "the last key")
        self.assertEqual(watcher.lines(), ["web-1\tstart", "web-1\tset\tshard/7\tprimary",
                                           "web-1\tset\tshard/9\treplica"])

    def test_http_requests_and_responses(self):
        self.start_agent()
        members, _, stamp = map(shell, code_block("http-requests").splitlines())
        self.assertEqual([each["name"] for each in json.loads(members)["members"]], ["web-1"])
        events = self.start(f"curl -N --unix-socket {SOCKET} 'http://localhost/v1/events?after=0'")
        events.wait(lambda line: '"deploy"' in line and '"v42"' in line, "the user event")
        self.assertEqual(get("services")["services"], [json.loads(code_block("http-service"))])
        shown, stamp = json.loads(code_block("http-state")), json.loads(stamp)
        for field in ("generation", "version"):
            self.assertIs(type(shown[field]), type(stamp[field]))
            shown[field] = stamp[field]
        self.assertEqual(get("state/web-1"), shown)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--command", required=True, type=Path)
    parser.add_argument("--only", help="tests whose name contains this")
    options = parser.parse_args()
    sandbox.enter()
    shell("ip address add 10.0.0.1/32 dev lo; ip address add 10.0.0.3/32 dev lo;"
          "mount -t tmpfs none /run; mkdir /run/gossipod")
    Path("/run/gossipod/.curlrc").write_text("silent\nshow-error\nnoproxy = *\n")
    os.environ["CURL_HOME"] = "/run/gossipod"
    os.environ["PATH"] = f"{options.command.absolute().parent}:{os.environ['PATH']}"
    return runner.run([Examples], 1, options.only)  # the examples share ports


if __name__ == "__main__":
    sys.exit(main())
