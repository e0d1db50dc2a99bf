// Counters: what happened, as numbers that only grow, and Stats, a copy of them.
//
// Every datagram or stream that is dropped is counted here under exactly one reason. What each
// counter counts, and its unit, is in docs/metrics.md; for_each_metric (metrics.h) goes through all
// of them. Names and units are stable; the enumerators' values are not.
#pragma once

#include <gossipod/export.h>

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace gossipod::inline v0 {

enum class Counter : std::uint16_t {
  // Datagrams
  packets_received,
  packets_received_bytes,
  packets_sent,
  packets_sent_bytes,
  packets_not_sent,
  receive_stalls,
  receive_errors,
  messages_received,
  messages_sent,
  // Why a datagram, or one message of it, was dropped
  drop_empty,
  drop_label,
  drop_unauthentic,
  drop_crc,
  drop_type,
  drop_malformed,
  drop_compression,
  drop_nesting,
  drop_budget,
  drop_truncated_parts,
  drop_wrong_node,
  drop_unexpected,
  drop_invalid_claim,
  drop_source,
  drop_stranger,
  drop_answers,
  drop_members,
  drop_source_members,
  drop_names,
  drop_source_names,
  drop_relays,
  drop_source_relays,
  drop_overload,
  // Streams
  streams_accepted,
  streams_opened,
  streams_received_bytes,
  streams_sent_bytes,
  stream_drop_label,
  stream_drop_unauthentic,
  stream_drop_compression,
  stream_drop_type,
  stream_drop_malformed,
  stream_drop_truncated,
  stream_drop_limit,
  stream_drop_deadline,
  stream_drop_overload,
  stream_drop_source_streams,
  stream_drop_bytes,
  stream_drop_source_bytes,
  stream_drop_wrong_node,
  stream_drop_source,
  stream_failed,
  stream_stalls,
  streams_cut_off,
  accept_pauses,
  // The loop
  completion_overflows,
  loop_failures,
  // The protocol
  seals,
  probes,
  probes_failed,
  probes_degraded,
  probe_fallbacks,
  checks,
  checks_answered,
  refusals,
  vetoes,
  pardons,
  pings_relayed,
  acks_received,
  nacks_received,
  claims_alive,
  claims_suspect,
  claims_dead,
  claims_stale,
  refutations,
  suspicions_degraded,
  last_calls,
  suspects_answered,
  opinions_asked,
  push_pulls,
  push_pulls_failed,
  joins,
  leaves,
  lost_forgotten,
  conflicts,
  late_turns,
  gossip_dropped,
  differences_found,
  differences_explained,
  changes_told_again,
  user_messages_received,
  user_messages_sent,
  broadcasts_relayed,
  broadcasts_repeated,
  broadcasts_retransmitted,
  broadcasts_refused,
  broadcasts_missed,
  user_messages_dropped,
  handler_exceptions,
  facts_suppressed,
  // Replicated state
  state_updates_sent,
  state_updates_retransmitted,
  state_pulls,
  state_pulls_failed,
  state_maps_refused,
  state_refutations,
  // Packet connections and TLS
  packet_connections_opened,
  packet_connections_evicted,
  other_transport_received,
  tls_handshakes,
  tls_handshakes_failed,
  tls_reloads,
  tls_reloads_failed,
  count_
};
inline constexpr std::size_t counter_count = static_cast<std::size_t>(Counter::count_);

// "drop_crc"
[[nodiscard]] GOSSIPOD_EXPORT std::string_view to_string(Counter counter);

// What a node counted, and how it stands, at one moment.
struct Stats {
  std::array<std::uint64_t, counter_count> counters{};
  std::uint64_t health_score = 0;
  std::uint64_t queue_length = 0;
  std::uint64_t members_alive = 0;
  std::uint64_t members_suspect = 0;
  std::uint64_t members_dead = 0;
  std::uint64_t members_left = 0;
  std::uint64_t streams_open = 0;
  std::uint64_t bonds = 0;
  std::uint64_t primary_key_seals = 0;
  std::string_view body;  // which transport: "io_uring", "asio", "virtual", or a loop of your own
  std::uint64_t isolated = 0;  // 1 while no other member answers
  std::uint64_t state_maps = 0;
  std::uint64_t state_bytes = 0;
  std::uint64_t packet_connections = 0;
  std::uint64_t tls_expiry_seconds = 0;

  [[nodiscard]] std::uint64_t operator[](Counter counter) const {
    return counters[static_cast<std::size_t>(counter)];
  }
};

// The live counters of one node. Written by its protocol thread, read by any.
class Counters {
 public:
  void add(Counter counter, std::uint64_t amount = 1) {
    auto& slot = slots_[static_cast<std::size_t>(counter)];
    // One writer: a plain add would do, but for readers on other threads.
    slot.store(slot.load(std::memory_order_relaxed) + amount, std::memory_order_relaxed);
  }
  [[nodiscard]] std::uint64_t operator[](Counter counter) const {
    return slots_[static_cast<std::size_t>(counter)].load(std::memory_order_relaxed);
  }

 private:
  std::array<std::atomic<std::uint64_t>, counter_count> slots_{};
};

}  // namespace gossipod::inline v0
