"""The TLS transport through the Python package."""

import subprocess
from pathlib import Path

import gossipod
import pytest
from conftest import PATIENCE
from gossipod import sync
from gossipod.options import Options


def test_members_join_over_tls(tmp_path: Path) -> None:
    cert, key = tmp_path / "cert.pem", tmp_path / "key.pem"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-noenc", "-subj", "/CN=test",
                    "-addext", "subjectAltName=DNS:cluster.example", "-out", cert, "-keyout", key],
                   capture_output=True, check=True)
    options: Options = {"port": 0, "packet_transport": "tls",
                        "tls_server_name": ["other.test", "cluster.example"],
                        "tls_ca_file": cert, "tls_cert_file": cert, "tls_key_file": str(key)}
    with (
        sync.Node("anna", **options) as anna,
        sync.Node("bert", seeds=[anna.address], **options) as bert,
    ):
        assert bert.ping("anna", timeout=PATIENCE) > 0
        assert bert.stats()["tls_handshakes"] > 0
    key.write_text("")
    with pytest.raises(gossipod.ConfigError, match="is empty") as raised:
        sync.Node("carl", **options).start()
    assert raised.value.field == "tls_key_file"
