"""Hosts with their own name and network stack, on a bridge in the test's network namespace."""

import subprocess

from dns_fixture import DnsCase

BRIDGE_ADDRESS = "10.0.0.254"


def ip(commands, prefix=()):
    subprocess.run([*prefix, "ip", "-batch", "-"], text=True, check=True, input=commands + "\n")


class Host:
    """web-N at 10.0.0.N. `prefix` runs a command on it."""

    def __init__(self, case, number):
        self.name = f"web-{number}"
        self.address = f"10.0.0.{number}"
        self.folder = case.folder / self.name
        self.folder.mkdir()
        # The namespaces last until this process's input is closed.
        holder = case.enterContext(subprocess.Popen(
            ["unshare", "--net", "--uts", "sh", "-ec", f"hostname {self.name}; echo; exec cat"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        case.assertEqual(b"\n", holder.stdout.readline())
        self.prefix = ["nsenter", "--net", "--uts", f"--target={holder.pid}"]
        ip(f"link add {self.name} master lan up type veth peer name eth0 netns {holder.pid}")
        ip(f"link set lo up\naddress add {self.address}/24 dev eth0\nlink set eth0 up",
           self.prefix)


class HostsCase(DnsCase):
    def hosts(self, count):
        ip("address delete 10.0.0.1/16 dev lo\nlink add lan up type bridge\n"
           f"address add {BRIDGE_ADDRESS}/24 dev lan")
        return [Host(self, number) for number in range(1, count + 1)]
