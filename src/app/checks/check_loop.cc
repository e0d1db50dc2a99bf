#include "app/checks/check_loop.h"

#include <sys/resource.h>

#include <algorithm>

namespace gossipod::app {
namespace {

std::size_t share_of_descriptors(rlim_t divisor) {
  rlimit limit{};
  getrlimit(RLIMIT_NOFILE, &limit);
  return std::max<rlim_t>(1, limit.rlim_cur / divisor);
}

}  // namespace

// A run has up to four descriptors and a leftover two, so a fifth of the limit always remains.
CheckLoop::CheckLoop()
    : leftovers_{poller_, share_of_descriptors(16)}, runs_max_{share_of_descriptors(6)} {}

void CheckLoop::acquire(const void* owner, std::function<void()> start) {
  waiting_.emplace_back(owner, std::move(start));
  start_next();
}

void CheckLoop::release(const void* owner) {
  if (running_.erase(owner) == 0)
    waiting_.remove_if([&](const auto& request) { return request.first == owner; });
  if (!waiting_.empty()) next_.start(Poller::now(), {}, [this] { start_next(); });
}

void CheckLoop::start_next() {
  while (!waiting_.empty() && running_.size() < runs_max_) {
    const auto [owner, start] = std::move(waiting_.front());
    waiting_.pop_front();
    running_.insert(owner);
    start();
  }
}

}  // namespace gossipod::app
