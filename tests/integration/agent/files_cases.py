"""Config, keyring, tags and snapshot files: good ones, and bad ones."""

import base64
import json
import signal
import unittest

from support.agents import Agent

# The last one would pass for hex.
KEYS = [base64.b64encode(b"1" * 32).decode(), base64.b64encode(b"2" * 16).decode(), "ab12" * 8]


class Files(unittest.TestCase):
    def test_folders_go_by_name_and_flags_win(self):
        files = {"d/2.json": {"tags": {"x": "2", "y": "2"}}, "d/3.txt": "no", "d/4.json/5.json": "",
                 "d/1.json": {"tags": {"w": "1", "x": "1"}, "node_name": "other"}}
        with Agent("a", "-tag", "y=a=b", "--role=web", "-config-dir", "d", files=files) as a:
            self.assertEqual(a.members()["a"]["tags"],
                             {"w": "1", "x": "2", "y": "a=b", "role": "web"})

    def test_files_as_windows_saves_them(self):
        for encoding in ("utf-8", "utf-16-le", "utf-16-be"):
            text = '\ufeff{\r\n"tags": {"city": "Köln 🌍"}\r\n}\r\n'
            with Agent("a", config=text.encode(encoding)) as a:
                self.assertEqual(a.members()["a"]["tags"], {"city": "Köln 🌍"})

    def test_the_tags_file_outlasts_refusals_reloads_and_crashes(self):
        with Agent("a", "-tags-file", "tags") as a:
            a.ask("tags", "-set", "y=2", "-set", "x=1")
            self.assertEqual(a.ask("tags", "-set", "z=" + "z" * 600, check=False).returncode, 1)
            a.signal(signal.SIGHUP)
            a.wait_for_line("Reloading")
            self.assertEqual(a.members()["a"]["tags"], {"x": "1", "y": "2"})
            a.stop(signal.SIGKILL)
            self.assertEqual(a.read("tags"), '{\n  "x": "1",\n  "y": "2"\n}')
            self.assertEqual((a.folder / "tags").stat().st_mode & 0o777, 0o600)
            a.start()
            self.assertEqual(a.members()["a"]["tags"], {"x": "1", "y": "2"})

    def test_tags_that_cannot_be_kept_are_not_set(self):
        with Agent("a", "-tags-file", "nowhere/tags") as a:
            done = a.ask("tags", "-set", "x=1", check=False)
            self.assertIn("Failed to write tags file", done.stdout + done.stderr)
            self.assertEqual(a.members()["a"]["tags"], {})

    def test_the_keyring_is_loaded(self):
        with (Agent("a", "-keyring-file", "ring", files={"ring": KEYS}) as a,
              Agent("b", "-encrypt", KEYS[0], "-join", a.address) as b):
            a.wait_for_status("b")
            listed = b.ask("keys", "-list").stdout
            for key in KEYS:
                self.assertIn(key, listed)

    def test_a_credential_fills_a_new_keyring_only(self):
        with Agent("a", "-keyring-file", "ring", files={"c/gossipod.key": KEYS[0]},
                   env={"CREDENTIALS_DIRECTORY": "c"}) as a:
            a.ask("keys", "-install", KEYS[1])
            a.stop()
            a.start()
            self.assertEqual(json.loads(a.read("ring")), KEYS[:2])

    def test_a_torn_snapshot_leads_back(self):
        with Agent("a") as a:
            files = {"snap": f"alive: a {a.address}\nalive: torn 127.0."}
            with Agent("b", "-snapshot", "snap", files=files) as b:
                b.wait_for_line(f"serf: Re-joined to previously known node: a: {a.address}$")


class BadInput(unittest.TestCase):
    def refused(self, flags, said, content=b""):
        content = content.encode() if isinstance(content, str) else content
        with Agent("a", *flags, files={"f": content}, ready=False) as a:
            self.assertEqual(a.wait(), 1, flags)
            self.assertRegex(a.output(), "==> .*" + said)
            self.assertNotIn(KEYS[0][:12], a.output())
            self.assertEqual((a.folder / "f").read_bytes(), content)

    def test_config_files(self):
        for content, said in (
                ('{\r\n"bind": "x",\r\n}', "'f': line 3, column 1: .*no trailing commas"),
                ('{\n\n"node_nmae": "x"}', "line 3: unknown key 'node_nmae'.*'node_name'"),
                ('{"join": []}', "nearest is 'start_join'"),
                ('{"mdns": {"disable_ip4": true}}', "nearest is 'mdns.disable_ipv4'"),
                ('{"start_join": "x"}', "line 1: 'start_join' must be a list"),
                ('{"start_join": ["x",\n1\n]}', "line 2: 'start_join' must be a list"),
                ('{"protocol": "5"}', "whole number"),
                ('{"protocol": 261}', r"\[2, 5\] \('f', line 1\)"),
                ('{"retry_interval": 30}', 'a duration such as "30s"'),
                ('{"enable_syslog": "true"}', "true or false"),
                ('{\n"profile": "zz"}', r"Unknown profile: zz.*\('f', line 2\)"),
                ('{"event_handlers": [\n"x=y"]}', r"Event 'x' invoking 'y'.*\('f', line 2\)"),
                ('{"user_event_size_limit": 9217}', r"9,?216.*\('f', line 1\)"),
                ('{"enable_syslog": true, "syslog_socket": "none"}', "Syslog setup failed: none"),
                ('{\n// x\n}', "line 2, column 1: .*no comments"),
                (f'{{"encrypt_key": "{KEYS[0]}', "missing closing quote"),
                (b'{"role": "K\xf6ln"}', "column 12: .*ill-formed UTF-8"),
                (b'\xff\xfe"\0\0\xd8"\0', "invalid UTF-16"), ("{}\0{", "zero byte"),
                ("{}\n{}", "line 2, column 1: .*expected end of input"), ("", "is empty"),
                ("[]", "expected an object"), ("[" * 100000, "nested too deeply")):
            self.refused(["-config-file", "f"], said, content)

    def test_state_files(self):
        for flag, content, said in (
                ("-keyring-file", "[]", "Keyring file contains no keys"),
                ("-keyring-file", f'[\n"{KEYS[0]}",\n"{KEYS[0][:20]}', "line 3, .*closing quote"),
                ("-keyring-file", f'[\n"{KEYS[0][:20]}"]', "line 2: a key is 16, 24 or 32"),
                ("-keyring-file", KEYS[0], "line 1, column .*JSON has straight double quotes"),
                ("-tags-file", '{\n"port": 80}', "line 2: the tag 'port' must be a string"),
                ("-tags-file", json.dumps({"x": "x" * 600}), "512.*'f'"),
                ("-tags-file", "", "is empty"),
                ("-snapshot", '{\n"bind": "x"\n}\n', "snapshot.*1")):
            self.refused([flag, "f"], said, content)

    def test_flags(self):
        for flags, said in (
                ("-bogus", "not defined: -bogus"), (KEYS[0], "word 7 after 'agent' is not a flag"),
                ("-tag==", "Invalid tag: '='"), ("-tag==x", "Invalid tag: '=x'"),
                ("-tag=", "Invalid tag: ''"), ("-tag=x", "Invalid tag: 'x'"),
                ("-log-level bogus", "Invalid log level: BOGUS"),
                ("-retry-interval 5", "invalid value"),
                (f"-encrypt {KEYS[0][:-3]}", "Invalid encryption key"),
                ("-bind 127.0.0.1:99999", "Invalid bind address"),
                ("-advertise 127.0.0.1:x", "Invalid advertise address"),
                ("-iface nothing0", "Invalid network interface"),
                ("-iface lo -bind 127.0.0.9:0", "Interface 'lo' has no '127.0.0.9' address"),
                ("-mdns-iface lo", "without enabling mDNS"),
                ("-rpc-socket f", "Error starting RPC listener"),
                ("-config-dir none", "Error reading 'none': No such file"),
                ("-config-file /dev/zero", "larger than 1 MiB"),
                ("-keyring-file none", "Error reading 'none'"),
                ("-tags-file .", "Is a directory"), ("-snapshot none/snap", "none/snap"),
                ("-tags-file f -tag a=b", "Tags config not allowed while using tag files"),
                (f"-keyring-file f -encrypt {KEYS[0]}", "not allowed while using a keyring")):
            self.refused(flags.split(), said)
