"""One cluster behind a router: it starts members, injects faults, and has the history checked."""

import collections
import contextlib
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor

from history import LAG, History, check, now
from members import PORT, Agent, LibraryMember, MemberlistMember, SerfAgent
from stalls import StallMonitor
from support.certificates import Authority
from support.harness import Missing, until
from support.routed_network import RoutedNetwork

CHECK_INTERVAL = 5
REUNION_PATIENCE = 70  # two of the default reconnect intervals
SETTLE_PATIENCE = 240  # beyond the longest deadline of the contract


class Testbed:
    def __init__(self, options, seed, place, hosts):
        self.options = options
        self.history = History(seed)
        self.members = {}  # the latest process of each host
        self.transport, self.accepts = "udp", ()
        self._tls_files = {}
        self._all = []
        self._kinds = {}
        self._runs = collections.Counter()
        self._rules = {}  # by fault id
        with contextlib.ExitStack() as stack:
            self.network = RoutedNetwork(hosts, place)
            stack.callback(self.network.close)
            self._stalls = StallMonitor(self.history)
            stack.callback(self._stalls.close)
            self._cleanup = stack.pop_all()

    def close(self):
        self._cleanup.close()

    # --- Members

    def address(self, host):
        return f"{self.network.address(host)}:{PORT}"

    def use(self, transport, *accepts):
        """Chooses the transports of the members that start or restart from now on."""
        self.transport, self.accepts = transport, accepts
        if "tls" in (transport, *accepts) and not self._tls_files:
            authority = Authority(self._cleanup.enter_context(tempfile.TemporaryDirectory()))
            issued = authority.issue("member", ["DNS:cluster.example"])
            self._tls_files = {"tls_ca_file": str(authority.cert),
                               "tls_server_name": "cluster.example",
                               "tls_cert_file": str(issued.cert), "tls_key_file": str(issued.key)}

    def _transport_settings(self):
        if self.transport == "udp" and not self.accepts:
            return {}
        options = {"packet_transport": self.transport}
        if self.accepts:
            options["accept_transports"] = ",".join(self.accepts)
        if "tls" in (self.transport, *self.accepts):
            options |= self._tls_files
        return {"datagrams": self.transport == "udp", "options": options}

    def start(self, host, kind, other_build=False, **settings):
        """`kind` is plain or serf for the library, agent, memberlist or serf_agent."""
        options = self.options
        build = options.other_build if other_build else options.build
        member_class, program, implied = {
            "plain": (LibraryMember, build / "contract_member", {}),
            "serf": (LibraryMember, build / "contract_member", {"serf": True}),
            "agent": (Agent, build / "gossipod", {"serf": True}),
            "memberlist": (MemberlistMember, options.peer, {"foreign": True}),
            "serf_agent": (SerfAgent, options.serf, {"foreign": True, "serf": True}),
        }[kind]
        self._kinds[host] = (kind, other_build, settings)
        self._runs[host] += 1
        member = member_class(self.history, self.network, host, self._runs[host], str(program),
                              **implied, **settings, **self._transport_settings())
        self._cleanup.callback(member.close)
        self._stalls.watch(member)
        self._all.append(member)
        self.members[host] = member
        return member

    def start_together(self, hosts, kind, **settings):
        with ThreadPoolExecutor(len(hosts)) as pool:
            return list(pool.map(lambda host: self.start(host, kind, **settings), hosts))

    def restart(self, host):
        self.members[host].kill()
        until(lambda: self.network.port_is_free(host, PORT), "the port is free", pause=0.005)
        kind, other_build, settings = self._kinds[host]
        return self.start(host, kind, other_build, **settings)

    def running(self):
        return [member for member in self.members.values() if not member.ending]

    def form(self, members):
        """Joins them through the first, and waits until they list each other."""
        for member in members[1:]:
            member.join(members[0].address)
            member.wait()
        self.wait_until(lambda: list_each_other(members), "the cluster forms")
        return members

    def wait_until(self, condition, what):
        until(condition, what, patience=SETTLE_PATIENCE)

    # --- Faults

    def fault(self, sources=None, targets=None, **effects):
        """`effects` are udp, tcp, loss and mtu, as in a `fault` record. Returns ids for heal()."""
        entry, match = {"type": "fault", "id": next(self.history.fault_ids), **effects}, ""
        for field, selector, hosts in (("from", "saddr", sources), ("to", "daddr", targets)):
            if hosts is not None:
                entry[field] = [self.address(host) for host in hosts]
                match += f"ip {selector} {{ {', '.join(map(self.network.address, hosts))} }} "
        conditions = {"udp": "meta l4proto udp", "tcp": "meta l4proto tcp",
                      "loss": f"numgen random mod 1000 < {round(effects.get('loss', 0) * 1000)}",
                      "mtu": f"udp length > {effects.get('mtu', 0) + 8}"}
        self._rules[entry["id"]] = [f"{match}{conditions[effect]} drop"
                                    for effect, value in effects.items() if value]
        self._apply([entry])
        return [entry["id"]]

    def separate(self, left, right, **effects):
        """A fault in both directions."""
        return self.fault(left, right, **effects) + self.fault(right, left, **effects)

    def heal(self, faults=None):
        faults = list(self._rules) if faults is None else faults
        for fault in faults:
            del self._rules[fault]
        self._apply([{"type": "heal", "id": fault} for fault in faults])

    def _apply(self, entries):
        start = now()
        self.network.filter(*(rule for rules in self._rules.values() for rule in rules))
        for entry in entries:
            self.history.add(entry | {"t": start, "t2": now()})

    # --- The end of a run

    def wait_for_calls(self):
        for member in self._all:
            member.wait()

    def wait_for_reunion(self):
        """Many obligations begin only when members list each other, but that is not promised."""
        self.wait_for_calls()
        with contextlib.suppress(Missing):
            until(lambda: list_each_other(self.running()), "reunion", patience=REUNION_PATIENCE)

    def settle(self, path):
        """Returns the verdict once no obligation is pending, or one is violated."""
        self.wait_for_calls()
        deadline = now() + SETTLE_PATIENCE
        while True:
            time.sleep(CHECK_INTERVAL)  # also gives duplicates the time to show
            end = now()
            for member in self.running():
                member.flush()
            self._stalls.wait_for_sample(after=end + LAG)
            self.wait_for_calls()
            self.history.write(path, end)
            verdict = check(self.options.checker, path)
            if verdict.violated or not verdict.pending or end > deadline:
                return verdict

    def deaths_since(self, start):
        """The observer and the name of each death that a process has reported."""
        return [(member.id, name) for member in self._all
                for at, name in member.deaths if at >= start]

    def save_logs(self, path):
        path.write_text("".join(f"--- {member.id}\n{member.log()}\n" for member in self._all))


def list_each_other(members):
    names = {member.name for member in members}
    return all(names <= member.listed | {member.name}
               for member in members if not member.settings.get("foreign"))
