"""A cluster, its workload and its faults, all chosen by a seed.

The whole plan is drawn before anything runs, so it does not depend on timing. The seed modulo 4
selects the kinds of member. The network is one of NETWORKS.
"""

import random
import time

from history import now

DURATION = 50  # seconds in which steps begin
OBLIGATIONS = 300  # the least number that a run must verify
KINDS = ((["plain"], None), (["plain"], "memberlist"),
         (["serf", "agent"], None), (["serf", "agent"], "serf_agent"))
NETWORKS = ("udp", "udp_blocked", "tcp", "tls")


class Plan:
    def __init__(self, seed, has_other_build, network="udp"):
        self._network = network
        self.random = random.Random(seed)
        self.hosts = self.random.randint(4, 8)
        self._steps = []
        self._bed = None
        self._faults = {}
        self._down = []  # (host, start, end): a host has one pause or restart at a time
        self._choose_members(seed, has_other_build)
        self._choose_groups()
        for _ in range(self.random.randint(1, 3)):
            self._add_network_fault()
        for _ in range(self.random.randint(2, 5)):
            self.random.choice([self._add_pause, self._add_restart, self._add_restart])()
        for _ in range(60):
            self._add_traffic(self.random.uniform(0, DURATION), self._any_host())

    def run(self, bed):
        self._bed = bed
        if self._network == "udp_blocked":
            bed.fault(udp=True)
        else:
            bed.use(self._network)
        for group in self._groups:
            bed.form([bed.start(host, **self._members[host]) for host in group])
        start = now()
        for at, step in sorted(self._steps, key=lambda entry: entry[0]):
            time.sleep(max(0, start + at - now()))
            step()
        bed.wait_for_calls()
        # Joins may have failed, and restarts may have removed every link between two groups.
        first, *others = bed.running()
        for member in others:
            if first.name not in member.listed:
                member.join(first.address)
        bed.wait_for_reunion()
        for member in bed.running():
            member.send(20)
            member.write({"last": 20})

    def _at(self, at, step):
        self._steps.append((at, step))

    def _call(self, at, host, method, *arguments, **fields):
        def step():
            if member := self._bed.members.get(host):
                getattr(member, method)(*arguments, **fields)
        self._at(at, step)

    def _any_host(self):
        return self.random.randrange(self.hosts)

    def _others(self, *hosts):
        return [host for host in range(self.hosts) if host not in hosts]

    # --- Members

    def _choose_members(self, seed, has_other_build):
        chance = self.random.random
        ours, foreign = KINDS[seed % len(KINDS)]
        if self._network in ("tcp", "tls"):
            foreign = None  # it has only UDP
        self._serf = "serf" in ours
        self._members = []
        for host in range(self.hosts):
            member = {"kind": self.random.choice(ours), "state": chance() < 0.85}
            if foreign and (host == 2 or (host > 3 and chance() < 0.2)):
                member = {"kind": foreign}
            elif member["kind"] != "agent" and chance() < 0.25:
                member.update(polls=True, queue_bytes=self.random.choice([4096, 65536, 8 << 20]))
                start = self.random.uniform(0, DURATION - 10)
                self._call(start, host, "read_events", False)
                self._call(start + self.random.uniform(1, 10), host, "read_events", True)
            if has_other_build and host % 3 == 1 and member["kind"] != foreign:
                member["other_build"] = True
            self._members.append(member)

    def _choose_groups(self):
        hosts = list(range(self.hosts))
        shape = self.random.choice(["one group", "merge", "newcomers"])
        split = self.random.randint(2, self.hosts - 1)
        at = self.random.uniform(3, 25)
        self._groups = {"one group": [hosts], "merge": [hosts[:split], hosts[split:]],
                        "newcomers": [hosts[:split]]}[shape]
        if shape == "one group":
            return
        for offset in (-2, -0.1, 0.1, 1):
            self._call(at + offset, self._any_host(), "send", 3)
        if shape == "merge":
            self._join(at, hosts[-1], [0])
            return
        for host in hosts[split:]:
            self._down.append((host, 0, at + 2))
            self._at(at, lambda host=host: self._bed.start(host, **self._members[host]))
        for host in hosts[split:]:
            self._join(at, host, [self.random.randrange(split)])

    def _join(self, at, host, seeds):
        self._at(at, lambda: self._bed.members[host].join(*map(self._bed.address, seeds)))
        self._call(at, host, "sync_state", 10)

    # --- Workload

    def _add_traffic(self, at, host):
        pick = self.random.choice
        action = self.random.choices(["send", "stream", "burst", "query", "write"],
                                     [5, 2, 1, 3 if self._serf else 0, 6])[0]
        size = pick([20, 100, 400] if self._serf else [20, 100, 400, 1000])
        if action == "send":
            self._call(at, host, "send", pick([1, 5]), size, **pick([{}, {"wait": 1}]))
        elif action == "stream":
            self._call(at, host, "send", 20, size, gap=0.1)
        elif action == "burst":
            self._add_burst(at, host)
        elif action == "query":
            names = [f"m{other}" for other in self.random.sample(range(self.hosts), 2)]
            self._call(at, host, "send", 2, size, kind="query", timeout=pick([1, 3, 10, 20]),
                       **pick([{}, {}, {"to": names}]))
        else:
            sizes = [None, 20, 20, 200, 3000]
            # An agent's watch skips a version with the same content, so `serial` always changes.
            changes = {f"key/{self.random.randrange(8)}": pick(sizes) for _ in range(3)}
            self._call(at, host, "write", changes | {"serial": 12})

    def _add_burst(self, at, host):
        self._call(at, host, "send", self.random.choice([30, 150] if self._serf else [100, 500]))

    # --- Faults

    def _period(self, *lengths):
        length = self.random.uniform(*self.random.choice(lengths))
        start = self.random.uniform(1, DURATION - length)
        return start, start + length

    def _free_host(self, start, end):
        taken = [host for host, first, last in self._down if first < end and start < last]
        if len(set(taken)) >= self.hosts - 1:
            return None
        host = self.random.choice(self._others(*taken))
        self._down.append((host, start, end))
        return host

    def _add_pause(self):
        start, end = self._period((0.5, 4), (4, 15), (15, 28), (32, 40))
        if (host := self._free_host(start, end)) is not None:
            self._call(start, host, "pause")
            self._call(end, host, "resume")

    def _add_restart(self):
        how = self.random.choice(["kill", "kill", "stop", "leave", "leave"])
        start, end = self._period(*([(7, 20)] if how == "leave" else [(0, 0.3), (1, 5), (5, 35)]))
        if (host := self._free_host(start - 0.1, end + 1)) is None:
            return
        self._add_burst(start - self.random.choice([0.005, 0.1]), host)
        self._call(start, self._any_host(), "send", 10, gap=0.05)
        self._call(start, host, how)
        if self.random.random() < 0.15 and host > 1:
            self._down.append((host, start, DURATION + 1))
            if not any(other == host and first > start for other, first, _ in self._down):
                return  # it stays away
        self._at(end, lambda: self._bed.restart(host))
        if self.random.random() < 0.5:
            self._call(end, host, "write", {"serial": 12})
        if host != 0 or how == "leave":  # the first host has no seeds, and waits to be found
            self._join(end, host, self.random.sample(self._others(host), 2))

    def _add_network_fault(self):
        host, gateway = self.random.sample(range(self.hosts), 2)
        side = self.random.sample(range(self.hosts), self.random.randint(1, self.hosts // 2))
        protocols = self.random.choice([{"udp": True}, {"tcp": True}, {"udp": True, "tcp": True}])
        loss = self.random.choice([0.02, 0.1, 0.25])
        inject = self.random.choice([
            lambda bed: bed.separate(side, self._others(*side), udp=True, tcp=True),
            lambda bed: bed.separate([host], self._others(host), **protocols),
            lambda bed: bed.fault(targets=[host], **protocols),
            lambda bed: bed.fault(sources=[host], **protocols),
            lambda bed: bed.fault([host], [gateway], **protocols),
            lambda bed: bed.fault(loss=loss),
            lambda bed: bed.fault(mtu=1280),
            lambda bed: bed.separate([host], self._others(host, gateway), udp=True),
        ])
        start, end = self._period((1, 10), (12, 29), (12, 29), (32, 45))
        self._at(start, lambda: self._faults.update({inject: inject(self._bed)}))
        self._at(end, lambda: self._bed.heal(self._faults.pop(inject)))
