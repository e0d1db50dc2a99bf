"""The agent's output to stdout, syslog, statsd and systemd."""

import os
import re
import signal
import socket
import sys
import unittest
import uuid

from support.agents import PATIENCE, Agent, free_address
from support.waiting import wait_until

# Runs its arguments with a full non-blocking FIFO as stdout.
FULL_PIPE = """
import contextlib, os, sys
os.mkfifo("pipe")
os.dup2(os.open("pipe", os.O_RDWR | os.O_NONBLOCK), 1)
with contextlib.suppress(BlockingIOError):
    while True:
        os.write(1, bytes(4096))
os.execv(sys.argv[1], sys.argv[1:])
"""
# Serf's and memberlist's counters, samples and gauges, which dashboards select by name.
SERF_METRICS = {
    "C": """agent.ipc.accept agent.ipc.command memberlist.degraded.probe memberlist.degraded.timeout
         memberlist.msg.alive memberlist.msg.dead memberlist.msg.suspect memberlist.tcp.accept
         memberlist.tcp.connect memberlist.tcp.sent memberlist.udp.received memberlist.udp.sent
         serf.coordinate.rejected serf.events serf.member.failed serf.member.flap serf.member.join
         serf.member.left serf.member.update serf.msgs.dropped serf.msgs.received.count
         serf.msgs.received.sum serf.msgs.sent.count serf.msgs.sent.sum serf.queries serf.query_acks
         serf.query_duplicate_acks serf.query_duplicate_responses serf.query_responses""",
    "S": "memberlist.queue.broadcasts serf.queue.Event serf.queue.Intent serf.queue.Query",
    "G": """memberlist.health.score memberlist.node.instances.alive memberlist.node.instances.dead
         memberlist.node.instances.left memberlist.node.instances.suspect""",
}


def heard(connection, pattern):
    """Returns everything received until the pattern matches."""
    connection.settimeout(PATIENCE)
    text = ""

    def found():
        nonlocal text
        text += connection.recv(65536).decode()
        return re.search(pattern, text, re.M)
    wait_until(found, lambda: f"{pattern} in {text}")
    return text


class Output(unittest.TestCase):
    def mock_service(self):
        name = uuid.uuid4().hex
        mock = self.enterContext(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        mock.bind("\0" + name)
        return mock, "@" + name

    def test_an_event_name_cannot_forge_a_log_line(self):
        with Agent("a") as a:
            a.ask("event", "-coalesce=false", "x\n==> \x1b[2J")
            a.wait_for_line(re.escape(r"user-event: x\x0a==> \x1b[2J"))

    def test_a_blocked_stdout_does_not_block_the_agent(self):
        blocked = ["sh", "-c", 'mkfifo pipe; exec "$@" 1<> pipe', "sh"]
        loud = ",".join(["member-join"] * 100) + "=head -c 8000 /dev/zero; echo >> runs; false"
        with Agent("a", "-event-handler", loud, prefix=blocked, ready=False) as a:
            wait_until(lambda: len(a.read("runs")) == 100, "3 MB of log")
            with Agent("b", "-join", a.address) as b:
                a.prefix = []
                a.wait_for_status("b")
                self.assertEqual(a.stop(), 0)
                b.wait_for_status("a", "left")

    def test_a_full_non_blocking_stdout_loses_nothing(self):
        full = [sys.executable, "-c", FULL_PIPE]
        with Agent("a", "-event-handler", "echo > ran", prefix=full, ready=False) as a:
            wait_until(lambda: a.read("ran"), "the handler")
            with open(a.folder / "pipe", "rb") as pipe:
                a.signal(signal.SIGTERM)
                self.assertRegex(pipe.read(), rb"(?s)Starting Serf agent\.\.\..*shutdown complete")

    def test_syslog_gets_the_level_and_above(self):
        mock, name = self.mock_service()
        config = {"syslog_socket": name, "syslog_facility": "daemon", "log_level": "warn"}
        with Agent("a", "-syslog", "-retry-join", free_address(), config=config) as a:
            self.assertRegex(heard(mock, "\n"),
                             rf"^<28>\w+ +\d+ [\d:]+ serf\[{a.process.pid}\]: \w+: ")
            self.assertNotIn("agent: joining", heard(mock, "agent: Join failed"))
            self.assertNotIn("[INFO]", a.output())

    def test_the_journal_gets_levels(self):
        journal = ["sh", "-c", 'JOURNAL_STREAM=$(stat -c %d:%i output) exec "$@"', "sh"]
        with Agent("a", "-retry-join", free_address(), prefix=journal) as a:
            a.wait_for_line(r"^<6>\[INFO\] agent: Serf agent starting$")
            a.wait_for_line(r"^<4>\[WARN\] agent: Join failed")
        with Agent("a", env={"JOURNAL_STREAM": "1:1"}) as a:
            a.wait_for_line(r"^    \d.* Serf agent starting$")

    def test_each_warning_and_problem_of_the_configuration_has_a_level(self):
        journal = ["sh", "-c", 'JOURNAL_STREAM=$(stat -c %d:%i output) exec "$@"', "sh"]
        with Agent("a", "-rejoin", config={}, prefix=journal) as a:
            a.wait_for_line("^<4>==> Warning: .*enabled without snapshot file")
            a.write("config.json", {"x": 1, "y": 1})
            a.signal(signal.SIGHUP)
            a.wait_for_line("^<3>==> Error decoding .*unknown key", 2)

    def test_the_log_hides_the_secrets_of_commands(self):
        with Agent("a", "-event-handler=*=false --password sesame",
                   "-retry-join=exec:TOKEN=sesame false") as a:
            a.wait_for_line("Error invoking script 'false --password")
            a.wait_for_line("Join failed")
            self.assertNotIn("sesame", a.output())

    def test_systemd_is_notified_of_each_state(self):
        mock, name = self.mock_service()
        late = free_address()
        env = {"NOTIFY_SOCKET": name, "WATCHDOG_USEC": "400000"}
        with Agent("b", "-retry-join", late, "-retry-interval=1s", env=env) as b:
            self.assertNotIn("READY", heard(mock, "STATUS=Joining(.*WATCHDOG=1){2}"))
            with Agent("a", address=late):
                heard(mock, "READY=1")
                b.signal(signal.SIGHUP)
                heard(mock, "RELOADING=1READY=1")
                b.signal(signal.SIGTERM)
                heard(mock, "STOPPING=1")

    def test_metrics_have_the_names_of_serf(self):
        with Agent("a") as a:
            a.signal(signal.SIGUSR1)
            for kind, names in SERF_METRICS.items():
                for name in names.split():
                    a.wait_for_line(re.escape(f"[{kind}] 'serf-agent.{name}':"))

    def test_metrics_reach_statsd_statsite_and_stderr(self):
        statsd = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        statsd.bind(("127.0.0.1", 0))
        statsite = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        statsite.settimeout(PATIENCE)
        config = {"statsd_addr": f"127.0.0.1:{statsd.getsockname()[1]}",
                  "statsite_addr": f"127.0.0.1:{statsite.getsockname()[1]}"}
        with Agent("a", "-event-handler", "user=exit 1", config=config) as a:
            a.ask("event", "-coalesce=false", "x:1|c\ny")
            a.wait_for_line("Error invoking")
            a.signal(signal.SIGUSR1)
            a.wait_for_line(r"\]\[C\] 'serf-agent.serf.events': Sum: 1.000$")
            a.stop()
            for sink in (statsd, self.enterContext(statsite.accept()[0])):
                text = heard(sink, r"(?s)\A(?=.*\.agent.invoke.exit_1:[\d.]+\|ms$)"
                                   r".*^serf-agent.serf.events.x_1_c_y:1.000000\|c$")
                self.assertEqual(text.count("serf-agent.serf.member.join:1.000000|c\n"), 1)
                self.assertIn(f"serf-agent.{os.uname().nodename}.memberlist.health.score:", text)
                self.assertIn(f"serf-agent.{os.uname().nodename}.gossipod.isolated:0", text)
