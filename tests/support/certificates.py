"""Certificates for tests, made with the `openssl` command.

    ca = Authority(folder)
    web = ca.issue("web", ["DNS:localhost", "IP:127.0.0.1"])
    context.load_cert_chain(web.cert, web.key)
    ca.revoke(web)
    crl = ca.write_crl()
"""

import subprocess
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

# The start and the end of a validity period, relative to now.
Period = tuple[timedelta, timedelta]
VALID = (timedelta(days=-1), timedelta(days=30))
EXPIRED = (timedelta(days=-2), timedelta(days=-1))
NOT_YET_VALID = (timedelta(days=1), timedelta(days=2))

CONFIG = """
[ca]
default_ca = authority
[authority]
database = index
new_certs_dir = .
rand_serial = yes
unique_subject = no
default_md = sha256
policy = policy
[policy]
commonName = supplied
[req]
distinguished_name = policy
"""


@dataclass(frozen=True)
class Certificate:
    cert: Path
    key: Path


class Authority:
    """A root CA, or an intermediate CA of `parent`, in a new directory inside `folder`. Its own
    certificate is `cert`. One thread at a time may use it.
    """

    def __init__(self, folder: Path | str, name: str = "Test CA", *,
                 parent: Authority | None = None, period: Period = VALID) -> None:
        self.folder = Path(tempfile.mkdtemp(prefix="ca_", dir=folder)).absolute()
        (self.folder / "config").write_text(CONFIG)
        (self.folder / "index").touch()
        self.own = Certificate(self.folder / "ca.pem", self.folder / "ca.key")
        self.cert = self.own.cert
        (parent or self)._sign(self.own, name, period, [
            "basicConstraints = critical, CA:TRUE", "keyUsage = critical, keyCertSign, cRLSign"])

    def issue(self, name: str, sans: Sequence[str] = (), *,
              usages: Sequence[str] = ("serverAuth", "clientAuth"),
              period: Period = VALID, key_type: str = "ec") -> Certificate:
        """`name` is the common name. Empty `sans` or `usages` omit that extension. `key_type` is
        an argument of `openssl req -newkey`.
        """
        folder = Path(tempfile.mkdtemp(dir=self.folder))
        issued = Certificate(folder / "cert.pem", folder / "key.pem")
        lists = {"subjectAltName": sans, "extendedKeyUsage": usages}
        self._sign(issued, name, period, [
            "basicConstraints = CA:FALSE", "keyUsage = critical, digitalSignature",
            *(f"{key} = {', '.join(values)}" for key, values in lists.items() if values)], key_type)
        return issued

    def revoke(self, certificate: Certificate) -> None:
        self._ca("-revoke", certificate.cert)

    def write_crl(self, period: Period = VALID) -> Path:
        """Writes or replaces this CA's revocation list."""
        path = self.folder / "crl.pem"
        start, end = _times(period)
        self._ca("-gencrl", "-crl_lastupdate", start, "-crl_nextupdate", end, "-out", path)
        return path

    def _sign(self, subject: Certificate, name: str, period: Period, extensions: list[str],
              key_type: str = "ec") -> None:
        (self.folder / "extensions").write_text("\n".join(extensions) + "\n")
        curve = ["-pkeyopt", "ec_paramgen_curve:P-256"] if key_type == "ec" else []
        self._openssl("req", "-new", "-newkey", key_type, *curve,
                      "-noenc", "-subj", f"/CN={name}", "-keyout", subject.key, "-out", "request")
        start, end = _times(period)
        self._ca("-batch", "-notext", "-in", "request", "-extfile", "extensions",
                 "-startdate", start, "-enddate", end, "-out", subject.cert,
                 *(["-selfsign"] if subject == self.own else []))

    def _ca(self, *words: str | Path) -> None:
        self._openssl("ca", "-cert", self.own.cert, "-keyfile", self.own.key, *words)

    def _openssl(self, command: str, *words: str | Path) -> None:
        done = subprocess.run(["openssl", command, "-config", "config", *words], cwd=self.folder,
                              capture_output=True, text=True, check=False)
        assert done.returncode == 0, done


def _times(period: Period) -> list[str]:
    return [f"{datetime.now(UTC) + offset:%Y%m%d%H%M%SZ}" for offset in period]
