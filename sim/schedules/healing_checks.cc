#include "healing_checks.h"

#include <algorithm>

namespace gossipod::sim::schedules {
namespace {

bool is_partition(const Fault& fault) {
  return fault.family == Family::partition || fault.family == Family::removal;
}

}  // namespace

void check_healing(const Truth& truth, Outcome& outcome) {
  const Schedule& schedule = truth.schedule();
  const auto partitions = std::ranges::count_if(schedule.faults, is_partition);
  const auto harmless = std::ranges::count_if(schedule.faults, is_harmless, &Fault::family);
  if (partitions != 1 || partitions + harmless != std::ssize(schedule.faults)) return;
  // A TCP ping takes two round trips, which may be longer than a probe.
  if (schedule.find(Family::latency) && schedule.find(Family::udp_blocked)) return;
  Members noticed = 0;  // the members that have reported anything about the other side
  for (const Report& report : outcome.history.reports) {
    const bool accuses = report.kind == Report::Kind::suspect ||
                         report.kind == Report::Kind::dead || report.kind == Report::Kind::leave;
    if (!accuses || !has(schedule.checked(), report.by)) continue;
    const auto is_reachable = [&](const Epoch& epoch) {
      return has(epoch.udp[report.by] | epoch.tcp[report.by], report.about);
    };
    if (!truth.throughout({}, report.at, is_reachable)) {
      noticed |= only(report.by);
    } else if (has(noticed, report.by)) {
      outcome.add(Check::noisy_healing, report.text());
    }
  }
}

}  // namespace gossipod::sim::schedules
