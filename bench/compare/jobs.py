"""What is run. A job has one command per column, and each command prints one line of JSON.

compare/programs.py resolves the names in braces. compare/rows.py selects the figures to show.
"""

from collections.abc import Iterable
from dataclasses import dataclass

MEMBERLIST, SERF, ZEROMQ = "memberlist", "Serf", "ZeroMQ"
CHITCHAT = {"chitchat, 1 s": 1, "chitchat, 100 ms": 0.1}  # with its gossip interval
ALERTMANAGER = "Alertmanager"  # memberlist over its TLS transport
RIVALS = (MEMBERLIST, ALERTMANAGER, SERF, ZEROMQ, *CHITCHAT)
ASIO, URING = "asio", "io_uring"
BACKENDS = (ASIO, URING)
AUTOMATIC = "automatic"  # gossipod selects the backend, and the run reports it
UDP, TLS = "gossipod, UDP", "gossipod, TLS"  # both with io_uring
OURS = (*BACKENDS, AUTOMATIC, UDP, TLS)
BARE = "no protocol"
COLUMNS = (*RIVALS, *OURS, BARE)

RUNS = 3
# For each wait within a run. A push-pull repairs a missed update among 200 members within 150 s.
PATIENCE = "--patience 180"
WITH_TLS = "--tls {certificates}"

Commands = dict[str, str]  # by column, or by VARIANT/COLUMN


@dataclass(frozen=True)
class Job:
    key: str
    commands: Commands
    seconds: int  # the typical time for one run of every command, on 2 cores
    quick: str = ""  # options that replace those of the commands in a smoke test
    runs: int = RUNS
    crowd: bool = False  # needs the load generator of bench/ours/crowd.h
    loss_percent: int = 0  # of all datagrams, dropped in a private network namespace

    def words(self, column: str, quick: bool) -> list[str]:
        words = self.commands[column].split()
        options = self.quick.split() if quick else []
        for name, value in zip(options[::2], options[1::2], strict=True):
            if name in words:
                words[words.index(name) + 1] = value
        return words


def base_column(column: str) -> str:
    return column.rpartition("/")[2]


def backends(command: str, variant: str = "") -> Commands:
    prefix = f"{variant}/" if variant else ""
    return {prefix + backend: f"{command} --body {backend}" for backend in BACKENDS}


def alone(words: str) -> Commands:
    return backends(f"{{measure}} {words} {PATIENCE}")


def versus_memberlist(words: str, script: str = "") -> Commands:
    return {MEMBERLIST: f"{script} {{memberlist}} {words} {PATIENCE}".strip(),
            **backends(f"{script} {{measure}} {words} {PATIENCE}".strip())}


def codec(words: str) -> Commands:
    """These runs use no backend."""
    return {MEMBERLIST: f"{{memberlist}} {words}", AUTOMATIC: f"{{measure}} {words}"}


def agent(script: str, words: str, program: str = "{agent}") -> str:
    return f"{{bench}}/{script} {program} {words}"


def versus_serf(script: str, words: str) -> Commands:
    return {SERF: agent(script, words, "{serf}"), AUTOMATIC: agent(script, words)}


def fanout(receivers: int, size: int, seconds: int, runs: int = RUNS, **variants: str) -> Job:
    words = f"--receivers {receivers} --bytes {size} --seconds 3"
    commands = {ZEROMQ: f"{{fanout}} zeromq {words}", **backends(f"{{fanout}} broadcast {words}")}
    for variant, what in variants.items():
        commands |= backends(f"{{fanout}} {what} {words}", variant)
    return Job(f"fanout_{receivers}_{size}", commands, seconds, "--seconds 0.2", runs)


def sustained(key: str, words: str, seconds: int, loss_percent: int = 0) -> Job:
    return Job(key, versus_memberlist(f"broadcast {words} --seconds 20 --drain 3 --kill 1"),
               seconds, "--nodes 4 --rate 200 --seconds 1 --drain 1", loss_percent=loss_percent)


def cluster(nodes: int, phases: str, seconds: int) -> Job:
    words = f"cluster --nodes {nodes} --apart {1 / nodes:.3f} --rejoin 1 {phases}"
    return Job(f"cluster_{nodes}", versus_memberlist(words), seconds,
               "--nodes 6 --idle 1 --changes 2 --broadcasts 2 --joins 1 --kill 1")


def state(nodes: int, seconds: int, runs: int, rivals: Iterable[str] = ()) -> Job:
    words = f"--nodes {nodes} --state-keys 100 --idle 5 --changes 15 --seconds 5 --joins 1"
    return Job(f"state_{nodes}",
               {**{rival: f"{{chitchat}} --interval {CHITCHAT[rival]} {words} {PATIENCE}"
                   for rival in rivals}, **alone(f"state {words} --kill 1")},
               seconds, "--nodes 5 --state-keys 10 --idle 1 --changes 2 --seconds 1", runs)


def transports(command: str) -> Commands:
    return {UDP: f"{command} --body {URING}", TLS: f"{command} --body {URING} {WITH_TLS}"}


def members(program: str, nodes: int, phases: str) -> str:
    return (f"{{bench}}/processes.py {program} --nodes {nodes} {phases} --warm-up 30 --idle 60 "
            f"--freeze 0 {PATIENCE}")


TLS_PHASES = "--changes 10 --kill 2"
FEW_PROCESSES = "--nodes 5 --changes 2 --warm-up 0 --idle 1 --kill 1"
SMALL = "--nodes 40 --at-once 20 --idle 1"
# A window of 10 s cannot average over push-pulls that are 300 s apart, so they are timed apart.
VIEW = "--members 10000 --idle 10 --exchanges 10 --push-pull 3600"

JOBS = [
    Job("processes", versus_memberlist("--nodes 50 --changes 10 --warm-up 30 --idle 60 --kill 2",
                                       "{bench}/processes.py"),
        365, FEW_PROCESSES),
    fanout(1, 100, 22, runs=5, send="send"),
    fanout(9, 100, 40, runs=5, keyed="broadcast --keys 1", c="c", serf="serf"),
    fanout(49, 100, 14),
    fanout(1, 1000, 13),
    fanout(9, 1000, 14),
    Job("python", {f"{variant}/{AUTOMATIC}": "{python} {bench}/python_messages.py --receivers 1 "
                   f"--seconds 3 --batch {batch}"
                   for variant, batch in (("single", 1), ("batches", 1000))}, 8, "--seconds 0.2"),
    sustained("sustained", "--nodes 10 --rate 2000", 82),
    sustained("raised", f"--nodes 10 --rate 20000 --bandwidth {256 << 20}", 83),
    sustained("lossy", "--nodes 50 --rate 1000", 92, loss_percent=5),
    cluster(10, "--changes 5 --kill 1", 20),
    cluster(50, "--idle 5 --changes 5 --broadcasts 5 --joins 3 --kill 2", 125),
    cluster(137, "--idle 5 --changes 4 --broadcasts 5 --kill 1", 85),
    Job("burst", versus_memberlist("cluster --nodes 200 --at-once 200"), 20, SMALL),
    Job("cluster_1000", alone("cluster --nodes 1000 --loops 2 --at-once 100 --kill 1"), 15, SMALL),
    Job("cluster_5000", alone("cluster --nodes 5000 --loops 2 --at-once 100 --idle 5 --kill 1"),
        240, SMALL, runs=1),
    Job("pair", {URING: "{measure} pair --nodes 10000 --loops 1 --at-once 100 --patience 300 "
                        f"--body {URING}"}, 300, SMALL, runs=1),
    Job("pings", versus_memberlist("load --nodes 50"), 15, "--nodes 5", crowd=True),
    Job("view", {**versus_memberlist(f"view {VIEW}"), BARE: f"{{measure}} bare {VIEW}"}, 110,
        "--members 300 --idle 2 --exchanges 2", crowd=True),
    Job("reliable", versus_memberlist("reliable --messages 100"), 5, "--messages 5"),
    Job("uncompressed", versus_memberlist("reliable --messages 500 --compress 0"), 2,
        "--messages 5"),
    Job("decode", codec("decode --packet {packet} --seconds 1"), 2, "--seconds 0.1"),
    Job("encrypt", codec("seal --seconds 1"), 4, "--seconds 0.1"),
    state(50, 105, RUNS, CHITCHAT),
    state(200, 90, runs=1),
    Job("agent_idle", versus_serf("agent.py", "--warm-up 10 --seconds 20"), 61,
        "--warm-up 3 --seconds 1"),
    Job("agent_events", versus_serf("events.py", "--nodes 10 --rate 1000 --bytes 400 --seconds 20"),
        50, "--nodes 3 --rate 100 --seconds 1"),
    Job("agent_tags", versus_serf("services.py", "tags --nodes 50 --changes 10"), 40,
        "--nodes 3 --changes 2"),
    Job("agent_dns", {AUTOMATIC: agent("services.py", "dns --nodes 50 --changes 16")}, 30,
        "--nodes 3 --changes 2"),
    Job("agent_checks", {AUTOMATIC: agent("services.py", "checks --seconds 30")}, 36,
        "--seconds 1", runs=1),
    Job("agent_http", {AUTOMATIC: agent("service_discovery.py", "--members 5000 --seconds 30")}, 70,
        "--members 50 --seconds 2", runs=1),
    Job("agent_page",
        {AUTOMATIC: "{selenium} " + agent("page.py", "--members 5000 --seconds 10")}, 25,
        "--members 50 --seconds 1", runs=1),
    Job("tls", {MEMBERLIST: members("{memberlist}", 50, TLS_PHASES),
                ALERTMANAGER: f"{members('{alertmanager}', 50, TLS_PHASES)} {WITH_TLS}",
                **transports(members("{measure}", 50, TLS_PHASES))}, 470, FEW_PROCESSES, runs=1),
    Job("tls_fanout", transports("{fanout} broadcast --receivers 49 --warm-up 8 --seconds 3"), 26,
        "--receivers 4 --warm-up 0.2 --seconds 0.2"),
]
# Too expensive for every benchmark, so they run only if a filter selects them.
EXTRA_JOBS = [
    Job("tls_500",
        {TLS: transports(members("{measure}", 500, "--wan 1 --changes 2 --kill 1"))[TLS]}, 800,
        FEW_PROCESSES, runs=1),
]
BY_KEY = {job.key: job for job in (*JOBS, *EXTRA_JOBS)}


def minutes(jobs: Iterable[Job]) -> float:
    """The typical duration of all runs, without builds and retries."""
    return sum(job.seconds * job.runs for job in jobs) / 60
