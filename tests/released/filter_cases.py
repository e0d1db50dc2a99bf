"""Filters that are regular expressions, in RPC and in the client subcommands. Needs RE2."""

from agents import wait_until
from patterns import expect
from released_case import ReleasedCase, ask_json
from rpc_case import HOUR_NS


class Filters(ReleasedCase):
    def test_member_filters_match_the_whole_value(self):
        a = self.start("anna", role="web")
        rpc = self.connect(a)
        for end, count in ((".*", 1), ("", 0)):
            for body in ({"Name": "an" + end}, {"Status": "al" + end},
                         {"Tags": {"role": "w" + end}}):
                self.assertEqual(len(rpc.call("members-filtered", **body)["Members"]), count, body)
            for flag in ("-name=an", "-status=al", "-tag=role=w", "-role=w"):
                expect(ask_json(a, "members", flag + end),
                       {"members": [{"name": "anna"}] if count else None})

    def test_query_filters_match_anywhere_unless_the_client_anchors_them(self):
        a = self.start("a", role="web")
        rpc = self.connect(a)
        for role, timeout, first in (("e.", HOUR_NS, "ack"), ("db", 10**8, "done")):
            query = rpc.call("query", Name="x", FilterTags={"role": role}, RequestAck=True,
                             Timeout=timeout)
            expect(rpc.record(query), {"Type": first})

        def acks(tag):
            return ask_json(a, "query", "-timeout=300ms", "-tag", tag, "x")["Acks"]
        wait_until(lambda: acks("role=w.."), "an ack")
        self.assertIsNone(acks("role=e."))
        self.assertIsNone(acks("role=db"))
