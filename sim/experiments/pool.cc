#include "pool.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdio>
#include <mutex>
#include <thread>

namespace gossipod::sim::experiments {
namespace {

using Clock = std::chrono::steady_clock;

class Pool {
 public:
  explicit Pool(std::vector<Job> jobs) : jobs_{std::move(jobs)} {
    std::ranges::stable_sort(jobs_, std::ranges::greater{}, &Job::seconds);
    for (const Job& job : jobs_) total_ += job.seconds;
  }

  void work() {
    while (const Job* job = next()) {
      job->run();
      tick(*job);
    }
  }

 private:
  const Job* next() {
    const std::scoped_lock lock{mutex_};
    return next_ < jobs_.size() ? &jobs_[next_++] : nullptr;
  }

  void tick(const Job& job) {
    const std::scoped_lock lock{mutex_};
    done_ += job.seconds;
    const Clock::time_point now = Clock::now();
    if (now - reported_ < std::chrono::seconds{10}) return;
    reported_ = now;
    const double elapsed = std::chrono::duration<double, std::ratio<60>>(now - began_).count();
    std::fprintf(stderr, "experiments: %.0f %%, %.1f minutes elapsed, about %.1f left\n",
                 100 * done_ / total_, elapsed, elapsed * (total_ - done_) / done_);
  }

  std::vector<Job> jobs_;
  std::mutex mutex_;  // guards the members below
  std::size_t next_ = 0;
  double done_ = 0;
  double total_ = 0;
  Clock::time_point began_ = Clock::now();
  Clock::time_point reported_ = began_;
};

}  // namespace

void run_all(std::vector<Job> jobs, unsigned threads) {
  Pool pool{std::move(jobs)};
  std::vector<std::jthread> workers;
  for (unsigned i = 1; i < threads; ++i) workers.emplace_back([&pool] { pool.work(); });
  pool.work();
}

}  // namespace gossipod::sim::experiments
