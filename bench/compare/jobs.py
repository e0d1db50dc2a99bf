"""What is run: jobs, each a process that prints figures, of which compare/rows.py makes rows.

A job's words are the same for all columns, but for what only memberlist's program must be told.
"counted" jobs are about numbers of packets, bytes and calls, or about seconds that timers make, so
that the columns run side by side. In the others the columns take turns, except those in `sharing`.
"""

from dataclasses import dataclass

THEIRS, ASIO, URING = "memberlist", "asio", "io_uring"
COLUMNS = (THEIRS, ASIO, URING)
BASELINE = "cd4e93b"  # a commit, and the column that some jobs have for it


@dataclass(frozen=True)
class Job:
    key: str
    words: str               # of measure and measure_memberlist
    quick: str = ""          # the same, small; "": as it is
    theirs: str = ""         # more words, for measure_memberlist only
    baseline: str = ""       # words for the baseline commit that override those of the job
    counted: bool = False
    together: int = 1        # counted: so many runs at the same time
    timeout: float = 90      # seconds for one run
    runs: int = 0            # 0: as many as asked for
    columns: tuple = COLUMNS
    absent: str = ""         # why the other columns are empty
    kind: str = "plain"      # "crowd": with a crowd beside it; "syscalls": under strace;
                             # "agents": bench/events.py, with Serf in memberlist's column
    sharing: tuple = ()      # columns that mostly wait for timers, and so run side by side
    loss_percent: int = 0    # of all datagrams, dropped in a private network namespace
    # If set, memberlist is known to saturate the CPUs: it runs once, alone, with this timeout.
    theirs_timeout: float = 0


def side_by_side(job: Job) -> list[str]:
    """The columns of a job that run at the same time."""
    return [column for column in (job.columns if job.counted else job.sharing)
            if not (column == THEIRS and job.theirs_timeout)]


WITH_BASELINE = (*COLUMNS, BASELINE)
# For an update that misses a member, which without anti-entropy never arrives.
SHORT_WAIT = "--patience 10"


def sustained(key: str, words: str, quick: str, loss_percent: int = 0) -> Job:
    return Job(key, f"broadcast {words} --seconds 60 --kill 1 --patience 20",
               f"broadcast {quick} --seconds 1 --drain 1 --kill 1 --patience 20", runs=1,
               timeout=150, columns=WITH_BASELINE, sharing=(THEIRS, BASELINE),
               loss_percent=loss_percent)


JOBS = [
    Job("dense", "cluster --nodes 200 --idle 5", "cluster --nodes 20 --idle 1", runs=3,
        theirs_timeout=25),
    Job("grow", "cluster --nodes 300 --patience 30", "cluster --nodes 30", timeout=60, runs=3,
        theirs_timeout=15),
    Job("burst", "cluster --nodes 500 --at-once 500 --patience 25",
        "cluster --nodes 50 --at-once 50", theirs=SHORT_WAIT, timeout=60, runs=3,
        theirs_timeout=30),
    Job("storm", "cluster --nodes 1370 --loops 2 --at-once 100 --kill 1",
        "cluster --nodes 100 --at-once 50 --kill 1 --loops 2", timeout=150, runs=1,
        columns=(ASIO, URING, BASELINE), absent="not measured"),
    Job("thousands", "cluster --nodes 5000 --loops 2 --at-once 100 --idle 5 --kill 1 "
        "--patience 150", "cluster --nodes 100 --at-once 50 --idle 1 --kill 1 --loops 2",
        baseline="--idle 0 --kill 0", timeout=400, runs=1, columns=(ASIO, URING, BASELINE),
        absent="not measured"),
    Job("pair", "pair --nodes 10000 --loops 1 --at-once 100 --patience 300",
        "pair --nodes 100 --at-once 50 --loops 1", timeout=450, runs=1, columns=(ASIO, URING),
        absent="not measured"),
    sustained("sustained", "--nodes 10 --rate 2000", "--nodes 4 --rate 200"),
    sustained("raised", f"--nodes 10 --rate 20000 --bandwidth {256 << 20}",
              f"--nodes 4 --rate 200 --bandwidth {256 << 20}"),
    sustained("lossy", "--nodes 50 --rate 1000", "--nodes 4 --rate 200", loss_percent=5),
    Job("agents", "--nodes 10 --rate 1000 --bytes 400 --seconds 60",
        "--nodes 3 --rate 100 --seconds 1 --drain 1", kind="agents", runs=1, timeout=150,
        columns=(THEIRS, ASIO, BASELINE), sharing=(THEIRS, BASELINE),
        absent="agents use Asio"),
    Job("single", "cluster --nodes 137 --apart 0.007 --idle 1 --broadcasts 5",
        "cluster --nodes 20 --idle 1 --broadcasts 2", theirs=SHORT_WAIT, runs=3,
        columns=WITH_BASELINE, theirs_timeout=40),
    Job("load", "load --nodes 50", "load --nodes 5", theirs=SHORT_WAIT, kind="crowd"),
    Job("view", "view --members 10000 --idle 10 --exchanges 10",
        "view --members 500 --idle 1 --exchanges 3 --every 300", kind="crowd", runs=3,
        sharing=COLUMNS),
    Job("datagrams", "bare --members 10000 --idle 10", "bare --members 300 --idle 2", kind="crowd",
        columns=(ASIO,), absent="n/a", runs=3),
    Job("events",
        "cluster --nodes 50 --apart 0.02 --idle 8 --changes 10 --broadcasts 10 --joins 4 --kill 5",
        "cluster --nodes 10 --apart 0.1 --idle 2 --changes 2 --broadcasts 2 --joins 1 --kill 2",
        theirs="--patience 30", counted=True, together=5, timeout=180),
    Job("news", "cluster --nodes 50 --apart 0.02 --idle 1 --changes 10 --broadcasts 10 --joins 4",
        "cluster --nodes 10 --changes 2 --broadcasts 2 --joins 1", theirs=SHORT_WAIT,
        runs=3, sharing=COLUMNS),
    Job("spread", "cluster --nodes 200 --apart 0.005 --idle 1 --changes 4 --broadcasts 4",
        "cluster --nodes 20 --changes 2 --broadcasts 2", theirs=SHORT_WAIT, runs=3,
        sharing=(ASIO, URING), theirs_timeout=45),
    Job("deaths", "cluster --nodes 200 --apart 0.005 --kill 2",
        "cluster --nodes 20 --apart 0.05 --kill 1", counted=True, timeout=120, runs=3,
        theirs_timeout=50),
    # Further cluster sizes for the plots.
    *(Job(f"spread_{nodes}", f"cluster --nodes {nodes} --apart {1 / nodes} --changes 5",
          "cluster --nodes 10 --changes 2", theirs=SHORT_WAIT, runs=3, sharing=COLUMNS)
      for nodes in (10, 100)),
    *(Job(f"deaths_{nodes}", f"cluster --nodes {nodes} --apart {1 / nodes} --kill 2",
          "cluster --nodes 10 --apart 0.05 --kill 1", theirs="--patience 30", counted=True,
          together=3, timeout=120, runs=3) for nodes in (10, 100)),
    Job("keyed", "cluster --nodes 50 --keys 1 --idle 5", "cluster --nodes 10 --keys 1 --idle 1",
        theirs=SHORT_WAIT, counted=True, runs=3),
    Job("syscalls", "cluster --nodes 50 --keys 1 --idle 0.1 --hold 1",
        "cluster --nodes 10 --keys 1 --idle 0.1 --hold 1", theirs=SHORT_WAIT, counted=True,
        kind="syscalls", together=3, runs=3),
    Job("reliable", "reliable --messages 30", "reliable --messages 5"),
    Job("bare", "reliable --messages 500 --compress 0", "reliable --messages 5 --compress 0",
        columns=WITH_BASELINE),
    Job("decode", "decode --packet {packet}", "decode --packet {packet} --seconds 0.1",
        columns=(THEIRS, ASIO), absent="same as Asio"),
    Job("seal", "seal", "seal --seconds 0.1", columns=(THEIRS, ASIO), absent="same as Asio"),
]
