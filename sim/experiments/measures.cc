#include "measures.h"

#include <utility>
#include <vector>

namespace gossipod::sim::experiments {
namespace {

using Samples = std::vector<double> Outcome::*;

Measure percentile(std::string name, Samples samples, double fraction,
                   std::optional<double> limit) {
  return {
      std::move(name),
      [samples, fraction](const Outcome& outcome) { return quantile(outcome.*samples, fraction); },
      limit};
}

double per_member_second(std::uint64_t count, const Outcome& outcome) {
  return static_cast<double>(count) / outcome.member_seconds;
}

}  // namespace

Figure detection_time(TimeGoals goals) {
  return {"Detection time, s",
          {percentile("median", &Outcome::all, 0.5, goals.median),
           as_detail(percentile("p99", &Outcome::all, 0.99, goals.p99)),
           percentile("max", &Outcome::all, 1, goals.max)}};
}

Figure first_detection() {
  return {"First detection, s",
          {percentile("median", &Outcome::first, 0.5, {}),
           percentile("p99", &Outcome::first, 0.99, {})}};
}

Figure datagrams_per_failure() {
  return {"Datagrams per failure", {percentile("median", &Outcome::datagrams, 0.5, {})}};
}

Measure per_run(std::string name, std::uint64_t Outcome::*count, std::optional<double> limit) {
  return {std::move(name),
          [count](const Outcome& outcome) {
            return static_cast<double>(outcome.*count) / static_cast<double>(outcome.runs);
          },
          limit};
}

Figure detection_errors() {
  return {.title = "Errors per run",
          .measures = {per_run("undetected", &Outcome::undetected, 0),
                       per_run("false positives", &Outcome::removed, 0)},
          .if_zero = "In every run, all members detected every failure, with no false positives."};
}

Figure false_events(std::optional<double> removed_limit) {
  return {
      "False positives",
      {per_run("dead", &Outcome::removed, removed_limit), per_run("suspect", &Outcome::suspected)}};
}

Figure state_changes(std::optional<double> limit) {
  const auto in_ten_minutes = [](const Outcome& outcome) {
    return static_cast<double>(outcome.changes) / outcome.watched * 600;
  };
  return {"State changes", {{"changes", in_ten_minutes, limit}}};
}

Figure traffic() {
  const auto packets = [](const Outcome& outcome) {
    return per_member_second(outcome.packets, outcome);
  };
  const auto bytes = [](const Outcome& outcome) {
    return per_member_second(outcome.bytes, outcome);
  };
  return {"Sent per member per second", {{"datagrams", packets, {}}, {"bytes", bytes, {}}}};
}

}  // namespace gossipod::sim::experiments
