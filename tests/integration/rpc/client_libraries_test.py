"""client_libraries_test.py GO_CLIENT SERF: runs third-party clients against our agent, and against
Serf's to confirm that the expectations match Serf's behaviour.

Install requirements.txt and build go_client first. tests/interop/latest.sh does both.
"""

import subprocess
import sys
from contextlib import closing
from pathlib import Path

from serfclient.client import SerfClient
from support import runner
from support.agents import OURS, PATIENCE
from support.rpc_fixture import KEY, NEW_KEY, Case

GO_CLIENT, SERF = (str(Path(word).resolve()) for word in sys.argv[1:])


class OurAgent(Case):
    program = OURS

    def setUp(self):
        self.a = self.agent("a", "-encrypt", KEY, "-tag", "foo=bar", program=self.program,
                            config={"rpc_auth": "secret"})
        self.b = self.agent("b", "-encrypt", KEY, program=self.program)

    def python_client(self):
        host, port = self.a.rpc.split(":")
        return self.enterContext(closing(SerfClient(host, int(port), "secret", PATIENCE)))

    def test_go_client(self):
        done = subprocess.run([GO_CLIENT, self.a.rpc, self.b.address, KEY, NEW_KEY],
                              capture_output=True, text=True, timeout=2 * PATIENCE)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(self.a.wait(), 0)

    def test_the_examples_of_serfclient(self):
        self.a.wait_for_line("Received event: member-join")
        listener = self.python_client()
        stream = listener.stream("*").body
        listener.connection._socket.settimeout(PATIENCE)
        self.assertEqual(self.python_client().event("foo", "bar").head, {"Error": "", "Seq": 2})
        event = next(response.body for response in stream if response.body["Event"] == "user")
        self.assertEqual(event, {"Coalesce": True, "Event": "user", "LTime": 1, "Name": "foo",
                                 "Payload": b"bar"})

    def test_the_other_calls_of_serfclient(self):
        client = self.python_client()
        self.assertEqual(client.join(self.b.address).body, {"Num": 1})
        self.assertEqual(len(client.members().body["Members"]), 2)
        tagged = client.members(status="alive", tags={"foo": "b.r"}).body["Members"]
        self.assertEqual([member["Name"] for member in tagged], ["a"])
        self.assertEqual(client.stats().body["serf"]["members"], "2")
        self.assertEqual(client.force_leave("nobody").head["Error"], "")


class SerfsAgent(OurAgent):
    program = SERF


if __name__ == "__main__":
    sys.exit(runner.run([OurAgent, SerfsAgent], 6))
