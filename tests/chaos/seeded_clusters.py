"""Clusters of library nodes or agents that are configured with a seed: the first member."""

import contextlib
import http.client
import json
import subprocess
import threading

from support.harness import PATIENCE, Missing, Node, Process
from support.sandbox import entered

from cluster import PORT, Cluster

HTTP_PORT = 7374


class AgentNode(Node):
    """`gossipod agent` with the interface of a Node. Its HTTP event stream adds to its lines."""

    ours = True

    def __init__(self, program, namespace, name, flags):
        Process.__init__(self, [*program, "agent", "-node", name, "-http-addr", str(HTTP_PORT),
                                "-require-key=false", *flags], name)
        self.name = name
        self._program = program
        self._namespace = namespace
        with self.closed_on_failure():
            self.wait(lambda line: "Log data will now stream in" in line.get("text", ""), "ready")
            events = self._get("/v1/events?after=0", timeout=None)
        threading.Thread(target=self._follow, args=(events,), daemon=True).start()

    def _get(self, path, timeout=PATIENCE):
        connection = http.client.HTTPConnection("127.0.0.1", HTTP_PORT, timeout=timeout)
        try:
            with entered(self._namespace):
                connection.request("GET", path, headers={"Connection": "close"})
            return connection.getresponse()
        except OSError as error:
            raise Missing(f"{self.name}: GET {path}: {error}\n{self.story()}") from error

    def _follow(self, events):
        with events, contextlib.suppress(ConnectionError):  # the agent was killed
            for line in events:
                if line.startswith(b"data:") and line.endswith(b"\n"):
                    with self._changed:
                        self._lines.append(json.loads(line[5:]))
                        self._changed.notify_all()

    def members(self):
        with self._get("/v1/members") as response:
            return {row["name"]: row for row in json.load(response)["members"]}

    def command(self, *words):
        """Runs a command such as `gossipod leave` on the agent's host."""
        done = subprocess.run([*self._program, *words], capture_output=True, text=True,
                              timeout=PATIENCE, check=False)
        if done.returncode != 0:
            raise Missing(f"{self.name}: {' '.join(words)}: {done.stdout}{done.stderr}")


class SeededCluster(Cluster):
    """Unlike a seed of the `join` command, a configured seed is retried while the node runs."""

    supports_peer = False
    seed_option = "join"

    def add(self, number):
        self.start_with_seeds(number, [0] if number else [])

    def start_with_seeds(self, number, seed_hosts, **more):
        seeds = [f"{self.network.address(host)}:{PORT}" for host in seed_hosts]
        return self.start(number, **{self.seed_option: seeds}, **more)

    def remove(self, node, name):
        if error := node.ask(f"remove {name}", "removed")["error"]:
            raise Missing(f"{node.name} cannot remove {name}: {error}\n{node.story()}")


class AgentCluster(SeededCluster):
    """The agents have no snapshot."""

    seed_option = "retry_join"

    def launch(self, name, host, ours, settings):
        flags = []
        for option, value in settings.items():
            if option not in ("meta", "trace"):  # only `gossipod node` has these
                flag = {"log": "log-level", "transport": "io-backend"}.get(option, option)
                flags += [f"-{flag.replace('_', '-')}={agent_value(each)}"
                          for each in (value if isinstance(value, list) else [value])]
        return AgentNode([*self.network.inside(host), self.options.command],
                         self.network.namespace(host), name, flags)

    def remove(self, node, name):
        node.command("force-leave", name)


def agent_value(value):
    return {True: "true", "auto": "automatic"}.get(value, value)
