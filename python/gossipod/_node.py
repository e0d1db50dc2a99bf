"""The plain node and the Serf member for asyncio."""

import contextlib
from collections import deque
from collections.abc import AsyncIterator, Callable, Iterable, Mapping
from typing import Any

from gossipod import _batch_sending, _library, _serf_core
from gossipod._asyncio import AsyncCore
from gossipod._core import Done, MemberOrName, NodeCore
from gossipod._library import Data, lib
from gossipod._serf_core import SerfCore
from gossipod.batches import MessageBatch
from gossipod.errors import Stopped
from gossipod.events import Event
from gossipod.members import Members
from gossipod.serf import KeyAction, KeyReport, Query, Reply, SerfEvent, SerfMember


class Node(AsyncCore[Event], NodeCore):
    """A member of a cluster, for asyncio.

        async with gossipod.Node("anna", bind="10.0.0.1:7946", seeds=seeds, keys=[key]) as node:
            async for event in node.events(): ...

    Most coroutines take no timeout, so use `asyncio.timeout`. A node cannot be restarted.
    """

    async def wait_until(
        self, condition: Callable[[Members], object], timeout: float | None = None
    ) -> Members:
        """Returns members() as soon as `condition` is true for it. Consumes no events."""
        return await self._wait_until(self.members, condition, timeout)

    async def set_metadata(self, metadata: Data) -> None:
        """Sets this node's metadata and waits until the update has been gossiped."""
        metadata = _library.bytes_of("metadata", metadata)
        await self._run(lib.gossipod_begin_set_metadata, metadata, len(metadata))


class Serf(AsyncCore[SerfEvent], SerfCore):
    """A full member of a fleet of agents, for asyncio. It is used like a Node.

        async with gossipod.Serf("web-1", bind="10.0.0.1", seeds=seeds, keys=[key]) as node:
            await node.send_event("deploy", b"v42")
    """

    async def join(self, seeds: Iterable[str], *, replay: bool = False) -> int:
        """Like Node.join. With `replay`, recent user events from before the join are delivered."""
        return (await self._run(_serf_core.join(seeds, replay))).number

    async def leave(self, timeout: float | None = None, *, restart: bool = False) -> None:
        """Like Node.leave. With `restart`, the snapshot keeps its members for the next start."""
        await self._leave(self._choose_leave(restart), timeout)

    async def force_leave(self, member: MemberOrName, *, prune: bool = False) -> None:
        """Marks a failed member as left on all members. `prune` also removes it from the lists."""
        await self._run(_serf_core.force_leave(member, prune))

    async def wait_until(
        self, condition: Callable[[dict[str, SerfMember]], object], timeout: float | None = None
    ) -> dict[str, SerfMember]:
        """Like Node.wait_until."""
        return await self._wait_until(self.members, condition, timeout)

    async def set_tags(self, tags: Mapping[str, str]) -> None:
        """Replaces all tags and waits until the update has been gossiped."""
        await self._run(_serf_core.set_tags(tags))

    async def send_event(self, name: str, payload: Data = b"", *, coalesce: bool = False) -> None:
        """Sends a user event that every member, including this one, delivers once."""
        await self._run(_serf_core.send_event(name, payload, coalesce))

    async def send_event_within(
        self, name: str, payload: Data, timeout: float, *, coalesce: bool = False
    ) -> None:
        """Like send_event(), but waits up to `timeout` seconds instead of raising PeerBusy."""
        await self._run(_serf_core.send_event_within(name, payload, coalesce, timeout))

    async def send_event_batch(
        self,
        name: str,
        batch: MessageBatch,
        timeout: float | None = None,
        *,
        coalesce: bool = False,
    ) -> None:
        """Like broadcast_batch(), but each message is the payload of a user event."""
        await self._run_steps(_batch_sending.user_events(self, name, batch, timeout, coalesce))

    async def query(
        self,
        name: str,
        payload: Data = b"",
        *,
        nodes: Iterable[MemberOrName] = (),
        tags: Mapping[str, str] | None = None,
        acks: bool = False,
        relay_factor: int = 0,
        timeout: float | None = None,
    ) -> AsyncIterator[Reply]:
        """Sends a query. The result yields replies until `timeout` seconds have passed; the default
        grows with the cluster. `nodes` and `tags` (regular expressions) select the recipients.
        """
        begin = _serf_core.query(name, payload, nodes, tags, acks, relay_factor, timeout)
        return _Replies(self, await self._run(begin))

    async def respond(self, query: Query, payload: Data) -> None:
        """Responds to a query, at most once and before its timeout."""
        await self._run(_serf_core.respond(query, payload))

    async def cluster_keys(
        self, action: KeyAction = "list", key: bytes | str | None = None
    ) -> KeyReport:
        """Runs a keyring operation on all members. Raises ClusterKeysFailed unless all succeed."""
        return _serf_core.report_of(await self._run(_serf_core.cluster_keys(action, key)))


class _Replies(AsyncIterator[Reply]):
    """Not a generator, which a timeout or a cancellation would end. Only one task may wait."""

    def __init__(self, node: Serf, sent: Done) -> None:
        self._node = node
        self._query = sent.query
        self._inbox: deque[Reply] = deque()
        self._tag = 0  # of the latest fetch

    async def __anext__(self) -> Reply:
        with contextlib.suppress(Stopped):
            if self._tag in self._node._inboxes:  # it may still deliver a reply
                await self._node._await_cancelled(self._tag)
            if not self._inbox:
                await self._node._run(self._fetch)
        if not self._inbox:
            raise StopAsyncIteration
        return self._inbox.popleft()

    def _fetch(self, node: Any, tag: int) -> None:
        """Adds the next reply, if any, to the inbox."""
        self._tag = tag
        self._node._inboxes[tag] = self._inbox
        lib.gossipod_begin_query_next(node, self._query, tag)
