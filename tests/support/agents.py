"""Agents for tests: gossipod's or Serf's, on loopback, each in its own directory.

    with Agent("a") as a, Agent("b", "-join", a.address, program=SERF):
        a.wait_for_line("EventMemberJoin: b")
        a.ask("event", "deploy")
"""

import json
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path
from signal import SIGINT

from support.paths import ROOT
from support.steady_ports import steady_port
from support.waiting import PATIENCE, wait_until

OURS = os.path.abspath(os.environ.get("GOSSIPOD_COMMAND", ROOT / "build/dev/bin/gossipod"))
SERF = shutil.which("serf") or "serf"
READY = "Log data will now stream in"


def free_address():
    return f"127.0.0.1:{steady_port()}"


class Agent:
    """Starts on construction and runs in `folder`. `config` is written to config.json, and `files`
    maps more file names to contents. `prefix` is a wrapper command. ready=False does not wait.
    """

    def __init__(self, name, *flags, program=OURS, config=None, files=None, address=None, rpc=None,
                 env=None, prefix=(), ready=True):
        self.name = name
        self.program = program
        self.address = address or free_address()
        self.rpc = rpc or free_address()
        self.folder = Path(tempfile.mkdtemp(prefix="gossipod_agent_"))
        self.flags = [str(flag) for flag in flags]
        self.env = {key: value for key, value in os.environ.items()
                    if not key.startswith(("SERF_", "NOTIFY_", "WATCHDOG_", "CREDENTIALS_"))}
        self.env["XDG_STATE_HOME"] = str(self.folder / "home")
        if not self.address.startswith(("127.", "[::1]")):  # such tests have a private network
            self.env["GOSSIPOD_REQUIRE_KEY"] = "false"
        self.env.update(env or {})
        self.prefix = list(prefix)
        self.process = None
        if config is not None:
            self.write("config.json", config)
            self.flags += ["-config-file", "config.json"]
        for file, content in (files or {}).items():
            self.write(file, content)
        try:
            self.start(ready)
        except BaseException:
            self.close()
            raise

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def start(self, ready=True):
        """Starts or restarts the agent with the current `program` and `flags`, and a new log."""
        with open(self.folder / "output", "wb") as output:
            self.process = subprocess.Popen(
                [*self.prefix, self.program, "agent", "-node", self.name, "-bind", self.address,
                 "-rpc-addr", self.rpc, *self.flags], cwd=self.folder, env=self.env,
                stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT)
        if ready:
            self.wait_for_line(READY)

    def write(self, file, content):
        """Writes bytes and strings unchanged, and anything else as JSON."""
        if not isinstance(content, (bytes, str)):
            content = json.dumps(content)
        path = self.folder / file
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content.encode() if isinstance(content, str) else content)

    def read(self, file):
        """Returns "" if the file does not exist."""
        path = self.folder / file
        return path.read_text(errors="replace") if path.exists() else ""

    def output(self):
        return self.read("output")

    def wait_for_line(self, pattern, count=1):
        """The `count`th match of a regular expression in its output."""
        def found():
            ended = self.process.poll() is not None
            matches = list(re.finditer(pattern, self.output(), re.M))
            if ended and len(matches) < count:
                raise AssertionError(f"{self.name} ended without {pattern!r}:\n{self.output()}")
            return matches[count - 1:]
        return wait_until(found, lambda: f"{pattern!r} from {self.name}:\n{self.output()}")[0]

    def ask(self, command, *words, program=None, check=True):
        """Runs a client command against it, by default with the agent's own program."""
        done = subprocess.run(
            [*self.prefix, program or self.program, command, f"-rpc-addr={self.rpc}", *words],
            cwd=self.folder, env=self.env, capture_output=True, text=True, errors="replace",
            timeout=PATIENCE, check=False)
        assert not check or done.returncode == 0, done
        return done

    def members(self):
        """Returns the output of `members -format=json`, keyed by name."""
        listed = json.loads(self.ask("members", "-format=json").stdout)["members"]
        return {member["name"]: member for member in listed}

    def wait_for_status(self, name, status="alive"):
        wait_until(lambda: self.members().get(name, {}).get("status") == status,
                   lambda: f"{name} to be {status} for {self.name}:\n{self.output()}")

    def signal(self, number):
        self.process.send_signal(number)

    def wait(self):
        """Returns the exit code."""
        return self.process.wait(PATIENCE)

    def stop(self, number=SIGINT):
        self.signal(number)
        return self.wait()

    def close(self):
        """Kills the agent and removes its folder. Fails if a sanitizer reported an error."""
        if self.process:
            self.process.kill()
            self.process.wait()
        output = self.output()
        shutil.rmtree(self.folder, ignore_errors=True)
        assert not re.search(r"Sanitizer|: runtime error: ", output), output
