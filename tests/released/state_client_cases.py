"""Replicated state by RPC and by `gossipod state`."""

import contextlib
import json
import subprocess

from agents import OURS, PATIENCE, wait_until
from harness import Process
from patterns import expect
from released_case import ReleasedCase

STAMP = {"node": "a", "generation": str, "version": int}
ENTRY = {"key": "a/1", "value": "x"}
MAP = {**STAMP, "keys": 2, "bytes": 8}


def state(agent, action, *words):
    """The action precedes the flags."""
    return subprocess.run([OURS, "state", action, f"-rpc-addr={agent.rpc}", *words],
                          cwd=agent.folder, capture_output=True, text=True, timeout=PATIENCE,
                          check=False)


def state_json(agent, action, *words):
    return json.loads(state(agent, action, "-format=json", *words).stdout)


class StateClients(ReleasedCase):
    def test_rpc(self):
        rpc = self.connect(self.start("a", state=True))
        expect(rpc.call("stats")["agent"], {"replicates_state": "true"})
        first = rpc.call("gossipod-update-state", Set={"old": b"0", "c": b""})
        rpc.call("gossipod-update-state", Clear=True, Set={"a/1": b"x", "b/1": b"y"})
        record = {"Node": "a", "Present": True, "Generation": first["Generation"],
                  "Version": first["Version"] + 1, "Keys": 2, "Bytes": 8}
        for selection in ({"Prefix": b"a/"}, {"Node": "a", "Key": b"a/1"}):
            got = rpc.call("gossipod-state", **selection)
            expect(got, record)
            self.assertEqual(got["Set"], {b"a/1": b"x"})
        expect(rpc.attempt("gossipod-state", Node="b")[1], {"Code": "unknown_member"})
        without = self.connect(self.agent("b"))
        expect(without.attempt("gossipod-state", Node="")[1], {"Code": "state_off"})

        rpc.call("gossipod-watch-state", All=True, Prefix=b"b/")
        watch = rpc.seq
        rpc.call("gossipod-next-state")
        expect(rpc.record(watch), {**record, "Set": {b"b/1": b"y"}})
        rpc.call("gossipod-update-state", Delete=[b"b/1"])
        rpc.call("gossipod-next-state")
        expect(rpc.record(watch), {"Node": "a", "Keys": 1, "Delete": [b"b/1"]})

    def test_reading(self):
        a = self.start("a", state=True)
        b = self.peer(a, "b", "-state")
        expect(state_json(a, "set", "a/1", "x", "b/1", "y"), STAMP)
        wait_until(lambda: state(b, "get", "-node=a", "a/1").stdout == "x", "the value")
        expect(state_json(a, "get", "a/1"), {**STAMP, **ENTRY})
        expect(state_json(b, "list", "-node=a", "a/"), {**MAP, "entries": [ENTRY]})
        expect(state_json(b, "list", "-all")["maps"][0], {**MAP, "entries": [ENTRY, dict]})
        self.assertEqual(state(b, "list", "-all").stdout, "a\ta/1\tx\na\tb/1\ty\n")
        self.assertEqual(state(a, "get", "absent").returncode, 3)
        self.assertEqual(state(a, "get", "-node=nobody", "a/1").returncode, 4)

    def test_writing(self):
        a = self.start("a", state=True, files={"value": "z"})
        for words, keys in ((["set", "a/1", "x", "a/2", "x", "b", "y", "c", "y"], "a/1 a/2 b c"),
                            (["delete", "c", "absent"], "a/1 a/2 b"),
                            (["delete", "-prefix", "a/"], "b"),
                            (["set", "-file=value", "-delete=b", "d"], "d"),
                            (["set", "-clear", "e", "x"], "e"), (["delete", "-clear"], "")):
            self.assertEqual(state(a, *words).returncode, 0, words)
            expect(state_json(a, "list")["entries"], [{"key": key} for key in keys.split()])

    def test_watch(self):
        a = self.start("a", state=True)
        b = self.peer(a, "b", "-state")
        state(a, "set", "a/1", "x", "b/1", "y")
        text, lines = (self.enterContext(contextlib.closing(Process(
            [OURS, "state", "watch", f"-rpc-addr={b.rpc}", *flags, "a/"], "watch")))
                       for flags in (["-all"], ["-node=a", "-format=json"]))
        expect(json.loads(lines.wait(lambda line: "a/1" in line, "the entry")),
               {**MAP, "kind": "state_changed", "changes": [ENTRY]})
        text.wait(lambda line: line == "a\tset\ta/1\tx", "the entry")
        a.stop()
        text.wait(lambda line: line == "a\tend", "the end")
        self.assertEqual([line for line in text.lines() if line.startswith("a\t")],
                         ["a\tstart", "a\tset\ta/1\tx", "a\tdelete\ta/1", "a\tend"])
