"""serf_command_test.py [SERF]: runs the same command lines with all four combinations of Serf's and
our client and agent. Output and exit codes must match those of Serf's client with Serf's agent,
except for values that vary between runs and for DIFFERENCES, which docs/migrating.md lists.
"""

import re
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from support import agents, runner
from support.agents import OURS, PATIENCE, free_address
from support.rpc_fixture import KEY, NEW_KEY, Case
from support.waiting import wait_until

SERF = str(Path(sys.argv[1]).resolve()) if len(sys.argv) > 1 else agents.SERF

VARYING = [
    (r"127\.0\.0\.1:\d+", "ADDRESS"),
    (r'("port": |"Port":)\w+', r"\1PORT"),
    (r"\d+\.\d+ (ms|sec)", "TIME"),
    (r'(health_score( = |": "))\d+', r"\1SCORE"),  # an event-loop stall raises it
    # An IPv4 address has 4 or 16 bytes, depending on how the member was discovered.
    (r"(0x0, ){10}0xff, 0xff, ", ""),
]
DIFFERENCES = [
    (r"(?s)\s*Usage: .*", "\nUSAGE"),
    (r"(?s)(Error joining the cluster: ).*ADDRESS.*", r"\1WHY"),
    (r'((goroutines|max_procs|version)( = |": "))[\w.]+', r"\1RUNTIME"),
    (r"  primary on \d+", ""),
    (r"(Error retrieving members: )(client closed|Failed to compile regex: .*)", r"\1BAD REGEX"),
    (r"R(emoving the primary|equested key)", r"r\1"),  # 0.9.4, not 0.11.0
]
# Lines whose order depends on Go's map iteration or on arrival.
UNORDERED = r"(?m)(^(\t?Ack from|Response from|failed:|\S+  \[\d/|\w+  ADDRESS|\t[A-Z]\w+: ).*\n)+"


def normalized(text):
    for pattern, replacement in VARYING + DIFFERENCES:
        text = re.sub(pattern, replacement, text)
    return re.sub(UNORDERED, lambda run: "".join(sorted(run[0].splitlines(True))), text)


class Scenario:
    """One combination of client and agent."""

    def __init__(self, case, command, agent):
        self.case, self.command, self.program = case, command, agent
        self.transcript = ""

    def agent(self, *words, **options):
        return self.case.agent(*words, program=self.program, **options)

    def pair(self, *flags):
        a = self.agent("a", "-tag", "role=web", *flags)
        b = self.agent("b", "-tag", "role=db", "-join", a.address, *flags)
        a.wait_for_status("b")
        return a, b

    def note(self, line, code, output):
        self.transcript += f"$ {normalized(line)[:70]} -> {code}\n{normalized(output)}\n"

    def run(self, agent, line, until=""):
        """Retries until the output contains `until`, because a slow machine delays replies."""
        command, *words = line.split()

        def attempt():
            done = subprocess.run([self.command, command, f"-rpc-addr={agent.rpc}", *words],
                                  env=agent.env, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                  text=True, timeout=PATIENCE)
            return until in done.stdout and done
        done = wait_until(attempt, f"{until!r} from {self.command} {line} at {self.program}")
        # Go's client may log that its connection was closed.
        output = re.sub(r"(?m)^.*\[ERR\] agent.client: .*\n", "", done.stdout)
        self.note(line, done.returncode, output)


def mistakes(scenario):
    agent = scenario.agent("a")
    for line in ("event", "event a b c", "event -coalesce=maybe a", "event a " + "x" * 600,
                 "event a " + "x" * 500, "force-leave", "force-leave a b", "info -format=xml",
                 "info -x", "info -format", "info -h", "info -rpc-auth=x",
                 "info -rpc-addr=" + free_address(), "join", "join " + free_address(), "keys",
                 "keys -list -use k", "keys -list", "keys -install " + KEY, "keys -remove " + KEY,
                 "keys -install !!", "keys -install AAAAA", "members -tag foo", "members -name (",
                 "members -format=xml", "query", "query a b c", "query -tag foo q",
                 "query -timeout=abc q", "query -relay-factor=256 q", "query -format=xml q",
                 "query _serf_x", "query q " + "x" * 1100, "rtt", "rtt a b c", "rtt nobody", "tags",
                 "tags -set foo", "tags -set a=" + "x" * 600):
        scenario.run(agent, line)


def info_and_token(scenario):
    agent = scenario.agent("a", "-tag", "x=<&>", "-event-handler", "user:deploy=true",
                        "-event-handler", "member-join=true", config={"rpc_auth": "secret"})
    for line in ("info", "info -rpc-auth=wrong", "info -rpc-auth=secret",
                 "info -rpc-auth=secret -format=json", "reachability"):
        scenario.run(agent, line)


def members(scenario):
    a, b = scenario.agent("a", "-tag", "role=web"), scenario.agent("b", "-tag", "role=db")
    for line in ("join " + b.address, f"join -replay {b.address} {free_address()}", "members",
                 "members -detailed", "members -name a -format json", "members -tag role=d.",
                 "members -role web", "members -status left", "members -status left -format json",
                 "tags -set x=<&>\u00e4 -delete role", "members -name a",
                 "members -name a -format json", "tags -delete x", "members -name a",
                 "members -name a -format json", "event -coalesce deploy",
                 "event -coalesce=false deploy v1"):
        scenario.run(a, line)
    scenario.run(a, "rtt b", until="Estimated")
    scenario.run(a, "rtt a b")
    scenario.run(b, "leave")
    scenario.note("its agent", b.wait(), "")
    scenario.run(a, "members -name b", until="left")


def force_leave(scenario):
    a, b = scenario.pair()
    b.stop(signal.SIGKILL)
    scenario.run(a, "members", until="failed")
    scenario.run(a, "force-leave b")
    scenario.run(a, "members", until="left")
    scenario.run(a, "force-leave -prune b")
    wait_until(lambda: "b" not in a.members(), "b to be pruned")
    scenario.run(a, "members")


def queries(scenario):
    a, _ = scenario.pair("-event-handler", "query:echo=cat")
    scenario.run(a, "query -timeout=1s echo hi", until="Total Acks: 2\nTotal Responses: 2")
    scenario.run(a, "query -timeout=1s -no-ack -tag role=db echo hi", until="Responses: 1")
    scenario.run(a, "query -timeout=1s -no-ack -tag role=db|none echo hi", until="Responses: 1")
    scenario.run(a, "query -timeout=1s -node b -relay-factor 1 -format json echo <hi>", until="hi")
    scenario.run(a, "query -timeout=100ms -tag role=nobody -format json echo")
    scenario.run(a, "reachability -verbose", until="Successfully")


def keys(scenario):
    a, _ = scenario.pair("-encrypt", KEY)
    scenario.run(a, "keys -use " + NEW_KEY, until="2/2")
    for line in ("-install " + NEW_KEY, "-use " + NEW_KEY):
        scenario.run(a, "keys " + line, until="Successfully")
    for line in ("-list", "-remove " + NEW_KEY, "-install AAAA"):
        scenario.run(a, "keys " + line, until="2/2")
    scenario.run(a, "keys -remove " + KEY, until="Successfully")
    scenario.run(a, "keys -list", until="2/2")


def monitor(scenario):
    agent = scenario.agent("a")
    agent.wait_for_line("Received event: member-join")
    scenario.run(agent, "monitor -log-level=loud")
    running = scenario.case.background(agent, "monitor", program=scenario.command)
    running.wait_for("[INFO] agent: Serf agent starting")
    for line, shown in (("event -coalesce=false deploy v1", '"user"'),
                        ("query -timeout=1s load", '"query"'), ("tags -set a=1", "\tMembers: ")):
        agent.ask(*line.split())
        running.wait_for(shown)
    agent.stop(signal.SIGKILL)
    code = running.process.wait(PATIENCE)
    scenario.note("monitor", code, re.sub(r"(?m)^\d{4}/.*\n", "", running.output()))


class SameOutput(Case):
    def compare(self, steps):
        scenarios = [Scenario(self, command, agent)
                   for command in (SERF, OURS) for agent in (SERF, OURS)]
        with ThreadPoolExecutor(len(scenarios)) as pool:
            list(pool.map(steps, scenarios))
        for scenario in scenarios[1:]:
            with self.subTest():
                self.assertEqual(scenarios[0].transcript, scenario.transcript,
                                 f"command {scenario.command}, agent {scenario.program}")

    def test_mistakes(self):
        self.compare(mistakes)

    def test_info_and_token(self):
        self.compare(info_and_token)

    def test_members(self):
        self.compare(members)

    def test_force_leave(self):
        self.compare(force_leave)

    def test_queries(self):
        self.compare(queries)

    def test_our_query_matches_whole_tags_of_serf_members(self):
        agent = self.agent("a", "-tag", "role=db-backup", program=SERF)

        def acks(role):
            return agent.ask("query", "-timeout=300ms", f"-tag=role={role}", "q",
                             program=OURS).stdout.count("Ack from")
        wait_until(lambda: acks("web|db-.*"), "an ack")
        self.assertEqual([acks("db"), acks("db|web")], [0, 0])

    def test_keys(self):
        self.compare(keys)

    def test_monitor(self):
        self.compare(monitor)

    def test_version_and_keygen(self):
        for program in (SERF, OURS):
            self.assertRegex(subprocess.check_output([program, "version"], text=True),
                             r"^.*\nAgent Protocol: 5 \(Understands back to: 2\)\n$")
            self.assertRegex(subprocess.check_output([program, "keygen"], text=True),
                             r"^[A-Za-z0-9+/]{43}=\n$")


if __name__ == "__main__":
    sys.exit(runner.run([SameOutput], 8))
