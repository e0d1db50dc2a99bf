// Ledger: which member received which broadcast of a sustained load, and how late.
// bench/peer/ledger.go is the same for memberlist.
#pragma once

#include <gossipod/gossipod.h>

#include <array>
#include <cstdint>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "process.h"

namespace gossipod::bench {

// Broadcast number `id` comes from member `id % senders`. Thread-safe.
class Ledger {
 public:
  static constexpr std::size_t header_bytes = 16;  // the number and the time of sending

  struct Totals {
    std::uint64_t deliveries = 0;  // first deliveries, at members other than the sender
    std::uint64_t duplicates = 0;
    std::uint64_t complete = 0;         // broadcasts that every other member received
    std::uint64_t false_positives = 0;  // reports that a running member is dead
  };

  // Only the broadcasts numbered below `counted` are recorded.
  Ledger(std::size_t nodes, std::size_t senders, std::size_t counted);

  // The header, stamped with the present time, and then pseudo-random letters and digits.
  static void fill(std::span<char> payload, std::uint64_t id);

  // The ledger must outlive the node.
  [[nodiscard]] std::shared_ptr<EventHandler> handler_of(std::size_t node);

  void expect_crash(std::string_view member);
  // Seconds from expect_crash() until each member that has reported the crash did so, ascending.
  [[nodiscard]] std::vector<double> detections() const;

  [[nodiscard]] Totals totals() const;
  // The latency that this share of the deliveries did not exceed, rounded up by at most 2 %.
  [[nodiscard]] double latency_ms(double share) const;

 private:
  class Handler;
  void on_message(std::size_t node, std::string_view payload);
  void on_dead(std::size_t node, std::string_view member);

  std::size_t nodes_;
  std::size_t senders_;
  mutable std::mutex mutex_;
  std::vector<bool> received_;                   // by broadcast, then by member
  std::vector<std::uint16_t> receivers_;         // by broadcast
  std::array<std::uint64_t, 1024> latencies_{};  // a histogram with logarithmic buckets
  Totals totals_;
  std::string crashed_;
  Clock::time_point crash_time_;
  std::vector<bool> detected_;
  std::vector<double> detections_;
};

}  // namespace gossipod::bench
