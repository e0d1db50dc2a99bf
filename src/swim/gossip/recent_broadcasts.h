// RecentBroadcasts: what users have said to everybody lately, kept for whoever missed it. Pings
// have the ids of these; whoever is pinged sees what the other one lacks, and what it lacks itself.
//
// Threads: none. Allocates: as broadcasts come; what is kept is bounded.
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
  };
  using Set = std::uint16_t;  // a bit for each, the oldest is the lowest

  explicit RecentBroadcasts(const BroadcastLog& log) : log_{log} {}

  void add(TimePoint now, std::int64_t number, const Dissemination::Ticket& ticket, Bytes payload);
  // One that had to go before its time: whoever has missed it will not be given it.
  [[nodiscard]] std::optional<Kept> poll_pushed_out();
  [[nodiscard]] const Kept* find(std::int64_t number) const;

  // For a ping. Borrowed until the next call.
  [[nodiscard]] Bytes ids(TimePoint now);
  // For an answer: never empty.
  [[nodiscard]] Bytes ids_or_none(TimePoint now);

  // What one lacks of the other's. It stays right while broadcasts come and go.
  struct Difference {
    std::uint64_t first = 0;  // the one that the lowest bit stands for
    Set they_lack = 0;
    bool we_lack = false;
  };
  // They have said which they know.
  [[nodiscard]] Difference compare(TimePoint now, Bytes theirs);
  // What is still kept of that.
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
  std::vector<Kept> pushed_out_;
  std::size_t bytes_ = 0;
  std::uint64_t dropped_ = 0;  // so many were before the first one that is kept
  std::array<std::uint8_t, most * id_bytes> ids_{};
};

}  // namespace gossipod::swim
