"""HAProxy and nginx discover servers through DNS while members and the agent restart."""

import contextlib
import re
import socket
import threading
from signal import SIGKILL

from dns_fixture import LONG_TIMEOUTS, PORT, SERVICE, DnsCase, dig, fetch, output_of
from support.agents import PATIENCE
from support.code_blocks import code_block
from support.http_agent import HttpAgent
from support.stand_ins import StandIns


class WebServer(contextlib.AbstractContextManager):
    """Answers each request with its own address."""

    def __init__(self, host):
        self.host = host
        self.listener = socket.create_server((host, 8080))
        self.thread = threading.Thread(target=self._serve)
        self.thread.start()

    def _serve(self):
        response = f"HTTP/1.0 200 OK\r\nContent-Length: {len(self.host)}\r\n\r\n{self.host}"
        while True:
            try:
                link, _ = self.listener.accept()
            except OSError:
                return
            with link, contextlib.suppress(OSError):
                link.settimeout(PATIENCE)
                if link.recv(4096):
                    link.sendall(response.encode())

    def __exit__(self, *_):
        self.listener.shutdown(socket.SHUT_RDWR)  # resets pending connections
        self.thread.join()
        self.listener.close()


class Load(contextlib.AbstractContextManager):
    """Three clients, each with up to 50 requests a second."""

    def __init__(self):
        self.results = []
        self.ended = threading.Event()
        self.threads = [threading.Thread(target=self._ask) for _ in range(3)]
        for thread in self.threads:
            thread.start()

    def _ask(self):
        while not self.ended.wait(0.02):
            self.results.append(fetch(80))

    def __exit__(self, *_):
        self.ended.set()
        for thread in self.threads:
            thread.join()


def ask_haproxy(command):
    with contextlib.suppress(ConnectionRefusedError), socket.create_connection(
            ("127.0.0.1", 81), PATIENCE) as link, link.makefile() as stream:
        link.sendall(f"{command}\n".encode())
        return stream.read()
    return ""


def haproxy_servers():
    """Returns the address and port of each server that was resolved through DNS."""
    rows = [line.split() for line in ask_haproxy("show servers state web").splitlines()[2:] if line]
    address, state, port = 4, 6, 18
    unresolved = 0x20
    return {(row[address], int(row[port])) for row in rows if not int(row[state]) & unresolved}


def haproxy_count(outcome):
    return int(re.search(rf"^\s*{outcome}:\s*(\d+)", ask_haproxy("show resolvers"), re.M)[1])


class BalancerCase(DnsCase):
    def start_haproxy(self, config=None):
        self.launch("haproxy", "-db", "-f", self.file("haproxy.cfg", f"""
            global
              nbthread 1
              maxconn 100
              stats socket 127.0.0.1:81
            defaults
              timeout connect {PATIENCE}s
              timeout client {PATIENCE}s
              timeout server {PATIENCE}s
            frontend front
              mode http
              bind 127.0.0.1:80
              default_backend web
            {config or code_block("dns-haproxy")}"""))

    def launch_nginx(self, server, folder, prefix=()):
        folders = "".join(f"{kind}_temp_path {kind};"
                          for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        config = self.file(folder / "nginx.conf", f"""
            daemon off; master_process off; user root; pid nginx.pid;
            events {{}}
            http {{
              access_log off; {folders}
              server {{ {server} }}
            }}""")
        return self.launch(*prefix, "nginx", "-e", "stderr", "-p", folder, "-c", config)

    def start_nginx(self):
        self.launch_nginx("listen 127.0.0.1:80; " + code_block("dns-nginx"), self.folder)

    def wait_for_traffic(self, load, hosts):
        """Waits until 60 new consecutive requests have gone to exactly these hosts."""
        enough = len(load.results) + 60
        self.wait_for(lambda: len(load.results) >= enough and
                      {body for _, body in load.results[-60:]} == hosts, f"answers of {hosts}")


class Balancers(BalancerCase):
    def check_no_request_is_lost(self, start_balancer, is_listed):
        self.server()
        members = {f"10.0.0.{number}": self.web_member(number) for number in (2, 3, 4)}
        servers = {host: self.enterContext(contextlib.ExitStack()) for host in members}
        for host, server in servers.items():
            server.enter_context(WebServer(host))
        start_balancer()
        self.wait_for(lambda: fetch(80)[0] == 200, "the first answer")
        with Load() as load:
            self.wait_for_traffic(load, set(members))
            for host in list(members)[:2]:
                servers[host].close()
                members[host].stop(SIGKILL)
                self.wait_for(lambda host=host: not is_listed(host), f"{host} to go")
                # From here on, only DNS keeps requests away from this host.
                servers[host].enter_context(WebServer(host))
                self.wait_for_traffic(load, set(members) - {host})
                members[host].start()
                self.wait_for_traffic(load, set(members))
        self.assertEqual([], [each for each in load.results if each[0] != 200], self.log()[-3000:])

    def test_haproxy_loses_no_request(self):
        self.check_no_request_is_lost(self.start_haproxy,
                                      lambda host: (host, 8080) in haproxy_servers())

    def test_nginx_loses_no_request(self):
        self.check_no_request_is_lost(self.start_nginx, lambda host: host in dig(SERVICE).data)

    def test_haproxy_keeps_200_servers_while_the_agent_restarts(self):
        crowd = self.crowd(200)
        agent = self.enterContext(HttpAgent(
            "dns", "-dns-addr", PORT, "-retry-join", crowd.agent.address, "-retry-interval=1s",
            LONG_TIMEOUTS, address="127.0.0.1:7946"))
        self.start_haproxy()
        servers = {("127.0.0.1", port) for port in range(1000, 1200)}
        self.wait_for(lambda: haproxy_servers() == servers, "200 servers")
        logged = len(self.log())

        def kept_through(outcome):
            enough = haproxy_count(outcome) + 4  # more than its retries
            self.wait_for(lambda: haproxy_count(outcome) >= enough, f"answers: {outcome}")
            self.assertEqual(servers, haproxy_servers())

        agent.stop(SIGKILL)
        seed_port = crowd.agent.address.partition(":")[2]
        output_of("nft", "add table ip cut;"
                  "add chain ip cut in { type filter hook input priority 0; };"
                  f"add rule ip cut in tcp dport {{ 7946, {seed_port} }} reject with tcp reset;"
                  "add rule ip cut in udp dport 7946 drop")
        agent.start()
        self.assertEqual("SERVFAIL", dig(SERVICE).status)
        kept_through("other")
        output_of("nft", "delete table ip cut")
        kept_through("valid")
        self.assertNotIn("maintenance", self.log()[logged:])

        # Stand-ins do not gossip, so the failure is sent directly to the agent.
        self.enterContext(StandIns(agent)).fail("web-1007")
        self.wait_for(lambda: haproxy_servers() == servers - {("127.0.0.1", 1007)}, "one to go")
