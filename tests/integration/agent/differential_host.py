"""Isolated hosts on which an agent may use its default ports, mDNS and syslog.

Each thread has its own network, which leads nowhere. The host is named host-1, and has eth0 with
10.9.0.1, SEED_IP and fd00::1, and bare0 without an address. No DNS server responds.
"""

import ctypes
import socket
import struct
import subprocess
import threading
from pathlib import Path

SEED_IP = "10.9.0.2"
CLONE_NEWUTS, CLONE_NEWNET = 0x04000000, 0x40000000
ETC = {"hosts": "127.0.0.1 localhost\n::1 localhost\n10.9.0.1 host-1.example.test host-1\n",
       "resolv.conf": "nameserver 127.0.0.1\n", "nsswitch.conf": "hosts: files dns\n"}
NETWORK = f"""link set lo up
link add eth0 type veth peer name bare0
link set bare0 addrgenmode none
link set eth0 addrgenmode none
addr add 10.9.0.1/24 dev eth0
addr add {SEED_IP}/24 dev eth0
addr add fd00::1/64 dev eth0 nodad
addr add fe80::1/64 dev eth0 nodad
link set bare0 up
link set eth0 up
route add default dev eth0
route add ::/0 dev eth0
"""


def replace_system_files(folder):
    """Mounts the name service's files and a /dev with a syslog socket. Needs sandbox.enter()."""
    for name, text in ETC.items():
        Path(folder, name).write_text(text)
        if Path("/etc", name).exists():
            subprocess.run(["mount", "--bind", Path(folder, name), Path("/etc", name)], check=True)
    subprocess.run(["sh", "-ec", """
        mkdir dev; mount -t tmpfs none dev
        for name in zero urandom; do touch dev/$name; mount --bind /dev/$name dev/$name; done
        touch dev/null; mount --bind /dev/null dev/null
        mount --no-mtab --move dev /dev"""], cwd=folder, check=True)
    syslog = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
    syslog.bind("/dev/log")

    def discard():
        while True:
            syslog.recv(1)
    threading.Thread(target=discard, daemon=True).start()


def enter_new_host():
    """Moves the calling thread, and the processes that it starts later."""
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWUTS | CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "unshare failed")
    socket.sethostname("host-1")
    subprocess.run(["ip", "-batch", "-"], input=NETWORK, text=True, check=True)


def open_ports(protocol):
    """The listening sockets of this thread's host, as (port, packed IP address).

    Asks through sock_diag(7), because reading /proc/net/tcp takes longer than starting an agent.
    """
    netlink_sock_diag, by_family, dump, done = 4, 20, 0x301, 3
    states = 1 << 10 if protocol == socket.IPPROTO_TCP else 1 << 7  # listening; not connected
    found = []
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, netlink_sock_diag) as kernel:
        for family, size in ((socket.AF_INET, 4), (socket.AF_INET6, 16)):
            kernel.send(struct.pack("IHH8xBB2xI48x", 72, by_family, dump, family, protocol, states))
            reply = b""
            while True:
                reply = reply or kernel.recv(65536)
                length, kind = struct.unpack_from("IH", reply)
                if kind == done:
                    break
                assert kind == by_family, "the kernel does not list sockets"
                found.append((int.from_bytes(reply[20:22], "big"), reply[24:24 + size]))
                reply = reply[length:]
    return found
