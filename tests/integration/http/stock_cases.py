"""Prometheus, promtool, HAProxy and curl, configured with the snippets in the manual."""

import contextlib
import csv
import http.client
import http.server
import json
import re
import signal
import subprocess
import threading
from urllib.parse import quote

from metric_cases import OPEN, OPEN_TYPE, TEXT_TYPE, samples, scrape
from support.agents import PATIENCE, free_address
from support.code_blocks import code_block
from support.http_agent import READ_TOKEN, WITH_READ_TOKEN, HttpCase
from support.http_wire import Client
from support.steady_ports import steady_port
from support.waiting import wait_until
from text_cases import ODD, shown

MANUAL_ADDRESS = "127.0.0.1:7374"


def adapted(text, changes):
    for old, new in changes.items():
        assert old in text, old
        text = text.replace(old, str(new))
    return text


def output_of(*command):
    done = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE, check=False)
    assert done.returncode == 0, done
    return done.stdout + done.stderr


class Relay(http.server.BaseHTTPRequestHandler):
    """Proxies scrapes and applies `server.changes`, as Prometheus 2 cannot override Accept."""

    def do_GET(self):
        answer = self.server.agent.call_tcp("GET", self.path, None,
                                            {**self.headers, **self.server.changes})
        self.server.types.append(answer.headers["content-type"])
        with contextlib.suppress(ConnectionError):
            self.send_response_only(answer.status)
            self.send_header("Content-Type", answer.headers["content-type"])
            self.end_headers()
            self.wfile.write(answer.body)


class StockCase(HttpCase):
    def start(self, *command):
        process = self.enterContext(subprocess.Popen(command))
        self.addCleanup(process.kill)


class Prometheus(StockCase):
    def start_prometheus(self, *snippets):
        folder, self.address = self.folder(), free_address()
        jobs = "".join(text.removeprefix("scrape_configs:\n") for text in snippets)
        (folder / "config").write_text("global: {scrape_interval: 1s}\nscrape_configs:\n" + jobs)
        self.start("prometheus", f"--config.file={folder}/config", f"--storage.tsdb.path={folder}",
                   f"--web.listen-address={self.address}", "--log.level=error")
        wait_until(lambda: self.fetch("/-/ready"), "Prometheus")

    def fetch(self, path):
        with (contextlib.suppress(ConnectionError),
              contextlib.closing(http.client.HTTPConnection(self.address, timeout=PATIENCE)) as to):
            to.request("GET", path)
            response = to.getresponse()
            return response.status == 200 and response.read().decode()

    def query(self, expression):
        return json.loads(self.fetch("/api/v1/query?query=" + quote(expression)))["data"]["result"]

    def targets(self, job):
        active = json.loads(self.fetch("/api/v1/targets"))["data"]["activeTargets"]
        return {target["discoveredLabels"]["__meta_gossipod_name"]: target["health"]
                for target in active if target["scrapePool"] == job}

    def discover(self, agent):
        self.start_prometheus(
            adapted(code_block("targets-members"), {MANUAL_ADDRESS: agent.http, "15s": "1s"}),
            adapted(code_block("targets-file"), {"/var/lib/prometheus/gossipod": agent.folder}))

    def wait_for_targets(self, **health):
        self.wait_for_equal(lambda: (self.targets("web"), self.targets("members")), (health,) * 2)

    def web(self, name, seed):
        port = steady_port()
        return self.agent(name, "-join", seed.address, "-tag=role=web", "-tag=zone=z",
                          f"-tag=metrics_port={port}", http=port)

    def test_both_formats_give_the_same_series(self):
        relay = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Relay))
        relay.agent, relay.types = self.agent("a", *WITH_READ_TOKEN), []
        relay.changes = {"Host": "a.node.gossipod.internal:7374"}
        threading.Thread(target=relay.serve_forever).start()
        self.addCleanup(relay.shutdown)
        relay.agent.write("copy", READ_TOKEN + "\n")
        self.start_prometheus(adapted(code_block("monitoring-scrape"), {
            MANUAL_ADDRESS: f"127.0.0.1:{relay.server_port}",
            "/etc/prometheus/gossipod.token": relay.agent.folder / "copy"}))

        def series(kind):
            wait_until(lambda: relay.types.count(kind) > 2, lambda: f"{kind} in {relay.types}")
            # A single query, so that all series come from the same scrape.
            found = wait_until(lambda: self.query(
                '{__name__=~"gossipod_.*|process_.*"} and on() up == 1'), "a good scrape")
            return [each["metric"] for each in found]
        before = series(OPEN_TYPE)
        relay.changes["Accept"] = None
        self.assertCountEqual(series(TEXT_TYPE), before)
        self.assertEqual(len(before), len(samples(scrape(relay.agent))))

    def test_a_killed_member_is_down_and_one_that_left_is_gone(self):
        a = self.agent("a", "-sd-file=targets.json")
        b, c = self.web("b", a), self.web("c", a)
        self.discover(a)
        self.wait_for_targets(b="up", c="up")
        self.web("d", a)
        b.stop(signal.SIGKILL)
        a.wait_for_member("b", "dead")
        c.stop()
        self.wait_for_targets(b="down", d="up")
        wait_until(lambda: self.query('up{instance="b",zone="z"} == 0'), "the alarm")

    def test_a_failing_service_is_scraped_at_its_own_port(self):
        port = steady_port()
        a = self.agent("a", f"-tag=gossipod_svc=api:{port}:f", http=port)
        self.start_prometheus(
            adapted(code_block("targets-services"), {MANUAL_ADDRESS: a.http, "15s": "1s"}))
        wait_until(lambda: self.query('up{service="api"} == 1'), "a scrape of the service")

    def test_the_targets_stay_when_all_others_are_gone(self):
        a = self.agent("a", "-sd-file=targets.json", "-retry-join", free_address(),
                       http=steady_port())
        others = [self.web(name, a) for name in "bcd"]
        self.discover(a)
        self.wait_for_targets(b="up", c="up", d="up")

        def failures():
            return samples(self.fetch("/metrics"))["prometheus_sd_http_failures_total"]
        for each in others:
            each.signal(signal.SIGKILL)
        a.wait_for_answer("/sd/prometheus", 503)
        a.stop(signal.SIGKILL)
        a.start()  # it restarts without any known members
        # Prometheus refreshes once a second and applies a new list within 5 s.
        enough = failures() + 7
        wait_until(lambda: failures() >= enough, "refreshes that fail")
        self.assertRegex(scrape(a), r'route="/sd/prometheus",code="503"} [1-9]')
        self.wait_for_targets(b="down", c="down", d="down")

    def test_unusual_names_and_tags_keep_the_list_valid(self):
        a = self.agent("a", "-sd-file=targets.json")
        port = str(a.tcp[1])
        self.stand_ins(a, {text: {"role": "web", "zone": text, "metrics_port": port, text[:9]: ""}
                           for text in ODD})
        self.discover(a)
        self.wait_for_targets(**{shown(text): "up" for text in ODD})


class Tools(StockCase):
    def test_promtool_reads_both_formats(self):
        a, folder = self.agent("a", "-dns-addr=127.0.0.1:0"), self.folder()
        text = scrape(a, OPEN)
        command = adapted(code_block("monitoring-promtool"), {MANUAL_ADDRESS: a.http})
        self.assertEqual(output_of("bash", "-o", "pipefail", "-c", command), "")
        # Only the import command parses OpenMetrics, and it needs a timestamp on each sample.
        (folder / "in").write_text(re.sub(r"(?m)^\w.*", r"\g<0> 1700000000", text))
        blocks = output_of("promtool", "tsdb", "create-blocks-from", "openmetrics", folder / "in",
                           folder / "out")
        self.assertEqual(int(blocks.split()[-2]), len(samples(text)), blocks)

    def test_the_key_alert_fires_at_half_of_the_limit_and_ends_with_a_rotation(self):
        folder, metric = self.folder(), "gossipod_primary_key_seals"
        self.assertIn(metric, samples(scrape(self.agent("a"))))
        (folder / "rules").write_text(code_block("monitoring-key-alert"))
        # Ten members would use up the key in 57 hours, and rotate it after 40.
        series = [{"series": f'{metric}{{job="busy",instance="{number}"}}',
                   "values": f"0+{2**31 // (10 * 57 * 60)}x2400 0+1x120"} for number in range(10)]
        series.append({"series": f'{metric}{{job="quiet"}}', "values": f"{2**29}+1x2520"})
        alert = {"exp_labels": {"job": "busy"},
                 "exp_annotations": {"summary": "Rotate the encryption key"}}
        (folder / "test").write_text(json.dumps({
            "rule_files": ["rules"], "evaluation_interval": "1h",
            "tests": [{"interval": "1m", "input_series": series, "alert_rule_test": [
                {"eval_time": time, "alertname": "GossipodKeyRotationDue", "exp_alerts": alerts}
                for time, alerts in (("28h", []), ("29h", [alert]), ("41h", []))]}]}))
        output_of("promtool", "test", "rules", folder / "test")

    def test_haproxy_follows_readiness(self):
        a, folder = self.agent("a", "-ready-members=2", *WITH_READ_TOKEN), self.folder()
        (folder / "config").write_text(
            f"global\n maxconn 20\n stats socket {folder}/stats\ndefaults\n mode http\n"
            " timeout connect 1m\n timeout server 1m\n timeout check 1m\n"
            + adapted(code_block("monitoring-haproxy"),
                      {"10.0.0.1": "127.0.0.1", "7374": a.tcp[1], "2s": "200ms"}))
        self.start("haproxy", "-q", "-db", "-f", folder / "config")

        def state():
            with contextlib.suppress(OSError), Client(folder / "stats") as client:
                client.send(b"show stat\n")
                server = next(csv.DictReader(client.rest().decode().splitlines()))
                return server["status"], server["check_code"]
        self.wait_for_equal(state, ("DOWN", "503"))
        others = self.stand_ins(a, {"b": {}})
        self.wait_for_equal(state, ("UP", "200"))
        others.leave("b")
        self.wait_for_equal(state, ("DOWN", "503"))

    def test_curl_on_the_socket(self):
        a = self.agent("a")
        curl = ["curl", "-fsSN", "-m", str(PATIENCE), "--unix-socket", a.unix]
        start = json.loads(output_of(*curl, "http://agent/v1/members"))["event"]
        output_of(*curl, "-d", '{"name": "deploy"}', "http://agent/v1/user-events")
        stream = self.enterContext(subprocess.Popen(
            [*curl, f"http://agent/v1/events?after={start}"], stdout=subprocess.PIPE))
        self.addCleanup(stream.kill)
        self.assertIn(b"event: user\n", stream.stdout)
