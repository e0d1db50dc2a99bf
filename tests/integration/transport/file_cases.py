"""TLS files in the forms in which people save them."""

import subprocess
import textwrap

from support.agents import OURS
from support.certificates import EXPIRED, NOT_YET_VALID, Authority
from support.harness import PATIENCE
from transport_fixture import TransportCase, as_flags

BOM = "\ufeff"
FORMS = {
    "crlf": lambda text: text.replace("\n", "\r\n"),
    "bom": lambda text: text.replace("-----BEGIN", BOM + "-----BEGIN"),
    "indented": lambda text: textwrap.indent(text, "    "),
    "spaced": lambda text: text.replace("\n", " \n\n"),
    "joined": lambda text: text.replace("-\n-", "--").rstrip(),
    "commented": lambda text: f"Bag Attributes\n    friendlyName: x\n{text}# the end\n",
}


def openssl(*words):
    return subprocess.run(["openssl", *words], capture_output=True, check=True).stdout


class Files(TransportCase):
    def test_text_forms(self):
        a, unrelated = self.node("a"), Authority(self.folder, "Other CA")
        for name, form in FORMS.items():
            options = self.tls_options(name, ca=[unrelated.cert, self.ca.cert],
                                       crl=[self.ca.write_crl()])
            for path in (self.folder / name).iterdir():
                path.write_bytes(form(path.read_text()).encode())
            self.join(a, self.node(name, options))

    def test_one_file_for_the_key_and_the_certificate(self):
        own = self.issue()
        nodes = []
        for name, parts in (("a", [own.key, own.cert]), ("b", [own.cert, own.key])):
            options = self.tls_options(name, own, cert=parts)
            nodes.append(self.node(name, options, tls_key_file=options["tls_cert_file"]))
        self.join(*nodes)

    def test_key_types(self):
        a = self.node("a")
        for name, key_type in (("rsa", "rsa:2048"), ("ed25519", "ed25519")):
            self.join(a, self.node(name, self.tls_options(name, self.issue(key_type=key_type))))
        options = self.tls_options("traditional")
        key = options["tls_key_file"]
        key.write_bytes(openssl("ecparam", "-name", "prime256v1")
                        + openssl("pkey", "-traditional", "-in", key))
        self.join(a, self.node("traditional", options))

    def test_a_node_does_not_start_with_invalid_files(self):
        own = self.issue()

        def check(option, reason, certificate=own, content=None):
            options = self.tls_options("a", certificate, crl=[self.ca.write_crl()])
            if content is not None:
                options[option].write_bytes(content)
            done = subprocess.run([OURS, "node", "--bind=127.0.0.1:0", *as_flags(options)],
                                  input="quit\n", capture_output=True, text=True, timeout=PATIENCE,
                                  check=False)
            self.assertNotEqual(done.returncode, 0, done)
            self.assertRegex(done.stderr.replace("-", "_"), option)
            self.assertRegex(done.stderr, f"{options[option]}: .*{reason}")

        check("tls_cert_file", "is not PEM",
              content=openssl("x509", "-in", own.cert, "-outform", "DER"))
        check("tls_cert_file", "is UTF-16", content=own.cert.read_text().encode("utf-16"))
        check("tls_cert_file", "has no certificate", content=own.key.read_bytes())
        check("tls_key_file", "has no private key", content=own.cert.read_bytes())
        for form in ([], ["-traditional"]):
            locked = openssl("pkey", *form, "-in", own.key, "-aes256", "-passout", "pass:abcd")
            check("tls_key_file", "has a passphrase", content=locked)
        check("tls_crl_file", "no CA in tls_ca_file has signed",
              content=Authority(self.folder).write_crl().read_bytes())
        many_names = [f"DNS:{'x' * 50}{number}.example" for number in range(600)]
        check("tls_cert_file", "members accept at most 32768", self.ca.issue("a", many_names))
        check("tls_cert_file", "has expired", self.issue(period=EXPIRED))
        check("tls_cert_file", "is not yet valid", self.issue(period=NOT_YET_VALID))
        check("tls_cert_file", "usage clientAuth", self.issue(usages=["serverAuth"]))
        check("tls_cert_file", "wrong name", self.ca.issue("a", ["DNS:other.example"]))
        check("tls_cert_file", "unknown CA", self.issue(Authority(self.folder, "Other CA")))
