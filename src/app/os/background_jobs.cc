#include "app/os/background_jobs.h"

#include <chrono>
#include <utility>

namespace gossipod::app {
namespace {

constexpr std::chrono::seconds foreground_wait{1};

bool is_done(const std::future<void>& job, std::chrono::seconds timeout) {
  return job.wait_for(timeout) == std::future_status::ready;
}

}  // namespace

void BackgroundJobs::run(std::function<void()> job) {
  std::future<void> done = std::async(std::launch::async, std::move(job));
  if (is_done(done, foreground_wait)) return;
  const std::scoped_lock lock{mutex_};
  std::erase_if(running_, [](const auto& other) { return is_done(other, {}); });
  running_.push_back(std::move(done));
}

}  // namespace gossipod::app
