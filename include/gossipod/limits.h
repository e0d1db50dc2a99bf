// Limits on every resource that an untrusted sender, a peer or the application can make grow.
//
// The comment above a constant is its row in docs/limits.md: "unit: what is limited. If exceeded:
// what happens." `python3 tools/doc_tables.py` regenerates that page.
#pragma once

#include <cstddef>
#include <cstdint>

namespace gossipod::limits {

// --- Packets

// bytes: default size of an outgoing packet, including headers, as in memberlist. If exceeded: the
// remaining messages go in the next packet.
inline constexpr std::size_t packet_bytes = 1400;
// bytes: minimum value of `with_packet_bytes`. If below: `invalid_config`.
inline constexpr std::size_t packet_bytes_min = 512;
// bytes: an incoming datagram, as in memberlist. If exceeded: `drop_budget`.
inline constexpr std::size_t datagram_bytes_max = 65'536;
// bytes: a member name. memberlist has no limit and can be made to gossip 64 KiB names. If
// exceeded: `drop_invalid_claim`; `invalid_config` for the local name.
inline constexpr std::size_t name_bytes_max = 255;
// bytes: a member's metadata, as in memberlist. If exceeded: `drop_invalid_claim`; `too_large` or
// `invalid_config` for local metadata.
inline constexpr std::size_t metadata_bytes_max = 512;
// bytes: the cluster label, whose length is encoded in one byte. If exceeded: `invalid_config`.
inline constexpr std::size_t label_bytes_max = 255;
// bytes: the version field of an alive message: three protocol and three delegate versions. If
// below: the versions are treated as unknown.
inline constexpr std::size_t versions_bytes = 6;
// messages: parts of an outgoing compound message; memberlist before 0.2.4 misreads more. If
// exceeded: the remaining messages go in the next packet.
inline constexpr std::size_t compound_parts_max = 127;
// layers: nesting depth of compound and compressed messages; legitimate senders need 3. If
// exceeded: `drop_nesting`.
inline constexpr std::size_t nesting_max = 8;
// messages: total in one packet, at any depth; 64 KiB could hold 32,767 empty ones. If exceeded:
// `drop_budget`.
inline constexpr std::size_t packet_messages_max = 16'384;
// bytes: decompressed size of a packet, summed over all layers; legitimate senders use one layer of
// up to 64 KiB. If exceeded: `drop_budget`.
inline constexpr std::size_t packet_inflated_max = 256 << 10;
// levels: nesting depth of a skipped msgpack value. If exceeded: `drop_malformed`,
// `stream_drop_malformed`.
inline constexpr std::size_t msgpack_depth_max = 64;
// values: skipped msgpack values per message. If exceeded: `drop_malformed`,
// `stream_drop_malformed`.
inline constexpr std::size_t msgpack_items_max = 65'536;

// --- Streams (TCP connections)
//
// Buffers grow as data arrives, never because of an announced length. A limit per IP address
// applies to one IPv4 address or one IPv6 /64 network.

// bytes: an encrypted frame, as in memberlist. If exceeded: `stream_drop_limit`.
inline constexpr std::size_t stream_frame_max = 20 << 20;
// bytes: a decompressed message, as in memberlist. If exceeded: `stream_drop_limit`.
inline constexpr std::size_t stream_inflated_max = 40 << 20;
// bytes: application state in a push-pull, as in memberlist. If exceeded: `stream_drop_limit`;
// local state is omitted.
inline constexpr std::size_t user_state_max = 20 << 20;
// bytes: a reliable user message, as in memberlist. If exceeded: `too_large` when sending,
// `stream_drop_limit` when receiving.
inline constexpr std::size_t user_message_max = 20 << 20;
// members: records in a push-pull, as in memberlist. If exceeded: `stream_drop_limit`.
inline constexpr std::size_t records_max = 1 << 20;
// streams: concurrent inbound connections. If exceeded: the longest-waiting connection of the
// address with the most connections is evicted, `stream_drop_overload`.
inline constexpr std::size_t streams_in_max = 1024;
// streams: concurrent inbound connections per IP address. If exceeded: that address's
// longest-waiting connection is evicted, `stream_drop_source_streams`.
inline constexpr std::size_t streams_in_per_source_max = 256;
// bytes: buffers of all connections of a node. If exceeded: `stream_drop_bytes`.
inline constexpr std::size_t streams_buffered_max = 256 << 20;
// bytes: buffers of inbound connections per IP address; enough to decrypt and decompress the
// largest push-pull (20 + 20 + 40 MiB). If exceeded: `stream_drop_source_bytes`.
inline constexpr std::size_t streams_buffered_per_source_max = 128 << 20;
// bytes: output that peers have not read yet; a reply shared by several connections counts once. If
// exceeded: `stream_drop_bytes`.
inline constexpr std::size_t streams_written_max = 256 << 20;
// bytes: unread output on inbound connections per IP address. If exceeded:
// `stream_drop_source_bytes`.
inline constexpr std::size_t streams_written_per_source_max = 128 << 20;
// streams: outbound idle connections (`with_watch_connections`). If exceeded: `invalid_config`.
inline constexpr std::uint32_t bonds_most = 8;
// streams: inbound idle connections (bonds). If exceeded: the new connection is closed, and the
// peer tries another member.
inline constexpr std::size_t bonds_in_max = 64;
// streams: inbound idle connections per IP address. If exceeded: as above.
inline constexpr std::size_t bonds_in_per_source_max = 8;
// streams: closed connections that still hold unsent data and a descriptor, per event loop, plus
// one per node. If exceeded: the oldest is reset, `streams_cut_off`.
inline constexpr std::size_t streams_lingering_max = 256;
// seconds: time for such a connection to send its data. If exceeded: it is reset.
inline constexpr std::size_t lingering_seconds = 10;

// --- Packet connections and TLS
//
// Until its handshake and its first frame are complete, an inbound connection counts as a stream.

// connections: those that carry packets, inbound and outbound. Beyond 32, they also leave a third
// of the descriptor limit free. If exceeded: a random idle one is closed,
// `packet_connections_evicted`.
inline constexpr std::size_t packet_connections_max = 1024;
// bytes: a frame, which is a packet and its header. If exceeded: the connection is closed,
// `stream_drop_limit`.
inline constexpr std::size_t packet_frame_bytes_max = 66 << 10;
// bytes: packets for one member that wait for a connection, for up to one probing interval. If
// exceeded: the oldest are dropped, `packets_not_sent`.
inline constexpr std::size_t packets_waiting_bytes_max = 128 << 10;
// bytes: packets of one connection that the kernel has not taken. If exceeded: new ones are
// dropped, `packets_not_sent`.
inline constexpr std::size_t packets_unwritten_bytes_max = 256 << 10;
// milliseconds: TLS handshakes in one event-loop iteration. If exceeded: the others wait for the
// next iteration.
inline constexpr std::size_t tls_turn_milliseconds = 2;
// bytes: a peer's certificate chain. If exceeded: `tls_handshakes_failed`.
inline constexpr std::size_t tls_chain_bytes_max = 32 << 10;
// bytes: a file with certificates, a key or revocation lists. If exceeded: `invalid_config`, or
// `tls_reloads_failed`.
inline constexpr std::size_t tls_file_bytes_max = 64 << 20;
// bytes: the path of such a file. If exceeded: `invalid_config`.
inline constexpr std::size_t path_bytes_max = 4096;
// bytes: `tls_server_name`. If exceeded: `invalid_config`.
inline constexpr std::size_t tls_name_bytes_max = 2048;

// --- Event-loop iterations
//
// Each node has a quota per iteration, so that a flood on one node does not starve the others.

// datagrams: read from the socket. If exceeded: the rest wait for the next iteration,
// `receive_stalls`.
inline constexpr std::size_t datagrams_a_turn = 64;
// connections: accepted from the listener. If exceeded: the rest wait for the next iteration.
inline constexpr std::size_t connections_a_turn = 64;
// bytes: read from one connection. If exceeded: the rest wait for the next iteration.
inline constexpr std::size_t stream_bytes_a_turn = 256 << 10;
// milliseconds: processing time for all connections; a small compressed message can be slow to
// decompress and merge, and hundreds can arrive at once. If exceeded: the other connections wait
// for the next iteration.
inline constexpr std::size_t streams_turn_milliseconds = 20;
// iterations: consecutive deferrals of timers because datagrams are unread. If exceeded: the timers
// are processed.
inline constexpr std::uint32_t undrained_turns_max = 8;
// iterations: consecutive deferrals of timers because connections have unread data. If exceeded:
// the timers are processed.
inline constexpr std::uint32_t unheard_turns_max = 2;

// --- Membership and gossip

// members: size of the member list, equal to `records_max`; `with_members_max` lowers it. If
// exceeded: new members are ignored, `drop_members`.
inline constexpr std::size_t members_max = 1 << 20;
// members per minute: new members that one IP address may announce, enough for a large
// cluster in one push-pull; `with_members_per_source_max` lowers it. If exceeded:
// `drop_source_members`.
inline constexpr std::size_t members_per_source_max = 1 << 18;
// seconds: the window in which the limits per minute are counted.
inline constexpr std::size_t admission_window_seconds = 60;
// addresses: sources tracked separately per window. If exceeded: all further sources share one
// quota.
inline constexpr std::size_t admission_sources_max = 1024;
// names: recent address changes that may have to be reverted. If exceeded: further changes are
// rejected, `conflicts`.
inline constexpr std::size_t moved_names_max = 1024;
// bytes: member names and metadata, for all nodes of an event loop. If exceeded: new members and
// larger metadata of alive members are rejected, `drop_names`. Refutations are still accepted,
// which adds at most 0.8 KiB for each of `members_max`.
inline constexpr std::size_t identity_bytes_max = 512 << 20;
// bytes per minute: new names and metadata that one IP address may announce; enough for three of
// the largest push-pulls, but not to exhaust the total. If exceeded: `drop_source_names`.
inline constexpr std::size_t identity_bytes_per_source_max = 128 << 20;
// replies: queued for sending. If exceeded: `drop_overload`.
inline constexpr std::size_t intentions_max = 65'536;
// pings: answered or relayed per datagram, since the sender chooses the reply address; peers send
// one, and memberlist's tests three. If exceeded: `drop_answers`.
inline constexpr std::size_t answers_per_packet_max = 8;
// pings: indirect pings in flight for other members. If exceeded: `drop_relays`.
inline constexpr std::size_t relays_max = 4096;
// pings: indirect pings in flight per requesting IP address. If exceeded: `drop_source_relays`.
inline constexpr std::size_t relays_per_source_max = 1024;
// bytes: queued user datagrams; also queued broadcasts, and the reliable messages to one member. If
// exceeded: `busy` or `drop_overload`.
inline constexpr std::size_t user_queue_bytes_max = 64 << 20;
// bytes: queued reliable messages to all members. A member's backlog may grow only while three
// times its size is free, so four stalled members leave room for any message. If exceeded: `busy`.
inline constexpr std::size_t reliable_queue_bytes_max = 256 << 20;
// broadcasts: in the gossip queue, of any size; relayed ones may use half. If exceeded: members
// without multicast do not get them, `drop_overload`; `busy` if `eager_gossip` is off.
inline constexpr std::size_t user_broadcasts_max = 16'384;
// broadcasts per 30 s: gossiped ones in the whole cluster, 1,092 per second. It does not limit
// multicast. If exceeded: `drop_overload`.
inline constexpr std::size_t broadcasts_kept = 32'768;
// bytes: user messages received in one loop iteration, before the application's queue limit
// applies; doubled if some are reliable. If exceeded: `user_messages_dropped`.
inline constexpr std::size_t undelivered_bytes_max = 64 << 20;
// members: failed members that are retried for a day. If exceeded: an arbitrary one is evicted,
// `lost_forgotten`.
inline constexpr std::size_t lost_members_max = 1024;
// addresses: seeds that are retried. If exceeded: the first ones are kept.
inline constexpr std::size_t seeds_tried_max = 64;
// incarnations: range below the maximum, 2^32 - 1, in which suspect and dead messages are rejected,
// so that a member always has a higher number to refute with.
inline constexpr std::uint32_t incarnation_guard = 1 << 20;
// incarnations: range below the maximum in which alive messages are rejected, because they could
// never be superseded.
inline constexpr std::uint32_t incarnation_reserve = 1 << 10;
// : the first incarnation within `incarnation_guard`. If reached: `drop_invalid_claim`.
inline constexpr std::uint32_t accused_below = 0xffff'ffffu - incarnation_guard;
// : the first incarnation within `incarnation_reserve`. If reached: `drop_invalid_claim`.
inline constexpr std::uint32_t alive_below = 0xffff'ffffu - incarnation_reserve;
static_assert(accused_below < alive_below);

// --- Multicast
//
// These apply to broadcasts, events and queries together. `with_broadcast_bandwidth` limits their
// rate.

// bytes: unacknowledged local messages, each counted with 96 more bytes. If exceeded: `busy`.
inline constexpr std::size_t multicast_window_bytes = 8 << 20;
// seconds: time without progress for which a member can make a sender `busy`. If exceeded: its
// messages are dropped when the space is needed, and it gets a `missed` event.
inline constexpr std::size_t multicast_stall_seconds = 5;
// seconds: outage from which an unresponsive or dead member catches up; messages are kept 10 s
// longer. If exceeded: the member gets a `missed` event when it returns.
inline constexpr std::size_t multicast_retention_seconds = 30;
// messages: in flight from one sender to one member. If exceeded: the rest wait.
inline constexpr std::size_t multicast_reorder_max = 16'384;
// bytes: received messages that follow a gap, or that other members may still lack. If exceeded:
// only messages that arrive in order are accepted, `drop_overload`; the others are retransmitted.
inline constexpr std::size_t multicast_inbox_bytes = 32 << 20;
// senders: tracked in addition to two per member; each restart is a new sender, and an idle one is
// forgotten after one to 30 minutes. If exceeded: `drop_overload`.
inline constexpr std::size_t multicast_sessions_spare = 4096;
// packets: acks, repairs and relayed frames per loop iteration. If exceeded: `drop_overload`.
inline constexpr std::size_t multicast_replies_max = 4096;
// calls: waiting for capacity in `broadcast_within` and `event_within`. If exceeded: `busy`.
inline constexpr std::size_t sends_waiting_max = 4096;
// bytes: messages of a burst that the event loop has not taken yet; an eighth of that for `send`.
// If exceeded: the call waits for the loop.
inline constexpr std::size_t send_queue_bytes = 512 << 10;

// --- Replicated state
//
// The first four are part of the protocol: a received record that exceeds one is malformed.

// bytes: one key. If exceeded: `too_large`, and the batch changes nothing.
inline constexpr std::size_t state_key_bytes_max = 255;
// bytes: one value. If exceeded: `too_large`, and the batch changes nothing.
inline constexpr std::size_t state_value_bytes_max = 64 << 10;
// keys: one member's map. If exceeded: `too_large`, and the batch changes nothing.
inline constexpr std::size_t state_keys_max = 4096;
// bytes: all keys and values of one member's map. If exceeded: `too_large`, and the batch changes
// nothing.
inline constexpr std::size_t state_map_bytes_max = 256 << 10;
// bytes: the option `state_bytes`. If exceeded: `invalid_config`.
inline constexpr std::size_t state_bytes_max = 4'000'000'000;
// number: the option `state_generation`. If exceeded: `invalid_config`.
inline constexpr std::uint64_t state_generation_max = 4'398'046'511'104;
// members: dead or left owners whose last stamp is remembered. If exceeded: the oldest is
// forgotten, and if that owner returns, an older copy of its map may be read first.
inline constexpr std::size_t state_stamps_max = 65'536;
// packets per second: updates that one owner sends to all members together, with bursts of one
// second. If exceeded: later writes are combined into one update.
inline constexpr std::uint32_t state_updates_per_second_max = 2000;
// bytes: one response to a pull. If exceeded: it ends after a complete map, and the next pull
// continues there.
inline constexpr std::size_t state_response_bytes_max = 1 << 20;
// bytes per second: responses to pulls, with bursts of two seconds. If exceeded: the requester
// retries with another member.
inline constexpr std::uint32_t state_serving_bytes_max = 16 << 20;
// connections: concurrent pulls by one node. If exceeded: the next one waits.
inline constexpr std::size_t state_pulls_max = 4;

// --- Logs and events

// records per second: for each record and level that an untrusted peer can trigger, so that it
// cannot fill the disk. If exceeded: `facts_suppressed`.
inline constexpr std::uint32_t facts_per_second_max = 5;
// bytes: a name or text in a log line. If exceeded: it is truncated.
inline constexpr std::size_t shown_bytes_max = 512;
// events: membership events queued for the application. If exceeded: events are coalesced per
// member.
inline constexpr std::size_t events_merged_above = 4096;

// --- Configuration values
//
// A larger value fails with `invalid_config`.

// hours: any duration but the reconnect options, so that sums and products cannot overflow.
inline constexpr std::int64_t duration_hours_max = 24;
// : both suspicion multipliers; with more, a failed member would stay suspect for hours.
inline constexpr std::uint32_t suspicion_multiplier_max = 100;
// : the local health and retransmit multipliers.
inline constexpr std::uint32_t multiplier_max = 255;
// members: fan-out of indirect pings and of gossip.
inline constexpr std::uint32_t fan_out_max = 1024;
// bytes: the application's event queue, and a socket buffer.
inline constexpr std::size_t queue_bytes_max = 1 << 30;
// bytes: a packet; the largest UDP payload over IPv4.
inline constexpr std::size_t udp_payload_max = 65'507;
// loops: event loops of a `Host`, each with two threads.
inline constexpr std::size_t host_threads_max = 256;
// servers: DNS servers.
inline constexpr std::size_t dns_servers_max = 8;

// --- Agent RPC

// connections: clients; half the usual descriptor limit. If exceeded: the oldest connection that
// has not completed the handshake and authentication is closed, or else the new one.
inline constexpr std::size_t rpc_connections_max = 512;
// seconds: timeout for the handshake and authentication, for completing a request, and for reading
// any pending output. If exceeded: the connection is closed.
inline constexpr std::size_t rpc_patience_seconds = 10;
// bytes: a request header or body before authentication, plus the token's length. If exceeded: the
// connection is closed.
inline constexpr std::size_t rpc_greeting_bytes_max = 4096;
// bytes: a request header or body after authentication. If exceeded: the connection is closed.
inline constexpr std::size_t rpc_request_bytes_max = 2'097'152;
// values: msgpack values in a request header or body. If exceeded: the connection is closed.
inline constexpr std::size_t rpc_request_items_max = 16'384;
// levels: msgpack nesting depth; the protocol needs 4. If exceeded: the connection is closed.
inline constexpr std::size_t rpc_depth_max = 16;
// bytes: output queued for one client. If exceeded: the connection is closed.
inline constexpr std::size_t rpc_backlog_bytes_max = 8'388'608;
// filters: event streams per connection, and tags in a member filter. If exceeded: the request
// fails.
inline constexpr std::size_t rpc_filters_max = 64;
// bytes: an event stream's filter. If exceeded: the request fails.
inline constexpr std::size_t rpc_filter_bytes_max = 4096;
// queries: awaiting a response from one connection. If exceeded: the oldest is evicted.
inline constexpr std::size_t rpc_pending_queries_max = 4096;
// bytes: a response that a client command reads; enough for 100,000 members with full tags. If
// exceeded: the command fails.
inline constexpr std::size_t rpc_response_bytes_max = 134'217'728;
// values: msgpack values in such a response. If exceeded: the command fails.
inline constexpr std::size_t rpc_response_items_max = 8'388'608;

// --- Seed host names

// bytes: a host name, as in DNS. If exceeded: the seed is rejected.
inline constexpr std::size_t host_name_bytes_max = 253;
// addresses: contacted per DNS response, alternating between IPv4 and IPv6; a DNS server could
// return thousands. If exceeded: the rest are ignored.
inline constexpr std::size_t addresses_per_name_max = 32;
// seeds: names that are re-resolved while the node runs. If exceeded: the first ones are kept.
inline constexpr std::size_t seed_names_max = 64;

// --- Serf layer

// bytes: hard limit of a user event, as in Serf. If exceeded: `invalid_config`; `serf_dropped` when
// receiving.
inline constexpr std::size_t serf_event_bytes_max = 9216;
// bytes: a query response sent over TCP. If exceeded: `too_large`; `serf_dropped` when receiving.
inline constexpr std::size_t serf_response_bytes_max = 1 << 20;
// bytes: unread responses to one query. If exceeded: `serf_dropped`.
inline constexpr std::size_t serf_replies_bytes_max = 64 << 20;
// queries: running local queries, and received queries that can still be answered. If exceeded:
// `busy`, except for key operations; the oldest received query expires.
inline constexpr std::size_t serf_queries_max = 4096;
// requests: key operations that are queued or waiting for the disk. If exceeded: `busy`.
inline constexpr std::size_t serf_key_changes_max = 64;
// messages: each gossip queue (intents, queries, events), as in Serf. If exceeded: the most
// transmitted message is evicted, `serf_dropped`.
inline constexpr std::size_t serf_queue_max = 4096;
// members: cluster size up to which intents and key operations are also sent directly to every
// member, and events and queries to every member without multicast. If exceeded: they are only
// gossiped.
inline constexpr std::size_t serf_told_directly_max = 256;
// messages per second: events, and queries, that one node sends directly to a member without
// multicast. If exceeded: the rest wait, or arrive by gossip.
inline constexpr std::size_t serf_direct_rate = 50;
// ticks: Lamport time for which events and queries are retained, as in Serf. If exceeded: older
// gossip is `serf_dropped`; while this many events wait for members without multicast, a new local
// event fails with `busy` (backpressure).
inline constexpr std::size_t serf_history = 512;
// messages: events, and queries, that were delivered by gossip or a push-pull and may still arrive
// by multicast. If exceeded: the oldest is forgotten.
inline constexpr std::size_t serf_early_max = 32'768;
// bytes: retained events, and retained queries. If exceeded: the oldest are treated as expired.
inline constexpr std::size_t serf_history_bytes_max = 8 << 20;
// ticks: how far a message may be ahead of the local Lamport clock. If exceeded: `serf_dropped`; a
// push-pull sets the clock.
inline constexpr std::size_t serf_clock_jump_max = 1 << 30;
// members: failed or left members, and unknown names with a buffered intent. If exceeded: the next
// member due is reaped early; an intent is `serf_dropped`.
inline constexpr std::size_t serf_absent_max = 16'384;
// events: per coalescing window. If exceeded: the window ends early.
inline constexpr std::size_t serf_coalesced_max = 4096;
// entries: total in all lists and maps of one message or state. If exceeded: `serf_dropped`.
inline constexpr std::size_t serf_items_max = 262'144;
// bytes: a regular expression, and all filters of a query. If exceeded: `invalid_config`,
// `serf_dropped`.
inline constexpr std::size_t serf_pattern_bytes_max = 4096;
// bytes: a compiled regular expression. If exceeded: it matches nothing, `serf_dropped`.
inline constexpr std::size_t serf_pattern_memory_max = 256 << 10;
// bytes: the snapshot file, or twice its compacted size if that is larger. If exceeded: the file is
// compacted.
inline constexpr std::size_t serf_snapshot_compacted_from = 128 << 10;
// bytes: a snapshot file read at startup. If exceeded: `invalid_config`.
inline constexpr std::size_t serf_snapshot_bytes_max = 64 << 20;

// --- Packet overhead
//
// The maximum space for the label, encryption and checksum. Other limits derive from these sizes.

// bytes: type, length and the longest label.
inline constexpr std::size_t label_overhead_max = 2 + label_bytes_max;
// bytes: encryption version and nonce.
inline constexpr std::size_t seal_head = 1 + 12;
// bytes: the longest padding (encryption version 0) and the authentication tag.
inline constexpr std::size_t seal_tail = 16 + 16;
// bytes: type and checksum.
inline constexpr std::size_t crc_bytes = 5;
// bytes: buffer space reserved before a packet.
inline constexpr std::size_t headroom = label_overhead_max + seal_head + crc_bytes;
// bytes: buffer space reserved after a packet.
inline constexpr std::size_t tailroom = seal_tail;
// bytes: the largest alive message: type, map, then Addr, Incarnation, Meta, Node, Port, Vsn.
inline constexpr std::size_t alive_bytes_max = 2 + (5 + 17) + (12 + 5) +
                                               (5 + 3 + metadata_bytes_max) +
                                               (5 + 3 + name_bytes_max) + (5 + 3) + (4 + 7);

// Alone in a packet it fits, or the largest member could never be gossiped at all.
static_assert(headroom + 4 + alive_bytes_max + tailroom <= packet_bytes);

}  // namespace gossipod::limits
