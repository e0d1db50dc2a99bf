// Published: what other threads may see of a node at any time, without waiting for the protocol.
//
// Threads: written on the loop's, read on any.
#pragma once

#include <gossipod/members.h>
#include <gossipod/numbers.h>
#include <gossipod/stats.h>

#include <array>
#include <atomic>
#include <cstdint>
#include <mutex>
#include <string_view>
#include <utility>

#include "base/metric_table.h"

namespace gossipod::cluster {

class Published {
 public:
  void set_self(MemberIndex self, std::string_view body) {
    self_ = self;
    body_ = body;
  }
  void set_running(bool running) { running_.store(running, std::memory_order_release); }
  void set_members(Members members) {
    members_epoch_ = members.epoch();
    const std::lock_guard lock{mutex_};
    std::swap(members_, members);  // the old ones go without the lock, after this call
  }
  void set_gauges(const Stats& stats) {
    for (std::size_t i = 0; i < gauges_.size(); ++i) {
      gauges_[i].store(stats.*gauge_table[i].value, std::memory_order_relaxed);
    }
  }

  [[nodiscard]] Counters& counters() { return counters_; }
  [[nodiscard]] bool running() const { return running_.load(std::memory_order_acquire); }
  [[nodiscard]] MemberIndex self() const { return self_; }
  [[nodiscard]] Members members() const {
    const std::lock_guard lock{mutex_};
    return members_;
  }
  [[nodiscard]] std::uint64_t members_epoch() const { return members_epoch_; }
  [[nodiscard]] Stats stats() const {
    Stats stats;
    for (std::size_t i = 0; i < counter_count; ++i) {
      stats.counters[i] = counters_[static_cast<Counter>(i)];
    }
    for (std::size_t i = 0; i < gauges_.size(); ++i) {
      stats.*gauge_table[i].value = gauges_[i].load(std::memory_order_relaxed);
    }
    stats.body = body_;
    return stats;
  }

 private:
  mutable std::mutex mutex_;
  Members members_;
  std::atomic<std::uint64_t> members_epoch_{0};
  Counters counters_;
  std::array<std::atomic<std::uint64_t>, gauge_table.size()> gauges_{};  // in its order
  std::atomic<bool> running_{false};
  MemberIndex self_;       // set once, before anybody else knows of this node
  std::string_view body_;  // a literal
};

}  // namespace gossipod::cluster
