"""Liveness, readiness, and the `blind` status of an isolated agent."""

import contextlib
import json
import signal

from metric_cases import samples, scrape
from support.agents import free_address
from support.http_agent import HttpCase
from support.waiting import wait_until

THREE = {"b": {}, "c": {}, "d": {}}


class Health(HttpCase):
    def test_readiness_waits_for_members_and_liveness_does_not(self):
        a = self.agent("a", "-ready-members=3")
        for path in ("/livez", "/healthz"):
            live = a.call("GET", path)
            self.assertEqual((live.status, live.body), (200, b"ok\n"))
            self.assertRegex(live.headers["content-type"], "^text/plain")
        self.assertIn(b"[+]loop ok\n", a.call("GET", "/livez?verbose").body)
        unready = a.call("GET", "/readyz?verbose")
        self.assertEqual(unready.status, 503)
        self.assertIn(b"[-]members 1 of 3\n", unready.body)
        others = self.stand_ins(a, {"b": {}, "c": {}})
        self.assertEqual(a.wait_for_answer("/readyz").body, b"ok\n")
        others.fail("c")
        self.assertEqual(a.call("GET", "/readyz").status, 503)

    def test_a_leaving_agent_is_live_but_not_ready(self):
        def answers():  # None if the leave finished before the requests
            a = self.agent("a")
            self.stand_ins(a, {"b": {}})
            a.signal(signal.SIGTERM)
            with contextlib.suppress(OSError, EOFError):
                return (a.wait_for_answer("/readyz", 503).body, a.call("GET", "/livez").status,
                        a.call("POST", "/v1/join", {"seeds": [a.address]}).outcome())
        self.assertEqual(wait_until(answers, "answers while it leaves"),
                         (b"not ready: leaving\n", 200, "409 leaving"))


class IsolatedStateCase(HttpCase):
    def assert_isolated(self, agent):
        ready = agent.call("GET", "/readyz")
        self.assertEqual((ready.status, ready.body), (503, b"not ready: blind\n"))
        for path in ("/sd/prometheus", "/v1/members?tag=role=web"):
            self.assertEqual(agent.call("GET", path).outcome(), "503 blind")
        self.assertTrue(agent.get("/v1/self")["blind"])
        self.assertEqual(agent.get("/v1/members")["members"][0]["name"], "a")
        self.assertEqual(samples(scrape(agent))["gossipod_blind"], 1)
        self.assertEqual(agent.call("GET", "/livez").status, 200)

    def assert_not_isolated(self, agent):
        for path in ("/readyz", "/sd/prometheus"):
            self.assertEqual(agent.call("GET", path).status, 200)
        self.assertEqual(samples(scrape(agent))["gossipod_blind"], 0)


class IsolatedState(IsolatedStateCase):
    def test_until_a_seed_answers(self):
        seed = free_address()
        a = self.agent("a", "-retry-join", seed, "-retry-interval=1s", "-sd-file=t.json",
                       "-sd-port=1", files={"t.json": '["old"]'})
        self.assert_isolated(a)
        a.wait_for_line("Join failed", 3)
        self.assertEqual(a.read("t.json"), '["old"]')
        self.agent("b", address=seed)
        a.wait_for_member("b")
        a.wait_for_answer("/readyz")
        self.assert_not_isolated(a)
        self.wait_for_equal(lambda: len(json.loads(a.read("t.json"))), 2)

    def test_until_a_peer_responds_if_the_snapshot_has_members(self):
        a = self.agent("a", "-snapshot=snap", files={"snap": f"alive: b {free_address()}\n"})
        self.assert_isolated(a)
        others = self.stand_ins(a, {})
        others.answers_pings = False
        others.join({"c": {}})
        self.assert_isolated(a)  # being listed is not yet a response
        others.answers_pings = True
        a.wait_for_answer("/readyz")
        self.assert_not_isolated(a)

    def test_until_the_members_of_the_snapshot_are_removed(self):
        snapshot = "".join(f"alive: {name} {free_address()}\n" for name in THREE)
        a = self.agent("a", "-snapshot=snap", files={"snap": snapshot})
        a.ask("force-leave", "b")
        self.assertEqual(a.call("DELETE", "/v1/members/c").status, 204)
        self.assertEqual(a.call("DELETE", "/v1/members/c").status, 404)
        self.assert_isolated(a)
        a.ask("force-leave", "-prune", "d")
        a.wait_for_answer("/readyz")
        self.assert_not_isolated(a)

    def test_not_if_it_was_alone_before(self):
        own = free_address()
        self.assert_not_isolated(self.agent("a", "-snapshot=snap", address=own,
                                    files={"snap": f"alive: a {own}\n"}))

    def test_when_three_have_failed_until_one_rejoins(self):
        a = self.agent("a")
        others = self.stand_ins(a, THREE)
        for name in THREE:
            self.assert_not_isolated(a)
            others.fail(name)
        self.assert_isolated(a)
        others.join({"c": {}})
        self.assert_not_isolated(a)

    def test_not_when_two_have_failed(self):
        a = self.agent("a")
        others = self.stand_ins(a, {"b": {}, "c": {}})
        others.fail("b")
        others.fail("c")
        self.assert_not_isolated(a)

    def test_a_small_cluster_gets_errors_instead_of_empty_lists(self):
        empty = ("/v1/services?name=web", "/v1/members?tag=role=web&state=alive",
                 "/sd/prometheus?tag=role=web&state=alive", "/sd/prometheus?service=new")
        for names in ("b", "bc"):
            a = self.agent("a", "-tag=role=db")
            others = self.stand_ins(a, {name: {"role": "web"} for name in names})
            for name in names:
                others.fail(name)
            for path in empty:
                self.assertEqual(a.call("GET", path).outcome(), "503 blind", path)
            self.assertEqual(a.ask("services", "web", check=False).returncode, 1)
            self.assertIn("db", a.ask("services").stdout)
            self.assertFalse(a.get("/v1/services")["blind"])
            self.assertEqual(len(a.get("/sd/prometheus?port=1")), len(names) + 1)
            self.assert_not_isolated(a)
            for name in names:
                a.ask("force-leave", name)
            for path in empty:
                a.wait_for_answer(path)

    def test_not_when_all_left_gracefully(self):
        a = self.agent("a")
        others = self.stand_ins(a, THREE)
        for name in THREE:
            others.leave(name)
        self.assert_not_isolated(a)
        self.assertEqual(a.get("/v1/services")["services"], [])

    def test_blind_max_applies_at_startup_and_after_failures(self):
        a = self.agent("a", "-retry-join", free_address(), "-blind-max=300ms", "-sd-file=t.json")
        wait_until(lambda: a.read("t.json"), "the targets")
        self.assert_not_isolated(a)
        others = self.stand_ins(a, THREE)
        for name in THREE:
            others.fail(name)
        a.wait_for_answer("/readyz")


class Isolation(IsolatedStateCase):
    profile = "lan"

    def cluster(self, names):
        a = self.agent("a")
        others = [self.agent(name, "-join", a.address) for name in names]
        for each in others:
            a.wait_for_member(each.name)
        return a, others

    @contextlib.contextmanager
    def isolate(self, names):
        """Stops all peers of a new agent and checks what it reports until they resume."""
        a, others = self.cluster(names)
        stream = self.enterContext(a.events("?kind=isolated&kind=reconnected"))
        since = a.get("/v1/members/a")["since"]

        def expect(kind, isolated):
            event = stream.next()
            self.assert_has(event.data, kind=kind, node="a", addr=a.address)
            self.assertNotIn("member", event.data)
            self.assertIs(a.get("/v1/self")["isolated"], isolated)
            self.assertEqual(samples(scrape(a))["gossipod_isolated"], int(isolated))
            self.assert_has(a.get("/v1/members/a"), state="alive", since=since)

        for each in others:
            each.signal(signal.SIGSTOP)
        try:
            expect("isolated", True)
            yield a
        finally:
            for each in others:
                each.signal(signal.SIGCONT)
        expect("reconnected", False)
        a.wait_for_answer("/readyz")

    def test_is_isolated_without_three_peers(self):
        with self.isolate("bcd") as a:
            self.assert_isolated(a)

    def test_is_not_isolated_without_two_peers(self):
        with self.isolate("bc") as a:
            self.assert_not_isolated(a)

    def test_waits_for_suspects_after_the_first_host_has_returned(self):
        a, others = self.cluster("bcd")
        stream = self.enterContext(a.events("?kind=reconnected"))
        for each in others:
            each.signal(signal.SIGSTOP)
            self.addCleanup(each.signal, signal.SIGCONT)
        a.wait_for_answer("/readyz", 503)
        a.wait_for_member("c", "suspect")
        others[0].signal(signal.SIGCONT)
        stream.next()
        a.wait_for_member("b")
        self.assertTrue(a.get("/v1/self")["blind"])
        a.wait_for_answer("/readyz")  # although two hosts never return

    def test_a_host_that_returns_without_responding_is_no_contact(self):
        a = self.agent("a")
        others = self.stand_ins(a, THREE)
        wait_until(lambda: samples(scrape(a))["gossipod_acks_received_total"], "a response")
        others.answers_pings = False
        wait_until(lambda: a.get("/v1/self")["isolated"], "the isolation")
        for name in THREE:
            others.fail(name)
        others.join({"c": {}})

        def is_dead_again():
            self.assertTrue(a.get("/v1/self")["blind"])
            return a.get("/v1/members/c")["state"] == "dead"
        wait_until(is_dead_again, "the verdict")

    def test_brief_contacts_do_not_extend_blind_max(self):
        a = self.agent("a", "-blind-max=7s")
        others = self.stand_ins(a, THREE)
        wait_until(lambda: samples(scrape(a))["gossipod_acks_received_total"], "a response")
        others.answers_pings = False
        a.wait_for_answer("/readyz", 503)
        others.fail("b")
        contacts = []

        def has_ended():
            status = a.get("/v1/self")
            if status["isolated"] and not others.answers_pings:
                contacts.append(status)
                self.assertLess(len(contacts), 5)
            others.answers_pings = status["isolated"]
            return not status["blind"]
        wait_until(has_ended, "the end of the blindness")

    def test_waits_for_the_members_of_its_snapshot_after_a_start_in_a_partition(self):
        snapshot = "".join(f"alive: {name} {free_address()}\n" for name in THREE)
        a = self.agent("a", "-snapshot=snap", "-retry-join", free_address(), "-retry-interval=1s",
                       files={"snap": snapshot})
        a.wait_for_line("Join failed", 3)
        self.stand_ins(a, {"b": {}})
        wait_until(lambda: samples(scrape(a))["gossipod_acks_received_total"], "a response")
        self.assert_isolated(a)
        a.wait_for_answer("/readyz")  # although two hosts never return

    def survivor_of(self, names):
        a, others = self.cluster(names)
        for each in others:
            each.signal(signal.SIGKILL)
        for each in others:
            a.wait_for_status(each.name, "failed")
        a.wait_for_answer("/readyz", 503)
        return a

    def test_recovers_after_all_failed_members_are_removed(self):
        a = self.survivor_of("bcd")
        for name in "bcd":
            a.ask("force-leave", name)
        a.wait_for_answer("/readyz")

    def test_stays_isolated_after_all_others_are_killed(self):
        a = self.survivor_of("bcd")
        self.assert_isolated(a)
        self.agent("e", "-join", a.address)
        a.wait_for_answer("/readyz")
        self.wait_for_equal(lambda: a.get("/v1/self")["isolated"], False)
