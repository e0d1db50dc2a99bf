// KeyUsage: decides when to warn that the primary key must be rotated. See SECURITY.md.
//
// The limit applies to the whole cluster, but a node knows only its own encryptions. It assumes the
// same count for each live member, so the busiest member overestimates the total and warns first.
#pragma once

#include <gossipod/stats.h>
#include <gossipod/time.h>

#include <chrono>
#include <cstdint>
#include <optional>

namespace gossipod::cluster {

class KeyUsage {
 public:
  static constexpr std::uint64_t limit = std::uint64_t{1} << 31;

  // Returns the estimated total if a warning is due: from half the limit on, once an hour.
  [[nodiscard]] std::optional<std::uint64_t> poll_warning(TimePoint now, const Stats& gauges) {
    if (gauges.primary_key_seals < encryptions_) next_warning_ = now;  // the key was rotated
    encryptions_ = gauges.primary_key_seals;
    const std::uint64_t total = encryptions_ * (gauges.members_alive + gauges.members_suspect);
    if (total < limit / 2 || now < next_warning_) return std::nullopt;
    next_warning_ = now + std::chrono::hours{1};
    return total;
  }

 private:
  std::uint64_t encryptions_ = 0;
  TimePoint next_warning_{};
};

}  // namespace gossipod::cluster
