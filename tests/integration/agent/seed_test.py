"""seed_test.py [PART OF A NAME]: seed lists, file: and exec: seeds in the agent."""

import http.client
import json
import socket
import sys
import unittest
from pathlib import Path
from signal import SIGINT, SIGTERM

from support.agents import PATIENCE, Agent, free_address
from support.runner import run
from support.waiting import wait_until

REFUSAL = "file: and exec: seeds are allowed only in start_join and retry_join"


def is_running(pid):
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2][0] != "Z"
    except (FileNotFoundError, ProcessLookupError):
        return False


class ConfiguredSeeds(unittest.TestCase):
    def test_every_form_works_in_every_setting(self):
        for flag, key in (("-join", "start_join"), ("-retry-join", "retry_join")):
            with Agent("a") as a:
                files = {"seeds": f"# comment\n{a.address}\n"}
                forms = (f"{free_address()},{a.address}", f"{free_address()} {a.address}",
                         "file:seeds", f"exec:echo {free_address()}, {a.address}",
                         "file:missing,exec:cat seeds")
                for number, form in enumerate(forms):
                    with (Agent(f"flag{number}", flag, form, files=files) as b,
                          Agent(f"key{number}", config={key: [form]}, files=files) as c):
                        for agent in (b, c):
                            agent.wait_for_line("Synced with 1 initial agents")
                            self.assertIn("a", agent.members())

    def test_each_retry_reads_the_lists_again(self):
        for form in ("file:seeds", "exec:cat seeds"):
            with Agent("a") as a, Agent("b", "-retry-join", form, "-retry-interval=1s") as b:
                b.wait_for_line(f"Join failed: {form}: .*No such file")
                b.write("seeds", "# none yet\n")
                b.wait_for_line("Join failed: .*contain no seeds")
                b.write("seeds", stale := free_address())
                b.wait_for_line(f"Join failed: {stale}: Connection refused")
                b.write("seeds", a.address)
                b.wait_for_status("a")

    def test_an_unreadable_list_fails_the_start_join(self):
        with Agent("a", "-join", "file:missing", ready=False) as a:
            self.assertEqual(a.wait(), 1)
            self.assertIn("==> Failed to join file:missing: No such file", a.output())

    def test_an_unreadable_list_beside_a_live_seed_is_a_warning(self):
        with Agent("a") as a, Agent("b", "-join", f"file:missing,{a.address}") as b:
            b.wait_for_line(r"\[WARN\] agent: error reading seeds: file:missing: No such file")

    def test_the_own_address_in_a_list_counts_as_contacted(self):
        own = free_address()
        with Agent("a", "-join", "file:seeds", address=own,
                   files={"seeds": f"{free_address()}\n{own}\n"}) as a:
            self.assertIn("Synced with 1 initial agents", a.output())

    def test_the_own_address_does_not_hide_a_name_conflict(self):
        own = free_address()
        with (Agent("a") as a,
              Agent("a", "-retry-join", f"{own},{a.address}", address=own) as twin):
            twin.wait_for_line(f"Join failed: a: .*{a.address}")

    def test_a_hanging_command_blocks_neither_clients_nor_shutdown(self):
        command = "exec:sleep 1000 & echo $! >pid; wait"
        for flag, number, code in (("-join", SIGINT, 0), ("-retry-join", SIGTERM, 1)):
            with Agent("a", flag, command, config={"leave_on_terminate": False}, ready=False) as a:
                pid = int(wait_until(lambda: a.read("pid"), "the command to start"))
                self.assertIn("a", a.members())
                self.assertTrue(is_running(pid))
                self.assertEqual(a.stop(number), code)
                self.assertNotRegex(a.output(), "error joining|Failed to join")
                wait_until(lambda pid=pid: not is_running(pid), "the command to be killed")

    def test_a_list_cannot_name_a_file_or_a_command(self):
        with Agent("a") as a, Agent("hidden") as hidden:
            files = {"inner": hidden.address,
                     "seeds": f"exec:touch ran\n{a.address},file:inner\n"}
            for number, form in enumerate(("file:seeds", "exec:cat seeds")):
                with Agent(f"b{number}", "-join", form, files=files) as b:
                    b.wait_for_line(f"{form}: ignored a nested file: or exec: seed")
                    b.wait_for_line(rf"joining: \[{a.address}\]")
                    self.assertFalse((b.folder / "ran").exists())


class RpcSeeds(unittest.TestCase):
    def agent(self, name, **named):
        return self.enterContext(Agent(name, **named))

    def join(self, agent, seeds):
        """Returns the error message, or "" after a successful join."""
        return agent.ask("join", *seeds, check=False).stderr

    def test_a_list_is_split(self):
        a, b, c = map(self.agent, "abc")
        self.assertEqual(self.join(a, [f"{b.address},{free_address()} {c.address}"]), "")
        for name in "bc":
            a.wait_for_status(name)

    def test_files_and_commands_are_refused(self):
        b = self.agent("b")
        a = self.agent("a", files={"seeds": b.address})
        for seed in ("file:seeds", f"file:{a.folder}/seeds", "exec:touch ran", "exec:>ran"):
            for seeds in ([seed], [b.address, seed], [f"{b.address},{seed}"], [f" {seed}"],
                          [f"{b.address}\n{seed}"], [f'{b.address} "{seed.replace("/", "")}"']):
                self.assertIn(REFUSAL, self.join(a, seeds), seeds)
        self.assertEqual(list(a.members()), ["a"])
        self.assertFalse((a.folder / "ran").exists())


class HttpSeeds(RpcSeeds):
    def agent(self, name, **named):
        return self.enterContext(Agent(name, "-http-addr=unix:http.sock", **named))

    def join(self, agent, seeds):
        client = http.client.HTTPConnection("localhost")
        with socket.socket(socket.AF_UNIX) as client.sock:
            client.sock.settimeout(PATIENCE)
            client.sock.connect(str(agent.folder / "http.sock"))
            client.request("POST", "/v1/join", json.dumps({"seeds": seeds}))
            response = client.getresponse()
            body = json.load(response)
        self.assertIn(response.status, (200, 422), body)
        return body.get("detail", "")


if __name__ == "__main__":
    sys.exit(run([ConfiguredSeeds, RpcSeeds, HttpSeeds], 4, *sys.argv[1:]))
