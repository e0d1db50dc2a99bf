"""The Python package: its names, parameters, options and results."""

import asyncio
import inspect
import unittest
from datetime import timedelta
from pathlib import Path

import gossipod

TIMEOUT = 60
KEY, NEW_KEY = b"1" * 16, b"2" * 16
# Long timeouts, so that no ping fails on a loaded machine.
SETTINGS = {"bind": "127.0.0.1:0", "probing_interval": 60, "ack_timeout": timedelta(seconds=30)}
ENUMS = {  # the first number, and the names in order
    "State": (0, "ALIVE SUSPECT DEAD LEFT"),
    "Cause": (0, "UNKNOWN OWN_PROBE CLAIM SUSPICION GOODBYE REMOVAL"),
    "Evidence": (0, "NONE SILENCE REFUSED BOND_ENDED"),
    "Code": (1, """INVALID_CONFIG INVALID_ADDRESS ADDRESS_IN_USE NO_SEED_ANSWERED STOPPED TIMED_OUT
             UNKNOWN_MEMBER TOO_LARGE CONNECTION_FAILED PROTOCOL REMOTE VETOED KEY_ABSENT KEY_IN_USE
             UNSUPPORTED SYSTEM CANCELLED UNRESOLVED BUSY NAME_TAKEN ALREADY_LEFT"""),
}
ERRORS = {
    ValueError: {"ConfigError": 1, "InvalidAddress": 2, "TooLarge": 8, "KeyInUse": 14},
    OSError: {"AddressInUse": 3, "SystemFailure": 16},
    ConnectionError: {"NoSeedAnswered": 4, "ConnectionFailed": 9, "ProtocolError": 10,
                      "PeerRefused": 11, "Unresolved": 18, "PeerBusy": 19},
    TimeoutError: {"TimedOut": 6},
    LookupError: {"UnknownMember": 7, "KeyAbsent": 13},
    Exception: {"Stopped": 5, "Unsupported": 15, "NameTaken": 20, "AlreadyLeft": 21},
}
EVENTS = {
    "Joined": "member", "Left": "member by cause", "Suspected": "member by cause",
    "Failed": "member by accuser cause confirmations evidence", "Recovered": "member",
    "Updated": "member", "Refuted": "incarnation by cause", "Conflict": "member other",
    "Message": "sender data reliable",
}
VALUES = {"Member": "name address metadata state incarnation protocol delegate",
          "Versions": "least most current"}
METHODS = {"start": "", "stop": "", "members": "", "remove": "member", "set_seeds": "seeds",
           "send": "member data", "send_to": "address data", "broadcast": "data", "add_key": "key",
           "use_key": "key", "remove_key": "key", "keys": "", "stats": ""}
WAITING = {"join": "seeds", "leave": "", "send_reliable": "member data", "set_metadata": "metadata",
           "ping": "member", "events": ""}


def next_of(node, kind):
    return next(event for event in node.events(TIMEOUT) if isinstance(event, kind))


class Declarations(unittest.TestCase):
    def assert_takes(self, function, parameters):
        """By position and by keyword, and no others are required."""
        named = {name: name for name in parameters.split()}
        signature = inspect.signature(function)
        self.assertEqual(signature.bind(*named).arguments, named, function)
        signature.bind(**named)

    def test_exports(self):
        self.assertRegex(gossipod.__version__, r"^\d+\.\d+\.\d+")
        self.assertIsInstance("text", gossipod.Option)
        for module, names in (
                (gossipod, ["Node", "sync"]), (gossipod.options, ["Option"]),
                (gossipod.events, [*EVENTS, "Event", "Cause", "Evidence"]),
                (gossipod.members, [*VALUES, "Members", "State"]),
                (gossipod.errors, sum(map(list, ERRORS.values()), ["Error", "Code"]))):
            for name in names:
                self.assertIn(name, gossipod.__all__)
                self.assertIs(getattr(module, name), getattr(gossipod, name))

    def test_enums(self):
        for enum, (first, names) in ENUMS.items():
            for number, name in enumerate(names.split(), first):
                self.assertEqual(getattr(gossipod, enum)[name], number)

    def test_errors(self):
        for base, codes in ERRORS.items():
            for name, code in codes.items():
                error = getattr(gossipod, name)("why", field="what")
                self.assertIsInstance(error, base)
                self.assertIsInstance(error, gossipod.Error)
                self.assertEqual((error.code, error.detail, error.field), (code, "why", "what"))

    def test_fields_and_match_order(self):
        for name, fields in {**EVENTS, **VALUES}.items():
            kind, names = getattr(gossipod, name), tuple(fields.split())
            self.assert_takes(kind, fields)
            self.assertEqual(kind.__match_args__[:len(names)], names)
            self.assertEqual(issubclass(kind, gossipod.Event), name in EVENTS)

    def test_parameters(self):
        for name, parameters in {**METHODS, **WAITING}.items():
            for node in (gossipod.Node, gossipod.sync.Node):
                self.assert_takes(getattr(node, name), f"self {parameters}")
        for name, parameters in WAITING.items():
            self.assert_takes(getattr(gossipod.sync.Node, name), f"self {parameters} timeout")

    def test_options(self):
        for line in Path(__file__).with_name("options.txt").read_text().splitlines():
            name, kind, text = line.split()
            value = {"flag": bool, "number": int}.get(kind, str)(text)
            with self.subTest(name):
                gossipod.Node(**{"name": "anna", name: b"meta" if name == "metadata" else value})
                if name not in ("name", "bind", "metadata", "key"):
                    self.assertIn(name, gossipod.options.Options.__annotations__)
        self.assertRaises(TypeError, gossipod.Node, "anna", no_such_option=1)
        with self.assertRaises(gossipod.ConfigError) as raised:
            gossipod.Node("anna", ack_timeout="soon")
        self.assertEqual(raised.exception.field, "ack_timeout")


class Nodes(unittest.TestCase):
    def test_one_node(self):
        with gossipod.sync.Node("anna", keys=[KEY], metadata=b"meta", delegate_versions="2:5:4",
                                protocol_version=3, **SETTINGS) as node:
            own = node.members()[node.name]
            self.assertEqual((own.address, own.metadata, own.state, own.protocol, own.delegate),
                             (node.address, b"meta", gossipod.State.ALIVE, (1, 5, 3), (2, 5, 4)))
            self.assertIsInstance(node.members().epoch, int)
            self.assertEqual(node.stats()["members_alive"], 1)
            node.add_key(NEW_KEY.hex())
            node.use_key(NEW_KEY)
            node.remove_key(KEY)
            self.assertEqual(node.keys(), [NEW_KEY])
            self.assertRaises(gossipod.UnknownMember, node.remove, "bert")
            self.assertIs(node.running, True)
        self.assertIs(node.running, False)

    def test_sync(self):
        anna = self.enterContext(gossipod.sync.Node("anna", **SETTINGS))
        with gossipod.sync.Node("bert", seeds=[anna.address], **SETTINGS) as bert:
            bert.set_seeds([anna.address])
            for send, *to in ((bert.send, "anna"), (bert.send_to, anna.address),
                              (bert.send_reliable, "anna"), (bert.broadcast,)):
                send(*to, b"hello")
                got = next_of(anna, gossipod.Message)
                self.assertEqual((got.data, got.reliable), (b"hello", send == bert.send_reliable))
            self.assertLess(bert.ping("anna"), TIMEOUT)
            bert.set_metadata(b"new")
            self.assertEqual(next_of(anna, gossipod.Updated).member.metadata, b"new")
        self.assertEqual(next_of(anna, gossipod.Left).cause, gossipod.Cause.GOODBYE)
        self.assertEqual(list(anna.members()), ["anna"])
        self.assertEqual(anna.members(everyone=True)["bert"].state, gossipod.State.LEFT)

    def test_asyncio(self):
        anna = self.enterContext(gossipod.sync.Node("anna", **SETTINGS))

        async def visit():
            async with asyncio.timeout(TIMEOUT), gossipod.Node("bert", **SETTINGS) as bert:
                self.assertIsInstance(await anext(bert.events()), gossipod.Joined)
                self.assertEqual(await bert.join([anna.address]), 1)
                self.assertLess(await bert.ping("anna"), TIMEOUT)
                await bert.send_reliable("anna", b"hello")
                self.assertEqual(next_of(anna, gossipod.Message).data, b"hello")
                await bert.set_metadata(b"new")
                await bert.leave()
        asyncio.run(visit())
        self.assertEqual(next_of(anna, gossipod.Left).member.metadata, b"new")


if __name__ == "__main__":
    unittest.main(verbosity=2)
