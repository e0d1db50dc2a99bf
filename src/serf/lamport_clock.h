// LamportClock: orders intents, events or queries. time() is the next unused value.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/serf/types.h>

#include <algorithm>
#include <limits>

namespace gossipod::serf {

class LamportClock {
 public:
  // Leaves enough headroom that local increments never overflow.
  static constexpr LamportTime latest = std::numeric_limits<LamportTime>::max() - (1ULL << 48U);

  [[nodiscard]] LamportTime time() const { return time_; }
  // Observes a message's time. Rejects a jump so large that all other messages would be too old.
  [[nodiscard]] bool witness(LamportTime used) {
    if (used > time_ && (used - time_ > limits::serf_clock_jump_max || used > latest)) return false;
    time_ = std::max(time_, used + 1);
    return true;
  }
  // Adopts a peer's clock or the snapshot's. The jump is unlimited so that a node can catch up.
  void advance_to(LamportTime time) {
    if (time <= latest) time_ = std::max(time_, time);
  }

 private:
  LamportTime time_ = 1;  // 0 marks a member for which no intent was received
};

}  // namespace gossipod::serf
