// FlapDamper: limits how often a flapping service is advertised as passing again.
//
// It delays recoveries only; advertise a failure at once. The first three failures cost nothing.
// The next one holds the service back for 1 s, and each further one doubles that, up to 30 s. Each
// minute without a failure or a hold cancels one failure.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <array>

namespace gossipod::app {

class FlapDamper {
 public:
  // Call when a service that was advertised as passing stops passing.
  void on_failure(TimePoint now) {
    constexpr std::array hold_seconds{0, 0, 0, 1, 2, 4, 8, 16, 30};  // by earlier failures
    constexpr int failures_max = hold_seconds.size() - 1;
    const auto stable_minutes = (now - hold_until_) / std::chrono::minutes{1};
    failures_ -= static_cast<int>(std::clamp<Duration::rep>(stable_minutes, 0, failures_));
    hold_until_ = now + std::chrono::seconds{hold_seconds.at(static_cast<std::size_t>(failures_))};
    failures_ = std::min(failures_ + 1, failures_max);
  }
  // The service must not be advertised as passing before this time.
  [[nodiscard]] TimePoint hold_until() const { return hold_until_; }

 private:
  int failures_ = 0;
  TimePoint hold_until_{};
};

}  // namespace gossipod::app
