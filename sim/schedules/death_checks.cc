#include "death_checks.h"

#include <algorithm>
#include <map>
#include <utility>

#include "world.h"

namespace gossipod::sim::schedules {
namespace {

// Whether the accuser had been cut off for a probing interval when it reached this verdict.
bool comes_from_isolated_member(const Truth& truth, const History& history, const Report& death) {
  if (!death.accuser || *death.accuser == death.by) return false;
  const std::size_t accuser = *death.accuser;
  if (!has(truth.schedule().checked(), accuser)) return false;
  const Report* verdict = nullptr;
  for (const Report& report : history.reports) {
    if (report.at > death.at) break;
    if (report.kind == Report::Kind::dead && report.by == accuser && report.about == death.about &&
        report.incarnation == death.incarnation) {
      verdict = &report;
    }
  }
  if (verdict == nullptr) return false;
  return truth.throughout(verdict->at - truth.bounds().interval, verdict->at,
                          [&](const Epoch& epoch) { return epoch.is_cut_off(accuser); });
}

bool is_outage(const Fault& fault) {
  return fault.family == Family::outage || fault.family == Family::sidecar;
}

// Whether the schedule has one tolerated outage or pause, and apart from that only faults that
// describe a kind of network: middleboxes, a blocked protocol, or latency.
bool has_only_a_short_outage(const Truth& truth) {
  const Schedule& schedule = truth.schedule();
  int outages = 0;
  for (const Fault& fault : schedule.faults) {
    if (is_harmless(fault.family) || fault.family == Family::reject) continue;
    if (!is_outage(fault) && fault.family != Family::pause) return false;
    const Duration length = is_outage(fault) ? fault.end - fault.begin : fault.span;
    if (length > truth.bounds().tolerated_outage) return false;
    ++outages;
  }
  // Two firewalls together may cut a member off.
  const auto is_connected = [&](const Epoch& epoch) {
    return epoch.is_fully_connected() ||
           std::ranges::any_of(schedule.faults, [&](const Fault& fault) {
             return is_outage(fault) && fault.is_active(epoch.begin);
           });
  };
  return outages == 1 && schedule.memberlist_members == 0 &&
         truth.throughout({}, forever, is_connected);
}

// Whether a victim was already suspected when it crashed.
bool has_head_start(const Truth& truth, const History& history) {
  const Crash& crash = truth.schedule().crash;
  std::map<std::pair<std::size_t, std::size_t>, const Report*> latest;  // by observer and victim
  for (const Report& report : history.reports) {
    if (report.at > crash.at || !has(crash.victims, report.about)) continue;
    latest[{report.by, report.about}] = &report;
  }
  return std::ranges::any_of(
      latest, [&](const auto& entry) { return entry.second->kind == Report::Kind::suspect; });
}

}  // namespace

bool victim_flapped(const Truth& truth, const History& history) {
  const Crash& crash = truth.schedule().crash;
  return std::ranges::any_of(history.reports, [&](const Report& report) {
    return report.kind == Report::Kind::dead && has(crash.victims, report.about) &&
           report.at < crash.at && report.at >= truth.started(report.about, crash.at);
  });
}

void check_completeness(const Truth& truth, Outcome& outcome) {
  const History& history = outcome.history;
  const Crash& crash = truth.schedule().crash;
  const Members observers = truth.schedule().checked() & ~crash.victims;
  const Members timed = observers & truth.at(crash.at).running;
  const bool flapped = victim_flapped(truth, history);
  outcome.has_head_start = has_head_start(truth, history);
  // Timeouts depend on the cluster size, so the times of an incomplete healing are not comparable.
  const Members expected = crash.victims | (truth.schedule().find(Family::removal) ? timed : 0);
  outcome.is_timed = !flapped && std::ranges::all_of(list_of(timed), [&](std::size_t member) {
    return (expected & ~only(member) & ~history.view(truth, member, crash.at).live) == 0;
  });
  for (const Report& report : history.reports) {
    if (report.kind == Report::Kind::dead && has(timed, report.by) &&
        has(crash.victims, report.about)) {
      outcome.detection = std::max(outcome.detection, report.at - crash.at);
    }
  }
  for (const std::size_t member : list_of(observers)) {
    const Members missed = history.view(truth, member, history.end).live & crash.victims;
    if (missed == 0) continue;
    outcome.detection = history.end - crash.at;
    outcome.add(Check::completeness, World::name_of(member) + " still counts " +
                                         World::name_of(list_of(missed).front()) + " as live " +
                                         seconds_text(outcome.detection) + " after the crash");
  }
}

bool removes_running_member(const Truth& truth, const Report& report) {
  return report.kind == Report::Kind::dead &&
         truth.ran_throughout(report.about, report.at, report.at);
}

bool is_disputable(const Truth& truth, const Report& report) {
  if (!removes_running_member(truth, report) || report.accuser != report.by) return false;
  const Bounds& bounds = truth.bounds();
  if (!has(truth.schedule().checked(), report.by) || report.silence >= bounds.tolerated) {
    return false;
  }
  // A closed bond may be true evidence about the previous process.
  const Duration noticed = bounds.with_stalls(bounds.tolerated + 2 * bounds.round_trip);
  return report.evidence != Evidence::bond_ended ||
         truth.ran_throughout(report.about, report.at - noticed, report.at);
}

void check_false_deaths(const Truth& truth, bool strict, Outcome& outcome) {
  const Schedule& schedule = truth.schedule();
  const bool only_an_outage = has_only_a_short_outage(truth);
  for (const Report& report : outcome.history.reports) {
    if (report.kind != Report::Kind::dead || !has(schedule.checked(), report.by)) continue;
    if (truth.was_unresponsive(report.about, report.by, report.at)) continue;
    outcome.false_deaths.push_back(report.at);
    if (!strict) continue;
    if (only_an_outage) outcome.add(Check::death_in_short_outage, report.text());
    if (comes_from_isolated_member(truth, outcome.history, report)) {
      outcome.add(Check::isolated_verdict_spread, report.text());
    }
  }
}

}  // namespace gossipod::sim::schedules
