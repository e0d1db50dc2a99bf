// Every bound on what a stranger, a peer or the application can make grow. A queue without a bound
// is an outage with a delay.
//
// The comment above a constant is its row in docs/limits.md: "unit: what is bounded, and why. Past
// it: what happens then." `python3 tools/doc_tables.py` writes that page anew.
#pragma once

#include <cstddef>
#include <cstdint>

namespace gossipod::limits {

// --- One packet

// bytes: what we send, by default, headers included; memberlist's default. Past it: the rest goes
// with the next packet.
inline constexpr std::size_t packet_bytes = 1400;
// bytes: the least that `with_packet_bytes` takes. Below it: `invalid_config`.
inline constexpr std::size_t packet_bytes_min = 512;
// bytes: what we take; memberlist's buffer. Past it: `drop_budget`.
inline constexpr std::size_t datagram_bytes_max = 65'536;
// bytes: a member's name. memberlist has no limit, and can be made to gossip 64 KiB names. Past it:
// `drop_invalid_claim`; of our own, `invalid_config`.
inline constexpr std::size_t name_bytes_max = 255;
// bytes: a member's metadata; memberlist's. Past it: `drop_invalid_claim`; of our own, `too_large`
// or `invalid_config`.
inline constexpr std::size_t metadata_bytes_max = 512;
// bytes: the cluster's label; its length is one byte. Past it: `invalid_config`.
inline constexpr std::size_t label_bytes_max = 255;
// bytes: the versions in a claim, three of the protocol and three of the layer on top. Below it:
// the versions count as unknown.
inline constexpr std::size_t versions_bytes = 6;
// messages: in one compound that we send; peers before 0.2.4 misread more. Past it: the rest goes
// with the next packet.
inline constexpr std::size_t compound_parts_max = 127;
// layers: compounds and compressed messages inside each other; honest senders need 3. Past it:
// `drop_nesting`.
inline constexpr std::size_t nesting_max = 8;
// messages: in one packet, however nested; 64 KiB of empty ones are 32,767. Past it: `drop_budget`.
inline constexpr std::size_t packet_messages_max = 16'384;
// bytes: decompressed, of one packet, all layers together; of honest senders it is one of 64 KiB.
// Past it: `drop_budget`.
inline constexpr std::size_t packet_inflated_max = 256 << 10;
// levels: msgpack values inside each other, in a value that we skip. Past it: `drop_malformed`,
// `stream_drop_malformed`.
inline constexpr std::size_t msgpack_depth_max = 64;
// values: skipped in one message. Past it: `drop_malformed`, `stream_drop_malformed`.
inline constexpr std::size_t msgpack_items_max = 65'536;

// --- Streams
//
// Nothing is allocated because a length was announced, only because bytes arrived. One IP address
// is an IPv4 address, or an IPv6 network of 64 bits.

// bytes: an encrypted frame; memberlist's. Past it: `stream_drop_limit`.
inline constexpr std::size_t stream_frame_max = 20 << 20;
// bytes: decompressed; memberlist's. Past it: `stream_drop_limit`.
inline constexpr std::size_t stream_inflated_max = 40 << 20;
// bytes: the application's state in a push-pull; memberlist's. Past it: `stream_drop_limit`; ours
// is left out.
inline constexpr std::size_t user_state_max = 20 << 20;
// bytes: a reliable message of the application; memberlist's. Past it: `too_large`; of others,
// `stream_drop_limit`.
inline constexpr std::size_t user_message_max = 20 << 20;
// members: in a push-pull; memberlist's. Past it: `stream_drop_limit`.
inline constexpr std::size_t records_max = 1 << 20;
// streams: opened by others and open at once. Past it: a new one takes the place of the one that
// has kept us waiting longest, of the address that has most: `stream_drop_overload`.
inline constexpr std::size_t streams_in_max = 1024;
// streams: of them, from one IP address. Past it: as above, among its own:
// `stream_drop_source_streams`.
inline constexpr std::size_t streams_in_per_source_max = 256;
// bytes: held by all streams of a node. Past it: `stream_drop_bytes`.
inline constexpr std::size_t streams_buffered_max = 256 << 20;
// bytes: held by the streams that one IP address opened: a push-pull of the greatest size, sealed
// and compressed, while it is unpacked (20 + 20 + 40 MiB), and some. Past it:
// `stream_drop_source_bytes`.
inline constexpr std::size_t streams_buffered_per_source_max = 128 << 20;
// bytes: on their way to peers that may not read them; each answer counts once, however many get
// it. Past it: `stream_drop_bytes`.
inline constexpr std::size_t streams_written_max = 256 << 20;
// bytes: of them, to the streams that one IP address opened. Past it: `stream_drop_source_bytes`.
inline constexpr std::size_t streams_written_per_source_max = 128 << 20;
// streams: idle ones that `with_bonds` keeps to others. Past it: `invalid_config`.
inline constexpr std::uint32_t bonds_most = 8;
// streams: idle ones that others keep to us. Past it: theirs is closed, and they try another.
inline constexpr std::size_t bonds_in_max = 64;
// streams: of them, from one IP address. Past it: as above.
inline constexpr std::size_t bonds_in_per_source_max = 8;
// streams: closed by us with something left to send, on one loop, and one more for each of its
// nodes; each holds a descriptor. Past it: the oldest is reset, `streams_cut_off`.
inline constexpr std::size_t streams_lingering_max = 256;
// seconds: that one of them may take. Past it: it is reset.
inline constexpr std::size_t lingering_seconds = 10;

// --- One turn of a loop
//
// A node's share of what has come. The rest waits, so that a flood of one starves nobody.

// datagrams: taken from the socket. Past it: they wait for the next turn, `receive_stalls`.
inline constexpr std::size_t datagrams_a_turn = 64;
// connections: taken from the listener. Past it: they wait for the next turn.
inline constexpr std::size_t connections_a_turn = 64;
// bytes: read from one stream. Past it: they wait for the next turn.
inline constexpr std::size_t stream_bytes_a_turn = 256 << 10;
// milliseconds: for all streams; a few bytes may be packed so that unpacking and believing them
// takes long, and hundreds may have sent such. Past it: the other streams wait for the next turn.
inline constexpr std::size_t streams_turn_milliseconds = 20;
// turns: in a row in which no deadline is judged, because datagrams wait to be read. Past it: the
// deadlines are judged.
inline constexpr std::uint32_t undrained_turns_max = 8;
// turns: the same because streams wait. Past it: the deadlines are judged.
inline constexpr std::uint32_t unheard_turns_max = 2;

// --- The cluster

// members: known at once, as many as a push-pull may announce; `with_members_max` sets it lower.
// Past it: no new member is learned, `drop_members`.
inline constexpr std::size_t members_max = 1 << 20;
// members: new ones that one IP address may tell of within the window: all of a large cluster, in
// one push-pull; `with_members_per_source_max` sets it lower. Past it: `drop_source_members`.
inline constexpr std::size_t members_per_source_max = 1 << 18;
// seconds: that window.
inline constexpr std::size_t admission_window_seconds = 60;
// addresses: told apart within it. Past it: all others share one account.
inline constexpr std::size_t admission_sources_max = 1024;
// names: that moved to another address, and may have to go back. Past it: no name moves,
// `conflicts`.
inline constexpr std::size_t moved_names_max = 1024;
// bytes: names and metadata of members, of all nodes of a loop. Past it: no new member is learned,
// and no longer metadata of one that is alive, `drop_names`. Whoever contradicts is believed with
// what it has: at the very most that is 0.8 KiB for each of `members_max`.
inline constexpr std::size_t identity_bytes_max = 512 << 20;
// bytes: new ones of them that one IP address may tell of within the window: three push-pulls of
// the greatest size, and less than the limit in all, so that one stranger does not use up
// everybody's. Past it: `drop_source_names`.
inline constexpr std::size_t identity_bytes_per_source_max = 128 << 20;
// answers: that we still owe. Past it: `drop_overload`.
inline constexpr std::size_t intentions_max = 65'536;
// pings: of one datagram that are answered or passed on, since the answers go wherever it says;
// peers put one in a datagram, memberlist's own tests three. Past it: `drop_answers`.
inline constexpr std::size_t answers_per_packet_max = 8;
// pings: in flight for others. Past it: `drop_relays`.
inline constexpr std::size_t relays_max = 4096;
// pings: of them, asked for by one IP address. Past it: `drop_source_relays`.
inline constexpr std::size_t relays_per_source_max = 1024;
// bytes: messages of the application that wait to go out. Past it: `too_large`, or `drop_overload`.
inline constexpr std::size_t user_queue_bytes_max = 64 << 20;
// broadcasts: told by gossip at a time, however short they are; others' at most half. Past it:
// `too_large`; others' are not passed on, `drop_overload`.
inline constexpr std::size_t user_broadcasts_max = 16'384;
// broadcasts: remembered by id, so that each is passed on once; none is forgotten within 30 s. Past
// it: `drop_overload`.
inline constexpr std::size_t broadcasts_kept = 4096;
// bytes: messages for the application that arrived in one turn, before its own queue has its say;
// twice as much where reliable ones are among them. Past it: `user_messages_dropped`.
inline constexpr std::size_t undelivered_bytes_max = 64 << 20;
// members: that failed and are tried again for a day. Past it: any one makes room,
// `lost_forgotten`.
inline constexpr std::size_t lost_members_max = 1024;
// addresses: of seeds that are tried again. Past it: the first ones stay.
inline constexpr std::size_t seeds_tried_max = 64;
// incarnations: below the greatest, 2^32 - 1, at which no accusation is believed, so that whoever
// is accused has a number for its answer.
inline constexpr std::uint32_t incarnation_guard = 1 << 20;
// incarnations: below the greatest at which nobody is believed to be alive: it could not be
// contradicted at all.
inline constexpr std::uint32_t incarnation_reserve = 1 << 10;
// : the first incarnation within `incarnation_guard`. From it on: `drop_invalid_claim`.
inline constexpr std::uint32_t accused_below = 0xffff'ffffu - incarnation_guard;
// : the first incarnation within `incarnation_reserve`. From it on: `drop_invalid_claim`.
inline constexpr std::uint32_t alive_below = 0xffff'ffffu - incarnation_reserve;
static_assert(accused_below < alive_below);

// --- What is told to people

// facts: of one kind that a stranger can cause, each second: nobody fills a disk. Past it:
// `facts_suppressed`.
inline constexpr std::uint32_t facts_per_second_max = 5;
// bytes: of a name or text in a line of a log. Past it: the rest is cut off.
inline constexpr std::size_t shown_bytes_max = 512;
// events: of members that wait for the application. Past it: those of one member become one.
inline constexpr std::size_t events_merged_above = 4096;

// --- What a configuration may ask for
//
// Past each: `invalid_config`.

// hours: any duration; no sum or product of durations overflows.
inline constexpr std::int64_t duration_hours_max = 24;
// times: either multiplier of suspicions; with more a failed member would be suspected for hours.
inline constexpr std::uint32_t suspicion_multiplier_max = 100;
// times: the multipliers of local health, and of how often a claim is told.
inline constexpr std::uint32_t multiplier_max = 255;
// members: asked, or told, at a time.
inline constexpr std::uint32_t fan_out_max = 1024;
// bytes: of events that wait for the application, and of a socket's buffer.
inline constexpr std::size_t queue_bytes_max = 1 << 30;
// bytes: a packet; the longest datagram of IPv4.
inline constexpr std::size_t udp_payload_max = 65'507;
// loops: of a `Host`; each has two threads.
inline constexpr std::size_t host_threads_max = 256;
// servers: for DNS.
inline constexpr std::size_t dns_servers_max = 8;

// --- The agent's RPC

// connections: of clients; half of the descriptors that a process usually has. Past it: the oldest
// one without handshake or token is closed, or else the new one.
inline constexpr std::size_t rpc_connections_max = 512;
// seconds: for handshake and token, for the rest of a request that has begun, and for a client to
// take any of the output that waits. Past it: the connection is closed.
inline constexpr std::size_t rpc_patience_seconds = 10;
// bytes: a header or a body until handshake and token are accepted, besides the token's length.
// Past it: the connection is closed.
inline constexpr std::size_t rpc_greeting_bytes_max = 4096;
// bytes: a header or a body after that. Past it: the connection is closed.
inline constexpr std::size_t rpc_request_bytes_max = 2'097'152;
// values: in a header or a body of a request. Past it: the connection is closed.
inline constexpr std::size_t rpc_request_items_max = 16'384;
// levels: values inside each other; the protocol needs 4. Past it: the connection is closed.
inline constexpr std::size_t rpc_depth_max = 16;
// bytes: records that wait for one client. Past it: the connection is closed.
inline constexpr std::size_t rpc_backlog_bytes_max = 8'388'608;
// filters: event streams of one connection, and tags in a filter of members. Past it: an error.
inline constexpr std::size_t rpc_filters_max = 64;
// bytes: the filter of an event stream. Past it: an error.
inline constexpr std::size_t rpc_filter_bytes_max = 4096;
// queries: that one connection may still respond to. Past it: the oldest is forgotten.
inline constexpr std::size_t rpc_pending_queries_max = 4096;
// bytes: a response, as the commands take it; 100,000 members with full tags fit. Past it: the
// command fails.
inline constexpr std::size_t rpc_response_bytes_max = 134'217'728;
// values: in such a response. Past it: the command fails.
inline constexpr std::size_t rpc_response_items_max = 8'388'608;

// --- Seeds that are host names

// bytes: a host name; DNS's own. Past it: the seed is refused.
inline constexpr std::size_t host_name_bytes_max = 253;
// addresses: asked of one answer, both families alternately; whoever answers for DNS could name
// thousands. Past it: the rest is not asked.
inline constexpr std::size_t addresses_per_name_max = 32;
// seeds: kept, and looked up again as long as we run. Past it: the first ones stay.
inline constexpr std::size_t seed_names_max = 64;

// --- Serf's layer

// bytes: a user event, whatever is configured; Serf's. Past it: `invalid_config`; of others,
// `serf_dropped`.
inline constexpr std::size_t serf_event_bytes_max = 9216;
// bytes: a response to a query, by stream. Past it: `too_large`; of others, `serf_dropped`.
inline constexpr std::size_t serf_response_bytes_max = 1 << 20;
// bytes: replies to one query that wait to be fetched. Past it: `serf_dropped`.
inline constexpr std::size_t serf_replies_bytes_max = 64 << 20;
// queries: of ours that run, and of others that can be answered. Past it: `busy`; of others, the
// oldest is over.
inline constexpr std::size_t serf_queries_max = 4096;
// requests: about keys that wait, for their turn or for the disk. Past it: `busy`.
inline constexpr std::size_t serf_key_changes_max = 64;
// messages: intents, queries and events that wait for gossip, each; Serf's. Past it: what was told
// most often goes, `serf_dropped`.
inline constexpr std::size_t serf_queue_max = 4096;
// members: up to so many are each sent what begins with us, beside gossip. Past it: gossip alone.
inline constexpr std::size_t serf_told_directly_max = 256;
// ticks: of the Lamport clocks for which events and queries are remembered; Serf's. Past it: what
// is older is `serf_dropped`; while as many events wait for gossip, one of our own is `busy`.
inline constexpr std::size_t serf_history = 512;
// bytes: of the events that are remembered, and of the queries. Past it: the oldest count as too
// old.
inline constexpr std::size_t serf_history_bytes_max = 8 << 20;
// ticks: that one message may be ahead of our Lamport clock. Past it: `serf_dropped`; a push-pull
// sets the clock.
inline constexpr std::size_t serf_clock_jump_max = 1 << 30;
// members: listed as failed or left; and unknown names of which an intent is kept. Past it: the
// next is reaped early; an intent is `serf_dropped`.
inline constexpr std::size_t serf_absent_max = 16'384;
// events: in one window of coalescing. Past it: the window ends.
inline constexpr std::size_t serf_coalesced_max = 4096;
// entries: in all lists and maps of one message or state. Past it: `serf_dropped`.
inline constexpr std::size_t serf_items_max = 262'144;
// bytes: a regular expression, and all filters of a query. Past it: `invalid_config`,
// `serf_dropped`.
inline constexpr std::size_t serf_pattern_bytes_max = 4096;
// bytes: a compiled regular expression. Past it: it matches nothing, `serf_dropped`.
inline constexpr std::size_t serf_pattern_memory_max = 256 << 10;
// bytes: a snapshot may grow to this, or to twice what it needs. Past it: it is written anew.
inline constexpr std::size_t serf_snapshot_compacted_from = 128 << 10;
// bytes: a snapshot that is read. Past it: `invalid_config`.
inline constexpr std::size_t serf_snapshot_bytes_max = 64 << 20;

// --- Around a packet
//
// What label, encryption and checksum take at most. No bounds, but what the others are made of.

// bytes: type, length, and the longest label.
inline constexpr std::size_t label_overhead_max = 2 + label_bytes_max;
// bytes: version and nonce.
inline constexpr std::size_t seal_head = 1 + 12;
// bytes: the longest padding, of encryption version 0, and the tag.
inline constexpr std::size_t seal_tail = 16 + 16;
// bytes: type and checksum.
inline constexpr std::size_t crc_bytes = 5;
// bytes: what a buffer needs before a packet.
inline constexpr std::size_t headroom = label_overhead_max + seal_head + crc_bytes;
// bytes: what it needs after one.
inline constexpr std::size_t tailroom = seal_tail;
// bytes: the longest alive claim: type, map, then Addr, Incarnation, Meta, Node, Port, Vsn.
inline constexpr std::size_t alive_bytes_max = 2 + (5 + 17) + (12 + 5) +
                                               (5 + 3 + metadata_bytes_max) +
                                               (5 + 3 + name_bytes_max) + (5 + 3) + (4 + 7);

// Alone in a packet it fits, or the largest member could never be gossiped at all.
static_assert(headroom + 4 + alive_bytes_max + tailroom <= packet_bytes);

}  // namespace gossipod::limits
