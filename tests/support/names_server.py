"""A dnsmasq server on a private loopback port. It serves a hosts file that the test changes,
forwards no queries, and exits with the test.
"""

import os
import pathlib
import pwd
import re
import shutil
import signal
import tempfile

from support.harness import Process, until
from support.steady_ports import steady_port


class NamesServer(Process):
    def __init__(self, *services, port=None, host="127.0.0.1"):
        """Services are "_name._proto.domain,host,port", in dnsmasq's syntax."""
        program = shutil.which("dnsmasq") or "/usr/sbin/dnsmasq"
        self._folder = tempfile.TemporaryDirectory(prefix="gossipod_names.")
        folder = pathlib.Path(self._folder.name)
        self._hosts = folder / "hosts"
        self._hosts.touch()
        self.port = port or steady_port()
        self.addr = f"{host}:{self.port}"
        lines = ["no-resolv", "no-hosts", "no-poll", "bind-interfaces", "log-queries",
                 "local=/test/", f"listen-address={host}", f"port={self.port}", "pid-file=",
                 f"user={pwd.getpwuid(os.getuid()).pw_name}", f"addn-hosts={self._hosts}",
                 *(f"srv-host={service}" for service in services)]
        configuration = folder / "dnsmasq.conf"
        configuration.write_text("\n".join(lines) + "\n", encoding="ascii")
        super().__init__([program, f"--conf-file={configuration}", "--keep-in-foreground",
                          "--log-facility=-"], "dnsmasq")
        with self.closed_on_failure():
            until(lambda: " read " in self.stderr(), "dnsmasq to read its hosts file", self)

    def set_hosts(self, names):
        """Replaces all address records. `names` maps a name to its addresses."""
        reads = self.stderr().count(" read ")
        text = "".join(f"{ip} {name}\n" for name, ips in names.items() for ip in ips)
        self._hosts.write_text(text, encoding="ascii")
        self.signal(signal.SIGHUP)
        until(lambda: self.stderr().count(" read ") > reads, "dnsmasq to read its hosts file", self)

    def query_count(self):
        return len(re.findall(r" query\[\w+\] ", self.stderr()))

    def close(self):
        super().close()
        self._folder.cleanup()
