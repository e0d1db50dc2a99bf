"""fleet_member.py NAME ADDRESS SEED [KEY]: a full member of a fleet of agents.

    gossipod agent -node a -bind 127.0.0.1
    python fleet_member.py anna 127.0.0.1:7947 127.0.0.1:7946
    gossipod event deploy v42
    gossipod query owner "customer 17"

It prints user events and membership changes, and answers the query "owner" with the worker that
owns the key in the payload. KEY is the fleet's encryption key, in base64. Ctrl-C leaves the fleet.
"""

import asyncio
import contextlib
import sys

import gossipod
from gossipod import MemberFailed, MemberJoined, MemberLeft, Query, UserEvent


def owner(node: gossipod.Serf, key: bytes) -> str:
    workers = [each for each in node.members().values() if each.tags.get("role") == "worker"]
    found = gossipod.Rendezvous(workers).owner(key)
    return found.name if found else ""


async def main(name: str, address: str, seed: str, keys: list[str]) -> None:
    tags = {"role": "worker"}
    async with gossipod.Serf(name, bind=address, seeds=[seed], keys=keys, tags=tags) as node:
        async for event in node.events():
            match event:
                case UserEvent(what, payload):
                    print(f"event {what!r} {payload!r}", flush=True)
                case Query("owner", key):
                    with contextlib.suppress(gossipod.TimedOut):  # the sender no longer waits
                        await node.respond(event, owner(node, key).encode(errors="replace"))
                case MemberJoined(member) | MemberLeft(member) | MemberFailed(member):
                    print(f"member {member.name!r} {member.status.name.lower()}", flush=True)


if __name__ == "__main__":
    if len(sys.argv) not in (4, 5):
        sys.exit(__doc__)
    try:
        asyncio.run(main(sys.argv[1], sys.argv[2], sys.argv[3], sys.argv[4:]))
    except KeyboardInterrupt:
        pass
    except gossipod.Error as error:
        sys.exit(f"fleet_member.py: {error}")
