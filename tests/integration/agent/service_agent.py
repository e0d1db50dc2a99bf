"""An agent with services. A service made by switched() passes while its file NAME.up exists."""

import contextlib
import json
import signal
import subprocess
import unittest

from support.agents import Agent
from support.waiting import wait_until

TAG = "gossipod_svc"


def switched(name, port=8080, **check):
    return {"name": name, "port": port,
            "check": {"args": ["test", "-e", f"{name}.up"], "interval": "50ms", **check}}


class ServiceAgent(Agent):
    def __init__(self, name, services, *flags, state="drained.json", settings=None, **named):
        stored = [f"-maintenance-file={state}"] if state else []
        super().__init__(name, *stored, *flags, config={"services": services, **(settings or {})},
                         **named)

    def close(self):
        """SIGKILL alone would leave the children of a running check."""
        if self.process:
            self.signal(signal.SIGCONT)
            with contextlib.suppress(subprocess.TimeoutExpired):
                self.stop(signal.SIGTERM)
        super().close()

    def switch(self, name, up):
        self.write(f"{name}.up", "") if up else (self.folder / f"{name}.up").unlink()

    def reload(self, services, **settings):
        count = self.output().count("Reloading configuration")
        self.write("config.json", {"services": services, **settings})
        self.signal(signal.SIGHUP)
        self.wait_for_line("Reloading configuration", count + 1)
        self.members()  # answered only after the reload

    def local(self):
        return json.loads(self.ask("maint", "-format=json").stdout)


def advertised(observer, name):
    return observer.members().get(name, {}).get("tags", {}).get(TAG)


def wait_for_tag(observer, name, value):
    wait_until(lambda: advertised(observer, name) == value,
               lambda: f"{value!r}, not {advertised(observer, name)!r}")


class ServiceCase(unittest.TestCase):
    def start(self, *words, **named):
        return self.enterContext(ServiceAgent(*words, **named))
