"""users_test.py [PART OF A NAME]: which local users the agent serves over TCP, and which listeners
the client trusts. Needs root, and uses the default port in a private network."""

import contextlib
import ctypes
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

from support import runner, sandbox
from support.agents import OURS, PATIENCE, SERF, Agent
from support.http_agent import READ_TOKEN, TOKEN, WITH_READ_TOKEN, WITH_TOKEN, HttpAgent, bearer
from support.http_wire import Client
from support.network import Network
from support.paths import ROOT
from support.rpc_fixture import KEY, NEW_KEY, Case
from support.rpc_wire import pack, request
from support.steady_ports import steady_port

ANNA, BERT, SERVICE, NOBODY = 61001, 61002, 61003, 65534
DEFAULT = "127.0.0.1:7373"
REFUSAL = "Permission denied: .*root and the agent's user.*set rpc_auth"
DISTRUST = f"belongs to user {ANNA}.*-rpc-addr={DEFAULT} or set SERF_RPC_ADDR"
PUBLIC = Path("/run/public")  # other users may be unable to reach the build folder
COMMAND = str(PUBLIC / "gossipod")


def as_user(user):
    return ["setpriv", f"--reuid={user}", f"--regid={user}", "--clear-groups"]


@contextlib.contextmanager
def sockets_of(user):
    """Sockets that this thread creates or accepts meanwhile belong to the user."""
    ctypes.CDLL(None).setfsuid(user)
    try:
        yield
    finally:
        ctypes.CDLL(None).setfsuid(0)


def client(user, *words, program=COMMAND, **env):
    return subprocess.run([*as_user(user), program, *words], stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, timeout=PATIENCE, check=False,
                          env={"PATH": os.environ["PATH"], **env})


class UserCase(Case):
    def agent_of(self, user, *flags, name="a", **options):
        options.setdefault("prefix", as_user(user))
        return self.agent(name, *flags, program=COMMAND, **options)

    def connect_as(self, user, agent):
        with sockets_of(user):
            return self.connect(agent, handshake=False)

    def assert_client(self, code, pattern, *words, **options):
        done = client(*words, **options)
        self.assertRegex(done.stdout, pattern)
        self.assertEqual(done.returncode, code, done)


class Rpc(UserCase):
    def test_only_root_and_the_agents_user_are_served(self):
        port = steady_port()
        agent = self.agent_of(ANNA, "-encrypt", KEY, rpc=f"0.0.0.0:{port}")
        for host in ("127.0.0.1", "127.0.0.2", "[::1]", "[::ffff:127.0.0.1]"):
            address = f"-rpc-addr={host}:{port}"
            for user in (0, ANNA):
                self.assert_client(0, re.escape(KEY), user, "keys", address, "-list")
            for user in (BERT, NOBODY):
                self.assert_client(1, REFUSAL, user, "keys", address, "-list")
        agent.wait_for_line("Refused client .*" + REFUSAL)

    def test_an_agent_of_nobody_serves_nobody(self):
        agent = self.agent_of(NOBODY)
        self.assert_client(0, "alive", NOBODY, "members", f"-rpc-addr={agent.rpc}")

    def test_a_refused_client_cannot_go_on(self):
        agent = self.agent_of(0)
        for command, body in (("auth", {"AuthKey": ""}), ("leave", {})):
            refused = self.connect_as(NOBODY, agent)
            self.assertRegex(refused.error("handshake", Version=1), REFUSAL)
            self.assertEqual(refused.error(command, **body), "Handshake required")
            self.assertEqual(refused.rest(), b"")

    def test_a_token_or_the_socket_admits_other_users(self):
        agent = self.agent_of(0, config={"rpc_auth": "secret"})
        address = f"-rpc-addr={agent.rpc}"
        self.assert_client(0, "alive", BERT, "members", address, SERF_RPC_AUTH="secret")
        self.assert_client(1, "Authentication required", 0, "members", address)
        path = PUBLIC / "rpc.sock"
        self.agent_of(0, f"-rpc-socket={path}")
        self.assert_client(1, "permission denied", BERT, "members", f"-rpc-addr=unix:{path}")
        os.chown(path, BERT, BERT)
        self.assert_client(0, "alive", BERT, "members", f"-rpc-addr=unix:{path}")

    def test_a_closed_socket_is_not_taken_for_roots(self):
        agent = self.agent_of(0)
        agent.signal(signal.SIGSTOP)
        gone = self.connect_as(NOBODY, agent)
        port = gone.socket.getsockname()[1]
        gone.socket.sendall(request("handshake", 1, Version=1) +
                            request("tags", 2, Tags={"x": "1"}))
        gone.close()
        agent.signal(signal.SIGCONT)
        agent.wait_for_line(f"Refused client 127.0.0.1:{port}")
        self.assertEqual(agent.members()["a"]["tags"], {})

    def test_a_client_that_has_finished_sending_is_served(self):
        agent = self.agent_of(0)
        agent.signal(signal.SIGSTOP)
        finished = self.connect_as(0, agent)
        finished.send("handshake", Version=1)
        finished.socket.shutdown(socket.SHUT_WR)
        agent.signal(signal.SIGCONT)
        self.assertEqual(finished.read(), {"Error": "", "Seq": 1})

    def test_root_on_another_host_is_refused(self):
        network, port = Network(2), steady_port()
        self.addCleanup(network.close)
        self.agent_of(0, rpc=f"0.0.0.0:{port}", prefix=network.inside(0))
        address = (network.address(0), port)
        # Without a matching connection, the kernel reports this listener on the client's port.
        with sandbox.entered(network.namespace(0)):
            listener = self.enterContext(socket.create_server(("0.0.0.0", 0)))
            local = self.enterContext(socket.create_connection(address, PATIENCE))
        with sandbox.entered(network.namespace(1)):
            remote = self.enterContext(
                socket.create_connection(address, PATIENCE, listener.getsockname()))
        for each, refused in ((local, False), (remote, True)):
            each.sendall(request("handshake", 1, Version=1))
            self.assertEqual(b"Permission denied" in each.recv(1000), refused)

    def test_unmapped_users_are_not_taken_for_the_agents_user(self):
        agent = self.agent_of(0, prefix=["unshare", f"--map-user={NOBODY}"])
        self.assert_client(1, REFUSAL, BERT, "members", f"-rpc-addr={agent.rpc}")

    def test_refused_clients_displace_only_each_other(self):
        slots = int(re.search(r"rpc_connections_max = (\d+)",
                              (ROOT / "include/gossipod/limits.h").read_text())[1])
        agent = self.agent_of(0)
        slow = self.connect_as(0, agent)
        refused = [self.connect_as(NOBODY, agent) for _ in range(slots)]
        self.assertEqual(refused[0].rest(), b"")
        slow.call("handshake", Version=1)
        self.assertIn("a", agent.members())


class SerfCommand(UserCase):
    def test_it_is_served_or_prints_the_remedy(self):
        self.agent_of(0, "-encrypt", KEY, rpc=DEFAULT)
        serf = shutil.copy(SERF, PUBLIC)
        self.assert_client(0, re.escape(KEY), 0, "keys", "-list", program=serf)
        for words in (["keys", "-list"], ["event", "deploy"], ["leave"]):
            self.assert_client(1, REFUSAL, NOBODY, *words, program=serf)


class Listeners(UserCase):
    def test_another_users_listener_gets_no_secret(self):
        with sockets_of(ANNA):
            listener = self.enterContext(socket.create_server(("127.0.0.1", 7373)))
        listener.settimeout(PATIENCE)
        for line in (f"keys -install {KEY}", f"keys -force -use {KEY}", f"keys -remove {KEY}",
                     f"members -rpc-auth {KEY}", f"event deploy {KEY}", f"query load {KEY}",
                     f"state set password {KEY}"):
            with subprocess.Popen([COMMAND, *line.split()], stdout=subprocess.DEVNULL,
                                  stderr=subprocess.PIPE, text=True, env={}) as process:
                with sockets_of(ANNA):
                    peer = listener.accept()[0]
                with peer, peer.makefile("rb") as received:
                    peer.settimeout(PATIENCE)
                    peer.sendall(pack({"Seq": 1}))
                    self.assertNotIn(KEY.encode(), received.read(), line)
                self.assertRegex(process.stderr.read(), DISTRUST)
            self.assertEqual(process.returncode, 1)

    def test_another_users_agent_gets_secrets_once_it_is_named(self):
        self.agent_of(ANNA, "-encrypt", KEY, rpc=DEFAULT)
        self.assert_client(0, "alive", 0, "members")
        self.assert_client(0, "dispatched", 0, "event", "deploy")
        self.assert_client(1, DISTRUST, 0, "keys", "-install", NEW_KEY)
        self.assertNotIn(NEW_KEY, client(0, "keys", "-list").stdout)
        self.assert_client(0, "dispatched", ANNA, "event", "deploy", "v1")
        self.assert_client(0, "dispatched", 0, "event", f"-rpc-addr={DEFAULT}", "deploy", "v2")
        self.assert_client(0, "dispatched", 0, "event", "deploy", "v3", SERF_RPC_ADDR=DEFAULT)

    def test_root_and_the_service_user_are_trusted(self):
        config = PUBLIC / "auth.json"
        config.write_text('{"rpc_auth": "secret"}')
        for user in (0, SERVICE):
            with Agent("a", f"-config-file={config}", program=COMMAND, rpc=DEFAULT,
                       prefix=as_user(user)):
                self.assert_client(0, "alive", BERT, "members", SERF_RPC_AUTH="secret")

    def test_another_users_listener_does_not_displace_the_units_socket(self):
        self.agent_of(0, name="unit", rpc="unix:/run/gossipod/rpc.sock")
        self.assert_client(0, "dispatched", 0, "event", "deploy", "v1")
        for user, name in ((ANNA, "unit"), (0, "port")):
            with Agent("port", program=COMMAND, rpc=DEFAULT, prefix=as_user(user)):
                self.assert_client(0, f"^{name} ", 0, "members")


class Http(UserCase):
    OPEN = ("/livez", "/readyz", "/ui/", "/metrics", "/sd/prometheus", "/v1/self", "/v1/stats",
            "/v1/members", "/v1/services")
    PRIVATE = ("/v1/events", "/v1/members/a", "/v1/checks", "/v1/state", "/v1/state/a",
               "/v1/self/state")

    def assert_status(self, status, user, agent, paths, headers=None):
        for path in paths:
            with sockets_of(user), Client(agent.tcp) as http:
                self.assertEqual(http.call("HEAD", path, headers=headers).status, status, path)

    def test_other_users_read_no_private_data(self):
        agent = self.enterContext(HttpAgent("a", "-state"))
        self.assert_status(200, 0, agent, self.OPEN + self.PRIVATE)
        self.assert_status(200, NOBODY, agent, self.OPEN)
        self.assert_status(401, NOBODY, agent, self.PRIVATE)
        self.assert_status(401, NOBODY, agent, self.PRIVATE, bearer(TOKEN))
        with sockets_of(NOBODY):
            refusal = agent.call_tcp("GET", "/v1/checks")
        self.assertIn(b"set http_read_token_file", refusal.body)

    def test_the_agents_user_needs_no_token(self):
        agent = self.agent_of(ANNA, "-state", "-http-addr=127.0.0.1:0")
        agent.tcp = ("127.0.0.1", int(agent.wait_for_line(r"HTTP addr: '.*:(\d+)'")[1]))
        for user, status in ((0, 200), (ANNA, 200), (BERT, 401)):
            self.assert_status(status, user, agent, self.PRIVATE)

    def test_either_token_admits_other_users(self):
        for flags, token in ((WITH_TOKEN, TOKEN), (WITH_READ_TOKEN, READ_TOKEN)):
            agent = self.enterContext(HttpAgent("a", "-state", *flags))
            self.assert_status(401, NOBODY, agent, self.PRIVATE)
            self.assert_status(200, NOBODY, agent, self.PRIVATE, bearer(token))


def main():
    if os.geteuid() != 0:
        print("skipped: acting as other users needs root")
        return sandbox.SKIPPED
    sandbox.enter()
    os.umask(0o022)
    subprocess.run(["mount", "-t", "tmpfs", "none", "/run"], check=True)
    for folder in (PUBLIC, Path("/run/gossipod")):
        folder.mkdir()
    tempfile.tempdir = str(PUBLIC)
    Path(COMMAND).touch()
    passwd = PUBLIC / "passwd"
    passwd.write_text(f"root:x:0:0::/:\ngossipod:x:{SERVICE}:{SERVICE}::/:\n")
    for source, target in ((OURS, COMMAND), (passwd, "/etc/passwd")):
        subprocess.run(["mount", "--bind", source, target], check=True)
    # The tests share the default port.
    return runner.run([Rpc, Listeners, Http, SerfCommand], 1, *sys.argv[1:])


if __name__ == "__main__":
    sys.exit(main())
