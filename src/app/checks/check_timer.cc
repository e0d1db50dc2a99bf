#include "app/checks/check_timer.h"

#include <sys/eventfd.h>

#include <algorithm>
#include <vector>

namespace gossipod::app {

CheckTimer::CheckTimer() : wakeup_{eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)} {}

CheckTimer::Time CheckTimer::after(Duration time, Time from) {
  return from + std::min<Duration>(time, Time::max() - from);
}

bool CheckTimer::wait(Time deadline, std::initializer_list<pollfd> descriptors) const {
  using std::chrono::milliseconds;
  // If the process was out of descriptors, cancel() cannot interrupt poll().
  const milliseconds longest = wakeup_ ? milliseconds{std::chrono::hours{1}} : milliseconds{100};
  std::vector<pollfd> polled{descriptors};
  polled.push_back({wakeup_.get(), POLLIN, 0});
  while (!cancelled_) {
    const auto left = std::chrono::ceil<milliseconds>(deadline - std::chrono::steady_clock::now());
    if (left <= milliseconds{0}) break;
    const int timeout_ms = static_cast<int>(std::min(left, longest).count());
    if (poll(polled.data(), polled.size(), timeout_ms) > 0) return !cancelled_;
  }
  return false;
}

void CheckTimer::cancel() {
  cancelled_ = true;
  eventfd_write(wakeup_.get(), 1);
}

}  // namespace gossipod::app
