// Blindness: whether we hear nobody, though there should be somebody. Consumers keep their last
// list when they get an error, and drop it when they get an empty one.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>
#include <utility>

namespace gossipod::app::agent {

class Blindness {
 public:
  using Time = std::chrono::steady_clock::time_point;

  explicit Blindness(Duration longest) : longest_{longest} {}

  // At the start: there are seeds, or members in the snapshot.
  void expect_others(Time now) { until_ = now + longest_; }
  // The one seed that there is may be ourselves.
  void on_seed_answered() {
    if (most_alive_ == 0) until_.reset();
  }
  // Counts of the others. Suspects are `alive`; `lost` are the dead. `goodbye`: this change is a
  // leave.
  void on_members(Time now, std::size_t alive, std::size_t lost, bool goodbye) {
    most_alive_ = std::max(most_alive_, alive);
    const bool none_expected = most_alive_ > 0 && alive == 0 && lost == 0;
    if (alive > alive_ || none_expected) {
      cut_off_ = false;
      until_.reset();
    } else if (alive == 0 && alive_ > 0 && most_alive_ >= too_many && lost >= too_many &&
               !goodbye && !cut_off_) {
      until_ = now + longest_;
    }
    alive_ = alive;
    lost_ = lost;
  }

  // The node's isolation events. An isolated node declares the others dead one by one, and each of
  // those lists would be wrong.
  void on_isolated(Time now) {
    const bool many = alive_ > 0 && std::min(most_alive_, alive_ + lost_) >= too_many;
    if (many && !std::exchange(cut_off_, true)) until_ = now + longest_;
  }
  void on_reconnected() {
    if (std::exchange(cut_off_, false) && alive_ > 0) until_.reset();
  }

  // None: we are not blind.
  [[nodiscard]] std::optional<Time> until(Time now) const {
    return until_ > now ? until_ : std::nullopt;
  }

 private:
  static constexpr std::size_t too_many = 3;  // to fail together by chance

  Duration longest_;
  std::size_t alive_ = 0;
  std::size_t lost_ = 0;
  std::size_t most_alive_ = 0;
  bool cut_off_ = false;
  std::optional<Time> until_;
};

}  // namespace gossipod::app::agent
