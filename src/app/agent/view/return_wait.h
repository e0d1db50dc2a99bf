// ReturnWait: how long an agent stays isolated after the first host has responded again.
//
// After a partition, members return one by one, and a suspicion from that time can still declare a
// healthy member dead. A list from this phase would be incomplete.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>

namespace gossipod::app::agent {

class ReturnWait {
 public:
  using Time = std::chrono::steady_clock::time_point;

  explicit ReturnWait(Duration probing_interval) : interval_{probing_interval} {}

  // Call regularly during a partition. The wait never lasts beyond `limit`.
  void restart(Time now, Time limit) {
    earliest_end_ = now + interval_;
    end_ = std::min(now + intervals_max * interval_, limit);
  }
  // Once this has returned false, only restart() begins another wait.
  [[nodiscard]] bool continues(Time now, bool members_are_missing) {
    if (now >= earliest_end_ && !members_are_missing) end_ = {};
    return now < end_;
  }

 private:
  // A node detects isolation after four, so a momentary contact exposes no incomplete list.
  static constexpr int intervals_max = 5;

  Duration interval_;
  Time earliest_end_{};
  Time end_{};
};

}  // namespace gossipod::app::agent
