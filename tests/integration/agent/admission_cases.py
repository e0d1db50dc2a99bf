"""Which configurations would let a host join without a key, and are therefore refused."""

import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from files_cases import KEYS
from support.agents import OURS, PATIENCE, Agent


class Admission(unittest.TestCase):
    def validate(self, *flags, **settings):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "config").write_text(json.dumps(settings))
        return subprocess.run([OURS, "agent", "-validate", "-config-file=config", *flags], env={},
                              cwd=folder, capture_output=True, text=True, timeout=PATIENCE,
                              check=False)

    def assert_refused(self, done, *words):
        self.assertEqual(done.returncode, 1, done)
        for word in words:
            self.assertIn(word, done.stderr)

    def test_an_agent_beyond_loopback_needs_a_key(self):
        for flags in ([], ["-bind=[::]"], ["-bind=192.0.2.1"], ["-packet-transport=tcp"],
                      ["-bind=127.0.0.1", "-advertise=192.0.2.1"]):
            self.assert_refused(self.validate(*flags), "gossipod keygen", "require_key")
            for remedy in ({"encrypt_key": KEYS[0]}, {"require_key": False}):
                self.assertEqual(self.validate(*flags, **remedy).returncode, 0, (flags, remedy))

    def test_an_agent_on_loopback_needs_none(self):
        for flag in ("-bind=127.0.0.1", "-bind=127.1.2.3", "-bind=[::1]", "-iface=lo"):
            done = self.validate(flag)
            self.assertEqual(done.returncode, 0, done)
            self.assertEqual(self.validate(**json.loads(done.stdout)).returncode, 0)

    def test_a_start_is_refused_too(self):
        with Agent("a", "-advertise=192.0.2.1", ready=False) as a:
            self.assertEqual(a.wait(), 1)
            self.assertIn("require_key", a.output())

    def test_a_key_that_is_not_verified_does_not_count(self):
        consul = {"encrypt_key": KEYS[0], "verify_incoming": False}
        for flags in ([], ["-bind=127.0.0.1"], ["-require-key"], ["-verify-outgoing=false"]):
            self.assert_refused(self.validate(*flags, **consul), "verify_incoming", "require_key")
        with Agent("a", config={**consul, "require_key": False}) as a:
            self.assertIn("Encrypted: false", a.output())
