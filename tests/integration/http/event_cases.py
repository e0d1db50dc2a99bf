"""The event stream."""

import signal

from support.http_agent import HttpCase
from support.http_wire import Client, request


class Events(HttpCase):
    def setUp(self):
        self.a = self.agent("a")
        self.others = self.stand_ins(self.a, {"witness": {}})

    def follow(self, *parts):
        return self.enterContext(self.a.events(*parts))

    def flood(self, readers, count, size):
        """Sends batches that fit the socket buffer, so that none is lost. Returns the events."""
        events, step = [], 50_000 // (size + 1000)
        for start in range(0, count, step):
            names = [str(number) for number in range(start, min(count, start + step))]
            for name in names:
                self.others.user_event(name, b"x" * size)
            for reader in readers:
                received = [reader.next() for _ in names]
                self.assertEqual([event.data["name"] for event in received], names)
            events += received
        return events

    def test_lifecycle_events_arrive_in_order(self):
        start = self.a.get("/v1/members")["event"]
        self.others.join({"b": {}})
        stream, chosen = self.follow(f"?after={start}"), self.follow("?kind=dead&kind=reap")
        self.assertEqual(stream.opening.headers["x-accel-buffering"], "no")
        self.assertEqual(stream.line(), "retry: 2000")
        self.others.join({"b": {"v": "2"}})
        self.others.suspect("b", by="witness")
        self.others.join({"b": {"v": "2"}})
        self.others.fail("b")
        self.others.join({"b": {}})
        self.others.leave("b")
        self.enterContext(Client(self.a.unix)).send(request("DELETE", "/v1/members/b?prune=true"))
        events = [stream.next() for _ in range(9)]
        self.assertEqual(
            [(event.kind, event.data.get("member", {}).get("state")) for event in events],
            [("join", "alive"), ("update", "alive"), ("suspect", "suspect"), ("alive", "alive"),
             ("dead", "dead"), ("join", "alive"), ("leaving", "alive"), ("leave", "left"),
             ("reap", None)])
        process, first = start.split("-")
        for number, event in enumerate(events, int(first) + 1):
            self.assertEqual(event.id, f"{process}-{number}")
            self.assert_has(event.data, kind=event.kind, node="b")
        self.assertEqual(events[1].data["member"]["tags"], {"v": "2"})
        self.assert_has(events[4].data, by="witness", cause="claim", addr=self.others.address)
        self.assertEqual([chosen.next(), chosen.next()], [events[4], events[8]])

    def test_refutations_and_conflicts(self):
        stream = self.follow()
        self.others.accuse_the_agent(by="witness")
        self.assert_has(stream.next_of("refuted").data, by="witness")
        self.others.claim_elsewhere("witness", "127.0.0.2")
        self.assert_has(stream.next_of("conflict").data, node="witness",
                        other=f"127.0.0.2:{self.others.port}")

    def test_a_client_resumes_after_its_last_event(self):
        events = self.flood([self.follow()], 5, 1)
        self.assertEqual(self.follow(f"?after={events[1].id}").next(), events[2])
        # A browser reconnects with the old URL and the new header.
        for query in ("", f"?after={events[0].id}"):
            self.assertEqual(self.follow(query, {"Last-Event-ID": events[2].id}).next(), events[3])
        self.assertEqual(self.follow("?after=0&kind=user").next(), events[0])
        self.assertEqual(self.follow("?after=0&last=2").next(), events[3])

    def opening_id(self, *parts):
        """Returns the id that a browser would have if the connection broke before any event."""
        with self.a.events(*parts) as stream:
            return dict(line.split(": ") for line in iter(stream.line, "")).get("id")

    def test_a_client_resumes_before_its_first_event(self):
        old = self.flood([self.follow("?kind=user")], 3, 1)
        ids = [self.opening_id(*parts) for parts in (
            ["?kind=user"], ["", {"Last-Event-ID": ""}], [f"?after={old[0].id}"],
            ["?after=0&last=1"], ["?after=0"])]
        self.assertNotIn(None, ids)
        self.others.user_event("missed")
        self.assertEqual([self.follow("?kind=user", {"Last-Event-ID": each}).next().data["name"]
                          for each in ids], ["missed", "missed", "1", "2", "0"])
        self.a.stop(signal.SIGKILL)
        self.a.start()
        self.assertIsNone(self.opening_id("", {"Last-Event-ID": ids[0]}))
        self.assertEqual(self.follow("", {"Last-Event-ID": ids[0]}).next().kind, "reset")

    def test_an_id_of_another_process_gives_a_reset(self):
        old = self.a.get("/v1/members")["event"]
        self.assertEqual(self.follow(f"?after={old}000").next().kind, "reset")
        self.a.stop(signal.SIGKILL)
        self.a.start()
        self.flood([self.follow("?kind=user")], 5, 1)
        stream = self.follow(f"?after={old}&kind=user")
        self.assertEqual(stream.next().kind, "reset")
        self.others.user_event("new")
        self.assert_has(stream.next().data, name="new")

    def check_eviction(self, count, size, kept):
        events = self.flood([self.follow("?kind=user")], count, size)
        self.assertEqual(self.follow(f"?after={events[0].id}").next().kind, "reset")
        late = self.follow(f"?kind=user&after={events[-kept - 1].id}")
        self.assertTrue([late.next() for _ in range(kept)] == events[-kept:])

    def test_4096_events_are_retained(self):
        self.check_eviction(4100, 1, kept=4090)

    def test_two_mebibytes_are_retained(self):
        self.check_eviction(270, 8000, kept=240)

    def test_a_stalled_stream_among_64_is_closed_and_no_event_is_lost(self):
        stopped, *readers = (self.follow("?kind=user") for _ in range(64))
        self.assertEqual(self.a.call("GET", "/v1/events").outcome(), "503 too_many_streams")
        events = self.flood(readers, 120, 8000)
        received = list(stopped)
        self.assertLess(len(received), len(events))
        resumed = self.follow(f"?kind=user&after={received[-1].id}")
        self.assertTrue(received + [resumed.next() for _ in events[len(received):]] == events)

        def status():
            with Client(self.a.unix) as client:
                client.send(request("GET", "/v1/events"))
                return client.head().status
        self.assertEqual(status(), 503)
        resumed.close()
        self.wait_for_equal(status, 200)
