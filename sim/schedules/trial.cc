#include "trial.h"

#include <algorithm>
#include <iterator>
#include <vector>

#include "death_checks.h"
#include "run.h"

namespace gossipod::sim::schedules {
namespace {

constexpr std::uint64_t repetitions = 7;  // besides the first run

// A survivor that the others have removed gets no more gossip, and so needs its own timeout. Rules
// that remove it later look faster only for that reason.
bool removes_a_survivor(const Schedule& schedule, const Outcome& outcome) {
  return std::ranges::any_of(outcome.history.reports, [&](const Report& report) {
    return report.kind == Report::Kind::dead && !has(schedule.crash.victims, report.about);
  });
}

// Detection times have a long tail under both rules, so one slow run proves nothing. A schedule is
// too slow if the run and most of its repetitions take longer than 1.5 times the slowest
// repetition under memberlist's rules, plus the shortest suspicion and the round trip of slow
// members.
void check_speed(const Schedule& schedule, Trial& trial) {
  const Bounds bounds{schedule};
  const Duration margin = bounds.suspicion_min + bounds.slowness;
  Duration slowest = bounds.suspicion_min;  // memberlist's rules are never faster
  bool has_reference = false;
  const auto include = [&](const Outcome& reference) {
    if (!reference.is_timed) return;
    slowest = std::max(slowest, reference.detection);
    has_reference = has_reference || !reference.has_head_start;
  };
  const auto is_slow = [&](const Outcome& outcome) {
    const Duration own_timeout =
        removes_a_survivor(schedule, outcome) ? bounds.suspicion_max : Duration::zero();
    return outcome.is_timed && outcome.detection > slowest * 3 / 2 + margin + own_timeout;
  };
  if (trial.reference) include(*trial.reference);
  for (std::uint64_t i = trial.reference ? 1 : 0; i <= repetitions && is_slow(trial.ours); ++i) {
    include(run(schedule, Rules::memberlist, i));
  }
  if (!has_reference || !is_slow(trial.ours)) return;
  std::uint64_t slow = 0;
  for (std::uint64_t i = 1; i <= repetitions; ++i) {
    if (is_slow(run(schedule, Rules::gossipod, i))) ++slow;
  }
  if (2 * slow <= repetitions) return;
  trial.ours.add(Check::slow_detection, seconds_text(trial.ours.detection) + ", but at most " +
                                            seconds_text(slowest) + " under memberlist's rules");
}

// A disputable verdict is a violation if memberlist's rules keep the member in every repetition.
void check_verdicts(const Schedule& schedule, Trial& trial) {
  const Truth truth{schedule};
  std::vector<Report> verdicts;
  std::ranges::copy_if(trial.ours.history.reports, std::back_inserter(verdicts),
                       [&](const Report& report) { return is_disputable(truth, report); });
  for (std::uint64_t i = 0; i <= repetitions && !verdicts.empty(); ++i) {
    const Outcome reference = run(schedule, Rules::memberlist, i, trial.ours.history.end);
    for (const Report& report : reference.history.reports) {
      if (!removes_running_member(truth, report)) continue;
      std::erase_if(verdicts, [&](const Report& ours) { return ours.about == report.about; });
    }
  }
  if (!verdicts.empty()) trial.ours.add(Check::healthy_member_removed, verdicts.front().text());
}

}  // namespace

Trial run_trial(const Schedule& schedule, bool compare) {
  Trial trial;
  if (compare) {
    trial.reference = run(schedule, Rules::memberlist);
    trial.ours = run(schedule, Rules::gossipod, 0, trial.reference->history.end);
    for (const Violation& violation : trial.reference->violations) {
      trial.ours.add(Check::reference_completeness, violation.detail);
    }
  } else {
    trial.ours = run(schedule, Rules::gossipod);
  }
  const auto& violations = trial.ours.violations;
  if (std::ranges::count(violations, Check::completeness, &Violation::check) == 0) {
    check_speed(schedule, trial);
  }
  check_verdicts(schedule, trial);
  return trial;
}

}  // namespace gossipod::sim::schedules
