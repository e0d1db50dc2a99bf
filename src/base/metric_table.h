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
     "UDP bytes received, including label and encryption"},
    {Counter::packets_sent, "packets_sent", "packets", "datagrams passed to the operating system"},
    // `memberlist.udp.sent`
    {Counter::packets_sent_bytes, "packets_sent_bytes", "bytes",
     "UDP bytes sent, including label and encryption"},
    // With io_uring, they can also count as sent.
    {Counter::packets_not_sent, "packets_not_sent", "packets",
     "datagrams that the operating system rejected"},
    // A steady rate indicates a flood.
    {Counter::receive_stalls, "receive_stalls", "times",
     "times that datagrams waited in the socket"},
    // No data is lost.
    {Counter::receive_errors, "receive_errors", "times", "errors while receiving datagrams"},
    {Counter::messages_received, "messages_received", "messages", "messages in received datagrams"},
    {Counter::messages_sent, "messages_sent", "messages", "messages in sent datagrams"},

    // --- Dropped datagrams and messages
    //
    // Each drop counts under one reason. Occasional drops are normal. A steady rate indicates an
    // attack, a bug, a low limit, or the cause given here.

    // A port scanner.
    {Counter::drop_empty, "drop_empty", "drops", "dropped: empty, or no type byte"},
    // Another cluster.
    {Counter::drop_label, "drop_label", "drops", "dropped: missing or wrong label"},
    // Mismatched keys.
    {Counter::drop_unauthentic, "drop_unauthentic", "drops",
     "dropped: unencrypted, or no key decrypts it"},
    // A faulty link or memory.
    {Counter::drop_crc, "drop_crc", "drops", "dropped: checksum mismatch"},
    // A newer or different protocol.
    {Counter::drop_type, "drop_type", "drops", "dropped: invalid message type"},
    {Counter::drop_malformed, "drop_malformed", "drops", "dropped: cannot be decoded"},
    {Counter::drop_compression, "drop_compression", "drops", "dropped: cannot be decompressed"},
    {Counter::drop_nesting, "drop_nesting", "drops", "dropped: nested too deeply"},
    {Counter::drop_budget, "drop_budget", "drops", "dropped: too large, or too many messages"},
    // Packets too large for the path.
    {Counter::drop_truncated_parts, "drop_truncated_parts", "drops",
     "dropped: truncated parts of a compound message"},
    // A reused address.
    {Counter::drop_wrong_node, "drop_wrong_node", "drops", "dropped: addressed to another member"},
    // Latency above `ack_timeout`.
    {Counter::drop_unexpected, "drop_unexpected", "drops",
     "dropped: ack or nack without a pending probe"},
    // A peer with looser limits.
    {Counter::drop_invalid_claim, "drop_invalid_claim", "drops",
     "dropped: membership update outside the limits"},
    // A network missing from `allowed`.
    {Counter::drop_source, "drop_source", "drops", "dropped: source address not allowed"},
    // Old peers that omit their name.
    {Counter::drop_stranger, "drop_stranger", "drops",
     "dropped: ping refused by answer_members_only"},
    {Counter::drop_answers, "drop_answers", "drops", "dropped: too many pings in one datagram"},
    {Counter::drop_members, "drop_members", "drops", "dropped: members_max reached"},
    {Counter::drop_source_members, "drop_source_members", "drops",
     "dropped: members_per_source_max reached"},
    {Counter::drop_names, "drop_names", "drops",
     "dropped: memory limit for names and metadata reached"},
    {Counter::drop_source_names, "drop_source_names", "drops",
     "dropped: too many names and metadata from one address"},
    {Counter::drop_relays, "drop_relays", "drops", "dropped: too many indirect pings in flight"},
    {Counter::drop_source_relays, "drop_source_relays", "drops",
     "dropped: too many indirect pings for one address"},
    {Counter::drop_overload, "drop_overload", "drops", "dropped: reply or broadcast queue is full"},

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
     "closed: unencrypted, or no key decrypts it"},
    {Counter::stream_drop_compression, "stream_drop_compression", "streams",
     "closed: cannot be decompressed"},
    {Counter::stream_drop_type, "stream_drop_type", "streams", "closed: invalid message type"},
    {Counter::stream_drop_malformed, "stream_drop_malformed", "streams",
     "closed: cannot be decoded"},
    {Counter::stream_drop_truncated, "stream_drop_truncated", "streams",
     "closed: truncated message"},
    {Counter::stream_drop_limit, "stream_drop_limit", "streams",
     "closed: announced size exceeds the limit"},
    {Counter::stream_drop_deadline, "stream_drop_deadline", "streams", "reset: timed out"},
    {Counter::stream_drop_overload, "stream_drop_overload", "streams",
     "reset: connection limit reached"},
    {Counter::stream_drop_source_streams, "stream_drop_source_streams", "streams",
     "reset: too many connections from one address"},
    {Counter::stream_drop_bytes, "stream_drop_bytes", "streams",
     "reset: total buffer limit reached"},
    {Counter::stream_drop_source_bytes, "stream_drop_source_bytes", "streams",
     "reset: buffer limit for one address reached"},
    {Counter::stream_drop_wrong_node, "stream_drop_wrong_node", "streams",
     "closed: ping addressed to another member"},
    {Counter::stream_drop_source, "stream_drop_source", "streams",
     "reset: source address not allowed"},
    {Counter::stream_failed, "stream_failed", "streams",
     "connections that failed or that the peer aborted"},
    {Counter::stream_stalls, "stream_stalls", "times",
     "times that TCP data waited for an io_uring buffer"},
    {Counter::streams_cut_off, "streams_cut_off", "streams",
     "closed connections that were reset with unsent data"},
    // Descriptors ran out, or the system rejects `accept`.
    {Counter::accept_pauses, "accept_pauses", "times", "pauses in accepting connections"},

    // --- Event loop
    //
    // Every node of the loop counts these.

    // They only add latency.
    {Counter::completion_overflows, "completion_overflows", "times",
     "overflows of the io_uring completion queue"},
    // The process was sandboxed, or memory ran out.
    {Counter::loop_failures, "loop_failures", "times", "failed io_uring wait calls"},

    // --- Protocol

    {Counter::seals, "seals", "seals", "packets and TCP frames encrypted"},
    {Counter::probes, "probes", "probes", "probes started"},
    {Counter::probes_failed, "probes_failed", "probes", "unanswered probes"},
    // `memberlist.degraded.probe`
    {Counter::probes_degraded, "probes_degraded", "probes", "probes slowed by poor local health"},
    {Counter::probe_fallbacks, "probe_fallbacks", "probes", "probes answered only over TCP"},
    {Counter::checks, "checks", "members", "confirmation probes started"},
    {Counter::checks_answered, "checks_answered", "members", "confirmation probes answered"},
    {Counter::refusals, "refusals", "members",
     "checks in which the member's host refused a connection"},
    {Counter::vetoes, "vetoes", "members",
     "checks in which a refused relay still had a watch connection"},
    {Counter::pardons, "pardons", "members",
     "members that answered a check despite a refused connection"},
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
     "suspicions that expired with too few confirmations"},
    {Counter::last_calls, "last_calls", "pings", "final probes sent to suspects"},
    {Counter::suspects_answered, "suspects_answered", "suspicions",
     "suspicions restarted because the suspect answered without refuting"},
    {Counter::opinions_asked, "opinions_asked", "exchanges",
     "push-pulls started because few members confirmed a suspicion"},
    {Counter::push_pulls, "push_pulls", "exchanges",
     "anti-entropy syncs (push-pulls) started, for any reason"},
    {Counter::push_pulls_failed, "push_pulls_failed", "exchanges",
     "inbound or outbound push-pulls that failed or were rejected"},
    {Counter::joins, "joins", "members", "members that joined or rejoined"},
    {Counter::leaves, "leaves", "members", "members that became dead or left"},
    {Counter::lost_forgotten, "lost_forgotten", "members",
     "failed members evicted from the full reconnect list"},
    {Counter::conflicts, "conflicts", "claims",
     "updates that give a known name a different address"},
    {Counter::late_turns, "late_turns", "turns", "event-loop stalls that extended timeouts"},
    // Peers have a larger `packet_bytes`.
    {Counter::gossip_dropped, "gossip_dropped", "messages",
     "updates and broadcasts too large to gossip"},
    {Counter::differences_found, "differences_found", "digests",
     "digest mismatches in pings and acks"},
    {Counter::differences_explained, "differences_explained", "digests",
     "digest mismatches whose missed updates were identified"},
    {Counter::changes_told_again, "changes_told_again", "messages",
     "updates retransmitted to members that missed them"},
    {Counter::user_messages_received, "user_messages_received", "messages",
     "user messages received"},
    {Counter::user_messages_sent, "user_messages_sent", "messages", "user messages sent"},
    {Counter::broadcasts_relayed, "broadcasts_relayed", "messages",
     "broadcasts forwarded for other members"},
    // Several per broadcast are normal.
    {Counter::broadcasts_repeated, "broadcasts_repeated", "messages",
     "duplicate broadcasts received"},
    {Counter::broadcasts_retransmitted, "broadcasts_retransmitted", "messages",
     "broadcasts, events and queries retransmitted"},
    {Counter::broadcasts_refused, "broadcasts_refused", "messages",
     "attempts to send a broadcast, event or query that got busy"},
    {Counter::broadcasts_missed, "broadcasts_missed", "messages",
     "broadcasts, events and queries that their sender could no longer retransmit"},
    {Counter::user_messages_dropped, "user_messages_dropped", "messages",
     "received user messages dropped by a full queue, or because the sender's name was lost"},
    {Counter::handler_exceptions, "handler_exceptions", "exceptions",
     "exceptions caught from the application's event handler"},
    {Counter::facts_suppressed, "facts_suppressed", "facts",
     "log records suppressed by the rate limit"},

    // --- Replicated state

    {Counter::state_updates_sent, "state_updates_sent", "packets",
     "updates of this node's map sent, counted per recipient"},
    {Counter::state_updates_retransmitted, "state_updates_retransmitted", "packets",
     "updates of this node's map retransmitted"},
    {Counter::state_pulls, "state_pulls", "times", "TCP requests for other members' maps"},
    // TCP is blocked, or members are overloaded.
    {Counter::state_pulls_failed, "state_pulls_failed", "times",
     "failed or refused requests for maps"},
    {Counter::state_maps_refused, "state_maps_refused", "times",
     "maps that did not fit into state_bytes"},
    // Expected after a restart with the clock set back.
    {Counter::state_refutations, "state_refutations", "times",
     "times that this node republished its map with a higher stamp"},

    // --- Packet connections and TLS
    //
    // Packets on these connections count as datagrams above.

    // A steady rate means that connections break, or that the cluster exceeds their limit.
    {Counter::packet_connections_opened, "packet_connections_opened", "connections",
     "connections for packets that were established, in either direction"},
    {Counter::packet_connections_evicted, "packet_connections_evicted", "connections",
     "connections for packets that were closed to make room"},
    // It stops rising when all members have the same `packet_transport`.
    {Counter::other_transport_received, "other_transport_received", "times",
     "packets and connections received through accept_transports"},
    {Counter::tls_handshakes, "tls_handshakes", "times", "completed TLS handshakes"},
    // The log names the cause.
    {Counter::tls_handshakes_failed, "tls_handshakes_failed", "times", "failed TLS handshakes"},
    {Counter::tls_reloads, "tls_reloads", "times", "changes of the TLS files that took effect"},
    {Counter::tls_reloads_failed, "tls_reloads_failed", "times",
     "changes of the TLS files that were rejected"},
});

inline constexpr auto gauge_table = std::to_array<GaugeRow>({
    // --- Gauges

    // Probing slows by a factor of score + 1. `memberlist.health.score`
    {&Stats::health_score, "health_score", "", "local health score; 0 is healthy"},
    // `memberlist.queue.broadcasts`
    {&Stats::queue_length, "queue_length", "messages",
     "updates and broadcasts in the gossip queue"},
    {&Stats::members_alive, "members_alive", "members", "alive members, including this node"},
    {&Stats::members_suspect, "members_suspect", "members", "suspect members"},
    {&Stats::members_dead, "members_dead", "members", "failed members that are still listed"},
    {&Stats::members_left, "members_left", "members", "members that left and are still listed"},
    {&Stats::streams_open, "streams_open", "streams", "open TCP connections"},
    {&Stats::bonds, "bonds", "streams", "idle TCP connections kept for crash detection"},
    {&Stats::primary_key_seals, "primary_key_seals", "seals",
     "encryptions with the primary key since this node installed it"},
    {&Stats::isolated, "isolated", "", "1 while no other member answers this node"},
    {&Stats::state_maps, "state_maps", "maps", "replicated maps held, including this node's"},
    {&Stats::state_bytes, "state_bytes", "bytes", "keys and values held for other members"},
    {&Stats::packet_connections, "packet_connections", "connections",
     "TCP or TLS connections that carry packets"},
    // 0 without TLS, and once it has expired.
    {&Stats::tls_expiry_seconds, "tls_expiry_seconds", "seconds",
     "time until this node's certificate or one of its issuers expires"},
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
