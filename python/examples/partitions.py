"""partitions.py NAME ADDRESS [SEED]: workers that divide partitions among themselves.

In three terminals:

    python partitions.py anna 127.0.0.1:7946
    python partitions.py bert 127.0.0.1:7947 127.0.0.1:7946
    python partitions.py carl 127.0.0.1:7948 127.0.0.1:7946

Then stop one with Ctrl-C or kill -9. The others take over its partitions, and no other partition
moves. All workers compute the same assignment from the member list, without coordination. While a
change spreads, for about a second, a partition may have two owners or none.

On several hosts, set GOSSIPOD_KEY to the same key from `gossipod keygen`.
"""

import asyncio
import contextlib
import os
import sys

import gossipod

PARTITIONS = range(24)


async def work(name: str, address: str, seeds: list[str]) -> None:
    mine: set[int] = set()
    keys = os.environ.get("GOSSIPOD_KEY", "").split()
    async with gossipod.Node(name, bind=address, seeds=seeds, keys=keys) as node:
        async for _ in node.events():
            workers = node.members()
            shares, me = gossipod.Rendezvous(workers), workers[name]
            before, mine = mine, {each for each in PARTITIONS if shares.owner(str(each)) == me}
            for what, moved in (("takes over", mine - before), ("gives up", before - mine)):
                if moved:
                    print(f"{name}, 1 of {len(workers)}, {what}", *sorted(moved), flush=True)


if __name__ == "__main__":
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    with contextlib.suppress(KeyboardInterrupt):
        asyncio.run(work(sys.argv[1], sys.argv[2], sys.argv[3:]))
