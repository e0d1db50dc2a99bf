// Outcome: what one run of a schedule measured, and which guarantees it violated.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "history.h"

namespace gossipod::sim::schedules {

enum class Check : std::uint8_t {
  completeness,
  slow_detection,
  death_in_short_outage,
  healthy_member_removed,
  noisy_healing,
  isolated_verdict_spread,
  isolation_missed,
  reconnection_missed,
  false_isolation,
  isolation_gauge,
  bonds,
  reference_completeness,  // of the run under memberlist's rules
};
inline constexpr auto check_names = std::to_array<std::string_view>(
    {"completeness", "slow_detection", "death_in_short_outage", "healthy_member_removed",
     "noisy_healing", "isolated_verdict_spread", "isolation_missed", "reconnection_missed",
     "false_isolation", "isolation_gauge", "bonds", "reference_completeness"});

struct Violation {
  Check check{};
  std::string detail;

  [[nodiscard]] std::string text() const {
    return std::string{check_names[static_cast<std::size_t>(check)]} + ": " + detail;
  }
};

struct Outcome {
  // From the crash until the last checked member declared the last victim dead, or else until the
  // end of the run.
  Duration detection{};
  // False if a victim had flapped, or a checked member did not count it as live when it crashed.
  bool is_timed = false;
  bool has_head_start = false;         // a suspicion was running before the crash
  std::vector<Duration> false_deaths;  // when they were reported
  std::vector<Violation> violations;   // the first of each check
  History history;

  void add(Check check, std::string detail) {
    for (const Violation& violation : violations) {
      if (violation.check == check) return;
    }
    violations.push_back({check, std::move(detail)});
  }
};

}  // namespace gossipod::sim::schedules
