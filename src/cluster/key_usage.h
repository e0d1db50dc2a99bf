// KeyUsage: decides when to warn that the primary key must be rotated. See SECURITY.md.
//
// The limit applies to the whole cluster, but a node sees only its own traffic. It assumes that
// each live member has the same, except for what this node sends to all of them.
#pragma once

#include <gossipod/stats.h>
#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>

namespace gossipod::cluster {

class KeyUsage {
 public:
  static constexpr std::uint64_t limit = std::uint64_t{1} << 31;

  // Returns the estimated total if a warning is due: from half the limit on, once an hour.
  [[nodiscard]] std::optional<std::uint64_t> poll_warning(TimePoint now, const Stats& gauges,
                                                          const Counters& counters) {
    if (gauges.primary_key_seals == 0 || now < next_sample_) return std::nullopt;
    next_sample_ = now + std::chrono::seconds{1};
    const Sample sample{
        .encrypted = gauges.primary_key_seals,
        .received = counters[Counter::packets_received] + counters[Counter::streams_accepted],
        .messages_sent = counters[Counter::user_messages_sent],
        .messages_received = counters[Counter::user_messages_received],
        .state_updates = counters[Counter::state_updates_sent]};
    if (sample.encrypted < last_.encrypted) {  // the key was rotated
      total_ = last_.encrypted = 0;
      next_warning_ = now;
    }
    total_ += since_last(sample, gauges.members_alive + gauges.members_suspect);
    last_ = sample;
    if (total_ < limit / 2 || now < next_warning_) return std::nullopt;
    next_warning_ = now + std::chrono::hours{1};
    return total_;
  }

 private:
  struct Sample {
    std::uint64_t encrypted = 0;
    std::uint64_t received = 0;
    std::uint64_t messages_sent = 0;
    std::uint64_t messages_received = 0;
    std::uint64_t state_updates = 0;
  };

  [[nodiscard]] std::uint64_t since_last(const Sample& sample, std::uint64_t members) const {
    const std::uint64_t own = sample.encrypted - last_.encrypted;
    const std::uint64_t received = sample.received - last_.received;
    const std::uint64_t fan_out = ((sample.messages_sent - last_.messages_sent) * members) +
                                  (sample.state_updates - last_.state_updates);
    const std::uint64_t protocol = own - std::min(own, fan_out);
    const std::uint64_t deliveries = sample.messages_received - last_.messages_received;
    // Each encrypted packet is received once, and it may hold several messages.
    return own +
           ((std::max<std::uint64_t>(members, 1) - 1) * std::min(received, protocol + deliveries));
  }

  Sample last_;
  std::uint64_t total_ = 0;
  TimePoint next_sample_{};
  TimePoint next_warning_{};
};

}  // namespace gossipod::cluster
