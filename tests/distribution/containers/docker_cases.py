"""Acts as Docker for the Compose file and for the manual's docker run command."""

import argparse
import re
import signal
import subprocess

import yaml
from container import Spec
from container_fixture import ContainerCase, keygen, words_after
from image import FILES, known
from support.agents import OURS
from support.code_blocks import code_block

RESOLVER = "options ndots:0"


class Docker(ContainerCase):
    def setUp(self):
        super().setUp()
        self.compose = yaml.safe_load((FILES / "compose.yaml").read_text())
        self.shell = {"GOSSIPOD_KEY": keygen()}

    def mount(self, text):
        """A new named volume gets the content and owner that its mount point has in the image."""
        name, target = text.split(":")
        folder = self.folder / f"volume-{name}"
        if not folder.exists():
            subprocess.run(["cp", "-a", f"{self.image.root}{target}", folder], check=True)
        return folder, target, False

    def up(self, name):
        service = known(self.compose["services"][name], "image", "pull_policy", "command",
                        "environment", "read_only", "cap_drop", "security_opt", "restart",
                        "stop_grace_period", "healthcheck", "hostname", "volumes")
        for volume in service["volumes"]:
            self.assertIn(volume.split(":")[0], self.compose["volumes"])
        env = {key: re.sub(r"\$\{(\w+):\?.*\}", lambda found: self.shell[found[1]], value)
               for key, value in service["environment"].items()}
        spec = Spec(service["hostname"], self.image.entrypoint + service["command"],
                    self.image.user, [self.image.group], service["read_only"],
                    service["cap_drop"] == ["ALL"],
                    "no-new-privileges:true" in service["security_opt"], env,
                    [self.mount(volume) for volume in service["volumes"]])
        container = self.create(lambda _: spec, RESOLVER)
        self.names.set_hosts({each: [address] for each, address in self.addresses().items()})
        return container

    def is_healthy(self, container):
        kind, *argv = self.compose["services"][container.name]["healthcheck"]["test"]
        self.assertEqual("CMD", kind)
        return container.run(*argv, check=False).returncode == 0

    def wait_until_healthy(self):
        for each in self.containers.values():
            each.wait_for(lambda each=each: self.is_healthy(each), "health")
        self.wait_for_cluster()

    def write_key(self, line):
        """Returns the variables in the resulting .env."""
        subprocess.run(["sh", "-c", line.replace("docker run --rm gossipod", '"$0"'), OURS],
                       cwd=self.folder, check=True)
        self.assertEqual(0o600, (self.folder / ".env").stat().st_mode & 0o777)
        return dict([(self.folder / ".env").read_text().strip().split("=", 1)])

    def test_compose_up_restart_after_a_crash_down_and_up(self):
        up, members = code_block("container-compose").splitlines()
        self.shell = self.write_key(code_block("container-run").splitlines()[0])
        self.assertEqual("docker compose up --wait", up)
        names = list(self.compose["services"])
        first, *_ = [self.up(name) for name in names]
        self.wait_until_healthy()
        listed = first.run(*words_after(f"docker compose exec {names[0]}", members))
        self.assertIn(names[2], listed.stdout)

        first.kill()
        first.start()
        self.wait_until_healthy()

        for container in self.containers.values():
            container.signal(signal.SIGTERM)
        for name in names:
            grace = int(self.compose["services"][name]["stop_grace_period"].removesuffix("s"))
            self.assertEqual(0, self.containers[name].wait(grace))
            self.remove(name)
        for name in names:
            self.up(name)
        self.wait_until_healthy()

    def test_an_agent_that_is_not_ready_is_unhealthy(self):
        self.compose["services"]["agent-1"]["environment"]["GOSSIPOD_READY_MEMBERS"] = "2"
        first = self.up("agent-1")
        first.wait_for_line("agent running")
        self.assertFalse(self.is_healthy(first))
        self.up("agent-2")
        self.wait_until_healthy()

    def test_docker_run_runs_handlers_and_reaps_orphans(self):
        parser = argparse.ArgumentParser()
        parser.add_argument("--read-only", action="store_true")
        parser.add_argument("--hostname")
        parser.add_argument("--env-file", choices=[".env"], required=True)
        parser.add_argument("image")
        parser.add_argument("command", nargs=argparse.REMAINDER)
        write_key, start = code_block("container-run").splitlines()
        env = self.write_key(write_key)
        given = parser.parse_args(words_after("docker run --rm -d", start))
        container = self.create(lambda _: Spec(
            given.hostname, self.image.entrypoint + given.command, self.image.user,
            [self.image.group], given.read_only, False, False, env), RESOLVER)
        container.wait_for_line("agent running")
        self.wait_for_cluster()
        self.assertIn("hello", container.run("gossipod", "query", "echo", "hello").stdout)
        orphan = container.run("sh", "-c", "sleep 600 >/dev/null 2>&1 & echo $!").stdout.strip()
        container.run("sh", "-c", f"kill {orphan}")
        container.wait_for(lambda: container.run("test", "-d", f"/proc/{orphan}",
                                                 check=False).returncode, "the orphan to be reaped")

    def test_the_default_command_starts_an_agent(self):
        container = self.create(lambda _: Spec(
            "plain", self.image.entrypoint + self.image.command, self.image.user,
            [self.image.group], True, True, True, self.shell), RESOLVER)
        container.wait_for_line("agent running")
        self.wait_for_cluster()
