"""Services in the JSON routes, the event stream, Prometheus and the `services` command."""

import json

from metric_cases import samples, scrape
from support.agents import free_address
from support.http_agent import HttpCase
from support.rpc_wire import Connection
from target_cases import META

TAG = "gossipod_svc"
MALFORMED = "gossipod_malformed_service_tags_total"


def brief(instance):
    return " ".join(str(instance[field]) for field in ("name", "node", "port", "health"))


def listed(agent, query=""):
    return [brief(each) for each in agent.get("/v1/services" + query)["services"]]


class Services(HttpCase):
    def test_only_passing_instances_are_listed_unless_all_are_requested(self):
        a = self.agent("a", f"-tag={TAG}=web:81:p;web:80:p;cron:0:p")
        self.stand_ins(a, {"b": {TAG: "web:80:f;api:1:s;db:2:m"}, "c": {TAG: "*;web:80:p"},
                           "d": {"role": "Web", "port": "9"},
                           "e": {"role": "web", "health": "failing"}})
        page = a.get("/v1/services?name=cron")
        self.assert_has(page, blind=False, next=None, event=a.get("/v1/members")["event"])
        self.assertEqual(page["services"], [{"name": "cron", "node": "a", "address": "127.0.0.1",
                                             "port": None, "health": "passing", "tags": []}])
        passing = ["web a 80 passing", "web a 81 passing", "web d 9 passing"]
        for query, wanted in {
            "": ["cron a None passing", *passing], "?name=WEB&all=false": passing, "?name=we": [],
            "?name=db&name=api&all=true": ["api b 1 starting", "db b 2 maintenance"],
            "?name=web&all=true": [*passing[:2], "web b 80 failing", "web c 80 maintenance",
                                   passing[2], "web e None failing"],
        }.items():
            self.assertEqual(listed(a, query), wanted, query)
        for query in ("all=1", "limit=0", "limit=1001", "after=web", "after=6.61.0", "tag=a=b"):
            self.assertEqual(a.call("GET", "/v1/services?" + query).outcome(), "400 bad_query")

    def test_the_role_follows_the_dns_settings(self):
        a = self.agent("a", "-dns-service-tag=job", "-dns-port-tag=at", "-tag=job=db", "-tag=at=1",
                       "-tag=role=web")
        self.wait_for_equal(lambda: listed(a), ["db a 1 passing"])

    def test_pages_contain_each_instance_once(self):
        a = self.agent("a")
        twelve = ";".join(f"s{number}:80:p" for number in range(11)) + ";s1:81:p"
        self.stand_ins(a, {f"m.{n}/&": {TAG: twelve, "role": "x&y.é"} for n in range(100)})
        self.assertEqual(len(listed(a)), 1000)
        for query, count in (("", 1300), ("name=s1&name=s9&limit=7", 300)):
            found, after = [], ""
            while after is not None:
                page = a.get(f"/v1/services?{query}&after={after}")
                found += [(each["name"], each["node"], each["port"]) for each in page["services"]]
                after = page["next"]
            self.assertEqual((len(found), found), (count, sorted(set(found))))
        self.assertEqual(len(a.ask("services").stdout.splitlines()), 1300)

    def test_each_change_is_one_event(self):
        a = self.agent("a")
        events = self.enterContext(a.events("?kind=service"))

        def expect(*wanted):
            got = [events.next().data for _ in wanted]
            self.assertEqual(tuple(f"{brief(each)} {each['previous']}" for each in got), wanted)
            self.assert_has(got[0], kind="service", address="127.0.0.1")

        others = self.stand_ins(a, {"b": {TAG: "web:80:s;db:1:p"}})
        expect("web b 80 starting None", "db b 1 passing None")
        others.join({"b": {TAG: "db:1:p;web:80:s", "unrelated": "1"}})
        others.suspect("b", by="a")
        others.join({"b": {TAG: "web:80:p;db:2:p"}})
        expect("db b 1 removed passing", "web b 80 passing starting", "db b 2 passing None")
        others.join({"b": {TAG: "*;web:80:p"}})
        expect("db b 2 removed passing", "web b 80 maintenance passing")
        others.join({"b": {TAG: "web:80:p"}})
        expect("web b 80 passing maintenance")
        others.fail("b")
        expect("web b 80 removed passing")
        self.assertEqual(a.call("GET", "/v1/services").outcome(), "503 blind")  # the last host
        self.assertEqual(listed(a, "?all=true"), ["web b 80 failing"])
        others.join({"b": {TAG: "web:80:p"}})
        expect("web b 80 passing None")
        others.begin_to_leave("b")
        expect("web b 80 removed passing")
        others.leave("b")
        self.assertEqual(listed(a, "?all=true"), [])
        a.ask("tags", "-set", "role=own")
        expect("own a None passing None")

    def test_tags_and_addresses_are_listed_filtered_and_paged(self):
        a = self.agent("a", f"-tag={TAG}=web:80:p:@fd00~~9/80/p+V1+a=b%2c%1b:@db.test/80/p+v1"
                            ":@127.0.0.1/80/f")
        every = [("127.0.0.1", []), ("db.test", ["v1"]), ("fd00::9", ["V1", "a=b,\x1b"])]
        for query, wanted in {"all=true": every, "service_tag=v1": every[1:], "service_tag=v": [],
                              "service_tag=v1&service_tag=a=b,%1b": every[2:]}.items():
            found, after = [], ""
            while after is not None:
                page = a.get(f"/v1/services?{query}&limit=1&after={after}")
                found += [(each["address"], each["tags"]) for each in page["services"]]
                after = page["next"]
            self.assertEqual(found, wanted, query)
        self.assertEqual([line.split()[2:] for line in a.ask("services").stdout.splitlines()],
                         [["127.0.0.1:80", "passing"], ["db.test:80", "passing", "v1"],
                          ["[fd00::9]:80", "passing", r"V1,a=b,\x1b"]])

    def test_targets_have_the_address_and_tags_of_the_service(self):
        a = self.agent("a")
        gossip = a.address.partition(":")[2]
        a.ask("tags", "-set", f"{TAG}=web:80:p:@fd00~~9/80/f+v1+x:@db.test/{gossip}/p+v1")

        def targets(query):
            return [(*group["targets"], *(group["labels"][META + label] for label in
                                          ("address", "service_address", "service_tags")))
                    for group in a.get("/sd/prometheus?" + query)]
        every = [("127.0.0.1:80", "127.0.0.1", "127.0.0.1", ""),
                 ("[fd00::9]:80", "127.0.0.1", "fd00::9", ",v1,x,"),
                 (f"db.test:{gossip}", "127.0.0.1", "db.test", ",v1,")]
        self.wait_for_equal(lambda: targets("service=web"), every)
        self.assertEqual(targets("service_tag=v1"), every[1:])
        self.assertEqual(targets("service=db&service_tag=v1"), [])

    def test_changes_of_tags_and_addresses_reach_streams_and_handlers(self):
        a = self.agent("a", "-event-handler=service=n=0; while read -r line; do n=$((n + 1)); "
                            'echo "$line"; printenv SERF_SERVICE_TAGS_$n; done >> changes')
        events = self.enterContext(a.events("?kind=service"))
        rpc = self.enterContext(Connection(a))
        stream = rpc.call("stream", Type="service")
        lines = ""
        for field, changes in (
                ("db.test/1/p+a", [("db.test", "passing", None, ["a"])]),
                ("db.test/1/p+$(b)+%00", [("db.test", "passing", "passing", ["$(b)", "\0"])]),
                ("~~1/1/p", [("db.test", "removed", "passing", ["$(b)", "\0"]),
                             ("::1", "passing", None, [])])):
            a.ask("tags", "-set", f"{TAG}=db:0:s:-:@{field}")
            for address, health, previous, tags in changes:
                self.assert_has(events.next().data, address=address, health=health,
                                previous=previous, tags=tags)
                record = rpc.record(stream)
                self.assertEqual((record["Address"], record.get("Tags", [])), (address, tags))
                lines += f"db\ta\t{address}\t1\t{health}\t{previous or 'none'}\n"
                lines += "\n".join(tags).replace("\0", r"\x00") + "\n"
        self.wait_for_equal(lambda: a.read("changes"), lines)

    def test_an_isolated_agent_says_so(self):
        a = self.agent("a", "-retry-join", free_address(), f"-tag={TAG}=web:80:p")
        self.assertTrue(a.wait_for_answer("/v1/services").json()["blind"])
        for path in ("/v1/services?name=db", "/sd/prometheus?service=web"):
            self.assertEqual(a.call("GET", path).outcome(), "503 blind")
        done = a.ask("services", check=False)
        self.assertEqual(done.returncode, 1)
        self.assertIn("isolated", done.stderr)

    def test_the_command(self):
        a = self.agent("a", f"-tag={TAG}=web:80:p;cron:0:f")
        self.stand_ins(a, {"b": {"role": "\x1b[2J\nx"}})

        def rows(*words):
            return [line.split() for line in a.ask("services", *words).stdout.splitlines()]
        web = ["web", "a", "127.0.0.1:80", "passing"]
        self.assertEqual(rows(), [[r"\x1b[2j\x0ax", "b", "127.0.0.1", "passing"], web])
        self.assertEqual((rows("web"), rows("cron")), ([web], []))
        self.assertEqual(rows("-all", "cron"), [["cron", "a", "127.0.0.1", "failing"]])
        self.assertEqual(json.loads(a.ask("services", "-all", "-format=json").stdout),
                         a.get("/v1/services?all=true"))
        self.assertEqual(a.ask("services", "web", "-all", check=False).returncode, 1)

    def test_targets_keep_failing_instances(self):
        a = self.agent("a", "-sd-port=1")
        others = self.stand_ins(a, {
            "b": {TAG: "web:80:p;web:81:f;cron:0:p", "zone": "z"}, "c": {TAG: "*;web:80:p"},
            "d": {TAG: "web:80:p"}, "e": {TAG: "web:80:p"}, "f": {TAG: "db:2:s"}})
        others.fail("d")
        others.leave("e")

        def targets(query):
            return [" ".join([group["labels"].get(META + "service", "-"),
                              group["labels"][META + "name"], group["targets"][0].split(":")[1],
                              group["labels"][META + "health"]])
                    for group in a.get("/sd/prometheus?" + query)]
        web = ["web b 80 passing", "web b 81 failing", "web c 80 maintenance", "web d 80 failing"]
        for query, wanted in {
            "": ["- a 1 passing", "- b 1 failing", "- c 1 maintenance", "- d 1 failing",
                 "- f 1 starting"],
            "service=Web": web, "service=*": [*web, "db f 2 starting"],
            "service=web&tag=zone=z": web[:2], "service=web&state=dead": web[3:],
            "service=cron&service=db&port=7": ["cron b 7 passing", "db f 2 starting"],
        }.items():
            self.assertEqual(targets(query), wanted, query)
        response = a.call("GET", "/sd/prometheus?service=*")
        self.assertEqual(response.headers["x-gossipod-left-out"], "1")
        self.assertEqual(response.json()[0]["labels"][META + "tag_zone"], "z")

    def test_metrics_count_instances_under_a_limited_number_of_names(self):
        a = self.agent("a", f"-tag={TAG}=api:1:p;api:2:p;api:3:f")
        self.stand_ins(a, {"odd": {"role": 'a"\n'},
                           **{f"m{n}": {TAG: f"s{n}:1:m"} for n in range(120)}})
        prefix = "gossipod_service_instances"
        counts = {name.removeprefix(prefix): count for name, count in samples(scrape(a)).items()
                  if name.startswith(prefix)}
        self.assertEqual((len(counts), sum(counts.values())), (101 * 4, 124))
        self.assert_has(counts, **{
            f'{{service="{service}",health="{health}"}}': count for service, health, count in (
                ("api", "passing", 2), ("api", "failing", 1), ("api", "starting", 0),
                ("_other", "passing", 1), ("_other", "maintenance", 21))})

    def test_malformed_tags_are_ignored_counted_and_logged_once(self):
        a = self.agent("a")
        others = self.stand_ins(a, {"b": {TAG: "web:80:p"}})
        self.assertEqual(samples(scrape(a))[MALFORMED], 0)
        for count, text in enumerate(("web", "web:80:p;web:80:f", "web:65536:p", "<b>\n:1:p"), 1):
            for unrelated in "12":
                others.join({"b": {TAG: text, "role": "db", "unrelated": unrelated}})
            self.assertEqual(samples(scrape(a))[MALFORMED], count)
            self.assertEqual(listed(a, "?all=true"), ["db b None passing"])
        others.join({"c": {TAG: ":"}})
        a.wait_for_line(f'malformed {TAG} tag of "c"')
        self.assertEqual(a.output().count(f'malformed {TAG} tag of "b"'), 1)

    def test_maintenance_refuses_unclear_requests(self):
        a = self.agent("a")
        for body in ({}, {"service": "web"}, {"enable": "true"}, {"enable": True, "service": ""},
                     {"enable": True, "name": "web"}):
            self.assertEqual(a.call("POST", "/v1/maintenance", body).outcome(), "422 bad_value")
        self.assertEqual(a.get("/v1/checks"),
                         {"maintenance": None, "services": [], "unmatched_drains": [],
                          "tied_drains": [], "members": []})

    def test_maintenance_drains_and_restores_a_service(self):
        a = self.agent("a", "-maintenance-file=drained.json",
                       config={"service": {"name": "web", "port": 80}})
        for enable, health, listed in ((True, "maintenance", 0), (False, "passing", 1)):
            local = a.call("POST", "/v1/maintenance", {"enable": enable, "service": "web"}).json()
            self.assertEqual(local["services"][0]["health"], health)
            self.wait_for_equal(lambda: len(a.get("/v1/services")["services"]), listed)
