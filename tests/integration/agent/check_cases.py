"""Checks that hang, cannot be killed or are many must be true, and must not harm the agent."""

import contextlib
import fcntl
import itertools
import os
import resource
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from service_agent import ServiceCase, wait_for_tag
from support.agents import OURS, PATIENCE
from support.steady_ports import steady_port
from support.waiting import wait_until

# Root without CAP_KILL cannot signal the processes of other users.
WITHOUT_KILL = ["setpriv", "--bounding-set=-kill"]
AS_NOBODY = "setpriv --reuid=65534"
# Records its pid, and ends with the agent.
CHILD = "sh -c 'echo $$ >> pids; exec tail --pid=$0 -f /dev/null' $PPID"


def web(**check):
    return [{"name": "web", "check": {"interval": "20ms", "timeout": "300ms", **check}}]


def outputs(agent):
    return [check["output"] for each in agent.local()["services"] for check in each["checks"]]


def wait_for_output(agent, text):
    wait_until(lambda: all(text in each for each in outputs(agent)), lambda: outputs(agent))


def is_running(pid):
    with contextlib.suppress(OSError):
        return Path(f"/proc/{pid}/cmdline").read_bytes() != b""
    return False


def running_children(agent):
    return sum(map(is_running, agent.read("pids").split()))


def spread(checks):
    return [{"name": f"s{at}", "checks": checks[at:at + 15]} for at in range(0, len(checks), 15)]


class HangingChecks(ServiceCase):
    def survives(self, hang, **named):
        """`hang` ignores the agent's SIGKILL, and ends when the test closes a FIFO."""
        services = web(command=f"test -e hang || exit 0; exec < hang; echo >> runs; {hang}")
        a = self.start("a", services, **named)
        wait_for_tag(a, "a", "web:0:p")

        @contextlib.contextmanager
        def hanging():
            os.mkfifo(a.folder / "hang")
            with open(a.folder / "hang", "r+b", buffering=0):
                yield
                (a.folder / "hang").unlink()

        with hanging():
            wait_for_tag(a, "a", "web:0:f")
            wait_for_output(a, "could not be killed")
            a.wait_for_line("could not be killed within 300ms")
            runs = a.read("runs")
            a.reload([])
            a.reload(services)
            wait_for_output(a, "could not be killed")
            self.assertEqual(a.read("runs"), runs)
        wait_for_tag(a, "a", "web:0:p")
        with hanging():
            wait_for_output(a, "could not be killed")
            self.assertEqual(a.stop(), 0)

    def survives_as_another_user(self, hang):
        if os.geteuid() != 0:
            self.skipTest("needs root")
        self.survives(hang, prefix=WITHOUT_KILL)

    def test_a_command_of_another_user(self):
        self.survives_as_another_user(f"exec {AS_NOBODY} cat")

    def test_a_silent_child_of_another_user(self):
        self.survives_as_another_user(f"{AS_NOBODY} cat > /dev/null 2>&1; true")

    def test_a_run_that_exits_in_time_keeps_its_background_processes(self):
        a = self.start("a", web(command=f"mkdir once || sleep 60; {CHILD} & exit 1"))
        wait_for_output(a, "timed out")
        self.assertEqual(running_children(a), 1)

    def test_a_seed_command_keeps_few_pipes_open(self):
        command = f"{CHILD} > /dev/null & echo 127.0.0.1:{steady_port()}"
        a = self.start("a", [], f"-retry-join=exec:{command}", "-retry-interval=1s")
        wait_until(lambda: len(a.read("pids").split()) > 8, a.output)
        theirs = {os.readlink(f"/proc/{pid}/fd/2") for pid in a.read("pids").split()[:7]}
        ours = set()
        for descriptor in Path(f"/proc/{a.process.pid}/fd").iterdir():
            with contextlib.suppress(FileNotFoundError):
                ours.add(os.readlink(descriptor))
        self.assertEqual(len(ours & theirs), 4)

    def test_a_stop_kills_the_orphans_of_a_running_check(self):
        command = "(sh -c 'echo $$ >> pids; exec sleep 100' &); sleep 100"
        a = self.start("a", web(command=command, timeout="1m"))
        wait_until(lambda: running_children(a) == 1, a.output)
        self.assertEqual(a.stop(), 0)
        wait_until(lambda: running_children(a) == 0, "its end")

    def test_run_kills_its_check_when_it_ends(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for at in range(10):
            subprocess.run([OURS, "run", "--service=web", f"--bind=127.0.0.1:{steady_port()}",
                            f"--check=sleep 100 & echo $! > {at}; wait", "--check-timeout=1m", "--",
                            "sh", "-c", f"until test -s {at}; do sleep 0.1; done"],
                           cwd=folder, check=True, timeout=PATIENCE)
        pids = [int(each.read_text()) for each in folder.iterdir()]
        wait_until(lambda: not any(map(is_running, pids)), "their end")

    def test_a_daemon_survives_the_timeout(self):
        daemon = "timeout 1m sh -c 'until test -e go; do sleep 0.1; done; touch ok'"
        a = self.start("a", web(command=f"mkdir once && setsid {daemon} "
                                        "2>&1 | cat & test -e ok || sleep 60",
                                timeout="2s"))
        wait_for_output(a, "timed out")
        a.write("go", "")
        wait_for_tag(a, "a", "web:0:p")

    def test_a_daemon_of_a_seed_command_can_write_after_the_timeout(self):
        daemon = "timeout 2m sh -c 'until test -e go; do sleep 0.1; done; echo && touch ok'"
        a = self.start("a", [], f"-retry-join=exec:mkdir once && setsid {daemon} & wait")
        a.wait_for_line("timed out")
        a.write("go", "")
        wait_until((a.folder / "ok").exists, a.output)

    def test_an_endless_writer_in_the_background_is_slowed_down(self):
        command = "mkdir once || exit; yes >&2 & echo $! > pid; false"
        for arguments in ([web(command=command)], [[], f"-retry-join=exec:{command}"]):
            a = self.start("a", *arguments)
            a.wait_for_line("exited with status 1")
            counters = Path(f"/proc/{int(a.read('pid'))}/io")

            def mebibytes(counters=counters):
                return int(counters.read_text().split()[3]) >> 20
            started, before = time.monotonic(), mebibytes()
            wait_until(lambda before=before: mebibytes() > before + 10, "more output")
            # At most about 1 MiB is read every 20 ms. A slow machine only lowers the rate.
            self.assertLess(mebibytes() - before, 4 + 60 * (time.monotonic() - started))

    def test_a_run_waits_for_the_end_of_the_killed_one(self):
        # A process frees its memory before its locks.
        script = "import signal; memory = b'x' * 50_000_000; signal.pause()"
        a = self.start("a", web(command=f'echo >> runs; flock -n lock {sys.executable} -Sc '
                                        f'"{script}"; echo >> overlaps', timeout="500ms"))
        wait_until(lambda: len(a.read("runs")) > 10, a.output)
        self.assertEqual(a.read("overlaps"), "")

    def test_a_command_may_set_its_process_group(self):
        script = "import os; os.setpgrp()"
        a = self.start("a", web(args=[sys.executable, "-Sc", script], timeout="1m"))
        wait_for_tag(a, "a", "web:0:p")

    def test_a_program_that_cannot_be_loaded(self):
        a = self.start("a", web(args=["./probe"]))
        wait_for_output(a, "cannot start ./probe: No such file")
        with open(shutil.copy("/bin/true", a.folder / "leased"), "rb") as program:
            # A lease blocks exec, as a dead mount does. SIGURG is ignored by default.
            fcntl.fcntl(program, fcntl.F_SETSIG, signal.SIGURG)

            def lease():
                with contextlib.suppress(BlockingIOError):
                    return fcntl.fcntl(program, fcntl.F_SETLEASE, fcntl.F_WRLCK) == 0
            wait_until(lease, "the lease")
            (a.folder / "probe").symlink_to("leased")
            wait_for_output(a, "timed out")
        wait_for_tag(a, "a", "web:0:p")

    def test_a_server_that_hangs_after_its_status(self):
        for rest in (b"Server: x\r\n", b"\r\nok", b"Transfer-Encoding: chunked\r\n\r\n2\r\nok\r\n",
                     b"Content-Length: 200000\r\n\r\n" + b"x" * 100000):
            server = self.enterContext(socket.create_server(("127.0.0.1", 0)))
            server.settimeout(PATIENCE)
            url = f"http://127.0.0.1:{server.getsockname()[1]}/"
            a = self.start("a", web(http=url, timeout="1s"))

            def answered(server=server, rest=rest, a=a):
                with contextlib.suppress(ConnectionError):
                    self.enterContext(server.accept()[0]).sendall(b"HTTP/1.1 200 OK\r\n" + rest)
                return "timed out after 1s; received so far: HTTP/1.1 200" in outputs(a)[0]
            wait_until(answered, a.output)
            self.assertNotIn("is passing", a.output())


class HangingCommands(ServiceCase):
    """Seed commands and event handlers that cannot be killed."""

    script = "exec {}"

    def setUp(self):
        if os.geteuid() != 0:
            self.skipTest("needs root")
        fifo = Path(self.enterContext(tempfile.TemporaryDirectory())) / "hang"
        os.mkfifo(fifo)
        self.enterContext(fifo.open("r+b", buffering=0))
        self.hang = self.script.format(f"{AS_NOBODY} cat < {fifo}")

    def test_a_seed_command_is_not_repeated_and_blocks_no_other_seed(self):
        a = self.start("a", [], f"-retry-join=exec:echo >> runs; {self.hang}",
                       "-retry-join=file:seeds", "-retry-interval=1s", prefix=WITHOUT_KILL)
        a.wait_for_line("could not be killed")
        a.write("seeds", self.start("b", []).address)
        wait_until(lambda: "b" in a.members(), a.output)
        self.assertEqual(a.read("runs"), "\n")

    def test_a_handler_is_reported(self):
        a = self.start("a", [], f"-event-handler=member-join={self.hang}", prefix=WITHOUT_KILL,
                       settings={"script_timeout": "2s", "script_stop_timeout": "100ms"})
        a.wait_for_line("could not be killed")
        self.assertEqual(a.stop(), 0)


class HangingChildren(HangingCommands):
    script = "{}; true"


class DeadMounts(ServiceCase):
    def start_beside_mount(self, *arguments):
        prefix = ["unshare", "--mount", sys.executable, Path(__file__).with_name("dead_mount.py")]
        with tempfile.TemporaryDirectory() as folder:
            if subprocess.run([*prefix, "true"], cwd=folder, capture_output=True,
                              check=False).returncode != 0:
                self.skipTest("needs FUSE and a mount namespace")
        a = self.start("a", *arguments, prefix=prefix)
        a.prefix = []  # its clients need no mount
        return a

    def test_checks_do_not_pile_up(self):
        a = self.start_beside_mount(
            web(command="stat mnt > /dev/null 2>&1; test -e revive", timeout="1s"))
        wait_for_output(a, "could not be killed")
        a.write("revive", "")
        wait_for_tag(a, "a", "web:0:p")

    def test_a_check_whose_second_thread_hangs(self):
        script = "import os, threading; threading.Thread(target=os.stat, args=['mnt']).start()"
        a = self.start_beside_mount(
            web(command=f'{sys.executable} -Sc "{script}" > /dev/null 2>&1; true', timeout="1s"))
        wait_for_output(a, "could not be killed")

    def test_seed_commands_do_not_pile_up(self):
        a = self.start_beside_mount([], "-retry-join=exec:stat mnt; false", "-retry-interval=1s")
        a.wait_for_line("could not be killed")


class ManyChecks(ServiceCase):
    def test_a_reload_adds_150_checks_in_little_address_space(self):
        server = self.enterContext(socket.create_server(("127.0.0.1", 0), backlog=1000))
        port = server.getsockname()[1]
        kinds = [{"command": "true"}, {"args": ["true"]}, {"tcp": f"127.0.0.1:{port}"}]
        # Each spelling is a lookup of its own, which /etc/hosts answers.
        named = [{"tcp": f"{''.join(letters)}HOST:{port}"}
                 for letters in itertools.product("lL", "oO", "cC", "aA", "lL")][:30]
        a = self.start("a", [])
        pages = int(Path(f"/proc/{a.process.pid}/statm").read_text().split()[0])
        limit = pages * resource.getpagesize() + (400 << 20)
        resource.prlimit(a.process.pid, resource.RLIMIT_AS, (limit, limit))
        services = spread([check | {"timeout": "1m"} for check in kinds * 40 + named])
        a.reload(services)
        wait_for_tag(a, "a", ";".join(f"{each['name']}:0:p" for each in services))

    def test_checks_leave_descriptors_for_the_agent(self):
        check = {"command": "sleep 0.2", "timeout": "1m", "interval": "1h"}
        a = self.start("a", spread([check] * 90), prefix=["prlimit", "--nofile=128"])
        wait_for_output(a, "exited with status 0")
