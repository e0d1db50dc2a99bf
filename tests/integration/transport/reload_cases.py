"""TLS files that change while the members run."""

import shutil
import ssl
from datetime import timedelta

from support.certificates import EXPIRED, Authority
from support.harness import until
from transport_fixture import (
    TransportCase,
    log_lines,
    stats,
    wait_for_count,
    wait_for_log,
    wait_for_probes,
    write_files,
)
from wire_client import connect, tls_client

DAY = 86_400
LONGER = (timedelta(days=-1), timedelta(days=90))


class ReloadCase(TransportCase):
    def assert_presents(self, node, certificate):
        with tls_client(self.issue()).wrap_socket(connect(node)) as link:
            self.assertEqual(link.getpeercert(binary_form=True),
                             ssl.PEM_cert_to_DER_cert(certificate.cert.read_text()))

    def assert_no_deaths(self, nodes):
        """A probe is lost if its connection closes, so a busy machine may see a suspicion."""
        for node in nodes:
            until(lambda each=node: stats(each)["members_alive"] == len(nodes),
                  "all members are alive", *nodes)
        self.assertEqual([event for node in nodes for event in node.seen("dead")], [])

    def change(self, nodes, sources):
        """Rewrites files of each node, and waits until all use them."""
        counts = [stats(node)["tls_reloads"] for node in nodes]
        for node in nodes:
            self.swap(node.name, **sources())
        for node, count in zip(nodes, counts, strict=True):
            wait_for_count(node, "tls_reloads", count + 1)

    def swap(self, name, **sources):
        """Replaces the files together, as the kubelet updates a Secret's volume."""
        volume = self.folder / name
        data = volume / "..data"
        old = data.resolve()
        new = old.with_name(old.name + "+")
        shutil.copytree(old, new)
        write_files(new, **sources)
        (volume / "..data_tmp").symlink_to(new.name)
        (volume / "..data_tmp").rename(data)
        shutil.rmtree(old)

    def node_with_secret(self, name, certificate=None, **sources):
        options = self.tls_options(name, certificate, **sources)
        volume = self.folder / name
        files = list(volume.iterdir())
        (volume / "..1").mkdir()
        (volume / "..data").symlink_to("..1")
        for file in files:
            file.rename(volume / "..1" / file.name)
            file.symlink_to(f"..data/{file.name}")
        return self.node(name, options)


class Renewal(ReloadCase):
    def check_renewal(self, a, replace):
        _, b = self.join(a, self.node("b"))
        self.assertAlmostEqual(stats(a)["tls_expiry_seconds"], 30 * DAY, delta=600)
        new = self.issue(period=(timedelta(days=-1), timedelta(days=10)))
        replace(cert=[new.cert], key=[new.key])
        wait_for_log(a, "tls_reloaded")
        self.assert_presents(a, new)
        self.assertAlmostEqual(stats(a)["tls_expiry_seconds"], 10 * DAY, delta=600)
        self.assert_delivers(a, b)
        self.assert_never_suspected(a, b)
        self.assertEqual(log_lines(b, "tls_"), [])

    def test_in_place(self):
        self.check_renewal(self.node("a"), lambda **new: write_files(self.folder / "a", **new))

    def test_by_rename(self):
        def rename(**sources):
            for name, (path,) in sources.items():
                shutil.copy(path, self.folder / "new").rename(self.folder / "a" / f"{name}.pem")
        self.check_renewal(self.node("a"), rename)

    def test_by_the_symbolic_link_of_a_kubernetes_secret(self):
        self.check_renewal(self.node_with_secret("a"), lambda **new: self.swap("a", **new))

    def test_the_expiry_is_that_of_the_issuer_if_it_comes_first(self):
        a = self.node("a", self.tls_options("a", self.issue(period=LONGER)))
        self.assertAlmostEqual(stats(a)["tls_expiry_seconds"], 30 * DAY, delta=600)

    def test_the_old_certificates_expire_after_the_renewal(self):
        new = self.issue()

        def connect_and_renew(brief, prefix):
            nodes = self.join(*(self.node_with_secret(prefix + name, brief) for name in "abc"))
            self.change(nodes, lambda: {"cert": [new.cert], "key": [new.key]})
            return nodes

        nodes = self.across_expiry(connect_and_renew, seconds=7)
        until(lambda: any(log_lines(node, "has expired") for node in nodes), "the expiry", *nodes)
        wait_for_probes(nodes, 3)
        self.assert_delivers(*nodes)
        self.assert_no_deaths(nodes)
        self.assertEqual([log_lines(node, "warning tls_") for node in nodes], [[], [], []])


class InvalidFiles(ReloadCase):
    def check_rejected(self, file, damage, reason):
        old = self.issue()
        a = self.node("a", self.tls_options("a", old, crl=[self.ca.write_crl()]))
        path = self.folder / "a" / f"{file}.pem"
        content = path.read_bytes()
        damage(path)
        wait_for_log(a, "error", "tls_reload_failed", f"tls_{file}_file", reason)
        self.assert_presents(a, old)
        _, b = self.join(a, self.node("b"))
        wait_for_probes([a], 5)  # the files are read twice more meanwhile
        self.assertEqual(len(log_lines(a, "tls_reload")), 1, a.story())
        path.write_bytes(content)
        wait_for_log(a, "tls_reloaded")
        counters = stats(a)
        self.assertEqual((counters["tls_reloads"], counters["tls_reloads_failed"]), (1, 1))
        self.assert_never_suspected(a, b)

    def test_a_half_written_certificate(self):
        self.check_rejected("cert", lambda path: path.write_bytes(path.read_bytes()[:300]),
                            "is incomplete")

    def test_a_half_written_second_ca(self):
        self.check_rejected("ca", lambda path: path.write_bytes((path.read_bytes() * 2)[:-200]),
                            "is incomplete")

    def test_the_key_of_another_certificate(self):
        self.check_rejected("key", lambda path: shutil.copy(self.issue().key, path),
                            "is not the key of the first certificate")

    def test_an_empty_revocation_list_file(self):
        self.check_rejected("crl", lambda path: path.write_bytes(b""), "is empty")

    def test_a_missing_key(self):
        self.check_rejected("key", lambda path: path.unlink(), "No such file")

    def test_an_expired_certificate(self):
        old, expired = self.issue(), self.issue(period=EXPIRED)
        a = self.node_with_secret("a", old)
        self.swap("a", cert=[expired.cert], key=[expired.key])
        wait_for_log(a, "tls_reload_failed", "has expired")
        self.assert_presents(a, old)


class Trust(ReloadCase):
    def test_a_revocation_closes_open_connections(self):
        revoked = self.issue()
        a, b, c = self.join(self.node_with_secret("a", crl=[self.ca.write_crl()]),
                            self.node_with_secret("b", crl=[self.ca.write_crl()]),
                            self.node("c", self.tls_options("c", revoked)))
        until(lambda: all(stats(c)[gauge] >= 2 for gauge in ("bonds", "packet_connections")),
              "c has connections of both kinds", c)
        self.ca.revoke(revoked)
        self.change([a, b], lambda: {"crl": [self.ca.write_crl()]})
        for node in (a, b):
            wait_for_log(node, "info", "tls_failed", "is revoked")
        c.write("broadcast too late")
        until(lambda: stats(c)["bonds"] == stats(c)["packet_connections"] == 0,
              "c has no connections", c)
        for node in (a, b):
            node.wait_kind("dead", node="c")
            self.assertEqual(node.seen("message"), [])
        self.assert_delivers(a, b)
        self.assert_never_suspected(a, b)

    def test_a_rolling_change_of_the_ca(self):
        nodes = self.join(*(self.node_with_secret(name) for name in "abc"))
        new_ca = Authority(self.folder, "New CA")
        new = self.issue(new_ca)
        for sources in ({"ca": [self.ca.cert, new_ca.cert]}, {"cert": [new.cert], "key": [new.key]},
                        {"ca": [new_ca.cert]}):
            for group in (nodes[:1], nodes[1:]):
                self.change(group, sources.copy)
                self.assert_delivers(*nodes)
        wait_for_probes(nodes, 3)
        self.assert_no_deaths(nodes)
        for node in nodes:
            self.assertEqual(stats(node)["tls_handshakes_failed"], 0, node.story())
            self.assertEqual(node.seen("missed"), [])
        self.assertIn("unknown CA", self.node("old").join(nodes[0])["error"])
