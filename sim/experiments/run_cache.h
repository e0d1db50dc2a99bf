// RunCache stores the outcome of each run in a file, so that an interrupted session can resume.
// Outcomes written by a different build are discarded.
//
// Thread-safe.
#pragma once

#include <fstream>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "outcome.h"

namespace gossipod::sim::experiments {

class RunCache {
 public:
  // Loads the file, or truncates it if a different build wrote it. An empty name disables the
  // cache.
  explicit RunCache(const std::string& file);

  [[nodiscard]] std::optional<Outcome> find(const std::string& run) const;
  void add(const std::string& run, const Outcome& outcome);

 private:
  std::map<std::string, Outcome> runs_;  // loaded by the constructor
  std::mutex mutex_;
  std::ofstream out_;
};

}  // namespace gossipod::sim::experiments
