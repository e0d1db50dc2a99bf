"""Gives each test a machine at 10.0.0.3, with a peer at 10.0.0.1 in a second network namespace."""

import base64
import json
import os
import shutil
import unittest

from support.code_blocks import code_block

UNIT = "gossipod-agent"
SOCKET = "unix:/run/gossipod/rpc.sock"
KEY, SECOND_KEY = (base64.b64encode(os.urandom(32)).decode() for _ in range(2))
AS_NOBODY = "runuser -u nobody --"
PEER = "ip netns exec peer /opt/gossipod"
NETWORK = """[Unit]
Before=network-online.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=ip netns add peer
ExecStart=ip link add eth0 up type veth peer name eth0 netns peer
ExecStart=ip address add 10.0.0.3/24 dev eth0
ExecStart=ip -n peer address add 10.0.0.1/24 dev eth0
ExecStart=ip -n peer link set eth0 up
ExecStart=ip -n peer link set lo up
[Install]
WantedBy=multi-user.target
"""


class SystemdCase(unittest.TestCase):
    new_machine = current = released = None  # set by systemd_test.py

    def setUp(self):
        self.machine = self.new_machine()
        self.addCleanup(self.machine.close)
        self.sh, self.wait_for = self.machine.run, self.machine.wait_for
        self.write = self.machine.write
        self.write("/etc/systemd/system/test-network.service", NETWORK)
        shutil.copy(self.current.command, self.machine.root / "opt/gossipod")
        self.machine.boot()
        self.sh("systemctl enable --now test-network")

    def install(self, distribution=None):
        shutil.copy((distribution or self.current).package, self.machine.root / "srv/gossipod.deb")
        return self.sh("dpkg --install gossipod.deb")

    def start_peer(self, name="peer", address="10.0.0.1"):
        self.sh(f"ip -n peer address replace {address}/24 dev eth0")
        join = "" if name == "peer" else f"-join=10.0.0.1:7946 -rpc-addr=unix:/run/{name}.sock"
        self.sh(f"systemd-run --unit={name} -p Type=notify -p NetworkNamespacePath=/run/netns/peer "
                "-p StateDirectory=peers "
                f"/opt/gossipod agent -node={name} -bind={address} -encrypt={KEY} {join}")

    def start_agent(self, **settings):
        """Follows the manual, with the example configuration and these further settings."""
        example = json.loads(code_block("agent-config"))
        self.write("/srv/agent.json", json.dumps(example | settings))
        self.write("/srv/cluster.key", KEY + "\n")
        return self.sh(code_block("systemd-start"))

    def start_cluster(self, **settings):
        self.install()
        self.start_peer()
        return self.start_agent(**settings)

    def edit_unit(self, text):
        self.write(f"/etc/systemd/system/{UNIT}.service.d/override.conf", text)
        self.sh(f"systemctl daemon-reload; systemctl restart {UNIT}")

    def show(self, name, unit=UNIT):
        return self.sh(f"systemctl show --value --property={name} {unit}")

    def wait_for_property(self, name, pattern, unit=UNIT):
        self.wait_for(f"systemctl show --value --property={name} {unit} | grep -E '^({pattern})'")

    def wait_for_member(self, name, status):
        self.wait_for(f"{PEER} members | grep '^{name} .* {status}'")

    def warnings(self):
        """Those of the agent's current run."""
        run = f"_SYSTEMD_INVOCATION_ID={self.show('InvocationID')}"
        self.wait_for(f"journalctl {run} | grep 'EventMemberJoin: peer'")
        return self.sh(f"journalctl --priority=warning {run}")

    def wait_for_checks(self, commands, health):
        """Replaces the agent's services with one for each command."""
        services = [{"name": name, "port": 80,
                     "check": {"args": ["sh", "-c", f"{command} || exit 2"], "interval": "1s"}}
                    for name, command in commands.items()]
        self.write("/etc/gossipod/checks.json", json.dumps({"services": services}))
        self.sh(f"systemctl reload {UNIT}")
        for name in commands:
            self.wait_for(f"gossipod services -all | grep '^{name} .*{health}'")
