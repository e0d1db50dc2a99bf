// SteadyDelay: tells a longer route from a queue. Its delay stays the same when only a few frames
// are in flight.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace gossipod::swim {

class SteadyDelay {
 public:
  struct Sample {
    Duration round_trip{};
    Duration excess{};  // over the base round trip
    Duration jitter{};
    std::uint32_t in_flight = 0;
  };
  // Several senders can keep a queue steady too. Only a window that has shrunk without effect
  // makes a route `certain`.
  enum class Route : std::uint8_t { unchanged, possible, certain };

  // `is_lossy`: a route that passes for a queue would keep the window at its minimum.
  Route add(TimePoint now, const Sample& sample, bool is_lossy) {
    const bool is_long = sample.excess > std::max(short_queue_max, 4 * sample.jitter);
    const Duration tolerance = sample.excess / 8 + (is_long ? 2 * sample.jitter : Duration{0});
    if (std::chrono::abs(sample.round_trip - round_trip_) >= tolerance) {
      round_trip_ = sample.round_trip;
      since_ = now;
      most_in_flight_ = 0;
    }
    most_in_flight_ = std::max(most_in_flight_, sample.in_flight);
    const bool has_shrunk = most_in_flight_ >= std::max(3 * sample.in_flight, many_frames);
    if (sample.in_flight > few_frames || !(is_lossy || has_shrunk)) since_ = now;
    if (now - since_ < std::max(time_min, 4 * sample.round_trip)) return Route::unchanged;
    return has_shrunk ? Route::certain : Route::possible;
  }

 private:
  static constexpr std::uint32_t few_frames = 6;
  static constexpr std::uint32_t many_frames = 8;
  static constexpr Duration time_min = std::chrono::milliseconds{500};
  // A short queue that overflows varies as quickly as jitter does.
  static constexpr Duration short_queue_max = std::chrono::milliseconds{50};

  Duration round_trip_{};
  TimePoint since_{};
  std::uint32_t most_in_flight_ = 0;  // since the round trip last changed
};

}  // namespace gossipod::swim
