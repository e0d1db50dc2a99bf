"""Shared fixtures: agents, connections and commands that are cleaned up after each test."""

import base64
import subprocess
import tempfile
import unittest
from pathlib import Path

from support.agents import OURS, Agent
from support.rpc_wire import Connection
from support.waiting import wait_until

KEY, NEW_KEY = (base64.b64encode(byte * 16).decode() for byte in (b"1", b"2"))
HOUR_NS = 3600 * 10**9


class Background:
    """A command that runs in the background."""

    def __init__(self, words, path):
        self.path = path
        with path.open("wb") as output:
            self.process = subprocess.Popen(words, stdout=output, stderr=subprocess.STDOUT)

    def output(self):
        return self.path.read_text()

    def wait_for(self, text):
        wait_until(lambda: text in self.output(), lambda: f"{text!r} in:\n{self.output()}")


class Case(unittest.TestCase):
    maxDiff = None

    def agent(self, *words, **options):
        return self.enterContext(Agent(*words, **options))

    def connect(self, agent, handshake=True):
        return self.enterContext(Connection(agent, handshake))

    def folder(self):
        return Path(self.enterContext(tempfile.TemporaryDirectory()))

    def background(self, agent, command, *words, program=OURS):
        begun = Background([program, command, f"-rpc-addr={agent.rpc}", *words],
                           self.folder() / "output")
        self.addCleanup(begun.process.wait)
        self.addCleanup(begun.process.kill)
        return begun
