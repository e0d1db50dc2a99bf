// LoopClock: a loop's time for any thread. Loop::now() is for the loop's own thread, and stands
// still while that thread is busy or paused.
//
// Threads: now() on any, the rest on the loop's. The loop must outlive calls on its own thread.
#pragma once

#include <gossipod/loop.h>
#include <gossipod/time.h>

#include <atomic>
#include <thread>

namespace gossipod::cluster {

// True if its time does not follow the system's clock.
[[nodiscard]] bool has_simulated_time(const Loop& loop);

class LoopClock {
 public:
  explicit LoopClock(const Loop& loop);

  // Call once per loop iteration.
  void update();
  // Never ahead of the loop's clock.
  [[nodiscard]] TimePoint now() const;

 private:
  const Loop& loop_;
  const bool simulated_;
  const std::thread::id thread_ = std::this_thread::get_id();
  // The loop's time minus the system's or, if it is simulated, its time at the last update().
  std::atomic<Duration> offset_{Duration::min()};
  TimePoint next_sample_ = TimePoint::min();
};

}  // namespace gossipod::cluster
