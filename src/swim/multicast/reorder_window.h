// ReorderWindow: on a path that reorders many frames, the newest gaps in a session usually fill
// without a retransmission. This tells which gaps are that new, so that acks can leave them out.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <vector>

#include "swim/multicast/serial_number.h"

namespace gossipod::swim {

class ReorderWindow {
 public:
  // `number` counts the sender's frames and wraps around.
  void on_frame(TimePoint now, std::uint16_t number) {
    if (!marks_.empty() && marks_.back().at < now - idle_timeout) score_ = 0;
    const auto is_current = [&](const Mark& mark) { return mark.at >= now - delay_max; };
    marks_.erase(marks_.begin(), std::ranges::find_if(marks_, is_current));
    const auto is_ahead = [&](const Mark& mark) { return !is_at_or_after(number, mark.number); };
    if (!marks_.empty() && is_ahead(marks_.back())) {
      score_ = std::min(score_ + late_weight, score_max);
      delay_ = std::max(delay_, now - std::ranges::find_if(marks_, is_ahead)->at);
    } else {
      add_mark(now, number);
    }
  }

  // The gap before a piece that arrived after this time may be due to frames that are still on
  // their way. It is `never` if reordering is rare, so that a loss is then repaired at once.
  [[nodiscard]] TimePoint start(TimePoint now) const {
    return score_ < score_max / 2 ? never : now - delay_ - resolution;
  }

 private:
  // The frames that arrived in order within one `resolution`.
  struct Mark {
    TimePoint at{};
    std::uint16_t number = 0;  // the last one
  };

  static constexpr Duration resolution = std::chrono::milliseconds{1};
  static constexpr Duration delay_max = std::chrono::milliseconds{200};
  static constexpr Duration idle_timeout = std::chrono::seconds{1};
  // A late frame adds this weight to the score, and any other subtracts 1.
  static constexpr int late_weight = 4;
  static constexpr int score_max = 64;

  void add_mark(TimePoint now, std::uint16_t number) {
    score_ = std::max(score_ - 1, 0);
    if (score_ == 0) {
      marks_.clear();
      delay_ = {};
    }
    if (marks_.empty() || marks_.back().at <= now - resolution) marks_.push_back({now});
    marks_.back().number = number;
  }

  std::vector<Mark> marks_;
  Duration delay_{};  // the longest time by which a frame was overtaken
  int score_ = 0;
};

}  // namespace gossipod::swim
