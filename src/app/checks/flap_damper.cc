#include "app/checks/flap_damper.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>

namespace gossipod::app {

void FlapDamper::on_failure(TimePoint now) {
  constexpr std::array hold_seconds{0, 0, 0, 1, 2, 4, 8, 16, 30};  // by earlier failures
  constexpr int failures_max = hold_seconds.size() - 1;
  const auto stable_minutes = (now - hold_until_) / std::chrono::minutes{1};
  failures_ -= static_cast<int>(std::clamp<Duration::rep>(stable_minutes, 0, failures_));
  hold_until_ = now + std::chrono::seconds{hold_seconds.at(static_cast<std::size_t>(failures_))};
  failures_ = std::min(failures_ + 1, failures_max);
}

}  // namespace gossipod::app
