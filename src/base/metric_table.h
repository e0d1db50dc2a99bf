// The table of metrics: name, unit, kind and help text of each counter and gauge. Whatever shows or
// exports metrics reads it: to_string(Counter), for_each_metric, the command's `stats`, and
// docs/metrics.md, which `python3 tools/doc_tables.py` regenerates.
//
// A comment above a row goes to that page only: the name of the same thing in memberlist, and what
// an operator should know of it.
#pragma once

#include <gossipod/stats.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace gossipod {

struct CounterRow {
  Counter counter;
  std::string_view name;
  std::string_view unit;
  std::string_view help;  // one line, plain text
};

struct GaugeRow {
  std::uint64_t Stats::*value;
  std::string_view name;
  std::string_view unit;  // empty: a plain number
  std::string_view help;
};

inline constexpr auto counter_table = std::to_array<CounterRow>({
    // --- Datagrams

    {Counter::packets_received, "packets_received", "packets", "datagrams read from the socket"},
    // `memberlist.udp.received`
    {Counter::packets_received_bytes, "packets_received_bytes", "bytes",
     "bytes of received datagrams, including label and encryption"},
    {Counter::packets_sent, "packets_sent", "packets", "datagrams passed to the operating system"},
    // `memberlist.udp.sent`
    {Counter::packets_sent_bytes, "packets_sent_bytes", "bytes",
     "bytes of sent datagrams, including label and encryption"},
    // SWIM treats them as lost. io_uring can report the failure later, so such a packet also counts
    // in `packets_sent`.
    {Counter::packets_not_sent, "packets_not_sent", "packets",
     "datagrams that the operating system rejected"},
    // The event loop's shared buffers were all in use, or this node exceeded its quota. A steady
    // rate indicates a flood. No packet is lost until the socket buffer is full.
    {Counter::receive_stalls, "receive_stalls", "times",
     "times that datagrams had to wait in the socket"},
    // No received data is lost. After 16 consecutive errors, the node backs off for 50 ms.
    {Counter::receive_errors, "receive_errors", "times", "errors while receiving datagrams"},
    {Counter::messages_received, "messages_received", "messages",
     "messages in received datagrams, counting each part of a compound message"},
    {Counter::messages_sent, "messages_sent", "messages", "messages in sent datagrams"},

    // --- Dropped datagrams and messages
    //
    // Each drop is counted under exactly one reason. Occasional drops are normal. The notes give
    // the likely cause of a steady rate.

    // A port scanner.
    {Counter::drop_empty, "drop_empty", "drops", "dropped: empty, or no type byte"},
    // Another cluster on this network.
    {Counter::drop_label, "drop_label", "drops",
     "dropped: malformed, missing, unexpected or wrong label"},
    // Mismatched keys, or an attack.
    {Counter::drop_unauthentic, "drop_unauthentic", "drops",
     "dropped: no key decrypts it, or required encryption is missing"},
    // Corruption by a faulty link or memory.
    {Counter::drop_crc, "drop_crc", "drops", "dropped: checksum mismatch"},
    // A newer protocol version, or a different protocol.
    {Counter::drop_type, "drop_type", "drops", "dropped: message type not valid in a packet"},
    // A bug or an attack.
    {Counter::drop_malformed, "drop_malformed", "drops", "dropped: cannot be decoded"},
    // A bug or an attack.
    {Counter::drop_compression, "drop_compression", "drops",
     "dropped: compressed data is not LZW, is corrupt, or is empty"},
    // An attack.
    {Counter::drop_nesting, "drop_nesting", "drops", "dropped: nested too deeply"},
    // An attack.
    {Counter::drop_budget, "drop_budget", "drops",
     "dropped: datagram size, decompressed size or message count exceeds the limit"},
    // Peers send packets that are too large for the network path.
    {Counter::drop_truncated_parts, "drop_truncated_parts", "drops",
     "dropped: truncated parts of a compound message"},
    // This node has another member's former address.
    {Counter::drop_wrong_node, "drop_wrong_node", "drops",
     "dropped: ping or multicast frame addressed to another node name"},
    // Round-trip latency exceeds the ack timeout.
    {Counter::drop_unexpected, "drop_unexpected", "drops",
     "dropped: ack or nack that matches no pending probe"},
    // A peer with looser limits.
    {Counter::drop_invalid_claim, "drop_invalid_claim", "drops",
     "dropped: name, address, metadata, versions or incarnation outside the limits"},
    // `with_allowed` omits a network that has members, or untrusted hosts are sending traffic.
    {Counter::drop_source, "drop_source", "drops", "dropped: source address not allowed"},
    // Only with `with_answer_members_only`. A reflection attack, or old peers that omit their name
    // from pings.
    {Counter::drop_stranger, "drop_stranger", "drops",
     "dropped: reply address is not a known member"},
    // A reflection attack.
    {Counter::drop_answers, "drop_answers", "drops", "dropped: too many pings in one datagram"},
    // A flood, or `with_members_max` is too low.
    {Counter::drop_members, "drop_members", "drops", "dropped: member limit reached"},
    // A flood, or `with_members_per_source_max` is too low.
    {Counter::drop_source_members, "drop_source_members", "drops",
     "dropped: one address announced too many new members within a minute"},
    // A flood.
    {Counter::drop_names, "drop_names", "drops",
     "dropped: memory limit for member names and metadata reached"},
    // A flood.
    {Counter::drop_source_names, "drop_source_names", "drops",
     "dropped: one address announced too many bytes of names and metadata within a minute"},
    // A flood.
    {Counter::drop_relays, "drop_relays", "drops", "dropped: too many indirect pings in flight"},
    // A flood.
    {Counter::drop_source_relays, "drop_source_relays", "drops",
     "dropped: too many indirect pings in flight for one address"},
    // A flood.
    {Counter::drop_overload, "drop_overload", "drops",
     "dropped: reply queue or broadcast queue is full"},

    // --- Streams (TCP connections)

    // `memberlist.tcp.accept`
    {Counter::streams_accepted, "streams_accepted", "streams", "inbound TCP connections"},
    // `memberlist.tcp.connect`
    {Counter::streams_opened, "streams_opened", "streams", "outbound TCP connections"},
    {Counter::streams_received_bytes, "streams_received_bytes", "bytes", "bytes received over TCP"},
    // `memberlist.tcp.sent`
    {Counter::streams_sent_bytes, "streams_sent_bytes", "bytes", "bytes sent over TCP"},
    {Counter::stream_drop_label, "stream_drop_label", "streams", "closed: wrong label"},
    {Counter::stream_drop_unauthentic, "stream_drop_unauthentic", "streams",
     "closed: no key decrypts it, or required encryption is missing"},
    {Counter::stream_drop_compression, "stream_drop_compression", "streams",
     "closed: cannot be decompressed"},
    {Counter::stream_drop_type, "stream_drop_type", "streams",
     "closed: message type not valid in a stream"},
    {Counter::stream_drop_malformed, "stream_drop_malformed", "streams",
     "closed: cannot be decoded"},
    {Counter::stream_drop_truncated, "stream_drop_truncated", "streams",
     "closed: truncated message"},
    {Counter::stream_drop_limit, "stream_drop_limit", "streams",
     "closed: announced size exceeds the limit"},
    {Counter::stream_drop_deadline, "stream_drop_deadline", "streams", "reset: timed out"},
    {Counter::stream_drop_overload, "stream_drop_overload", "streams",
     "reset: connection limit reached, and this one had waited longest"},
    {Counter::stream_drop_source_streams, "stream_drop_source_streams", "streams",
     "reset: too many connections from one address"},
    {Counter::stream_drop_bytes, "stream_drop_bytes", "streams",
     "reset: total buffer limit reached"},
    {Counter::stream_drop_source_bytes, "stream_drop_source_bytes", "streams",
     "reset: buffer limit for one address reached"},
    {Counter::stream_drop_wrong_node, "stream_drop_wrong_node", "streams",
     "closed: ping addressed to another node name"},
    {Counter::stream_drop_source, "stream_drop_source", "streams",
     "reset: source address not allowed"},
    {Counter::stream_failed, "stream_failed", "streams",
     "connections that could not be established or that the peer aborted"},
    // The io_uring loop's shared stream buffers were all in use. No data is lost.
    {Counter::stream_stalls, "stream_stalls", "times",
     "times that TCP data had to wait in the socket"},
    // Too many closed connections on one event loop had unsent data.
    {Counter::streams_cut_off, "streams_cut_off", "streams",
     "closed connections that were reset before the peer had read all data"},
    // The process is out of file descriptors, or the system rejects the accept call. Connections
    // wait in the kernel, and the node retries with a backoff from 5 ms to 1 s.
    {Counter::accept_pauses, "accept_pauses", "times",
     "times that accepting connections was paused"},

    // --- Event loop

    // No data is lost, but latency increases. Counted on every node of the loop.
    {Counter::completion_overflows, "completion_overflows", "times",
     "overflows of the io_uring completion queue"},
    // A sandbox was applied to the running process, or memory is exhausted. The loop retries within
    // 10 ms. Counted on every node of the loop.
    {Counter::loop_failures, "loop_failures", "times", "failed io_uring wait calls"},

    // --- Protocol

    {Counter::seals, "seals", "seals", "packets and stream frames encrypted with any key"},
    {Counter::probes, "probes", "probes", "probes started"},
    {Counter::probes_failed, "probes_failed", "probes", "probes that got no response"},
    // `memberlist.degraded.probe`
    {Counter::probes_degraded, "probes_degraded", "probes",
     "probes started with an interval extended by local health"},
    // UDP traffic is blocked or lost.
    {Counter::probe_fallbacks, "probe_fallbacks", "probes", "probes answered only over TCP"},
    {Counter::checks, "checks", "members",
     "confirmation probes (UDP, indirect and TCP) run before gossiping a suspicion"},
    {Counter::checks_answered, "checks_answered", "members",
     "confirmation probes that were answered"},
    // The process has exited, or a firewall rejects traffic from this node.
    {Counter::refusals, "refusals", "members",
     "checks in which the host of the member refused a connection"},
    {Counter::vetoes, "vetoes", "members",
     "checks in which a relay was refused, but had an open bond to the member"},
    {Counter::pardons, "pardons", "members",
     "members that answered a check although their host had refused a connection"},
    {Counter::pings_relayed, "pings_relayed", "pings", "indirect pings sent for other members"},
    {Counter::acks_received, "acks_received", "messages", "acks received"},
    {Counter::nacks_received, "nacks_received", "messages", "nacks received"},
    // `memberlist.msg.alive`
    {Counter::claims_alive, "claims_alive", "claims", "alive messages with new information"},
    // `memberlist.msg.suspect`
    {Counter::claims_suspect, "claims_suspect", "claims", "members that became suspect"},
    // `memberlist.msg.dead`
    {Counter::claims_dead, "claims_dead", "claims", "members that became dead or left"},
    {Counter::claims_stale, "claims_stale", "claims", "membership updates with no new information"},
    {Counter::refutations, "refutations", "times", "updates about this node that it refuted"},
    // `memberlist.degraded.timeout`
    {Counter::suspicions_degraded, "suspicions_degraded", "suspicions",
     "suspicions that expired with fewer confirmations than expected"},
    {Counter::last_calls, "last_calls", "pings",
     "final probes sent to suspects shortly before the suspicion expires"},
    {Counter::suspects_answered, "suspects_answered", "suspicions",
     "suspicions restarted because the suspect answered a ping without refuting"},
    // Also counted in `push_pulls`.
    {Counter::opinions_asked, "opinions_asked", "exchanges",
     "push-pulls started because few members confirmed a suspicion"},
    {Counter::push_pulls, "push_pulls", "exchanges",
     "anti-entropy syncs (push-pulls) started by this node, including those with suspects"},
    {Counter::push_pulls_failed, "push_pulls_failed", "exchanges",
     "inbound or outbound push-pulls that failed or were rejected"},
    {Counter::joins, "joins", "members", "members that became alive from unknown, dead or left"},
    {Counter::leaves, "leaves", "members", "members that became dead or left"},
    {Counter::lost_forgotten, "lost_forgotten", "members",
     "failed members evicted from the full reconnect list"},
    {Counter::conflicts, "conflicts", "claims",
     "updates that give a known name a different address"},
    {Counter::late_turns, "late_turns", "turns",
     "event-loop stalls long enough to extend timeouts"},
    // This node's `with_packet_bytes` is lower than that of its peers. It applies their updates but
    // cannot forward them.
    {Counter::gossip_dropped, "gossip_dropped", "messages",
     "updates and broadcasts too large to gossip"},
    {Counter::differences_found, "differences_found", "digests",
     "pings and acks whose digest differed from the local one"},
    {Counter::differences_explained, "differences_explained", "digests",
     "digest mismatches for which the missed updates were identified"},
    {Counter::changes_told_again, "changes_told_again", "messages",
     "updates retransmitted to members that missed them"},
    {Counter::user_messages_received, "user_messages_received", "messages",
     "user messages received"},
    {Counter::user_messages_sent, "user_messages_sent", "messages", "user messages sent"},
    {Counter::broadcasts_relayed, "broadcasts_relayed", "messages",
     "broadcasts forwarded for other members"},
    // Several duplicates per broadcast are normal.
    {Counter::broadcasts_repeated, "broadcasts_repeated", "messages",
     "duplicate broadcasts received"},
    {Counter::broadcasts_retransmitted, "broadcasts_retransmitted", "messages",
     "broadcasts, events and queries sent again to a member that lacked them"},
    // Calls that wait for capacity count once per attempt.
    {Counter::broadcasts_refused, "broadcasts_refused", "messages",
     "local broadcasts, events and queries refused with busy"},
    {Counter::broadcasts_missed, "broadcasts_missed", "messages",
     "broadcasts, events and queries that their sender no longer had when this node asked"},
    {Counter::user_messages_dropped, "user_messages_dropped", "messages",
     "user messages dropped by a full event queue or the per-iteration limit"},
    // The log record `handler_failed` has the details.
    {Counter::handler_exceptions, "handler_exceptions", "exceptions",
     "exceptions caught from the application's event handler"},
    {Counter::facts_suppressed, "facts_suppressed", "facts",
     "log records suppressed by the rate limit"},

    // --- Replicated state

    // One per member for each write, or for each group of writes that were combined.
    {Counter::state_updates_sent, "state_updates_sent", "packets",
     "updates of this node's map sent to other members"},
    // A member without the feature causes two when it joins.
    {Counter::state_updates_retransmitted, "state_updates_retransmitted", "packets",
     "updates of this node's map sent again for lack of an ack"},
    {Counter::state_pulls, "state_pulls", "times", "requests for other members' maps, over TCP"},
    // A steady rate means that TCP is blocked, or that the other members are overloaded.
    {Counter::state_pulls_failed, "state_pulls_failed", "times",
     "requests for maps that failed or were refused"},
    // Raise `with_state_bytes`.
    {Counter::state_maps_refused, "state_maps_refused", "times",
     "maps that began to read as absent because they exceed state_bytes"},
    // Expected after a restart with the clock set back.
    {Counter::state_refutations, "state_refutations", "times",
     "times that this node republished its map because a member knew a higher stamp"},
});

inline constexpr auto gauge_table = std::to_array<GaugeRow>({
    // --- Gauges

    // The probing interval is multiplied by score + 1. `memberlist.health.score`
    {&Stats::health_score, "health_score", "", "local health score; 0 is healthy"},
    // `memberlist.queue.broadcasts`
    {&Stats::queue_length, "queue_length", "messages",
     "updates and broadcasts in the gossip queue"},
    {&Stats::members_alive, "members_alive", "members", "alive members, including this node"},
    {&Stats::members_suspect, "members_suspect", "members", "suspect members"},
    {&Stats::members_dead, "members_dead", "members", "failed members still in the member list"},
    {&Stats::members_left, "members_left", "members",
     "members that left and are still in the member list"},
    {&Stats::streams_open, "streams_open", "streams", "open TCP connections"},
    // See `with_bonds`.
    {&Stats::bonds, "bonds", "streams", "idle TCP connections kept for crash detection"},
    // Counted since the key was installed on this node. The sum over the cluster must stay below
    // 2^32: see [SECURITY.md](../SECURITY.md).
    {&Stats::primary_key_seals, "primary_key_seals", "seals",
     "packets and stream frames encrypted with the primary key"},
    // A network partition has cut this node off, or all other members have failed.
    {&Stats::isolated, "isolated", "", "1 while no other member answers this node"},
    {&Stats::state_maps, "state_maps", "maps", "replicated maps held, including this node's"},
    // `with_state_bytes` limits it.
    {&Stats::state_bytes, "state_bytes", "bytes", "keys and values held for other members"},
});

// Row by row as the enumerators, so that a counter's row is found by its number.
static_assert([] {
  std::size_t index = 0;
  for (const CounterRow& row : counter_table) {
    if (static_cast<std::size_t>(row.counter) != index++) return false;
  }
  return index == counter_count;
}());
// A gauge that Stats has and the table has not.
static_assert(sizeof(Stats) == sizeof(Stats::counters) +
                                   gauge_table.size() * sizeof(std::uint64_t) +
                                   sizeof(std::string_view));

}  // namespace gossipod
