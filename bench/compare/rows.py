"""What is shown: tables whose rows are each one figure of one job."""

import re
from dataclasses import dataclass, replace

from compare.jobs import BY_KEY, COLUMNS, Job, base_column


@dataclass(frozen=True)
class Row:
    job: str
    figure: str
    title: str
    more: bool = False  # more is better
    variant: str = ""  # selects the job's commands VARIANT/COLUMN where it has them
    worst: bool = False  # compared by the worst run, because one occurrence matters

    @property
    def key(self) -> str:
        return "/".join(filter(None, (self.job, self.variant, self.figure)))

    def sources(self) -> dict[str, str]:
        """For each column that is measured, its key in the job's commands and results."""
        commands = BY_KEY[self.job].commands
        return {base_column(key): key for key in sorted(commands, key=len)
                if key.rpartition("/")[0] in ("", self.variant)}


@dataclass(frozen=True)
class Table:
    key: str  # its placeholder in performance.md.in
    title: str
    rows: tuple[Row, ...]

    def columns(self) -> list[str]:
        return [column for column in COLUMNS if any(column in row.sources() for row in self.rows)]


def rate(job: str, title: str, variant: str = "") -> Row:
    return Row(job, "messages_per_second", title, more=True, variant=variant)


def delivery(job: str) -> tuple[Row, ...]:
    return (Row(job, "complete_per_s", "Delivered to all (per second)", more=True),
            Row(job, "delivered_percent", "Deliveries made (%)", more=True),
            Row(job, "latency_ms_p99", "Latency, p99 (ms)"))


def sustained(job: str, title: str) -> Table:
    return Table(job, title, (*delivery(job), Row(job, "cpu_cores", "CPU, all nodes (cores)"),
                              Row(job, "bytes_per_byte", "Bytes sent per byte delivered"),
                              Row(job, "kill_all_s", "Crash detection (s)"),
                              Row(job, "false_positives", "False positives", worst=True)))


def by_size(figure: str, title: str, *sizes: int) -> list[Row]:
    return [Row(f"cluster_{size}", figure, f"{size:,} nodes: {title}") for size in sizes]


CRASH = Row("processes", "kill_all_s", "Crash detection (s)")
FREEZE = Row("processes", "freeze_all_s", "Freeze detection (s)")
UPDATE = Row("processes", "change_ms_p50", "Update latency, median (ms)")
IDLE_CPU = Row("processes", "idle_cpu_ms", "Idle CPU per process (ms/s)")
MEMORY = Row("processes", "resident_mib", "Resident memory per process (MiB)")
RATES = {1: rate("fanout_1_100", "1 receiver"), 9: rate("fanout_9_100", "9 receivers"),
         49: rate("fanout_49_100", "49 receivers")}
STATE_CHANGE = Row("state_50", "change_ms_p50", "Change latency (ms)")

TABLES = (
    Table("processes", "50 processes", (
        CRASH, FREEZE, Row("processes", "false_positives", "False positives", worst=True),
        UPDATE, Row("processes", "change_ms_max", "Update latency, maximum (ms)"), IDLE_CPU, MEMORY,
        Row("processes", "idle_bytes", "Idle traffic per process (bytes/s)"))),
    Table("fanout", "Messages per second", (
        *RATES.values(),
        rate("fanout_1_1000", "1 receiver, 1,000 bytes"),
        rate("fanout_9_1000", "9 receivers, 1,000 bytes"),
        rate("fanout_9_100", "9 receivers, encrypted", "keyed"),
        rate("fanout_9_100", "9 receivers, C API", "c"),
        rate("fanout_9_100", "9 receivers, Serf events", "serf"),
        rate("fanout_1_100", "1 receiver, `send`", "send"))),
    Table("fanout_cost", "Cost of fan-out", (
        Row("fanout_1_100", "cpu_us_per_delivery", "1 receiver: CPU per delivery (µs)"),
        Row("fanout_9_100", "cpu_us_per_delivery", "9 receivers: CPU per delivery (µs)"),
        Row("fanout_9_100", "peak_kib", "9 receivers: sender's peak memory (KiB)"),
        Row("fanout_1_100", "delivered_percent", "`send`: delivered (%)", True, "send"))),
    Table("python", "Python, messages per second", (
        rate("python", "1 receiver, single calls", "single"),
        rate("python", "1 receiver, batches of 1,000", "batches"))),
    sustained("sustained", "10 nodes, 2,000 per second"),
    sustained("raised", "10 nodes, 20,000 per second, raised budget"),
    sustained("lossy", "50 nodes, 1,000 per second, 5 % loss"),
    Table("latency", "Latency by cluster size", (
        *by_size("kill_all_s", "crash detection (s)", 10, 50, 137, 1000, 5000),
        *by_size("change_ms_p50", "update, median (ms)", 10, 50, 137),
        *by_size("broadcast_ms_p50", "broadcast, median (ms)", 137),
        *by_size("broadcast_ms_p99", "broadcast, p99 (ms)", 137),
        Row("burst", "all_s", "200 concurrent joins: convergence (s)"),
        *by_size("total_s", "startup (s)", 1000, 5000),
        Row("pair", "total_s", "10,000 nodes, two processes: startup (s)"))),
    Table("cost", "Cost by cluster size", (
        *by_size("resident_kib", "memory per node (KiB)", 137, 5000),
        *by_size("idle_cpu_ms", "idle CPU per node (ms/s)", 137, 5000),
        *by_size("idle_heap_calls", "idle allocations per second", 50),
        Row("pings", "load_packet_us", "50 nodes: CPU per ping (µs)"))),
    Table("datagrams", "Datagrams among 50 nodes", (
        Row("cluster_50", "one_join_packets", "One join"),
        Row("cluster_50", "kill_packets", "One crash"),
        Row("cluster_50", "change_packets", "One update"),
        Row("cluster_50", "broadcast_packets", "One broadcast"))),
    Table("view", "One node among 10,000", (
        Row("view", "view_idle_ms", "CPU without push-pull (ms/s)"),
        Row("view", "view_with_ms", "CPU with push-pull (ms/s)"),
        Row("view", "view_mib", "Member list (MiB)"))),
    Table("reliable", "Reliable messages", (
        Row("reliable", "reliable_mb_s", "Default settings (MB/s)", more=True),
        Row("uncompressed", "reliable_mb_s", "Compression off (MB/s)", more=True))),
    Table("codec", "One 1,400-byte packet", (
        Row("decode", "decode_ns", "Decode 20 updates (ns)"),
        Row("encrypt", "seal_ns", "Encrypt with AES-256-GCM (ns)"))),
    Table("state", "State, 50 nodes", (
        Row("state_50", "idle_bytes", "Idle traffic per node (bytes/s)"),
        Row("state_50", "idle_cpu_ms", "Idle CPU per node (ms/s)"),
        Row("state_50", "memory_ratio", "Memory per stored byte"),
        STATE_CHANGE,
        Row("state_50", "join_s_p50", "A joiner has everything (s)"),
        Row("state_50", "writing_ms_p50", "All writing: change latency (ms)"),
        Row("state_50", "writing_cpu_ms", "All writing: CPU per node (ms/s)"),
        Row("state_50", "writing_overhead", "All writing: bytes sent per byte delivered"))),
    Table("state_large", "State, 200 nodes", (
        Row("state_200", "change_ms_p50", "Change latency (ms)"),
        Row("state_200", "writing_ms_p50", "All writing: change latency (ms)"),
        Row("state_200", "crash_s_p50", "All writing: crash detection (s)"))),
    Table("agent", "Agent", (
        Row("agent_idle", "idle_cpu_ms", "Idle CPU (ms/s)"),
        Row("agent_idle", "resident_mib", "Idle resident memory (MiB)"),
        Row("agent_tags", "tag_ms_p50", "Tag change, median (ms)"),
        Row("agent_tags", "tag_ms_p99", "Tag change, p99 (ms)"))),
    Table("agent_events", "10 agents, 1,000 events per second", delivery("agent_events")),
    Table("services", "Services", (
        Row("agent_dns", "check_ms_p50", "Check result in DNS, median (ms)"),
        Row("agent_dns", "check_ms_p99", "Check result in DNS, p99 (ms)"),
        Row("agent_dns", "crash_ms_p99", "Crash under `gossipod run` in DNS, p99 (ms)"),
        Row("agent_checks", "added_cpu_ms", "Added CPU of ten TCP checks at 10 s (ms/s)"))),
    Table("http", "HTTP and DNS", (
        Row("agent_http", "added_cpu_ms", "Added CPU, with an open status page (ms/s)"),
        Row("agent_http", "loaded_ping_ms_p99", "Ping under client load, p99 (ms)"),
        Row("agent_http", "metrics_ms", "`/metrics` (ms)"),
        Row("agent_http", "members_ms", "`/v1/members?limit=1000` (ms)"),
        Row("agent_http", "targets_ms", "`/sd/prometheus` (ms)"),
        Row("agent_http", "large_mib", "Resident memory (MiB)"),
        Row("agent_page", "first_rows_ms", "Status page: first rows (ms)"),
        Row("agent_page", "browser_cores", "Status page: browser CPU (cores)"))),
    Table("tls", "TLS, 50 processes", (
        Row("tls", "idle_cpu_ms", "Idle CPU (ms/s)"),
        Row("tls", "peer_kib", "Memory per peer (KiB)"),
        Row("tls", "kill_all_s", "Crash detection (s)"),
        Row("tls", "change_ms_p99", "Update, p99 (ms)"),
        rate("tls_fanout", "Broadcasts per second"))),
)
EXTRA_TABLES = (  # of jobs.EXTRA_JOBS; they are not on the page
    Table("tls_500", "TLS, 500 processes", (
        Row("tls_500", "idle_cpu_ms", "Idle CPU (ms/s)"),
        Row("tls_500", "resident_mib", "Resident memory (MiB)"),
        Row("tls_500", "connections", "Packet connections"),
        Row("tls_500", "mesh_handshakes", "Startup handshakes, whole cluster"))),
)

# The sections that can be measured and written alone: the keys of their tables, by heading.
SECTIONS = {"TLS": ("tls",)}

# The opening table of the page and the README. Their jobs need three complete runs in every column.
HEADLINES = (
    replace(CRASH, title="One of 50 processes crashes, until all know (s)"),
    replace(FREEZE, title="One of 50 processes freezes, until all know (s)"),
    replace(UPDATE, title="Metadata update among 50 processes (ms)"),
    IDLE_CPU,
    MEMORY,
    replace(RATES[1], title="100-byte messages per second to 1 receiver, raised limits"),
    replace(RATES[9], title="100-byte messages per second to 9 receivers, raised limits"),
    replace(STATE_CHANGE, title="A change of replicated state among 50 nodes (ms)"),
)
HEADLINE_JOBS = frozenset(row.job for row in HEADLINES)


def section(heading: str) -> tuple[list[Job], list[Table]]:
    tables = [table for table in TABLES if table.key in SECTIONS[heading]]
    return jobs_of(tables), tables


def jobs_of(tables: list[Table]) -> list[Job]:
    wanted = {row.job for table in tables for row in table.rows}
    return [job for job in BY_KEY.values() if job.key in wanted]


def chosen(pattern: re.Pattern[str]) -> tuple[list[Job], list[Table]]:
    """The rows whose key or title matches, and their jobs."""
    tables = [replace(table, rows=tuple(row for row in table.rows
                                        if pattern.search(row.key) or pattern.search(row.title)))
              for table in (*TABLES, *(EXTRA_TABLES if pattern.pattern else ()))]
    return jobs_of(tables), [table for table in tables if table.rows]
