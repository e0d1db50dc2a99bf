"""Processes whose calls and events go into a history: library members, agents and memberlist.

Calls such as `send` return at once. Each member runs them in order on a thread of its own.
"""

import contextlib
import functools
import json
import signal
import socket
import threading
from concurrent.futures import ThreadPoolExecutor
from time import sleep

from history import now
from support.harness import PAUSE, RESUME, Missing, Node, Process, digest
from support.rpc_wire import Connection
from support.sandbox import entered

PORT = 7946
CALL_PATIENCE = 300  # a burst may wait for capacity, and its member may be paused


@functools.lru_cache(maxsize=4096)
def payload(number, size):
    """Must match payload() in member.cc."""
    text, value = bytearray(b"%d:" % number), number
    while len(text) < size:
        value = (value * 6364136223846793005 + 1442695040888963407) % 2**64
        text.append(ord("0") + (value >> 58))
    return bytes(text)


def map_digest(entries):
    """Must match map_digest() in member.cc."""
    text = b"".join(b"%s=%s\n" % entry for entry in sorted(entries.items()))
    return str(int(digest(text), 16)) if entries else ""


class Member:
    """One process. `settings` are fields of its `start` record, `packet_bytes` and `options`."""

    timed_by_harness = True  # the harness's threads take the times of its records

    def __init__(self, history, network, host, run, program, **settings):
        self.history = history
        self.host = host
        self.name = f"m{host}"
        self.id = f"{self.name}.{run}"
        self.address = f"{network.address(host)}:{PORT}"
        self.namespace = network.namespace(host)
        self.settings = settings
        self.listed = set()  # the live members, according to its events
        self.deaths = []  # (time, name) of those events
        self.delivered = 0
        self.isolated = False
        self.joined = False
        self.ending = False  # it takes no more calls
        self.stopped = False
        self._first_end = threading.Lock()
        self._errors = []
        self._threads = []
        self._queue = ThreadPoolExecutor(1)
        self._last_call = self._queue.submit(lambda: None)
        started = now()
        self._start([*network.inside(host), program])
        fields = {key: value for key, value in settings.items()
                  if key not in ("packet_bytes", "options")}
        self.record({"type": "start", "t": started, "t2": now(), "name": self.name,
                     "addr": self.address, **fields})
        if self.timed_by_harness:
            history.add_stall(self.id, started, now())  # nobody was reading its events

    def record(self, entry):
        if entry["type"] == "member":
            (self.listed.add if entry["status"] == "alive" else self.listed.discard)(entry["name"])
            if entry["status"] == "dead":
                self.deaths.append((entry.get("t", now()), entry["name"]))
        elif entry["type"] == "deliver":
            self.delivered += 1
        elif entry["type"] in ("isolated", "reconnected"):
            self.isolated = entry["type"] == "isolated"
        elif entry["type"] == "join":
            self.joined = self.joined or entry["result"] == "ok"
        self.history.add({"p": self.id, "t": now(), **entry})

    @contextlib.contextmanager
    def _timed(self, kind):
        start = now()
        yield
        self.record({"type": kind, "t": start, "t2": now()})

    @contextlib.contextmanager
    def _call(self, entry):
        entry = {**entry, "t": now()}
        self.record(entry | {"result": "unknown"})
        yield entry
        self.record({"result": "ok", **entry, "t2": now()})

    def _guarded(self, function, *arguments):
        try:
            function(*arguments)
        except (OSError, EOFError, Missing) as error:
            if not self.ending:
                self._errors.append(error)
        except Exception as error:
            self._errors.append(error)

    def _submit(self, function, *arguments):
        if not self.ending:
            self._last_call = self._queue.submit(self._guarded, function, *arguments)

    def wait(self):
        """Waits for its calls, and fails if one of them or the process has broken down."""
        self._last_call.result()
        if self._errors or not (self.stopped or self.process.running()):
            raise Missing(f"{self.id} broke down: {self._errors!r}\n{self.process.story()}")

    def flush(self):
        """Afterwards the history has everything that the process has recorded."""

    def join(self, *addresses):
        self._submit(self._join, list(addresses))

    def send(self, count=1, size=100, gap=0.0, **fields):
        """`fields` are those of a `send` record. The default kind is a broadcast or an event."""
        kind = "event" if self.settings.get("serf") else "broadcast"
        message = {"type": "send", "id": self.history.message_ids(count), "kind": kind,
                   "bytes": size, **fields}
        self._submit(self._send_all, message, count, gap)

    def _send_all(self, message, count, gap):
        for number in range(message["id"], message["id"] + count):
            with self._call(message | {"id": number}) as entry:
                self._send(entry, payload(number, message["bytes"]))
            sleep(gap)

    def write(self, sizes):
        """Sets each key to a new value of that size, or erases it if the size is None."""
        if self.settings.get("state"):
            number = self.history.message_ids(1)
            self._submit(self._write, {key: size and payload(number, size).decode()
                                       for key, size in sizes.items()})

    def sync_state(self, timeout=20):
        """Only library members have this call."""

    def leave(self, timeout=5):
        """Leaves, and then stops."""
        self._submit(self._leave, timeout)
        self.stop()

    def stop(self):
        """Stops after the earlier calls, without leaving."""
        self._submit(self._end, self._stop)
        self.ending = True

    def kill(self):
        self.ending = True
        self._end(self.process.kill)

    def _stop(self):
        self.process.kill()

    def _end(self, how):
        if not self._first_end.acquire(blocking=False):
            self.process.kill()
            return
        self.stopped = True
        with self._timed("stop"):
            how()
        if (code := self.process.exit_code()) not in (0, -signal.SIGKILL):
            self._errors.append(f"it exited with {code}")
        self._last_call = self._queue.submit(self.history.end_calls, self.id)

    def pause(self):
        with self._timed("pause"):
            self.process.signal(PAUSE)

    def resume(self):
        with self._timed("resume"):
            self.process.signal(RESUME)

    def log(self):
        return self.process.stderr()

    def close(self):
        self.ending = self.stopped = True
        self.process.kill()
        self._queue.shutdown(cancel_futures=True)
        for thread in self._threads:
            thread.join()
        self.process.close()


class Recorder(Process):
    """contract_member's records go straight into the history."""

    def __init__(self, argv, member):
        self._member = member
        super().__init__(argv, member.id)

    def parse(self, text):
        if not text.endswith("}"):
            return None  # it was killed in a write
        entry = json.loads(text)
        if entry["type"] == "stall":
            self._member.history.add_stall(self._member.id, entry["t"], entry["t2"])
        elif entry["type"] not in ("ready", "done"):
            self._member.record(entry)
        return entry["type"]


class LibraryMember(Member):
    timed_by_harness = False

    def _start(self, argv):
        self.process = Recorder([*argv, self.name, self.address, json.dumps(self.settings)], self)
        with self.process.closed_on_failure():
            self.process.wait(lambda line: line == "ready", "ready")

    def _ask(self, command, **fields):
        since = self.process.mark()
        self.process.write(json.dumps({"do": command, **fields}))
        self.process.wait(lambda line: line == "done", command, since, CALL_PATIENCE)

    def _do(self, command, **fields):
        self._submit(lambda: self._ask(command, **fields))

    def flush(self):
        self._do("nothing")

    def sync_state(self, timeout=20):
        if self.settings.get("state"):
            self._do("sync_state", timeout=timeout)

    def read_events(self, on):
        self._do("read", on=on)

    def _join(self, seeds):
        self._ask("join", seeds=seeds, timeout=5)

    def _send_all(self, message, count, gap):
        self._ask("send", message=message, count=count, gap=gap)

    def _write(self, changes):
        self._ask("write", changes=changes)

    def _leave(self, timeout):
        self._ask("leave", timeout=timeout)

    def _stop(self):
        self.process.write('{"do": "stop"}')
        self.process.exit_code(CALL_PATIENCE)


class MemberlistMember(Member):
    def _start(self, argv):
        self.process = Node([*argv, "--name", self.name, "--bind", self.address], self.name)

    def _ask(self, command, answer):
        since = self.process.mark()
        self.process.write(command)
        return self.process.wait_kind(answer, since, CALL_PATIENCE)

    def _join(self, seeds):
        self.joined = self._ask("join " + ",".join(seeds), "joined")["contacted"] > 0

    def _send(self, entry, data):
        entry.pop("wait", None)
        self._ask(f"broadcast {data.decode()}", "sent")

    def _leave(self, _timeout):
        self._ask("leave", "left")


class SerfAgent(Member):
    """HashiCorp's agent. The contract requires nothing of it, so its events are not read."""

    rpc = "127.0.0.1:7373"

    def _start(self, argv, *flags):
        self.process = Process(["env", "GOSSIPOD_REQUIRE_KEY=false", *argv, "agent",
                                "-node", self.name, "-bind", self.address,
                                "-rpc-addr", self.rpc, *flags], self.id)
        self._connections = []
        with self.process.closed_on_failure():
            self.process.wait(lambda line: "Log data will now stream in" in line, "ready")
            self._calls = self._connect()

    def _connect(self):
        with entered(self.namespace):
            connection = Connection(self)
        connection.socket.settimeout(None)
        self._connections.append(connection)
        return connection

    def _join(self, seeds):
        with self._call({"type": "join"}) as entry:
            if self._calls.error("join", Existing=seeds):
                entry["result"] = "no_seed_answered"

    def _send_all(self, message, count, gap):
        if message["kind"] == "event":
            message = message | {"wait": 5}  # as the manual says of the RPC command
        super()._send_all(message, count, gap)

    def _send(self, entry, data):
        if entry["kind"] == "event":
            error = self._calls.error("event", Name="deploy", Payload=data)
        else:
            error = self._calls.error("query", Name="load", Payload=data,
                                      FilterNodes=entry.get("to"),
                                      Timeout=int(entry["timeout"] * 1e9))
        if error:
            entry["result"] = "busy"  # RPC has no error codes

    def _leave(self, _timeout):
        with self._call({"type": "leave", "timeout": 11}) as entry:  # as docs/migrating.md says
            if error := self._calls.error("leave"):
                entry.update(result="timed_out", reason=error)
        return error

    def log(self):
        return "\n".join([*self.process.lines(), super().log()])

    def close(self):
        super().close()
        for connection in self._connections:
            connection.close()


class Agent(SerfAgent):
    """`gossipod agent`. Only its HTTP stream has `missed`, and only RPC has queries and maps."""

    STATUSES = {"join": "alive", "dead": "dead", "leave": "left", "reap": "gone"}
    _leave_failed = False

    def _start(self, argv):
        state = self.settings.get("state")
        options = [f"-{name.replace('_', '-')}={value}"
                   for name, value in self.settings.get("options", {}).items()]
        super()._start(argv, "-http-addr", "7374", *(["-state"] if state else []), *options)
        self._map = {}
        with self.process.closed_on_failure():
            self._follow(self._read_events, self._open_event_stream())
            self._event_reader = self._threads[-1]
            queries = self._connect()
            self._follow(self._read_queries, queries, queries.call("stream", Type="query"))
            if state:
                self._follow(self._read_maps, self._connect())

    def _leave(self, timeout):
        self._leave_failed = bool(super()._leave(timeout))

    def _stop(self):
        # A kill could cut off the death that ended the leave. The agent now exits by itself.
        if self._leave_failed:
            self._event_reader.join(timeout=10)
        super()._stop()

    def _follow(self, *call):
        self._threads.append(threading.Thread(target=self._guarded, args=call, daemon=True))
        self._threads[-1].start()

    def _open_event_stream(self):
        with entered(self.namespace), socket.create_connection(("127.0.0.1", 7374)) as connection:
            connection.sendall(b"GET /v1/events?after=0 HTTP/1.1\r\nHost: localhost\r\n\r\n")
            return connection.makefile("rb")

    def _deliver(self, data):
        number = int(head) if (head := data.partition(b":")[0]).isdigit() else 0
        self.record({"type": "deliver", "id": number if data == payload(number, len(data)) else 0})

    def _read_events(self, stream):
        with stream:
            for line in stream:
                if line.startswith(b"data:") and line.endswith(b"\n"):
                    self._on_event(json.loads(line[5:]))
        raise EOFError("the event stream has ended")

    def _on_event(self, event):
        kind = event["kind"]
        if kind == "user":
            self._deliver(event.get("payload", "").encode())
        elif kind in self.STATUSES:
            self.record({"type": "member", "name": event["node"], "status": self.STATUSES[kind]})
        elif kind == "missed":
            self.record({"type": "missed", "count": event["count"], "sender": event.get("from")})
        elif kind in ("isolated", "reconnected"):
            self.record({"type": kind})
        elif kind == "reset":
            raise RuntimeError("the harness fell behind the event stream")

    def _read_queries(self, connection, stream):
        while True:
            query = connection.record(stream)
            if query["Name"] == "load":
                self._deliver(query["Payload"])

    def _read_maps(self, connection):
        connection.call("gossipod-watch-state", All=True)
        watch, maps = connection.seq, {}
        while True:
            connection.call("gossipod-next-state")
            change = connection.record(watch)
            name = change["Node"]
            entry = {"type": "state", "name": name}
            held = maps.pop(name, {})
            if change["Present"]:
                maps[name] = changed(held, dict.fromkeys(change["Delete"] or [])
                                     | (change["Set"] or {}))
                entry.update(stamp=[change["Generation"], change["Version"]],
                             digest=map_digest(maps[name]))
            self.record(entry)

    def _write(self, texts):
        changes = {key.encode(): value and value.encode() for key, value in texts.items()}
        expected = changed(self._map, changes)
        with self._call({"type": "write", "digest": map_digest(expected),
                         "bytes": size_of(expected), "change": size_of(changes)}) as entry:
            answer = self._calls.call(
                "gossipod-update-state", Delete=[key for key in changes if not changes[key]],
                Set={key: value for key, value in changes.items() if value})
            entry["stamp"] = [answer["Generation"], answer["Version"]]
        self._map = expected


def changed(entries, changes):
    return {key: value for key, value in (entries | changes).items() if value is not None}


def size_of(entries):
    return sum(len(key) + len(value or b"") for key, value in entries.items())
