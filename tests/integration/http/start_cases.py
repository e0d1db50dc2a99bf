"""Service discovery settings: opened ports, invalid values and the `gossipod` tag."""

import contextlib
import json
import os
import signal
import socket
from pathlib import Path

from access_cases import WRITE
from support.agents import READY, Agent
from support.http_agent import TOKEN, WITH_TOKEN, HttpAgent, HttpCase, bearer
from support.steady_ports import steady_port
from support.waiting import wait_until


def bound_ports(agent):
    held = set()
    for link in Path(f"/proc/{agent.process.pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            held.add(os.readlink(link))
    rows = [line.split() for table in ("tcp*", "udp*") for path in Path("/proc/net").glob(table)
            for line in path.read_text().splitlines()[1:]]
    return {int(row[1].split(":")[1], 16) for row in rows if f"socket:[{row[9]}]" in held}


class StartCase(HttpCase):
    def refused(self, flags, key, content=TOKEN):
        files = {"f": content, "public": content}
        with self.subTest(), HttpAgent("a", *flags, files=files, ready=False) as a:
            wait_until(lambda: a.process.poll() is not None or READY in a.output(), "its start")
            self.assertEqual(a.process.poll(), 1, (flags, content))
            self.assertRegex(a.output().splitlines()[-1], "^==> .*" + key.replace("_", "[_-]"))
            self.assertNotIn(TOKEN[:15], a.output())
            self.assertEqual(a.read("f"), content)
            self.assertFalse(a.unix.exists())


class Start(StartCase):
    def test_nothing_is_opened_or_tagged_by_default(self):
        with Agent("a") as a:
            self.wait_for_equal(lambda: bound_ports(a),
                                {int(address.split(":")[1]) for address in (a.address, a.rpc)})
            self.assertEqual(a.members()["a"]["tags"], {})

    def test_a_bare_port_is_on_loopback_and_free_after_a_crash(self):
        port = steady_port()
        a = self.agent("a", http=port)
        self.assertEqual(a.tcp, ("127.0.0.1", port))
        a.call_tcp("GET", "/livez", version="1.0")
        a.stop(signal.SIGKILL)
        a.start()
        for call in (a.call, a.call_tcp):
            self.assertEqual(call("GET", "/livez").status, 200)

    def test_bad_settings_are_named(self):
        taken = self.enterContext(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
        other = self.agent("other")
        for key, values in {
                "http_addr": [taken, 65536, "127.0.0.1:x", "unix:", "unix:f", "unix:none/s",
                              "unix:" + "x" * 200, f"unix:{other.unix}"],
                "http_token_file": ["none", ".", "public"],
                "http_read_token_file": ["none", "public"], "sd_file": ["f", "none/t.json"],
                "sd_port": [65536, -1], "ready_members": [-1], "blind_max": ["soon"]}.items():
            for value in values:
                self.refused([f"-{key.replace('_', '-')}={value}"], key)
        self.assertEqual(other.get("/v1/self")["name"], "other")

    def test_bad_tokens_are_refused_and_not_shown(self):
        for content in ("", "\n", TOKEN[:15] + "\n", TOKEN.ljust(257, "x"), f"{TOKEN}\n{TOKEN}\n",
                        TOKEN + "\0"):
            self.refused(["-http-token-file=f"], "http_token_file", content)

    def test_token_files_with_whitespace_and_byte_order_marks(self):
        for token, form, encoding in (
                ("x" * 16, "{}\n", "utf-8"), ("a+/=" * 64, "{}\r\n", "utf-8"),
                (TOKEN, "\n {}\t \n\n", "utf-8"), (TOKEN, "\ufeff{}", "utf-8"),
                (TOKEN, "\ufeff{}\r\n", "utf-16-le"), (TOKEN, "\ufeff{}\r\n", "utf-16-be")):
            files = {"token": form.format(token).encode(encoding)}
            with HttpAgent("a", *WITH_TOKEN, files=files) as a:
                self.assertEqual(a.call_tcp(*WRITE, bearer(token)).outcome(), "200", files)

    def test_the_version_tag_survives_changes_and_is_not_saved(self):
        a = self.agent("a", "-tags-file=tags")
        version = a.get("/v1/self")["version"]
        a.ask("tags", "-delete", "gossipod", check=False)
        a.call("PATCH", "/v1/self/tags", {"set": {"gossipod": "0"}})
        a.ask("tags", "-set", "x=1")
        a.call("PATCH", "/v1/self/tags", {"set": {"y": "2"}})
        a.wait_for_member("a", tags={"gossipod": version, "x": "1", "y": "2"})
        self.assertEqual(json.loads(a.read("tags")), {"x": "1", "y": "2"})

    def test_the_version_tag_survives_a_reload(self):
        a = self.agent("a", config={"tags": {"x": "1"}})
        a.write("config.json", {"tags": {"y": "2"}, "sd_port": 1})
        a.signal(signal.SIGHUP)
        a.wait_for_member("a", tags={"gossipod": a.get("/v1/self")["version"], "y": "2"})
        a.wait_for_line("the new 'sd_port' needs a restart")
