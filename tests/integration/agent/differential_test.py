"""Starts `serf agent` and `gossipod agent` with each case of differential_values.py, and compares
whether they start and what they show.

    differential_test.py [--serf PROGRAM] [TEXT]    runs the cases whose description contains TEXT
"""

import argparse
import contextlib
import ipaddress
import json
import os
import re
import socket
import subprocess
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path, PurePath
from types import SimpleNamespace

from differential_host import SEED_IP, enter_new_host, open_ports, replace_system_files
from differential_values import CASES, NEWER
from support import sandbox
from support.agents import OURS, PATIENCE, READY, SERF
from support.paths import ROOT
from support.rpc_wire import Connection
from support.waiting import wait_until

ENVIRONMENT = {name: value for name, value in os.environ.items()
               if not name.startswith(("GOSSIPOD_", "SERF_", "NOTIFY_", "CREDENTIALS_"))}
ENVIRONMENT["GOSSIPOD_REQUIRE_KEY"] = "false"  # Serf starts without a key on any address
BANNER = ("Node name", "Encrypted", "Snapshot", "Profile", "Message Compression Enabled",
          "mDNS cluster")
FIRST_EPHEMERAL_PORT = 32768


def create(folder, files):
    for name, content in files.items():
        path = Path(folder, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        if content is None:
            path.mkdir()
        elif isinstance(content, PurePath):
            path.symlink_to(content)
        else:
            text = content if isinstance(content, (bytes, str)) else json.dumps(content)
            path.write_bytes(text.encode() if isinstance(text, str) else text)


@contextlib.contextmanager
def started(program, flags, files):
    """Yields the agent's output up to the end of its startup, and whether it runs."""
    with tempfile.TemporaryDirectory() as folder:
        create(folder, files)
        with subprocess.Popen([program, "agent", *flags], cwd=folder, env=ENVIRONMENT,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT) as process:
            timeout = threading.Timer(PATIENCE, process.kill)
            timeout.start()
            try:
                output = ""
                while READY not in output and (line := process.stdout.readline()):
                    output += line.decode(errors="replace")
                runs = READY in output
                assert runs or process.wait() == 1, f"exit code {process.wait()}:\n{output}"
                yield output, runs
            finally:
                timeout.cancel()
                process.kill()


def address_text(packed, port):
    ip = ipaddress.ip_address(packed)
    ip = getattr(ip, "ipv4_mapped", None) or ip
    port = "ephemeral" if port >= FIRST_EPHEMERAL_PORT else port
    return f"{ip}:{port}" if ip.version == 4 else f"[{ip}]:{port}"


def observe(output, case):
    """What the banner, the kernel and the RPC interface show of a running agent."""
    shown = {title: match[1].strip("'") for title in BANNER
             if (match := re.search(rf"^ +{title}: (.*)$", output, re.M))}
    ports = open_ports(socket.IPPROTO_TCP)
    shown["Listens"] = sorted(re.sub(r"^(0\.0\.0\.0|\[::\])", "*", address_text(packed, port))
                              for port, packed in ports)
    port = int(re.search(r"RPC addr: '.*:(\d*)'", output)[1] or 0) or max(ports)[0]
    host = address_text(dict(ports)[port], port).rpartition(":")[0].strip("[]")
    config = case.files.get("a.json")
    with Connection(SimpleNamespace(rpc=f"{host}:{port}")) as rpc:
        shown["Needs a token"] = bool(rpc.error("stats"))
    with Connection(SimpleNamespace(rpc=f"{host}:{port}")) as rpc:
        if shown["Needs a token"]:
            rpc.call("auth", AuthKey=config["rpc_auth"])
        stats = rpc.call("stats")
        members = {member["Name"]: member for member in rpc.call("members")["Members"]}
        own = members.pop(stats["agent"]["name"])
        shown |= {"Name": own["Name"], "Address": address_text(own["Addr"], own["Port"]),
                  "Tags": own["Tags"] or {}, "Protocol": own["DelegateCur"],
                  "Handlers": stats["event_handlers"], "Peers": sorted(members)}
        if shown["Encrypted"] == "true":
            shown["Keys"] = rpc.call("list-keys")["Keys"]
    return shown


def outcome(program, case, serf):
    """The agent's output, and what it shows, which is None if it does not start."""
    # The kernel closes the sockets of an io_uring some time after its process has ended.
    wait_until(lambda: not open_ports(socket.IPPROTO_UDP) and not open_ports(socket.IPPROTO_TCP),
               "the ports of the previous agent to close")
    with contextlib.ExitStack() as stack:
        if SEED_IP in describe(case):
            stack.enter_context(started(
                serf, ["-node=seed", f"-bind={SEED_IP}", f"-rpc-addr={SEED_IP}:7374"], {}))
        output, runs = stack.enter_context(started(program, case.flags, case.files))
        if not runs or not (case.expected.serf_starts and case.expected.ours_starts):
            return output, {} if runs else None
        return output, observe(output, case)


def fault_in(case, serf):
    """Returns "" if both agents behave as the case expects."""
    shown = []
    for program, starts in ((serf, case.expected.serf_starts), (OURS, case.expected.ours_starts)):
        try:
            output, observed = outcome(program, case, serf)
        except (AssertionError, EOFError, OSError) as error:
            return f"{program}: {error!r}"
        if (observed is not None) != starts:
            return f"{program} does not start: {output[-400:]}" if starts else f"{program} starts"
        shown.append(observed)
    theirs, ours = shown
    if theirs is None or ours is None:
        return ""
    if case.expected.ours_shows and theirs == ours:
        return "the agents do not differ"
    wanted = theirs | case.expected.ours_shows
    return "; ".join(f"{name} is {ours.get(name)!r}, not {wanted.get(name)!r}"
                     for name in wanted | ours if wanted.get(name) != ours.get(name))


def describe(case):
    return f"{case.flags} {case.files or ''}"


def names_in(case):
    """The flags and the config keys that a case uses."""
    names = {word.lstrip("-").split("=")[0] for word in case.flags if word.startswith("-")}
    config = case.files.get("a.json")
    if isinstance(config, dict):
        names |= {*config, *(config.get("mdns") or ())}
    return names


def names_of(serf):
    """Serf's flags from its help text, and its config keys from the struct tags in its program."""
    usage = subprocess.run([serf, "agent", "-h"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                           text=True, check=False).stdout
    flags = set(re.findall(r"^  -([a-z][-\w]+)", usage, re.M))
    keys = {key.decode() for key in re.findall(rb'mapstructure:"(\w+)"', Path(serf).read_bytes())}
    assert "bind" in flags and "node_name" in keys, "cannot list Serf's settings"
    return flags | keys


def faults_of_the_table(cases, names):
    starting = [case for case in cases if case.expected.serf_starts and case.expected.ours_starts]
    for name in sorted(names.difference(*map(names_in, starting))):
        yield f"no case starts both agents with {name}"
    manual = (ROOT / "docs/migrating.md").read_text()
    table = manual.partition("\n### Agent\n")[2].partition("\n#")[0]
    rows = re.findall(r"^\| (.*?) \|", table, re.M)
    for row in sorted({case.expected.row for case in cases
                       if case.expected.serf_starts != case.expected.ours_starts
                       or case.expected.ours_shows}.difference(rows)):
        yield f"docs/migrating.md does not list the difference {row!r}"


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--serf", default=SERF, type=os.path.abspath)
    parser.add_argument("text", nargs="?", default="")
    arguments = parser.parse_args()
    names = names_of(arguments.serf)
    known = [case for case in CASES if "mdns" in names or not names_in(case) & NEWER]
    faults = list(faults_of_the_table(known, names))
    cases = [case for case in known if arguments.text in describe(case)]
    with (tempfile.TemporaryDirectory() as folder,
          ThreadPoolExecutor(4, initializer=enter_new_host) as pool):
        replace_system_files(folder)
        found = pool.map(lambda case: fault_in(case, arguments.serf), cases)
        faults += [f"{describe(case)[:200]}\n    {fault.strip()}"
                   for case, fault in zip(cases, found, strict=True) if fault]
    for fault in faults:
        print("FAILED", fault)
    print(f"{len(cases)} cases, {len(faults)} failed")
    return 1 if faults or not cases else 0


if __name__ == "__main__":
    sandbox.enter()
    sys.exit(main())
