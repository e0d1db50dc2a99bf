// LamportClock: orders intents, events or queries. Its time is the next one that was not used.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/serf/types.h>

#include <algorithm>
#include <limits>

namespace gossipod::serf {

class LamportClock {
 public:
  // Leaves room for all that we will ever add.
  static constexpr LamportTime latest = std::numeric_limits<LamportTime>::max() - (1ULL << 48U);

  [[nodiscard]] LamportTime time() const { return time_; }
  // What a message says. False: so far ahead that everything else would be too old from now on.
  [[nodiscard]] bool witness(LamportTime used) {
    if (used > time_ && (used - time_ > limits::serf_clock_jump_max || used > latest)) return false;
    time_ = std::max(time_, used + 1);
    return true;
  }
  // Another member's clock, or ours of before: however far ahead, or we could never take part.
  void advance_to(LamportTime time) {
    if (time <= latest) time_ = std::max(time_, time);
  }

 private:
  LamportTime time_ = 1;  // 0 says of a member that no intent was heard
};

}  // namespace gossipod::serf
