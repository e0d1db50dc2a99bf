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
  void run(std::function<void()> job);

 private:
  std::mutex mutex_;
  std::vector<std::future<void>> running_;  // their destructors wait for the jobs
};

}  // namespace gossipod::app
