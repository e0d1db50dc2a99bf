// RecentBroadcasts: keeps recent application broadcasts for members that missed them. Pings carry
// the ids, so the receiver can see which broadcasts each side lacks.
//
// Threads: not thread-safe. Allocates per broadcast, up to a fixed bound.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/time.h>

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "swim/gossip/broadcast_log.h"
#include "swim/gossip/dissemination.h"

namespace gossipod::swim {

class RecentBroadcasts {
 public:
  struct Kept {
    std::int64_t number = 0;
    TimePoint at;
    Dissemination::Ticket ticket;
    std::vector<std::uint8_t> payload;
    Provenance provenance;
  };
  using Set = std::uint16_t;  // one bit per broadcast; bit 0 is the oldest

  explicit RecentBroadcasts(const BroadcastLog& log) : log_{log} {}

  // Returns the broadcasts that were evicted early and so cannot be resent from here, newest first.
  std::vector<Kept> add(TimePoint now, std::int64_t number, const Dissemination::Ticket& ticket,
                        Bytes payload, const Provenance& provenance = {});
  [[nodiscard]] const Kept* find(std::int64_t number) const;

  // The ids for a ping, valid until the next call.
  [[nodiscard]] Bytes ids(TimePoint now);
  // The ids for an ack, which are never empty.
  [[nodiscard]] Bytes ids_or_none(TimePoint now);

  // The broadcasts that each side lacks. It stays valid as broadcasts are added and expire.
  struct Difference {
    std::uint64_t first = 0;  // sequence number of bit 0
    Set they_lack = 0;
    bool we_lack = false;
  };
  // Compares with a peer's ids.
  [[nodiscard]] Difference compare(TimePoint now, Bytes theirs);
  // Returns the broadcasts that the peer lacks and that are still stored.
  [[nodiscard]] Set lacking(const Difference& difference) const {
    const std::uint64_t gone = dropped_ - difference.first;
    return gone < most ? static_cast<Set>(difference.they_lack >> gone) : Set{0};
  }
  [[nodiscard]] const std::vector<Kept>& all() const { return kept_; }

 private:
  static constexpr std::size_t most = 16;
  static constexpr std::size_t bytes_most = 64 << 10;
  static constexpr Duration kept_for = std::chrono::seconds{5};
  static constexpr std::size_t id_bytes = 4;

  void expire(TimePoint now);
  void drop_oldest();

  const BroadcastLog& log_;
  std::vector<Kept> kept_;
  std::size_t bytes_ = 0;
  std::uint64_t dropped_ = 0;  // number of broadcasts removed so far
  std::array<std::uint8_t, most * id_bytes> ids_{};
};

}  // namespace gossipod::swim
