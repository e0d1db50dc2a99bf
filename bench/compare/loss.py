"""Packet loss that is the same for every implementation: nftables in a private network namespace.

A program that sends several datagrams in one segmented write loses all of them or none.
"""

import os
import subprocess

SETUP = """PATH=$PATH:/usr/sbin; ip link set lo up
nft 'add table ip loss; add chain ip loss in {{ type filter hook input priority 0; }}
add rule ip loss in meta l4proto udp numgen random mod 100 < {percent} drop'
exec "$@"
"""


def prefix(percent: int) -> list[str]:
    """The words that run the command after them with that share of its datagrams dropped."""
    user = [] if os.geteuid() == 0 else ["--map-root-user"]
    return ["unshare", *user, "--net", "sh", "-ec", SETUP.format(percent=percent), "sh"]


def available() -> bool:
    try:
        return subprocess.run([*prefix(1), "true"], capture_output=True,
                              check=False).returncode == 0
    except OSError:
        return False
