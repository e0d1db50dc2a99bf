// Runs jobs on several threads, longest first, and reports progress on stderr.
#pragma once

#include <functional>
#include <vector>

namespace gossipod::sim::experiments {

struct Job {
  double seconds = 1;         // estimated duration; only the ratios matter
  std::function<void()> run;  // must not share state with other jobs
};

void run_all(std::vector<Job> jobs, unsigned threads);

}  // namespace gossipod::sim::experiments
