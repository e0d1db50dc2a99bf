#include "app/os/aside.h"

#include <chrono>
#include <utility>

namespace gossipod::app {
namespace {

constexpr std::chrono::seconds moment{1};

bool is_done(const std::future<void>& work, std::chrono::seconds longest) {
  return work.wait_for(longest) == std::future_status::ready;
}

}  // namespace

void Aside::run(std::function<void()> work) {
  std::future<void> done = std::async(std::launch::async, std::move(work));
  if (is_done(done, moment)) return;
  const std::lock_guard lock{mutex_};
  std::erase_if(running_, [](const auto& other) { return is_done(other, {}); });
  running_.push_back(std::move(done));
}

}  // namespace gossipod::app
