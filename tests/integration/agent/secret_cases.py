"""Keys in the memory of the agent and of `gossipod node`."""

import base64
import os
import re
import subprocess
import unittest
from pathlib import Path
from signal import SIGHUP

from support.agents import OURS, PATIENCE, Agent, free_address
from support.harness import Node
from support.waiting import wait_until


def new_key():
    return base64.b64encode(os.urandom(32)).decode()


def regions_with(pid, key):
    """Returns the writable mappings that contain half of the key, raw or in base64. iconv
    converts through UTF-32."""
    raw, text = base64.b64decode(key), key.encode()
    halves = (raw[:16], raw[16:], text[:22], text[22:], key[:22].encode("utf-32-le"))
    found = []
    with open(f"/proc/{pid}/mem", "rb", buffering=0) as memory:
        for line in Path(f"/proc/{pid}/maps").read_text().splitlines():
            begin, end, rights = re.match(r"(\w+)-(\w+) (\S+)", line).groups()
            if "w" not in rights:
                continue
            try:
                content = os.pread(memory.fileno(), int(end, 16) - int(begin, 16), int(begin, 16))
            except OSError:  # unmapped meanwhile, or shared with the kernel
                continue
            if any(half in content for half in halves):
                found.append(line)
    return found


class KeysInMemory(unittest.TestCase):
    def expect_erased(self, pid, removed, current):
        self.assertTrue(regions_with(pid, current), "the scan misses a key that is in use")
        wait_until(lambda: not regions_with(pid, removed),
                   lambda: f"the key to disappear from {regions_with(pid, removed)}", 20)

    def test_the_agent_erases_a_removed_key_whatever_its_source(self):
        old, new = new_key(), new_key()
        with Agent("a", "-encrypt", old) as a, \
                Agent("b", "-join", a.address, config={"encrypt_key": old}) as b, \
                Agent("c", "-join", a.address, env={"GOSSIPOD_ENCRYPT_KEY": old}) as c, \
                Agent("d", "-join", a.address, "-keyring-file=keys", files={"keys": [old]}) as d, \
                Agent("e", "-join", a.address, "-keyring-file=keys",
                      env={"GOSSIPOD_KEY": old}) as e:
            self.assertNotIn(old, Path(f"/proc/{a.process.pid}/cmdline").read_text())
            for name in "bcde":
                a.wait_for_status(name)
            for action in (f"-install={new}", "-list", f"-use={new}", f"-remove={old}"):
                a.ask("keys", action)
            for agent in (a, b, c, d, e):
                self.expect_erased(agent.process.pid, old, new)

    def test_the_agent_erases_a_key_that_it_read_as_utf_16(self):
        old, new = new_key(), new_key()
        text = f'{{{" " * 7000}"encrypt_key": "{old}"}}'
        with Agent("a", "-config-file=key.json", files={"key.json": text.encode("utf-16")}) as a:
            for action in (f"-install={new}", f"-use={new}", f"-remove={old}"):
                a.ask("keys", action)
            subprocess.run([OURS, "reload", str(a.process.pid)], timeout=PATIENCE, check=True)
            self.expect_erased(a.process.pid, old, new)

    def test_no_symbol_is_bound_while_keys_are_in_use(self):
        """Lazy binding saves the vector registers, and so the key last copied, on the stack."""
        with Agent("a", "-encrypt", new_key(),
                   env={"LD_DEBUG": "bindings", "LD_DEBUG_OUTPUT": "loader"}) as a:
            trace = Path(a.folder, f"loader.{a.process.pid}")
            at_start = trace.read_text().count("binding file")
            self.assertGreater(at_start, 0)
            a.ask("keys", f"-install={new_key()}")
            self.assertEqual(trace.read_text().count("binding file"), at_start)

    def test_a_service_inherits_only_the_users_own_ld_bind_now(self):
        for given, expected in (({}, "unset"), ({"LD_BIND_NOW": "1"}, "1")):
            inherited = {name: text for name, text in os.environ.items() if name != "LD_BIND_NOW"}
            done = subprocess.run(
                [OURS, "run", "--bind", free_address(), "--", "sh", "-c",
                 'echo "value: ${LD_BIND_NOW-unset}"'], env={**inherited, **given},
                capture_output=True, text=True, timeout=PATIENCE, check=True)
            self.assertIn(f"value: {expected}\n", done.stdout)

    def test_a_reload_still_notices_a_changed_key(self):
        with Agent("a", config={"encrypt_key": new_key()}) as a:
            a.signal(SIGHUP)
            a.wait_for_line("Reloading configuration")
            a.write("config.json", {"encrypt_key": "A" * 43 + "=", "watch_connections": 1})
            a.signal(SIGHUP)
            a.wait_for_line("'watch_connections' needs a restart")
            self.assertEqual(a.output().count("'encrypt_key' needs a restart"), 1)

    def test_node_erases_a_removed_key(self):
        old, new = new_key(), new_key()
        node = Node([OURS, "node", "--json", "--bind", free_address(), "--key", old], "a")
        self.addCleanup(node.close)
        node.ask("keys", "keys")
        for command in (f"key-add {new}", f"key-use {new}", f"key-remove {old}"):
            node.write(command)
        wait_until(lambda: node.ask("keys", "keys")["list"] == [new], "the new key")
        self.expect_erased(node.pid(), old, new)
