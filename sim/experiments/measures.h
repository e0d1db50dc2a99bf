// Figures that several experiments share.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "experiment.h"

namespace gossipod::sim::experiments {

struct TimeGoals {
  std::optional<double> median{}, p99{}, max{};  // seconds
};

// Time until the last surviving member detects a failure: median, 99th percentile and maximum.
[[nodiscard]] Figure detection_time(TimeGoals goals);
[[nodiscard]] Figure first_detection();
[[nodiscard]] Figure datagrams_per_failure();
// Undetected failures and false positives per run. The goal for both is 0.
[[nodiscard]] Figure detection_errors();

// The mean of a counter per run.
[[nodiscard]] Measure per_run(std::string name, std::uint64_t Outcome::*count,
                              std::optional<double> limit = {});
// Dead and suspect events about healthy members, per run.
[[nodiscard]] Figure false_events(std::optional<double> removed_limit = 0);
// Dead and join events that one healthy member sees about one faulty member in 10 minutes.
[[nodiscard]] Figure state_changes(std::optional<double> limit);
[[nodiscard]] Figure traffic();

// Marks a measure or figure as shown only with --full.
template <class Item>
[[nodiscard]] Item as_detail(Item item) {
  item.detail = true;
  return item;
}

}  // namespace gossipod::sim::experiments
