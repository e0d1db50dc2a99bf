"""Checks histories of real processes against the contract. See ../README.md.

Without --only, --seeds or --minutes it runs all scripted scenarios and the seeds 1 to 11.
"""

import argparse
import contextlib
import itertools
import multiprocessing
import random
import sys
import traceback
from concurrent.futures import FIRST_COMPLETED, ProcessPoolExecutor, wait
from pathlib import Path

import generated
from history import now
from scripted import SCENARIOS
from support import sandbox
from support.paths import ROOT
from support.story import executable
from testbed import Testbed

BUILD = ROOT / "build/dev"
# By default, these seeds run on another network than plain UDP.
OTHER_NETWORKS = {9: "tcp", 10: "tls", 11: "udp_blocked"}
RANDOM_SEEDS = range(10**6, 10**9)  # half of them use plain UDP
PLACES = 250  # a place is the third byte of a cluster's addresses


def network_of(options, seed):
    if options.network:
        return options.network
    if seed < RANDOM_SEEDS.start:
        return OTHER_NETWORKS.get(seed, "udp")
    return random.Random(-seed - 1).choices(generated.NETWORKS, [3, 1, 1, 1])[0]


def run_cluster(options, job, place):
    """`job` is a scenario's name or a seed. Returns whether it passed, and a report."""
    if job in SCENARIOS:
        (act, hosts, obligations), seed, name = SCENARIOS[job], 0, job
    else:
        network = network_of(options, job)
        plan = generated.Plan(job, options.other_build is not None, network)
        act, hosts, obligations = plan.run, plan.hosts, generated.OBLIGATIONS
        seed, name = job, f"seed_{job}_{network}"
    path = options.histories / f"{name}.jsonl"
    start = now()
    with contextlib.closing(Testbed(options, seed, place, hosts)) as bed:
        try:
            act(bed)
            verdict = bed.settle(path)
            summary = (f"{verdict.verified} verified, {verdict.violated} violated, "
                       f"{verdict.pending} pending")
            problem = verdict.report if verdict.violated or verdict.pending else None
            if not problem and verdict.verified < obligations:
                problem = f"{verdict.report}Fewer than {obligations} obligations were verified."
        except Exception:
            bed.history.write(path, now())
            summary, problem = "did not finish", traceback.format_exc()
        report = (f"{name}: {summary}; {now() - start:.0f} s, "
                  f"stalled for {bed.history.stalled_seconds():.0f} s")
        if not problem:
            if not options.keep:
                path.unlink()
            return True, f"ok     {report}"
        bed.save_logs(path.with_suffix(".log"))
        again = f"--only {job}" if job in SCENARIOS else f"--seeds {job} --network {network}"
        return False, f"FAILED {report}\n{problem}\nHistory: {path}\nRepeat with: {again}\n"


def jobs_of(options):
    if options.minutes:
        end = now() + 60 * options.minutes
        return itertools.takewhile(lambda _: now() < end,
                                   itertools.count(random.choice(RANDOM_SEEDS)))
    return iter(options.seeds + options.only or [*range(1, 12), *SCENARIOS])


def run_all(options):
    """Each cluster has a harness process of its own, so that they do not stall each other."""
    jobs, free, running, results = jobs_of(options), list(range(options.parallel)), {}, []
    with ProcessPoolExecutor(options.parallel, multiprocessing.get_context("fork")) as pool:
        while True:
            for job in itertools.islice(jobs, len(free)):
                place = free.pop()
                running[pool.submit(run_cluster, options, job, place)] = place
            if not running:
                return results
            for done in wait(running, return_when=FIRST_COMPLETED).done:
                free.append(running.pop(done))
                passed, report = done.result()
                results.append(passed)
                print(report, flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default=BUILD / "bin", metavar="FOLDER",
                        help="holds gossipod and contract_member")
    parser.add_argument("--other-build", type=Path, metavar="FOLDER",
                        help="the same of another release, for every third host of a seed")
    parser.add_argument("--checker", default=BUILD / "bin/contract")
    parser.add_argument("--peer", default=BUILD / "interop/peer", help="a memberlist program")
    parser.add_argument("--serf", default="/usr/bin/serf")
    parser.add_argument("--histories", type=Path, default=BUILD / "histories", metavar="FOLDER",
                        help="receives the histories and logs of failures")
    parser.add_argument("--keep", action="store_true", help="also keep the histories that pass")
    parser.add_argument("--only", nargs="+", default=[], choices=SCENARIOS, metavar="SCENARIO")
    parser.add_argument("--seeds", nargs="+", default=[], type=int)
    parser.add_argument("--network", choices=generated.NETWORKS, help="for all seeds")
    parser.add_argument("--minutes", type=float, help="start new seeds for this long")
    parser.add_argument("--parallel", type=int, default=19, choices=range(1, PLACES),
                        metavar="CLUSTERS")
    options = parser.parse_args()
    for folder in filter(None, (options.build, options.other_build)):
        executable(folder / "gossipod")
        executable(folder / "contract_member")
    for program in (options.checker, options.peer, options.serf):
        executable(program)
    sandbox.enter()
    options.histories.mkdir(parents=True, exist_ok=True)
    results = run_all(options)
    print(f"{sum(results)} of {len(results)} clusters passed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
