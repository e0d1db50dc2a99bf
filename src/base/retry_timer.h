// RetryTimer: a periodic timer with jitter, which keeps nodes that retry out of lockstep. The
// interval may change from call to call, and 0 stops the timer.
#pragma once

#include <gossipod/time.h>

#include "base/rng.h"

namespace gossipod {

class RetryTimer {
 public:
  // Expires at a random time within the interval, unless it is about to expire anyway.
  void start(TimePoint now, Duration interval, Rng& rng) {
    if (interval == Duration{0}) {
      deadline_ = never;
    } else if (deadline_ <= now || deadline_ - now > interval + interval / 20) {
      deadline_ = now + rng.below(interval);
    }
  }
  // Expires after the interval, plus or minus 5 %. Returns false if the timer has stopped.
  bool repeat(TimePoint now, Duration interval, Rng& rng) {
    deadline_ =
        interval == Duration{0} ? never : now + interval - interval / 20 + rng.below(interval / 10);
    return deadline_ != never;
  }
  [[nodiscard]] TimePoint deadline() const { return deadline_; }

 private:
  TimePoint deadline_ = never;
};

}  // namespace gossipod
