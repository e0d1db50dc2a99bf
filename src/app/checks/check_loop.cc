#include "app/checks/check_loop.h"

#include <gossipod/asio_loop.h>

#include "app/net/on_io.h"

namespace gossipod::app {

// A run has up to four descriptors.
CheckLoop::CheckLoop(asio::io_context& io) : io_{io}, runs_max_{share_of_descriptors(6)} {}

Loop& CheckLoop::resolver_loop() {
  if (!resolver_loop_) resolver_loop_ = std::make_unique<AsioLoop>(io_);
  return *resolver_loop_;
}

void CheckLoop::acquire(const void* owner, std::function<void()> start) {
  waiting_.emplace_back(owner, std::move(start));
  start_next();
}

void CheckLoop::release(const void* owner) {
  if (running_.erase(owner) == 0)
    waiting_.remove_if([&](const auto& request) { return request.first == owner; });
  if (!waiting_.empty()) call_after(next_, {}, [this] { start_next(); });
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
