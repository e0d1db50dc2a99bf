"""Each test has a network namespace of its own, so the manual's snippets run unchanged."""

import ctypes
import http.client
import re
import subprocess
import tempfile
import unittest
from contextlib import closing
from pathlib import Path

from support.agents import PATIENCE, Agent
from support.http_agent import HttpAgent
from support.stand_ins import StandIns
from support.waiting import wait_until

DOMAIN = "gossipod.internal"
SERVICE = f"web.service.{DOMAIN}"
PORT = 7953
LONG_TIMEOUTS = "-profile=wan"  # a stand-in that answers late cannot refute a suspicion
CLONE_NEWNET = 0x40000000


def output_of(*command):
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, timeout=2 * PATIENCE,
                          check=False).stdout


def fetch(port, path="/"):
    """Returns (status, body), or (None, error) if there is no response."""
    try:
        with closing(http.client.HTTPConnection("127.0.0.1", port, PATIENCE)) as connection:
            connection.request("GET", path)
            response = connection.getresponse()
            return response.status, response.read().decode()
    except (OSError, http.client.HTTPException) as error:
        return None, repr(error)


class Reply:
    """Parsed dig output. A record is [name, ttl, class, type, data]."""

    def __init__(self, text):
        assert not re.search("malformed|bad packet|extra bytes|mismatch", text), text
        self.text = text
        self.status = self._find(r"status: (\w+)")
        self.flags = self._find(r";; flags: ([a-z ]*);").split()
        self.answer, self.authority, self.additional = (
            [line.split(None, 4)
             for line in self._find(rf"{name} SECTION:\n(.*?)\n\n").splitlines()]
            for name in ("ANSWER", "AUTHORITY", "ADDITIONAL"))
        self.data = sorted(record[4] for record in self.answer)

    def _find(self, pattern):
        found = re.search(pattern, self.text, re.S)
        return found[1] if found else ""


def dig(question, server="127.0.0.1", port=PORT):
    return Reply(output_of("dig", "-r", f"@{server}", "-p", str(port), f"+time={PATIENCE}",
                           "+tries=1", *question.split()))


class DnsCase(unittest.TestCase):
    def setUp(self):
        # This affects only the calling thread and its children.
        self.assertEqual(0, ctypes.CDLL(None).unshare(CLONE_NEWNET))
        subprocess.run(["ip", "-batch", "-"], text=True, check=True, input="""
            link set lo up
            address add 10.0.0.1/16 dev lo
            address add fd00::1/128 dev lo nodad
            address add fd00::2/128 dev lo nodad\n""")
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="gossipod_dns_")))

    def agent(self, name, *flags, **options):
        if "address" in options and "program" not in options:  # ours, beyond loopback
            flags = ("-require-key=false", *flags)
        return self.enterContext(Agent(name, *flags, **options))

    def server(self, *flags, name="dns", address="10.0.0.1:7946", **options):
        return self.agent(name, "-dns-addr", PORT, *flags, address=address, **options)

    def web_member(self, number, name=None):
        """Starts a member, joins it to server() and waits until DNS serves it."""
        host = f"10.0.0.{number}"
        agent = self.agent(name or f"web-{number}", "-tag=role=web", "-tag=port=8080",
                           "-join=10.0.0.1", address=f"{host}:7946")
        wait_until(lambda: host in dig(SERVICE).data, f"{host} to be served")
        return agent

    def crowd(self, count, *flags):
        """Starts an agent with stand-ins. web-N serves on port N, starting at 1000."""
        agent = self.enterContext(HttpAgent("seed", LONG_TIMEOUTS, *flags))
        crowd = self.enterContext(StandIns(agent))
        crowd.join({f"web-{port}": {"role": "web", "port": str(port)}
                    for port in range(1000, 1000 + count)})
        return crowd

    def launch(self, *command):
        with open(self.folder / "log", "ab") as log:
            process = subprocess.Popen(command, cwd=self.folder, stdin=subprocess.DEVNULL,
                                       stdout=log, stderr=log)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def log(self):
        """Returns the output of all launched programs."""
        return (self.folder / "log").read_text()

    def wait_for(self, condition, what):
        return wait_until(condition, lambda: f"{what}:\n{self.log()[-3000:]}")

    def file(self, name, text):
        (self.folder / name).write_text(text)
        return self.folder / name
