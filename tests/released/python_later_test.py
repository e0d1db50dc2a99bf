"""What the Python package gained from 0.3.0 to 0.5.0: Serf members, sharing work and state."""

import asyncio
import inspect
import unittest
from base64 import b64encode
from pathlib import Path

import gossipod
import python_test
from gossipod import sync
from python_test import KEY, NEW_KEY, SETTINGS, TIMEOUT, next_of

SERF = {**SETTINGS, "leave_propagate_delay": 0}
EVENTS = {"Isolated": "member", "Reconnected": "member", "Missed": "sender count",
          "StateChanged": "member before after"}
SERF_EVENTS = {
    "MemberJoined": "member", "MemberLeft": "member", "MemberFailed": "member",
    "MemberUpdated": "member", "MemberReaped": "member", "UserEvent": "name payload ltime coalesce",
    "Query": "name payload sender timeout ltime id", "NameLost": "",
}
VALUES = {"SerfMember": "name address tags status protocol delegate", "Reply": "sender payload ack",
          "KeyReport": "nodes responses errors messages silent keys primary_keys holders",
          "Stamp": "generation version", "StateDifference": "key before after"}
# Parameters after a * are passed by keyword. Without asyncio, a T stands for `timeout`.
METHODS = {"broadcast_within": "data timeout", "update_state": "batch T", "sync_state": "T",
           "set_state": "key value T", "erase_state": "key T", "state": "member", "states": ""}
SERF_METHODS = {
    **{name: words for name, words in python_test.METHODS.items() if name != "remove"}, **METHODS,
    "members": "* everyone", "send_reliable": "member data T", "ping": "member T", "events": "T",
    "join": "seeds T * replay", "leave": "T * restart", "force_leave": "member T * prune",
    "set_tags": "tags T", "send_event": "name payload T * coalesce", "rtt": "member other",
    "send_event_within": "name payload timeout * coalesce", "respond": "query payload T",
    "query": "name payload * nodes tags acks relay_factor timeout", "cluster_keys": "action key T",
}


class Declarations(unittest.TestCase):
    assert_takes = python_test.Declarations.assert_takes

    def test_exports(self):
        for module, names in (
                (gossipod, ["Serf"]), (gossipod.events, ["Isolated", "Reconnected", "Missed"]),
                (gossipod.serf, [*SERF_EVENTS, "SerfEvent", "SerfMember", "Status", "Reply",
                                 "KeyAction", "KeyReport", "ClusterKeysFailed"]),
                (gossipod.sharing, ["Rendezvous", "candidacy", "leader_hint"]),
                (gossipod.state, ["Stamp", "StateBatch", "StateChanged", "StateDifference",
                                  "StateSnapshot"])):
            for name in names:
                self.assertIn(name, gossipod.__all__)
                self.assertIs(getattr(module, name), getattr(gossipod, name))
        for number, name in enumerate(["NONE", "ALIVE", "LEAVING", "LEFT", "FAILED"]):
            self.assertEqual(gossipod.Status[name], number)

    def test_fields_and_match_order(self):
        for name, fields in {**EVENTS, **SERF_EVENTS, **VALUES}.items():
            kind, names = getattr(gossipod, name), tuple(fields.split())
            self.assert_takes(kind, fields)
            self.assertEqual(kind.__match_args__[:len(names)], names)
            self.assertEqual(issubclass(kind, gossipod.Event), name in EVENTS)
            self.assertEqual(issubclass(kind, gossipod.SerfEvent), name not in VALUES)

    def test_parameters(self):
        for node, methods, timeout in (
                (gossipod.Node, METHODS, ""), (sync.Node, METHODS, "timeout"),
                (gossipod.Serf, SERF_METHODS, ""), (sync.Serf, SERF_METHODS, "timeout")):
            for name, words in methods.items():
                positional, _, keywords = f"self {words}".replace("T", timeout).partition("*")
                self.assert_takes(getattr(node, name), positional)
                inspect.signature(getattr(node, name)).bind(*positional.split(),
                                                            **dict.fromkeys(keywords.split()))
        for function, parameters in ((gossipod.Rendezvous, "members weight"),
                                     (gossipod.Rendezvous.owner, "self key"),
                                     (gossipod.Rendezvous.owners, "self key count"),
                                     (gossipod.Rendezvous.partitions, "self count slack"),
                                     (gossipod.Rendezvous.score, "member key place"),
                                     (gossipod.candidacy, "members"),
                                     (gossipod.leader_hint, "members"),
                                     (gossipod.StateBatch.set, "self key value"),
                                     (gossipod.StateBatch.erase, "self key"),
                                     (gossipod.StateSnapshot.prefix, "self start"),
                                     (gossipod.StateChanged.differences, "self prefix")):
            self.assert_takes(function, parameters)

    def test_serf_options(self):
        for line in Path(__file__).with_name("serf_options.txt").read_text().splitlines():
            name, kind, text = line.split()
            with self.subTest(name):
                gossipod.Serf("anna", **{name: {"flag": bool, "number": int}.get(kind, str)(text)})
                self.assertIn(name, gossipod.options.SerfOptions.__annotations__)


class Nodes(unittest.TestCase):
    def test_state(self):
        for kind, settings in ((sync.Node, SETTINGS), (sync.Serf, SERF)):
            with kind("anna", state=True, **settings) as anna:
                first = anna.set_state("old", b"0")
                self.assertEqual(anna.erase_state("absent"), first)
                batch = gossipod.StateBatch().clear().set("b/1", "y").set(b"a/1", "x").erase("c")
                self.assertEqual(anna.update_state(batch), (first.generation, first.version + 1))
                with kind("bert", state=True, seeds=[anna.address], **settings) as bert:
                    bert.sync_state(TIMEOUT)
                    self.assert_has_map(bert)
                    bert.broadcast_within(b"hello", TIMEOUT)
                    self.assertEqual(next_of(anna, gossipod.Message).data, b"hello")
                    self.assertIs(bert.isolated, False)

    def assert_has_map(self, bert):
        state = bert.state("anna")
        self.assertEqual(list(state.items()), [(b"a/1", b"x"), (b"b/1", b"y")])
        self.assertEqual((state["a/1"], state.get("c"), state.prefix("b/"), bert.state("nobody")),
                         (b"x", None, {b"b/1": b"y"}, None))
        self.assertEqual(bert.states()["anna"].stamp, state.stamp)
        while (change := next_of(bert, gossipod.StateChanged)).member != "anna":
            pass
        self.assertEqual((change.before, change.after, change.differences("a/")),
                         (None, state, [(b"a/1", None, b"x")]))

    def test_cluster_keys(self):
        with sync.Serf("anna", keys=[KEY], **SERF) as anna:
            with self.assertRaises(gossipod.ClusterKeysFailed) as raised:
                anna.cluster_keys("remove", KEY)
            self.assertIsInstance(raised.exception, gossipod.Error)
            self.assertEqual(list(raised.exception.report.messages), ["anna"])
            for action, key in (("install", NEW_KEY), ("use", KEY), ("force_use", NEW_KEY),
                                ("remove", KEY)):
                self.assertEqual(anna.cluster_keys(action, key).errors, 0)
            report, key = anna.cluster_keys(), b64encode(NEW_KEY).decode()
            self.assertEqual((report.nodes, report.keys, report.primary_keys, report.holders),
                             (1, {key: 1}, {key: 1}, {key: ["anna"]}))

    def test_sharing(self):
        """The results are those of sharing_test.cc."""
        versions = gossipod.Versions(1, 5, 2)
        anna, bert = members = [
            gossipod.SerfMember(name, "", tags, gossipod.Status.ALIVE, versions, versions)
            for name, tags in (("anna", {}), ("bert", {"candidate": "7"}))]
        self.assertEqual(gossipod.Rendezvous.score("anna", "customer 17"), 0xb69d86ff26bc2871)
        equal = gossipod.Rendezvous(members)
        self.assertEqual((equal.owner("customer 17"), equal.owners(b"customer 17", 3)),
                         (anna, members))
        weighted = gossipod.Rendezvous(members, lambda member: 3 if member == anna else 1)
        self.assertEqual("".join(member.name[0] for member in weighted.partitions(24, 0)),
                         "aaaabababaaaaaaaaaaaabbb")
        self.assertEqual(gossipod.leader_hint({"anna": anna, "bert": bert}), bert)
        self.assertGreater(gossipod.candidacy(members), 7)

    def test_serf_with_and_without_asyncio(self):
        anna = self.enterContext(sync.Serf("anna", tags={"role": "web"}, **SERF))
        anna.send_event("past")
        next_of(anna, gossipod.UserEvent)

        async def next_async(node, kind):
            return await anext(event async for event in node.events() if isinstance(event, kind))

        async def visit(bert):
            self.assertEqual(await bert.join([anna.address], replay=True), 1)
            self.assertEqual((await next_async(bert, gossipod.UserEvent)).name, "past")
            self.assertEqual(bert.members()["anna"].tags, {"role": "web"})
            await bert.send_event_within("deploy", b"v42", TIMEOUT, coalesce=True)
            event = next_of(anna, gossipod.UserEvent)
            self.assertEqual((event.name, event.payload, event.coalesce), ("deploy", b"v42", True))
            replies = await bert.query("load", b"cpu", nodes=["anna"], acks=True, timeout=TIMEOUT)
            self.assertEqual(await anext(replies), gossipod.Reply("anna", b"", ack=True))
            asked = next_of(anna, gossipod.Query)
            self.assertEqual((asked.name, asked.payload, asked.sender), ("load", b"cpu", "bert"))
            self.assertTrue(0 < asked.timeout <= TIMEOUT, asked)
            anna.respond(asked, b"low")
            self.assertEqual(await anext(replies), gossipod.Reply("anna", b"low"))
            answers = anna.query("load", nodes=["bert"], timeout=TIMEOUT)
            await bert.respond(await next_async(bert, gossipod.Query), b"high")
            self.assertEqual(next(answers).payload, b"high")
            self.assertIsInstance(await bert.set_state("key", "value"), gossipod.Stamp)
            await bert.set_tags({"role": "db"})
            self.assertEqual(next_of(anna, gossipod.MemberUpdated).member.tags, {"role": "db"})
            await bert.leave(restart=True)

        async def run():
            async with asyncio.timeout(TIMEOUT), gossipod.Serf("bert", state=True, **SERF) as bert:
                await visit(bert)
        asyncio.run(run())
        next_of(anna, gossipod.MemberLeft)
        self.assertEqual(list(anna.members()), ["anna"])
        self.assertEqual(anna.members(everyone=True)["bert"].status, gossipod.Status.LEFT)
        anna.force_leave("bert", prune=True)
        self.assertEqual(next_of(anna, gossipod.MemberReaped).member.name, "bert")
        self.assertRaises(gossipod.UnknownMember, anna.rtt, "nobody")


if __name__ == "__main__":
    unittest.main(verbosity=2)
