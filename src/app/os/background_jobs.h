// BackgroundJobs: runs each job on its own thread and waits up to one second for it. A quick job
// finishes before the next command starts, and a slow one continues in the background.
//
// Threads: any. The wait limits how many jobs run at once, provided each job has a timeout.
#pragma once

#include <functional>
#include <future>
#include <mutex>
#include <vector>

namespace gossipod::app {

class BackgroundJobs {
 public:
  void run(std::function<void()> job) {
    const auto is_done = [](const std::future<void>& future, int seconds = 0) {
      return future.wait_for(std::chrono::seconds{seconds}) == std::future_status::ready;
    };
    std::future<void> done = std::async(std::launch::async, std::move(job));
    if (is_done(done, 1)) return;
    const std::scoped_lock lock{mutex_};
    std::erase_if(running_, is_done);
    running_.push_back(std::move(done));
  }

 private:
  std::mutex mutex_;
  std::vector<std::future<void>> running_;  // their destructors wait for the jobs
};

}  // namespace gossipod::app
