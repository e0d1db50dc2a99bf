// BroadcastLog: the numbers of recently gossiped broadcasts, so that each is delivered and
// forwarded once. A number is kept for at least `lifetime`, because a broadcast that is forgotten
// while copies circulate would be forwarded again and again. A full log rejects new numbers.
//
// Threads: not thread-safe. Allocates about 64 bytes for each of up to limits::broadcasts_kept.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <set>
#include <vector>

#include "swim/gossip/broadcast_number.h"

namespace gossipod::swim {

class BroadcastLog {
 public:
  static constexpr Duration lifetime = std::chrono::seconds{30};

  enum class Seen : std::uint8_t { first, again, full };
  Seen add(std::int64_t number, TimePoint now) {
    if (contains(number)) return Seen::again;
    const bool room = ring_.size() < limits::broadcasts_kept || now - ring_[oldest_].at >= lifetime;
    if (!room) return Seen::full;
    add_ours(number, now);
    return Seen::first;
  }
  [[nodiscard]] bool contains(std::int64_t number) const { return numbers_.contains(number); }
  // True if one of the newest numbers has that ID.
  [[nodiscard]] bool knows_lately(std::uint32_t id) const {
    constexpr std::size_t newest = 64;
    for (std::size_t age = 0; age < std::min(newest, ring_.size()); ++age) {
      const std::size_t at = (oldest_ + ring_.size() - 1 - age) % ring_.size();
      if (broadcast_id(ring_[at].number) == id) return true;
    }
    return false;
  }
  // Adds a local broadcast, even if the log is full.
  void add_ours(std::int64_t number, TimePoint now) {
    if (ring_.size() < limits::broadcasts_kept) {
      ring_.push_back({number, now});
    } else {
      numbers_.erase(ring_[oldest_].number);
      ring_[oldest_] = {number, now};
      oldest_ = (oldest_ + 1) % ring_.size();
    }
    numbers_.insert(number);
  }

 private:
  struct Entry {
    std::int64_t number;
    TimePoint at;
  };
  std::vector<Entry> ring_;
  std::set<std::int64_t> numbers_;
  std::size_t oldest_ = 0;
};

}  // namespace gossipod::swim
