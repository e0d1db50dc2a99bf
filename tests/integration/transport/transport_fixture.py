"""Members for the transport tests, each with TLS files in a folder of its own."""

import contextlib
import os
import tempfile
import time
import unittest
from datetime import timedelta
from pathlib import Path

from support import story
from support.agents import OURS
from support.certificates import Authority
from support.harness import until

NAME = "cluster.example"
# Many probes in a short test, but enough time for each on a busy machine.
TIMINGS = {"probing_interval": "500ms", "ack_timeout": "250ms", "indirect_ack_timeout": "500ms"}


def stats(node):
    return node.ask("stats", "stats")


def log_lines(node, text):
    return [line for line in node.stderr().splitlines() if text in line]


def wait_for_log(node, *parts):
    """Waits for a line that has all the parts."""
    until(lambda: any(all(part in line for part in parts) for line in log_lines(node, "")),
          f"{node.name} logs {parts}", node, pause=0.02)


def wait_for_count(node, counter, count):
    until(lambda: stats(node)[counter] >= count, f"{node.name} counts {count} {counter}", node)


def wait_for_probes(nodes, count):
    """Waits until each node has finished that many more probes."""
    for node, before in [(node, stats(node)["probes"]) for node in nodes]:
        wait_for_count(node, "probes", before + count + 1)


def udp_sockets(pid):
    """Returns the process's lines in the kernel's tables of UDP sockets."""
    own = set()
    for descriptor in Path(f"/proc/{pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            own.add(os.readlink(descriptor))
    lines = [line for table in Path(f"/proc/{pid}/net").glob("udp*")
             for line in table.read_text().splitlines()[1:]]
    return [line for line in lines if f"socket:[{line.split()[9]}]" in own]


def write_files(folder, **sources):
    """Writes NAME.pem for each NAME=[paths], in place."""
    folder.mkdir(exist_ok=True)
    for name, paths in sources.items():
        (folder / f"{name}.pem").write_bytes(b"".join(path.read_bytes() for path in paths))


def as_flags(options):
    return [f"--{name.replace('_', '-')}={value}" for name, value in options.items()]


class TransportCase(unittest.TestCase):
    backend = "auto"
    maxDiff = None

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="gossipod_tls_")))
        self.ca = Authority(self.folder)

    def issue(self, ca=None, **named):
        return (ca or self.ca).issue("member", [f"DNS:{NAME}"], **named)

    def tls_options(self, name, certificate=None, **sources):
        """Writes the files into the folder `name`. `sources` are those of write_files()."""
        certificate = certificate or self.issue()
        sources = {"ca": [self.ca.cert], "cert": [certificate.cert], "key": [certificate.key],
                   **sources}
        write_files(self.folder / name, **sources)
        return {"packet_transport": "tls", "tls_server_name": NAME,
                **{f"tls_{kind}_file": self.folder / name / f"{kind}.pem" for kind in sources}}

    def options_for(self, transport, name):
        return self.tls_options(name) if transport == "tls" else {"packet_transport": transport}

    def node(self, name, options=None, prefix=(), **more):
        """By default, it uses TLS with a valid certificate."""
        options = self.tls_options(name) if options is None else options
        kind = story.Kind([*prefix, OURS, "node", "--transport", self.backend, "--log", "info"],
                          labels=True, ours=True)
        node = kind.start(name, profile="lan", **{**TIMINGS, **options, **more})
        self.addCleanup(node.close)
        self.addCleanup(lambda: self.assertNotRegex(node.stderr(), "Sanitizer|: runtime error: "))
        return node

    def join(self, seed, *others):
        nodes = (seed, *others)
        for node in others:
            self.assertIsNone(node.join(seed)["error"], node.story() + seed.story())
        for node in nodes:
            for other in nodes:
                node.wait_kind("join", node=other.name)
        return nodes

    def across_expiry(self, set_up, seconds=4):
        """Calls set_up(certificate, unique name), and returns its result once the certificate has
        expired. If it expires too early, set_up runs again with a longer lifetime.
        """
        expiry = time.time() + seconds
        certificate = self.issue(period=(timedelta(days=-1), timedelta(seconds=seconds)))
        try:
            result = set_up(certificate, f"brief-{seconds}")
        except AssertionError:
            if time.time() < expiry - 1:
                raise
        if time.time() >= expiry - 1:
            return self.across_expiry(set_up, 2 * seconds)
        until(lambda: time.time() > expiry, "the expiry", patience=seconds)
        return result

    def assert_delivers(self, sender, *receivers):
        text = f"from {sender.name} at {sender.mark()}"
        self.assertIsNone(sender.ask(f"broadcast {text}", "sent")["error"])
        for receiver in receivers:
            receiver.wait_kind("message", data=text)

    def assert_never_suspected(self, *nodes):
        names = {node.name for node in nodes}
        for node in nodes:
            events = [event for kind in ("suspect", "dead") for event in node.seen(kind)
                      if event["node"] in names]
            self.assertEqual(events + node.seen("refuted"), [], node.story())


def on_backends(cases, backends):
    """Returns a class for each case and each I/O backend that this machine can run."""
    usable = []
    for backend in backends or ["auto"]:
        if why := story.refusal([OURS, "node", "--transport", backend], backend):
            print(f"skipped {backend}: {why}")
        else:
            usable.append(backend)
    return [type(f"{case.__name__}_{backend}", (case,), {"backend": backend})
            for case in cases for backend in usable]
