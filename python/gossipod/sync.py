"""The synchronous nodes: `gossipod.Node` and `gossipod.Serf` without asyncio.

    with gossipod.sync.Node("anna", bind="10.0.0.1:7946", seeds=["10.0.0.2"], keys=[key]) as node:
        for event in node.events(): ...

Blocking calls take a `timeout` in seconds and raise `TimedOut`. Ctrl-C interrupts them, and a
signal handler may call any method meanwhile.
"""

import contextlib
from collections.abc import Callable, Iterable, Iterator, Mapping

from gossipod import _batch_sending, _library, _serf_core
from gossipod._blocking import BlockingCore
from gossipod._core import Done, MemberOrName, NodeCore
from gossipod._library import Data, lib
from gossipod._serf_core import SerfCore
from gossipod.batches import MessageBatch
from gossipod.errors import Stopped
from gossipod.events import Event
from gossipod.members import Members
from gossipod.serf import KeyAction, KeyReport, Query, Reply, SerfEvent, SerfMember


class Node(BlockingCore[Event], NodeCore):
    """A member of a cluster. It is thread-safe and cannot be restarted."""

    def wait_until(
        self, condition: Callable[[Members], object], timeout: float | None = None
    ) -> Members:
        """Returns members() as soon as `condition` is true for it. Consumes no events."""
        return self._wait_until(self.members, condition, timeout)

    def set_metadata(self, metadata: Data, timeout: float | None = None) -> None:
        """Sets this node's metadata and waits until the update has been gossiped."""
        metadata = _library.bytes_of("metadata", metadata)
        self._run(timeout, lib.gossipod_begin_set_metadata, metadata, len(metadata))


class Serf(BlockingCore[SerfEvent], SerfCore):
    """A full member of a fleet of agents. It is thread-safe and cannot be restarted."""

    def join(
        self, seeds: Iterable[str], timeout: float | None = None, *, replay: bool = False
    ) -> int:
        """Like Node.join. With `replay`, recent user events from before the join are delivered."""
        return self._run(timeout, _serf_core.join(seeds, replay)).number

    def leave(self, timeout: float | None = None, *, restart: bool = False) -> None:
        """Like Node.leave. With `restart`, the snapshot keeps its members for the next start."""
        self._leave(self._choose_leave(restart), timeout)

    def force_leave(
        self, member: MemberOrName, timeout: float | None = None, *, prune: bool = False
    ) -> None:
        """Marks a failed member as left on all members. `prune` also removes it from the lists."""
        self._run(timeout, _serf_core.force_leave(member, prune))

    def wait_until(
        self, condition: Callable[[dict[str, SerfMember]], object], timeout: float | None = None
    ) -> dict[str, SerfMember]:
        """Like Node.wait_until."""
        return self._wait_until(self.members, condition, timeout)

    def set_tags(self, tags: Mapping[str, str], timeout: float | None = None) -> None:
        """Replaces all tags and waits until the update has been gossiped."""
        self._run(timeout, _serf_core.set_tags(tags))

    def send_event(
        self,
        name: str,
        payload: Data = b"",
        timeout: float | None = None,
        *,
        coalesce: bool = False,
    ) -> None:
        """Sends a user event that every member, including this one, delivers once."""
        self._run(timeout, _serf_core.send_event(name, payload, coalesce))

    def send_event_within(
        self, name: str, payload: Data, timeout: float, *, coalesce: bool = False
    ) -> None:
        """Like send_event(), but waits up to `timeout` seconds instead of raising PeerBusy."""
        self._run(None, _serf_core.send_event_within(name, payload, coalesce, timeout))

    def send_event_batch(
        self,
        name: str,
        batch: MessageBatch,
        timeout: float | None = None,
        *,
        coalesce: bool = False,
    ) -> None:
        """Like broadcast_batch(), but each message is the payload of a user event."""
        self._run_steps(_batch_sending.user_events(self, name, batch, timeout, coalesce))

    def query(
        self,
        name: str,
        payload: Data = b"",
        *,
        nodes: Iterable[MemberOrName] = (),
        tags: Mapping[str, str] | None = None,
        acks: bool = False,
        relay_factor: int = 0,
        timeout: float | None = None,
    ) -> Iterator[Reply]:
        """Sends a query. The result yields replies until `timeout` seconds have passed; the default
        grows with the cluster. `nodes` and `tags` (regular expressions) select the recipients.
        """
        begin = _serf_core.query(name, payload, nodes, tags, acks, relay_factor, timeout)
        return self._replies(self._run(None, begin))

    def respond(self, query: Query, payload: Data, timeout: float | None = None) -> None:
        """Responds to a query, at most once and before its timeout."""
        self._run(timeout, _serf_core.respond(query, payload))

    def cluster_keys(
        self,
        action: KeyAction = "list",
        key: bytes | str | None = None,
        timeout: float | None = None,
    ) -> KeyReport:
        """Runs a keyring operation on all members. Raises ClusterKeysFailed unless all succeed."""
        return _serf_core.report_of(self._run(timeout, _serf_core.cluster_keys(action, key)))

    def _replies(self, sent: Done) -> Iterator[Reply]:
        with contextlib.suppress(Stopped):
            while reply := self._run(None, lib.gossipod_begin_query_next, sent.query).reply:
                yield reply
