"""Event handlers: filters, environment, standard input and responses."""

import signal

from patterns import expect
from released_case import ReleasedCase, wait_for_file
from rpc_case import HOUR_NS

RECORD = "env > $SERF_EVENT.env; cat > input; mv input $SERF_EVENT.input; printf answer"


class Handlers(ReleasedCase):
    def recording(self, filters):
        return self.start("a", tags={"role": "web", "my-zone": "eu"},
                          event_handlers=[f"{filters}={RECORD}"])

    def assert_ran(self, agent, event, stdin, **variables):
        self.assertEqual(wait_for_file(agent, f"{event}.input"), stdin)
        lines = agent.read(f"{event}.env").splitlines()
        expect(dict(line.split("=", 1) for line in lines if line.startswith("SERF_")),
               {"SERF_EVENT": event, "SERF_SELF_NAME": "a", "SERF_SELF_ROLE": "web",
                "SERF_TAG_ROLE": "web", "SERF_TAG_MY_ZONE": "eu", **variables})

    def test_user_event(self):
        a = self.recording("user:deploy")
        for name in ("other", "deploy", "other"):
            self.connect(a).call("event", Name=name, Payload=b"v42")
        self.assert_ran(a, "user", "v42\n", SERF_USER_EVENT="deploy", SERF_USER_LTIME="2")

    def test_query(self):
        a = self.recording("query:load")
        rpc = self.connect(a)
        query = rpc.call("query", Name="load", Payload=b"cpu", Timeout=HOUR_NS)
        expect(rpc.record(query), {"Type": "response", "Payload": b"answer"})
        self.assert_ran(a, "query", "cpu\n", SERF_QUERY_NAME="load", SERF_QUERY_LTIME="1")

    def test_wildcard(self):
        line = "a\t127.0.0.1\tweb\tmy-zone=eu,role=web\n"
        self.assert_ran(self.recording("*"), "member-join", line)

    def test_member_events(self):
        a = self.recording("member-join,member-update,member-failed,member-leave,member-reap")
        rpc, line = self.connect(a), "b\t127.0.0.1\tdb\trole=db\n"
        wait_for_file(a, "member-join.input")
        (a.folder / "member-join.input").unlink()
        b = self.peer(a, "b")
        self.assert_ran(a, "member-join", "b\t127.0.0.1\t\t\n")
        self.connect(b).call("tags", Tags={"role": "db"})
        self.assert_ran(a, "member-update", line)
        b.stop(signal.SIGKILL)
        self.assert_ran(a, "member-failed", line)
        rpc.call("force-leave", Node="b")
        self.assert_ran(a, "member-leave", line)
        rpc.call("force-leave", Node="b", Prune=True)
        self.assert_ran(a, "member-reap", line)
