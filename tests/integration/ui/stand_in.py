"""A fake API server that presents a test-defined cluster to the page.

The page's files come from a real agent. Everything is served under a prefix, as behind a proxy.
"""

import contextlib
import json
import select
import threading
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, unquote, urlsplit

PREFIX = "/behind/proxy"
START = 1765980000  # 14:00:00 UTC
STATES = {"suspect": "suspect", "dead": "dead", "leave": "left", "alive": "alive", "join": "alive"}


def member(number):
    return {"name": f"web-{number}", "addr": f"10.0.{number // 256}.{number % 256}:7946",
            "state": "alive", "leaving": False, "incarnation": 1, "since": START - 180,
            "tags": {"gossipod": "1.0.0", "role": "web", "zone": "ba"[number % 2]},
            "by": None, "accuser": None, "cause": None, "confirmations": None,
            "rtt_us": 300 + number, "probed": START, "answered": START, "lost": 1, "probes": 32,
            "versions": [1, 5, 2, 2, 5, 4]}


class StandIn(ThreadingHTTPServer):
    """Its clock, about["t"], changes only when a test sets it."""

    request_queue_size = 64

    def __init__(self, agent_http, size):
        super().__init__(("127.0.0.1", 0), Handler)
        self.agent_http = agent_http
        self.url = f"http://127.0.0.1:{self.server_port}{PREFIX}/ui/"
        self.members = {each["name"]: each for each in map(member, range(1, size + 1))}
        self.about = {"name": "web-1", "addr": "10.0.0.1:7946", "version": "1.0.0", "body": "asio",
                      "health_score": 0, "blind": False, "label": "prod", "t": START,
                      "started": START - 180, "writable": True, "encrypted": True,
                      "encryption": "on"}
        self.stats = {"health_score": 0, "late_turns": 0, "primary_key_seals": 2 ** 30}
        self.keys = {"keys": [], "nodes": size, "silent": [], "errors": {}}
        self.services = []
        self.service_pages = 0
        self.checks = {"maintenance": None, "services": []}
        self.check_requests = 0
        self.reach = {}
        self.posted = []
        self.events = []
        self.streams = set()
        self.changed = threading.Condition()
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def emit(self, kind, name=None, /, **fields):
        with self.changed:
            event = {"kind": kind, "t": self.about["t"], "node": name, **fields}
            if kind == "reap":
                del self.members[name]
            elif name and kind != "service":
                if kind in STATES:
                    fields.update(state=STATES[kind], since=event["t"])
                event["member"] = self.members[name] = {**self.members[name], **fields}
            self.events.append(event)
            self.changed.notify_all()

    def page(self, query):
        with self.changed:
            names = sorted(name for name in query.get("name", self.members)
                           if name in self.members and name > query.get("after", [""])[0])
            return {"members": [self.members[name] for name in names[:1000]],
                    "next": names[999] if names[1000:] else None, "event": f"a-{len(self.events)}"}


class Handler(BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def handle(self):
        with contextlib.suppress(ConnectionError):
            super().handle()

    def answer(self, headers, body=b"", status=200):
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        server, url = self.server, urlsplit(self.path)
        path, query = url.path[len(PREFIX):], parse_qs(url.query)
        match path.split("/")[1:]:
            case ["v1", "events"]:
                return self.stream(int(query["after"][0].split("-")[-1]))
            case ["v1", "self"]:
                value = server.about
            case ["v1", "stats"]:
                value = {"t": server.about["t"], "stats": server.stats}
            case ["v1", "keys"]:
                value = server.keys
            case ["v1", "checks"]:
                server.check_requests += 1
                value = server.checks
            case ["v1", "services"]:
                server.service_pages += 1
                start = int(query.get("after", [0])[0])
                value = {"services": server.services[start:start + 1000],
                         "next": str(start + 1000) if server.services[start + 1000:] else None}
            case ["v1", "members"]:
                value = server.page(query)
            case ["v1", "members", name]:
                value = {**server.members[unquote(name)], "estimated_rtt_us": 1500,
                         "explanation": "It is made up.", "history": []}
            case _:
                with contextlib.closing(HTTPConnection(server.agent_http)) as agent:
                    agent.request("GET", path)
                    file = agent.getresponse()
                    return self.answer(file.headers, file.read(), file.status)
        return self.answer({"Content-Type": "application/json"}, json.dumps(value).encode())

    def do_POST(self):
        self.server.posted.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        self.answer({"Content-Type": "text/event-stream"},
                    f"event: done\ndata: {json.dumps(self.server.reach)}\n\n".encode())

    def stream(self, sent):
        server = self.server
        self.answer({"Content-Type": "text/event-stream"}, b"retry: 2000\n\n")
        server.streams.add(self)
        try:
            while not select.select([self.connection], [], [], 0)[0]:
                with server.changed:
                    if sent == len(server.events):
                        server.changed.wait(0.1)
                    events = server.events[sent:]
                for event in events:
                    sent += 1
                    self.wfile.write(f"id: a-{sent}\nevent: {event['kind']}\n"
                                     f"data: {json.dumps(event)}\n\n".encode())
        finally:
            server.streams.remove(self)
