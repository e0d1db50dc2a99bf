"""Gives each test an image, a bridge and a DNS server. No address is used twice."""

import itertools
import shlex
import subprocess
import tempfile
import unittest
from pathlib import Path

from container import Container
from image import Image
from support.agents import OURS
from support.names_server import NamesServer
from support.network import Network, run

PLACES = itertools.count()
ADDRESSES = 6


def keygen():
    return subprocess.check_output([OURS, "keygen"], text=True).strip()


def words_after(start, command):
    assert command.startswith(start + " "), command
    return shlex.split(command.removeprefix(start))


class ContainerCase(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp(prefix="gossipod_containers_"))
        self.addCleanup(self.folder.rmdir)
        # Unmounting removes the files, so nothing deletes recursively above a bind mount.
        run("mount", "-t", "tmpfs", "none", str(self.folder))
        self.addCleanup(run, "umount", "--lazy", str(self.folder))
        self.image = Image(self.folder / "root")
        self.network = Network(ADDRESSES, next(PLACES))
        self.gateway = f"10.77.{self.network.place}.254"
        run("ip", "address", "add", f"{self.gateway}/24", "dev", self.network.bridge)
        self.names = NamesServer(port=53, host=self.gateway)
        self.addCleanup(self.names.close)
        self.containers = {}
        self._unused = iter(range(ADDRESSES))
        self._numbers = {}

    def create(self, spec_for, resolver_options):
        """Starts a container at a new address. spec_for(address) returns its Spec."""
        number = next(self._unused)
        address, namespace = self.network.address(number), self.network.namespace(number)
        run("ip", "-n", namespace, "route", "add", "default", "via", self.gateway)
        spec = spec_for(address)
        folder = self.folder / namespace
        folder.mkdir()
        (folder / "hosts").write_text(f"127.0.0.1 localhost\n{address} {spec.hostname}\n")
        (folder / "resolv.conf").write_text(f"nameserver {self.gateway}\n{resolver_options}\n")
        container = Container(self.image, spec, namespace, address, folder)
        self.addCleanup(container.kill)
        self.containers[container.name], self._numbers[container.name] = container, number
        return container

    def remove(self, name):
        """Kills the container if it still runs. Its address stops responding."""
        self.network.unplug(self._numbers[name])
        self.containers.pop(name).kill()

    def addresses(self):
        return {name: container.address for name, container in self.containers.items()}

    def wait_for_cluster(self):
        for each in self.containers.values():
            each.wait_for(lambda each=each: each.members() == self.addresses(), self.addresses())
