// IsolationGuard: the rule by which ViewStatus derives the isolation from the numbers of hosts.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>
#include <utility>

namespace gossipod::app::agent {

class IsolationGuard {
 public:
  using Time = std::chrono::steady_clock::time_point;

  explicit IsolationGuard(Duration timeout) : timeout_{timeout} {}

  // Call at startup if there are seeds, or members in the snapshot.
  void expect_peers(Time now) { until_ = now + timeout_; }
  // No other host is expected after all.
  void on_seed_answered() {
    if (peak_alive_ < min_peers) until_.reset();
  }
  // See HostTable for the counts. `second_hand`: the hosts may be known from gossip alone, so only
  // on_response() proves contact.
  void on_members(Time now, std::size_t alive, std::size_t lost, bool graceful_leave,
                  bool second_hand = false) {
    peak_alive_ = std::max(peak_alive_, alive);
    const bool none_expected = peak_alive_ > 0 && alive == 0 && lost == 0;
    if ((alive > alive_ && !second_hand) || none_expected) {
      isolated_ = false;
      until_.reset();
    } else if (alive == 0 && alive_ > 0 && peak_alive_ >= min_peers && lost >= min_peers &&
               !graceful_leave && !isolated_) {
      until_ = now + timeout_;
    }
    alive_ = alive;
    lost_ = lost;
  }

  [[nodiscard]] bool has_enough_peers() const {
    return alive_ > 0 && std::min(peak_alive_, alive_ + lost_) >= min_peers;
  }
  // An isolated node declares its peers dead one by one, so every intermediate list would be wrong.
  void on_isolated(Time now) {
    if (has_enough_peers() && !std::exchange(isolated_, true)) until_ = now + timeout_;
  }
  void on_reconnected() {
    if (std::exchange(isolated_, false) && alive_ > 0) until_.reset();
  }
  void on_response() {
    isolated_ = false;
    if (alive_ > 0) until_.reset();
  }

  // When the isolation expires, or nullopt if the agent is not isolated.
  [[nodiscard]] std::optional<Time> until(Time now) const {
    return until_ > now ? until_ : std::nullopt;
  }
  // The same condition, without the time limit.
  [[nodiscard]] bool misses_peers() const { return until_.has_value(); }

 private:
  static constexpr std::size_t min_peers = 3;  // unlikely to fail together by chance

  Duration timeout_;
  std::size_t alive_ = 0;
  std::size_t lost_ = 0;
  std::size_t peak_alive_ = 0;
  bool isolated_ = false;
  std::optional<Time> until_;
};

}  // namespace gossipod::app::agent
