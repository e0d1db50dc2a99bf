"""Joins between hosts: loopback members are refused, and early members merge later.

  hosts_test.py [NAME_FILTER]

Each host is a network namespace in the sandbox. GOSSIPOD_PYTHON and GOSSIPOD_PYTHON_PACKAGE name
the interpreter and the package's folder; a build without the package sets neither.
"""

import contextlib
import itertools
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

from support import sandbox
from support.agents import OURS, Agent
from support.harness import PATIENCE, Node, Process, until
from support.network import Network, run
from support.runner import run as run_cases

KEY = "ab" * 32
AGENT_KEY = "-encrypt=q6urq6urq6urq6urq6urq6urq6urq6urq6urq6urq6s="
REMEDY = "on another host, which cannot reach .* loopback address .*; set bind"
UNREACHABLE = "nobody could reach this node at .*; set bind"
LOOPBACK = "--bind=127.0.0.1:7946"
PLACES = itertools.count(1)


class TwoHosts(unittest.TestCase):
    """Host 0 has the address `near`, and host 1 has `far`, which far.test resolves to."""

    def setUp(self):
        self.network = Network(2, next(PLACES))
        self.near, self.far = map(self.network.address, (0, 1))
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "hosts").write_text(f"{self.far} far.test\n")

    def on(self, host):
        return [*self.network.inside(host), "sh", "-ec",
                f'mount --bind {self.folder}/hosts /etc/hosts; exec "$@"', "sh"]

    def node(self, host, name, *flags):
        node = Node([*self.on(host), OURS, "node", "--json", f"--name={name}", f"--key={KEY}",
                     *flags], name)
        self.addCleanup(node.close)
        return node

    def remote(self):
        return self.node(1, "remote", f"--bind={self.far}:7946")

    def assert_refused(self, *argv, text="", reason=REMEDY):
        done = subprocess.run([*self.on(0), *argv], input=text, capture_output=True, text=True,
                              timeout=PATIENCE, check=False)
        self.assertEqual(done.returncode, 1, done)
        self.assertRegex(done.stdout + done.stderr, reason)

    def assert_never_joined(self, node):
        self.assertEqual(list(node.members()), [node.name])


class Loopback(TwoHosts):
    def test_node_and_run_exit(self):
        remote = self.remote()
        (self.folder / "seeds").write_text(self.far)
        for seeds in (self.far, "far.test", f"file:{self.folder}/seeds",
                      f"127.0.0.1+self,{self.far}+self", f"127.0.0.1:1,{self.far}"):
            flags = [LOOPBACK, f"--key={KEY}", f"--join={seeds}"]
            self.assert_refused(OURS, "node", *flags, text="broadcast hello\nquit\n")
            self.assert_refused(OURS, "node", *flags)
            self.assert_refused(OURS, "run", *flags, "--", "true")
            self.assert_refused(OURS, "run", *flags, "--", "sleep", "1000")
        self.assert_refused(OURS, "run", "--fleet", *flags, "--", "sleep", "1000")
        self.assert_never_joined(remote)

    def test_node_and_run_listen_on_loopback_by_default(self):
        for words in (["node"], ["run", "--", "cat"], ["run", "--fleet", "--", "cat"]):
            with contextlib.closing(Process([*self.on(0), OURS, *words], words[0])) as member:
                def sockets():
                    listed = subprocess.check_output([*self.on(0), "ss", "-Hlntu"], text=True)
                    return [line.split()[4] for line in listed.splitlines()]
                until(lambda: len(sockets()) >= 2, "it listens", member)
                self.assertEqual(set(sockets()), {"127.0.0.1:7946"})
        self.assert_refused(OURS, "node", f"--join={self.far}")

    def test_the_agent_exits(self):
        remote = self.remote()
        for flag in ("-join", "-retry-join"):
            self.assert_refused(OURS, "agent", "-bind=127.0.0.1", AGENT_KEY, flag, self.far)
        self.assert_never_joined(remote)

    def test_an_advertised_loopback_address_is_refused(self):
        self.assert_refused(OURS, "node", f"--key={KEY}", "--bind=0.0.0.0:7946",
                            "--advertise=127.0.1.1", f"--join={self.far}")

    def test_an_advertised_address_does_not_replace_bind(self):
        flag = f"--advertise={self.near}"
        self.assert_refused(OURS, "node", flag, reason=UNREACHABLE)
        self.assert_refused(OURS, "run", "--fleet", flag, "--", "true", reason=UNREACHABLE)

    def test_an_advertised_network_address_is_trusted(self):
        remote = self.remote()
        self.node(0, "proxied", LOOPBACK, f"--advertise={self.near}", f"--join={self.far}")
        remote.wait_kind("join", node="proxied", addr=f"{self.near}:7946")

    def test_a_mixed_list_joins_only_this_host(self):
        remote = self.remote()
        local = self.node(0, "local", f"--bind={self.near}:7000")
        node = self.node(0, "script", LOOPBACK, f"--join={local.addr},far.test,{self.far}")
        joined = node.wait_kind("joined", contacted=1)
        for seed in joined["seeds"][1:]:
            self.assertRegex(seed["error"], REMEDY)
        node.write("broadcast hello")
        local.wait_kind("message")
        until(lambda: "set bind" in node.stderr(), "a retry is refused", node)
        self.assert_never_joined(remote)

    def test_a_changed_list_is_refused(self):
        remote = self.remote()
        local = self.node(0, "local", "--bind=127.0.0.1:7000")
        seeds = self.folder / "seeds"
        seeds.write_text(local.addr)
        node = self.node(0, "script", LOOPBACK, f"--join=file:{seeds}")
        node.wait_kind("joined", contacted=1)
        seeds.write_text(self.far)
        self.assertRegex(node.wait_kind("error", command="join")["error"], REMEDY)
        until(lambda: "set bind" in node.stderr(), "the attempt is refused", node)
        self.assert_never_joined(remote)

    def test_a_local_seed_with_members_on_other_hosts_is_refused(self):
        self.remote()
        local = self.node(0, "local", "--bind=0.0.0.0:7000", f"--join={self.far}:7946")
        local.wait_kind("join", node="remote")
        self.assert_refused(OURS, "node", LOOPBACK, f"--key={KEY}", "--name=script",
                            "--join=127.0.0.1:7000")
        local.wait_kind("leave", node="script")

    def test_an_agent_that_a_local_seed_has_admitted_leaves(self):
        with (Agent("remote", AGENT_KEY, address=f"{self.far}:7946", prefix=self.on(1)),
              Agent("local", AGENT_KEY, "-join", f"{self.far}:7946", address="0.0.0.0:7000",
                    prefix=self.on(0)) as local):
            for flag in ("-join", "-retry-join"):
                self.assert_refused(OURS, "agent", f"-node=agent{flag}", "-bind=127.0.0.1",
                                    AGENT_KEY, flag, "127.0.0.1:7000")
                local.wait_for_status(f"agent{flag}", "left")

    def test_a_snapshot_does_not_lead_to_other_hosts(self):
        remote = self.remote()
        with Agent("a", AGENT_KEY, "-snapshot=snapshot", prefix=self.on(0),
                   files={"snapshot": f"alive: remote {remote.addr}\n"}) as agent:
            agent.wait_for_line(REMEDY)
            agent.wait_for_line("Failed to re-join")
            self.assert_never_joined(remote)


class EarlyStart(TwoHosts):
    def assert_merge(self, command, failed, merged):
        """Runs `command(name, seeds)` on both hosts, and gives them addresses after `failed`."""
        seeds = f"{self.near}:7946+self,{self.far}:7946+self"
        members = []
        for host in (0, 1):
            run(*self.network.inside(host), "ip", "addr", "flush", "dev", "eth0")
            members.append(Process([*self.on(host), *command(f"m{host}", seeds)], f"m{host}"))
            self.addCleanup(members[-1].close)
        until(lambda: all(map(failed, members)), "the joins fail", *members)
        for host, address in enumerate((self.near, self.far)):
            run(*self.network.inside(host), "ip", "addr", "add", f"{address}/24", "dev", "eth0")
        until(lambda: all(map(merged, members)), "they merge", *members)


class Fleet(EarlyStart):
    def test_run_merges_once_the_network_is_up(self):
        self.assert_merge(
            lambda name, seeds: [OURS, "run", "--fleet", f"--name={name}", "--bind=0.0.0.0:7946",
                                 f"--key={KEY}", f"--join={seeds}", "--wait-for=2", "--", "cat"],
            lambda member: "gossipod: join:" in member.stderr(),
            lambda member: "the cluster has 2 members" in member.stderr())


class Python(EarlyStart):
    """The package calls the C API."""

    def python(self, program, *arguments):
        return ["env", f"PYTHONPATH={os.environ['GOSSIPOD_PYTHON_PACKAGE']}",
                os.environ["GOSSIPOD_PYTHON"], "-Buc",
                f"import sys, gossipod\nkeys = [{KEY!r}]\n{program}", *arguments]

    def test_a_script_that_a_local_seed_has_admitted_leaves(self):
        self.remote()
        local = self.node(0, "local", "--bind=0.0.0.0:7000", f"--join={self.far}:7946")
        local.wait_kind("join", node="remote")
        self.assert_refused(*self.python(
            "with gossipod.sync.Node('script', keys=keys, seeds=['127.0.0.1:7000']): pass"))
        local.wait_kind("leave", node="script")

    def test_a_script_without_bind_fails(self):
        remote = self.remote()
        for kind in ("Node", "Serf"):
            self.assert_refused(*self.python(f"""
with gossipod.sync.{kind}("script", seeds={self.far!r}, keys=keys) as node:
    node.broadcast(b"hello")"""))
            self.assert_refused(*self.python(
                f"with gossipod.sync.{kind}('script', advertise={self.near!r}): pass"),
                reason=UNREACHABLE)
        self.assert_never_joined(remote)

    def test_serf_members_merge_once_the_network_is_up(self):
        program = """
with gossipod.sync.Serf(sys.argv[1], bind="0.0.0.0:7946", keys=keys) as node:
    try:
        node.join(sys.argv[2].split(","))
    except gossipod.NoSeedAnswered:
        print("alone")
    node.wait_until(lambda members: len(members) == 2)
    print("merged")
    input()"""
        self.assert_merge(lambda name, seeds: self.python(program, name, seeds),
                          lambda member: "alone" in member.lines(),
                          lambda member: "merged" in member.lines())


if __name__ == "__main__":
    sandbox.enter()
    cases = [Loopback, Fleet, *([Python] if "GOSSIPOD_PYTHON" in os.environ else [])]
    sys.exit(run_cases(cases, 6, *sys.argv[1:]))
