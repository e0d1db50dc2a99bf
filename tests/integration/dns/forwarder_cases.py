"""Forwarding resolvers, and programs that query through them."""

import json

from dns_fixture import DOMAIN, SERVICE, DnsCase, dig, fetch, output_of
from support.code_blocks import code_block


class Forwarders(DnsCase):
    def setUp(self):
        super().setUp()
        self.server()
        self.members = [self.web_member(2, "web.rack"), self.web_member(3)]

    def wait_for_addresses(self, *addresses):
        self.wait_for(lambda: dig(SERVICE, port=53).data == list(addresses), addresses)

    def start_dnsmasq(self):
        self.launch("dnsmasq", "--no-daemon", "--no-resolv", "--no-hosts", "--stop-dns-rebind",
                    "-C", self.file("dnsmasq.conf", code_block("dns-dnsmasq")))
        self.wait_for_addresses("10.0.0.2", "10.0.0.3")

    def with_local_resolver(self, *command, servers=("127.0.0.1",)):
        """An empty /run hides the machine's name service cache."""
        resolv = self.file("resolv.conf", "".join(f"nameserver {each}\n" for each in servers)
                           + "options timeout:30\n")
        nsswitch = self.file("nsswitch.conf", "hosts: dns\n")
        script = ("mount -t tmpfs none /run; mount -t tmpfs none /etc;"
                  f'cp {resolv} {nsswitch} /etc; exec "$@"')
        return ["unshare", "--mount", "sh", "-ec", script, "sh", *command]

    def check_forwarding(self):
        for question in (f"web.rack.node.{DOMAIN}", f"web-3.node.{DOMAIN} TXT", f"{SERVICE} AAAA",
                         f"_web._tcp.service.{DOMAIN} SRV", f"_web._tcp.{DOMAIN} SRV +tcp",
                         f"web.role.tag.{DOMAIN}", f"db.service.{DOMAIN}"):
            direct, forwarded = dig(question), dig(question, port=53)
            self.assertEqual((direct.status, direct.data), (forwarded.status, forwarded.data),
                             forwarded.text)
        self.members[0].ask("tags", "-set", "role=db")
        self.wait_for_addresses("10.0.0.3")
        self.wait_for(lambda: dig(f"db.service.{DOMAIN}", port=53).data == ["10.0.0.2"], "db")

    def test_dnsmasq(self):
        self.start_dnsmasq()
        self.check_forwarding()

    def test_unbound(self):
        # Strict QNAME minimization stops at the first intermediate name that does not exist.
        self.launch("unbound", "-d", "-c", self.file("unbound.conf", f"""
            server:
              username: ""
              chroot: ""
              pidfile: ""
              directory: "{self.folder}"
              use-syslog: no
              qname-minimisation-strict: yes
              use-caps-for-id: yes
              local-zone: "." refuse
              local-zone: "{DOMAIN}" transparent
            {code_block("dns-unbound")}"""))
        self.wait_for_addresses("10.0.0.2", "10.0.0.3")
        self.check_forwarding()

    def test_glibc(self):
        self.start_dnsmasq()
        found = output_of(*self.with_local_resolver(*code_block("dns-glibc").split()))
        self.assertCountEqual([["10.0.0.2", SERVICE], ["10.0.0.3", SERVICE]],
                              [line.split() for line in found.splitlines()])

    def test_glibc_asks_the_next_server_about_other_addresses(self):
        self.agent("first", "-dns-addr=127.0.0.2:53")
        self.launch("dnsmasq", "--no-daemon", "--no-resolv", "--no-hosts", "-C", "/dev/null",
                    "--bind-interfaces", "--listen-address=127.0.0.1",
                    "--host-record=printer.test,10.0.0.9")
        self.wait_for(lambda: dig("printer.test", port=53).data, "dnsmasq")
        found = output_of(*self.with_local_resolver("getent", "hosts", "10.0.0.9",
                                                    servers=("127.0.0.2", "127.0.0.1")))
        self.assertEqual(["10.0.0.9", "printer.test"], found.split())

    def test_prometheus(self):
        self.start_dnsmasq()
        self.file("prometheus.yml", code_block("targets-dns"))
        self.launch(*self.with_local_resolver(
            "prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=data",
            "--web.listen-address=127.0.0.1:9090"))

        def targets():
            status, body = fetch(9090, "/api/v1/targets")
            return status == 200 and json.loads(body)["data"]["activeTargets"]

        self.assertCountEqual(
            [f"web.rack.node.{DOMAIN}:8080", f"web-3.node.{DOMAIN}:8080"],
            [target["labels"]["instance"] for target in self.wait_for(targets, "targets")])
