"""DNS on port 53, and behind systemd-resolved wherever the host's own server is configured."""

from support.code_blocks import code_block
from systemd_fixture import UNIT, SystemdCase


class Dns(SystemdCase):
    def test_port_53(self):
        self.start_cluster()
        self.edit_unit(code_block("systemd-port-53"))
        self.assertEqual("10.0.0.1", self.sh("dig @127.0.0.1 +short peer.node.gossipod.internal"))

    def start_upstream(self):
        self.sh("systemd-run -p Type=forking -p NetworkNamespacePath=/run/netns/peer dnsmasq "
                "--no-resolv --address=/example.org/192.0.2.1 --address=/internal/")

    def assert_both_resolve(self):
        ours = "dig @127.0.0.53 +short peer.node.gossipod.internal"
        self.wait_for(f"{ours} | grep -x 10.0.0.1")
        for _ in range(3):  # a failure would make systemd-resolved switch servers
            self.sh("resolvectl flush-caches")
            self.assertEqual("192.0.2.1", self.sh("dig @127.0.0.53 +short www.example.org"))
            self.assertEqual("10.0.0.1", self.sh(ours))

    def check_resolved(self):
        self.start_upstream()
        self.sh("systemctl restart systemd-resolved")
        self.start_cluster(dns_addr=["7953"], retry_interval="1s", systemd_join_wait="2s")
        self.write("/etc/systemd/system/gossipod-dns.service", code_block("systemd-resolved-unit"))
        self.sh(code_block("systemd-resolved-enable"))
        self.assert_both_resolve()
        for unit in ("systemd-resolved", "gossipod-dns", UNIT):
            self.sh(f"systemctl restart {unit}")
            self.assert_both_resolve()
        self.assertRegex(self.sh("gossipod members"), "host +10.0.0.3:")

    def test_resolved_with_a_server_per_link(self):
        self.sh("resolvectl dns eth0 10.0.0.1")
        self.check_resolved()

    def test_resolved_with_a_global_server_and_after_a_reboot(self):
        self.write("/etc/systemd/resolved.conf", "[Resolve]\nDNS=10.0.0.1\n")
        self.check_resolved()
        self.machine.reboot()
        self.start_upstream()
        self.start_peer()
        self.assert_both_resolve()

    def test_resolved_with_a_server_in_resolv_conf(self):
        self.write("/etc/resolv.conf", "nameserver 10.0.0.1\n")
        self.check_resolved()
