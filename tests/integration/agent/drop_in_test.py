"""Compares the agent with Debian's `serf agent`, and checks its unit with systemd-analyze."""

import contextlib
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from files_cases import KEYS
from support.agents import OURS, READY, SERF, Agent, free_address
from support.paths import ROOT
from support.runner import run
from support.waiting import wait_until


class DropIn(unittest.TestCase):
    def test_one_config_gives_the_same_banner_and_script_input(self):
        address, rpc = free_address(), free_address()
        config = {
            "node_name": "x", "role": "web", "tags": {}, "tags_file": "", "bind": address,
            "advertise": address, "interface": "", "discover": "", "encrypt_key": KEYS[0],
            "keyring_file": "", "log_level": "info", "rpc_addr": rpc, "rpc_auth": "", "protocol": 4,
            "profile": "local", "replay_on_join": True, "start_join": [address], "retry_join": [],
            "retry_interval": "5s", "retry_max_attempts": 1, "snapshot_path": "snap",
            "rejoin_after_leave": True, "leave_on_terminate": True, "enable_syslog": False,
            "skip_leave_on_interrupt": False, "syslog_facility": "USER", "statsd_addr": "",
            "statsite_addr": "", "reconnect_interval": "1m", "reconnect_timeout": "1h",
            "tombstone_timeout": "1h", "broadcast_timeout": "2s", "query_size_limit": 900,
            "query_response_size_limit": 900, "user_event_size_limit": 900,
            "disable_name_resolution": True, "disable_coordinates": True,
            "enable_compression": True,
            "event_handlers": ["(env | grep ^SERF_ | sort; cat) > new; mv new seen"]}

        def shown(program):
            with Agent("a", program=program, config=config, address=address, rpc=rpc) as a:
                return a.output().split(READY)[0], wait_until(lambda: a.read("seen"), "the script")
        self.assertEqual(shown(SERF), shown(OURS))

    def test_serf_reports_no_failure_of_agents_that_leave(self):
        with Agent("seed", program=SERF) as seed, contextlib.ExitStack() as stack:
            agents = [stack.enter_context(Agent(f"a{i}", "-join", seed.address)) for i in range(7)]
            for i, agent in enumerate(agents[:4]):
                agent.wait_for_status("a6")
                seed.wait_for_status(f"a{i}")
                self.assertEqual(agent.stop(), 0)
                seed.wait_for_status(f"a{i}", "left")
            self.assertNotIn("EventMemberFailed", seed.output())

    def test_state_files_are_interchangeable_with_serf(self):
        kept = ["-keyring-file=ring", "-tags-file=tags", "-snapshot=snap", "-rejoin"]
        with (Agent("seed", "-encrypt", KEYS[0], program=SERF) as seed,
              Agent("a", *kept, program=SERF, files={"ring": KEYS[:1]}) as a):
            a.ask("join", seed.address)
            for number, successor in ((1, OURS), (2, SERF)):
                a.ask("tags", "-set", f"t{number}=<é>")
                a.ask("keys", "-install", KEYS[number], check=False)  # the seed may answer late
                a.ask("leave", check=False)
                a.wait()
                a.program = successor
                a.start()
                a.wait_for_status("seed")
            self.assertEqual(a.members()["a"]["tags"], {"t1": "<é>", "t2": "<é>"})
            self.assertCountEqual(json.loads(a.read("ring")), KEYS)

    def test_systemd_accepts_the_unit(self):
        text = (ROOT / "packaging/systemd/gossipod-agent.service").read_text()
        unit = Path(self.enterContext(tempfile.TemporaryDirectory()), "gossipod-agent.service")
        unit.write_text(text.replace("Start=gossipod", f'Start="{OURS}"')
                        .replace("Reload=gossipod", f'Reload="{OURS}"'))
        done = subprocess.run(["systemd-analyze", "verify", "--man=no", unit],
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertNotIn(unit.name, done.stderr)


if __name__ == "__main__":
    sys.exit(run([DropIn], 3, *sys.argv[1:]))
