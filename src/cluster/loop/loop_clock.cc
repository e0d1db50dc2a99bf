#include "cluster/loop/loop_clock.h"

#include <algorithm>
#include <chrono>

#include "runtime/posix/sleep_time.h"

namespace gossipod::cluster {
namespace {

// Like a loop's clock, it includes the time for which the machine was suspended.
Duration system_uptime() {
  return std::chrono::steady_clock::now().time_since_epoch() + runtime::sleep_time();
}

}  // namespace

bool has_simulated_time(const Loop& loop) {
  return loop.body() == "virtual" || (loop.turned_by_caller() && !loop.wall_clock_ahead());
}

LoopClock::LoopClock(const Loop& loop) : loop_{loop}, simulated_{has_simulated_time(loop)} {
  update();
}

void LoopClock::update() {
  constexpr Duration sample_interval = std::chrono::milliseconds{100};
  const TimePoint now = loop_.now();
  if (simulated_) return offset_.store(now.time_since_epoch());
  if (now < next_sample_) return;
  next_sample_ = now + sample_interval;
  // `now` is the start of the iteration, so the largest difference is the best estimate.
  offset_ = std::max(offset_.load(), now.time_since_epoch() - system_uptime());
}

TimePoint LoopClock::now() const {
  if (!simulated_) return TimePoint{system_uptime() + offset_.load()};
  return std::this_thread::get_id() == thread_ ? loop_.now() : TimePoint{offset_.load()};
}

}  // namespace gossipod::cluster
