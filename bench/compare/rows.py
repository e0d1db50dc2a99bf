"""What is shown: rows, each one figure of one job, in sections."""

from dataclasses import dataclass, replace

from compare.goals import Goal
from compare.jobs import JOBS


@dataclass(frozen=True)
class Row:
    job: str
    figure: str
    title: str
    unit: str
    more: bool = False  # more is better
    ratio: bool = True
    goal: Goal | None = None
    baseline: str = ""  # the job whose result for the baseline commit is shown
    serf: bool = False  # Serf takes memberlist's place

    @property
    def key(self):
        return f"{self.job}/{self.figure}"


LITTLE_MORE = Goal(above=0.05)  # what is sent, beside memberlist
BODIES = Goal(beside=1.5)       # what a packet costs, Asio beside io_uring


def compared(job, figure, title, unit, **more):
    """A row with a column for the baseline commit."""
    return Row(job, figure, title, unit, baseline=job, **more)


def delivery(job, rate):
    """The rows of a sustained load of broadcasts or events."""
    return [
        compared(job, "complete_per_s", "Delivered to all members", "per second", more=True,
                 goal=Goal(least=rate)),
        compared(job, "accepted_per_s", "Accepted", "per second", more=True, ratio=False),
        compared(job, "delivered_percent", "Deliveries made", "%", more=True, ratio=False),
        compared(job, "missed", "Deliveries missed", "", ratio=False, goal=Goal(most=0)),
        compared(job, "duplicates", "Duplicate deliveries", "", ratio=False, goal=Goal(most=0)),
        compared(job, "latency_ms_p50", "Latency, median", "ms"),
        compared(job, "latency_ms_p99", "Latency, p99", "ms"),
        compared(job, "cpu_cores", "CPU, whole cluster", "cores", ratio=False),
        compared(job, "peak_mib", "Peak memory, whole cluster", "MiB", ratio=False),
    ]


def broadcasts(job, rate):
    return [
        *delivery(job, rate),
        compared(job, "bytes_per_byte", "Bytes sent per payload byte delivered", "",
                 goal=Goal(most=2)),
        compared(job, "kill_all_s", "Crash under this load, detected by all", "s",
                 goal=Goal(most=0.5)),
        compared(job, "false_positives", "False positives", "", ratio=False, goal=Goal(most=0)),
    ]


SECTIONS = [
    ("Failure detection", [
        Row("deaths_10", "kill_all_s", "10 members: crash detected by all", "s"),
        Row("events", "kill_first_s", "50 members: first detection", "s"),
        Row("events", "kill_all_s", "50 members: crash detected by all", "s"),
        Row("deaths_100", "kill_all_s", "100 members: crash detected by all", "s"),
        Row("deaths", "kill_first_s", "200 members: first detection", "s"),
        Row("deaths", "kill_all_s", "200 members: crash detected by all", "s"),
        Row("storm", "kill_all_s", "1,370 members: crash detected by all", "s"),
        Row("thousands", "kill_first_s", "5,000 members: first detection", "s"),
        Row("thousands", "kill_all_s", "5,000 members: crash detected by all", "s"),
        Row("thousands", "kill_over_s", "5,000 members: detection time minus SWIM's bound", "s",
            ratio=False, goal=Goal(most=3)),
    ]),
    ("Dissemination latency", [
        Row("spread_10", "change_ms_p50", "Metadata update, 10 members, median", "ms"),
        Row("news", "change_ms_p50", "Metadata update, 50 members, median", "ms"),
        Row("news", "change_ms_p99", "Metadata update, 50 members, p99", "ms"),
        Row("spread_100", "change_ms_p50", "Metadata update, 100 members, median", "ms"),
        Row("spread", "change_ms_p50", "Metadata update, 200 members, median", "ms"),
        Row("spread", "change_ms_p99", "Metadata update, 200 members, p99", "ms"),
        Row("news", "broadcast_ms_p50", "User broadcast, 50 members, median", "ms"),
        Row("news", "broadcast_ms_p99", "User broadcast, 50 members, p99", "ms"),
        Row("spread", "broadcast_ms_p50", "User broadcast, 200 members, median", "ms"),
        Row("spread", "broadcast_ms_p99", "User broadcast, 200 members, p99", "ms"),
        Row("news", "one_join_ms_p50", "Join, 50 members: join latency", "ms"),
        Row("news", "one_join_all_ms_p50", "Join, 50 members: convergence time", "ms"),
    ]),
    ("One broadcast among 137 members", [
        compared("single", "broadcast_ms_p50", "Latency, median", "ms"),
        compared("single", "broadcast_ms_p99", "Latency, p99", "ms", goal=Goal(most=20)),
    ]),
    ("2,000 broadcasts per second among 10 members", broadcasts("sustained", 2000)),
    ("20,000 broadcasts per second among 10 members, with a raised budget",
     broadcasts("raised", 20_000)),
    ("1,000 broadcasts per second among 50 members, with 5 % packet loss",
     broadcasts("lossy", 1000)),
    ("1,000 user events per second among 10 agents", [
        *(replace(row, serf=True) for row in delivery("agents", 1000)),
        compared("agents", "client_cores", "CPU of the load generator", "cores", ratio=False,
                 serf=True),
    ]),
    ("Many nodes in one process", [
        Row("dense", "idle_cpu_ms", "200 idle nodes: CPU time per node", "ms/s",
            goal=Goal(most=0.06, asio_most=0.09)),
        Row("dense", "idle_packet_us", "200 idle nodes: CPU time per datagram sent", "µs",
            goal=BODIES),
        Row("load", "load_packet_us", "50 nodes under load: CPU time per ping", "µs", goal=BODIES),
        compared("single", "resident_kib", "137 nodes: resident memory per node", "KiB",
                 goal=Goal(most=35)),
        Row("dense", "resident_kib", "200 nodes: resident memory per node", "KiB",
            goal=Goal(most=40)),
        Row("dense", "all_s", "200 sequential joins: convergence time", "s", goal=Goal(most=1.5)),
        Row("grow", "all_s", "300 sequential joins: convergence time", "s", goal=Goal(most=2)),
        Row("burst", "all_s", "500 concurrent joins: convergence time", "s", goal=Goal(most=3)),
        Row("burst", "joins_failed", "500 concurrent joins: failures", "", ratio=False,
            goal=Goal(most=0)),
        Row("burst", "join_ms_p50", "500 concurrent joins: join latency, median", "ms"),
        Row("burst", "join_ms_p99", "500 concurrent joins: join latency, p99", "ms"),
        compared("storm", "total_s", "1,370 nodes: startup and convergence", "s",
                 goal=Goal(baseline=1 / 3)),
        compared("thousands", "total_s", "5,000 nodes: startup and convergence", "s",
                 goal=Goal(most=60)),
        Row("thousands", "idle_cores", "5,000 nodes: idle CPU", "cores", goal=Goal(most=1)),
        Row("thousands", "resident_gib", "5,000 nodes: total resident memory", "GiB",
            goal=Goal(most=6)),
    ]),
    ("10,000 nodes in two processes", [
        Row("pair", "total_s", "Startup and convergence; cd4e93b has 5,000 in one process",
            "s", goal=Goal(baseline=1.5), baseline="thousands"),
        Row("pair", "joins_failed", "Failed joins", "", ratio=False),
        Row("pair", "peak_gib", "Peak resident memory of both processes", "GiB", goal=Goal(most=8)),
    ]),
    ("One node in a cluster of 10,000", [
        Row("view", "view_idle_ms", "CPU time without anti-entropy", "ms/s", goal=Goal(most=0.1)),
        Row("datagrams", "bare_ms", "CPU time of the same datagrams without a protocol", "ms/s",
            ratio=False),
        Row("view", "view_with_ms", "CPU time with anti-entropy at the LAN profile's rate", "ms/s",
            goal=Goal(most=0.25)),
        Row("view", "view_asking_ms", "CPU time of one outgoing push-pull", "ms"),
        Row("view", "view_answering_ms", "CPU time of one incoming push-pull", "ms"),
        Row("view", "view_mib", "Member list memory after push-pulls", "MiB", goal=Goal(most=4)),
        Row("view", "view_peak_mib", "Member list memory, peak", "MiB", goal=Goal(most=8)),
    ]),
    ("Network traffic among 50 members", [
        Row("events", "idle_packets", "Idle, per node", "datagrams/s", goal=LITTLE_MORE),
        Row("events", "idle_bytes", "Idle, per node", "bytes/s", goal=LITTLE_MORE),
        Row("events", "one_join_packets", "One join, whole cluster", "datagrams", goal=LITTLE_MORE),
        Row("events", "one_join_bytes", "One join, whole cluster", "bytes", goal=LITTLE_MORE),
        Row("events", "kill_packets", "One crash, whole cluster", "datagrams", goal=LITTLE_MORE),
        Row("events", "kill_bytes", "One crash, whole cluster", "bytes", goal=LITTLE_MORE),
        Row("events", "change_packets", "One metadata update, whole cluster", "datagrams",
            goal=LITTLE_MORE),
        Row("events", "change_bytes", "One metadata update, whole cluster", "bytes",
            goal=LITTLE_MORE),
        Row("events", "broadcast_packets", "One user broadcast, whole cluster", "datagrams"),
        Row("events", "broadcast_bytes", "One user broadcast, whole cluster", "bytes"),
    ]),
    ("Throughput and overhead", [
        Row("reliable", "reliable_mb_s", "Reliable messages of 1 MiB, default settings", "MB/s",
            more=True),
        compared("bare", "reliable_mb_s", "Reliable messages of 1 MiB, compression off", "MB/s",
                 more=True, goal=Goal(times=1.3)),
        Row("decode", "decode_ns", "Decode a 1,400-byte packet of 20 membership updates", "ns",
            goal=Goal(times=10)),
        Row("seal", "seal_ns", "Encrypt 1,400 bytes with AES-256-GCM", "ns"),
        Row("seal", "open_ns", "Decrypt 1,400 bytes with AES-256-GCM", "ns"),
        Row("keyed", "idle_heap_calls", "50 idle nodes, encrypted: allocations per second", "",
            goal=Goal(most=0)),
        Row("keyed", "idle_late_turns", "50 idle nodes, encrypted: event-loop stalls", "",
            ratio=False),
        Row("keyed", "idle_accusations", "50 idle nodes, encrypted: suspicions received", "",
            ratio=False),
        Row("syscalls", "idle_calls", "50 idle nodes, encrypted: system calls per node per second",
            ""),
    ]),
]


def chosen(pattern):
    """The jobs and sections that have a row whose key or title matches a compiled pattern."""
    sections = [(title, [row for row in rows if pattern.search(row.key) or
                         pattern.search(row.title)]) for title, rows in SECTIONS]
    wanted = {job for _, rows in sections for row in rows for job in (row.job, row.baseline)}
    return ([job for job in JOBS if job.key in wanted],
            [(title, rows) for title, rows in sections if rows])
