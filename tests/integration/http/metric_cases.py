"""/metrics: content negotiation, syntax and metric names."""

import re

from support.http_agent import HttpCase
from support.paths import ROOT
from support.rpc_wire import Connection
from support.waiting import wait_until

MANUAL = ROOT / "docs/metrics.md"
OPEN = "application/openmetrics-text"
OPEN_TYPE = OPEN + "; version=1.0.0; charset=utf-8"
TEXT_TYPE = "text/plain; version=0.0.4; charset=utf-8"
BUCKETS = {
    "probe_round_trip": "0.0001 0.00025 0.0005 0.001 0.0025 0.005 0.01 0.025 0.05 0.1 0.25 0.5 1.0 "
                        "2.5 +Inf",
    "event_delay": "0.001 0.005 0.025 0.1 0.5 1.0 5.0 30.0 +Inf " * 3,
    "suspicion": "0.1 0.5 1.0 2.5 5.0 10.0 25.0 60.0 +Inf " * 2}
LABELLED = {"drop_": "drops_total{reason", "stream_drop_": "stream_drops_total{reason",
            "claims_": "claims_total{kind", "members_": "members{state"}


def scrape(agent, accept=None):
    return agent.call("GET", "/metrics", headers={"Accept": accept}).body.decode()


def samples(text):
    pairs = [line.rsplit(" ", 1) for line in text.splitlines() if not line.startswith("#")]
    assert len(dict(pairs)) == len(pairs), "duplicate series"
    return {series: float(value) for series, value in pairs}


class Metrics(HttpCase):
    def test_the_format_follows_accept(self):
        a = self.agent("a")
        for wanted, headers in {
            OPEN_TYPE: [OPEN, OPEN.upper(), f"text/plain, {OPEN}", f'{OPEN}; version="1.0.0"',
                        f"{OPEN};version=1.0.0;escaping=allow-utf-8;q=0.5,text/plain;q=0.4",
                        f"{OPEN};version=0.0.1,{OPEN} ; version=1.0.0 ; q=0.1"],
            TEXT_TYPE: [None, "", "*/*", ";;,=,q", f"{OPEN};version=0.0.1", f"{OPEN};q=0",
                        f"{OPEN};q=0.000", f"{OPEN};q=0.5,text/plain", f"{OPEN};version=2.0.0",
                        OPEN + "x", "application/vnd.google.protobuf;encoding=delimited"],
        }.items():
            for accept in headers:
                got = a.call("GET", "/metrics", None, {"Accept": accept, "Accept-Encoding": "gzip"})
                self.assertEqual((got.status, got.headers["content-type"]), (200, wanted), accept)
                self.assertEqual(got.body.endswith(b"\n# EOF\n"), wanted == OPEN_TYPE)

    def test_families_are_well_formed_in_both_formats(self):
        a = self.agent("a")
        for accept, total in ((None, ""), (OPEN, "_total")):
            text = scrape(a, accept).removesuffix("# EOF\n")
            families = re.findall(r"((?:#.*\n)+)((?:\w.*\n)+)", text)
            self.assertEqual("".join(head + body for head, body in families), text)
            names = re.findall(r"# TYPE (\w+)", text)
            self.assertCountEqual(names, set(names))
            self.assertEqual(names, re.findall(r"# HELP (\w+) \S", text))
            for head, body in families:
                name, kind = re.findall(r"# TYPE (\w+) (\w+)", head)[-1]
                end = {"counter": total, "gauge": "", "histogram": "_(bucket|sum|count)"}[kind]
                self.assertRegex(body, rf'\A({name}{end}(\{{(\w+="[^"]*",?)+}})? \S+\n)+\Z')
                self.assertEqual(name.endswith("_total"), kind == "counter" and not accept, name)
                self.assertNotRegex(head, r'[^\\]"' if accept else r'\\"|# UNIT')
            for name, bounds in BUCKETS.items():
                self.assertEqual(re.findall(rf'{name}_seconds_bucket.*le="(.*?)"', text),
                                 bounds.split())

    def test_each_metric_has_its_series_from_the_start(self):
        a = self.agent("a")
        text = scrape(a)
        series, own = samples(text), a.get("/v1/self")
        for name in a.get("/v1/stats")["stats"]:
            forms = [f'{family}="{name.removeprefix(prefix)}"}}'
                     for prefix, family in LABELLED.items() if name.startswith(prefix)]
            found = [form for form in (*forms, name, name + "_total")
                     if "gossipod_" + form in series]
            self.assertEqual(len(found), 1, name)
        self.assertEqual(series['gossipod_drops_total{reason="crc"}'], 0)
        self.assertEqual(
            series[f'gossipod_build_info{{version="{own["version"]}",body="{own["body"]}"}}'], 1)
        self.assertLess(series["process_open_fds"], series["process_max_fds"])
        self.assertGreater(series["process_resident_memory_bytes"], 1 << 20)

    def test_the_families_of_the_manual_exist(self):
        text = scrape(self.agent("a", "-dns-addr=127.0.0.1:0"))
        named = set(re.findall(r"`((?:gossipod|process)_[a-z_]+)[`{]", MANUAL.read_text()))
        self.assertGreater(len(named), 10)
        self.assertLessEqual(named, set(re.findall(r"# TYPE (\w+)", text)))

    def test_events_are_counted_and_labels_contain_no_names(self):
        a = self.agent("a", "-event-handler", "user=true")
        others = self.stand_ins(a, {"secret-1": {}, "secret-2": {}})
        self.enterContext(a.events())
        self.enterContext(Connection(a)).call("stream", Type="user")
        others.user_event("secret")
        others.suspect("secret-1", by="secret-2")
        others.join({"secret-1": {}})
        others.suspect("secret-1", by="secret-2")
        others.fail("secret-1")
        a.call("GET", "/secret")

        def empty():
            return [name for name, n in samples(scrape(a)).items()
                    if "_seconds_count" in name and n == 0]
        self.wait_for_equal(empty, [])
        wait_until(lambda: samples(scrape(a))['gossipod_members{state="dead"}'], "the gauge")
        text = scrape(a)
        self.assertNotRegex(" ".join(samples(text)), "secret")
        self.assertRegex(text, r'gossipod_http_requests_total\{route="/metrics",code="200"} [1-9]')
        for histogram in re.findall(r"(?:\w+_bucket.*\n)+(?:\w+_(?:sum|count).*\n){2}", text):
            counts = [n for name, n in samples(histogram).items() if "_sum" not in name]
            self.assertEqual(counts, sorted(counts))
            self.assertEqual(counts[-1], counts[-2])
