// Summary: detection times and false positives by fault family and profile, under both rules.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "trial.h"

namespace gossipod::sim::schedules {

class Summary {
 public:
  // Smaller samples are shown but not compared.
  static constexpr std::size_t median_samples_min = 100;
  static constexpr std::size_t tail_samples_min = 1000;  // 99th percentile and false positives

  // The schedule counts for each family that it contains.
  void add(const Schedule& schedule, const Trial& trial);

  [[nodiscard]] std::string table() const;  // Markdown
  // Where gossipod is more than 1 s slower than memberlist's rules, or has more false positives.
  [[nodiscard]] std::vector<std::string> regressions() const;

 private:
  struct Column {
    std::vector<Duration> detections;  // of the schedules that are timed under both rules
    std::size_t false_deaths = 0;
  };
  struct Row {
    std::size_t schedules = 0;
    bool compared = false;
    Column ours;
    Column reference;
  };

  std::map<std::pair<Family, NetworkType>, Row> rows_;
};

}  // namespace gossipod::sim::schedules
