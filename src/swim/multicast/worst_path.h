// WorstPath: notices that one member loses far more than the others. The policer is then in front
// of that member, and the loss of the others is random.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "swim/multicast/path_window.h"

namespace gossipod::swim {

class WorstPath {
 public:
  void add(const PathFeedback& feedback, double missing) {
    const bool is_worst = feedback.member == worst_;
    Traffic& traffic = is_worst ? period_.worst : period_.others;
    traffic.answered += static_cast<double>(feedback.sent_bytes);
    traffic.missing += missing;
    period_.is_held_back = period_.is_held_back || (is_worst && feedback.is_held_back);
    // A majority vote of the missing bytes chooses the member to watch in the next period.
    period_.lead += feedback.member == period_.candidate ? missing : -missing;
    if (period_.lead >= 0) return;
    period_.candidate = feedback.member;
    period_.lead = -period_.lead;
  }

  // Returns the loss of the others if the member stands out, or has been held back since it did.
  // `bytes_min` must have been answered for a loss to be known.
  std::optional<double> end_period(double bytes_min) {
    const Period ended = std::exchange(period_, {});
    const bool is_worse =
        ended.worst.answered > bytes_min && ended.worst.loss() > 1.5 * ended.others.loss() + margin;
    stands_out_ =
        ended.others.answered > 4 * bytes_min && (is_worse || (stands_out_ && ended.is_held_back));
    if (stands_out_) return ended.others.loss();
    if (ended.lead > 0) worst_ = ended.candidate;
    return std::nullopt;
  }

 private:
  struct Traffic {
    double answered = 0;  // bytes
    double missing = 0;
    [[nodiscard]] double loss() const { return answered > 0 ? missing / answered : 0; }
  };
  struct Period {
    Traffic worst;
    Traffic others;
    bool is_held_back = false;
    std::uint32_t candidate = 0;
    double lead = 0;
  };
  static constexpr double margin = 0.15;

  Period period_;
  std::uint32_t worst_ = 0;
  bool stands_out_ = false;
};

}  // namespace gossipod::swim
