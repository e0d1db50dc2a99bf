#include "isolation_checks.h"

#include <algorithm>
#include <bit>

#include "world.h"

namespace gossipod::sim::schedules {
namespace {

class IsolationCheck {
 public:
  IsolationCheck(const Truth& truth, std::size_t member, Outcome& outcome)
      : truth_{truth}, member_{member}, outcome_{outcome} {}

  void run() {
    bool was_cut_off = false;
    for (const Epoch& epoch : truth_.epochs()) {
      if (epoch.is_cut_off(member_) && !was_cut_off) expect_isolated(epoch.begin);
      was_cut_off = epoch.is_cut_off(member_);
      expect_reconnected(epoch.begin);
    }
    for (const Report& report : outcome_.history.reports) {
      if (report.by != member_ || report.kind != Report::Kind::isolated) continue;
      const Duration from = report.at - truth_.bounds().with_stalls(truth_.bounds().isolation);
      if (is_connected(from, report.at, view(from).live & view(report.at).live)) {
        fail(Check::false_isolation, "reaches the majority but reports isolation at", report.at);
      }
      expect_reconnected(report.at);
    }
  }

 private:
  [[nodiscard]] View view(Duration time) const {
    return outcome_.history.view(truth_, member_, time);
  }

  [[nodiscard]] bool reported(Report::Kind kind, Duration from, Duration to) const {
    return std::ranges::any_of(outcome_.history.reports, [&](const Report& report) {
      return report.by == member_ && report.kind == kind && report.at >= from && report.at <= to;
    });
  }

  // Whether it has working UDP paths to enough of `peers` to form a majority of the running
  // members. A path does not count as working with more than 5 % loss, or if it is slower, or
  // its member stalls for longer, than an ack may take.
  [[nodiscard]] bool is_connected(Duration from, Duration to, Members peers) const {
    for (const Fault& fault : truth_.schedule().faults) {
      if (fault.begin > to) continue;
      if (fault.loss_per_thousand > 50) return false;
      const bool is_slow = fault.family == Family::slow_members;
      if (is_slow && has(fault.subjects, member_)) return false;
      const bool stalls = fault.family == Family::stalls || fault.family == Family::pause;
      if (is_slow || (stalls && fault.span > truth_.bounds().ack_timeout)) peers &= ~fault.subjects;
    }
    return truth_.throughout(from, to, [&](const Epoch& epoch) {
      const int reached = std::popcount(epoch.udp[member_] & peers);
      return reached > 0 && 2 * (reached + 1) > std::popcount(epoch.running);
    });
  }

  [[nodiscard]] Duration deadline_from(Duration from) const {
    const Bounds& bounds = truth_.bounds();
    const bool is_stalled = std::ranges::any_of(truth_.schedule().faults, [&](const Fault& fault) {
      return (fault.family == Family::stalls || fault.family == Family::pause) &&
             has(fault.subjects, member_);
    });
    // Packets that were already on their way still arrive, and a paused member answers late.
    return from + bounds.round_trip + bounds.pause +
           (is_stalled ? bounds.with_stalls(bounds.isolation) : bounds.isolation);
  }

  // Processes that were killed on a host that stays up.
  [[nodiscard]] Members killed_by(Duration time) const {
    const Schedule& schedule = truth_.schedule();
    Members killed = 0;
    if (!schedule.crash.loses_host && schedule.crash.at <= time) killed = schedule.crash.victims;
    for (const Fault& fault : schedule.faults) {
      const bool refuses = fault.host_stays_up || fault.begin + fault.span <= time;
      if (fault.family == Family::reboot && fault.is_active(time) && refuses) {
        killed |= fault.subjects;
      }
    }
    return killed;
  }

  // A node expects no answer from the members that were removed.
  [[nodiscard]] Members removed_by(Duration time) const {
    const Fault* removal = truth_.schedule().find(Family::removal);
    if (removal == nullptr || removal->begin + removal->span > time) return 0;
    const Members others = has(removal->subjects, member_) ? removal->peers : removal->subjects;
    return others & ~view(time).live;
  }

  void expect_isolated(Duration from) {
    const Duration deadline = deadline_from(from);
    const auto is_cut_off = [&](const Epoch& epoch) { return epoch.is_cut_off(member_); };
    if (deadline > outcome_.history.end || !truth_.throughout(from, deadline, is_cut_off)) return;
    const Members known_dead = killed_by(deadline) & ~view(deadline).live;
    if ((view(from).live & ~known_dead & ~removed_by(deadline)) == 0) return;
    if (view(from).isolated || reported(Report::Kind::isolated, from, deadline)) return;
    fail(Check::isolation_missed, "does not report its isolation, which began at", from);
  }

  void expect_reconnected(Duration from) {
    const Duration deadline = deadline_from(from);
    const View before = view(from);
    if (!before.isolated || deadline > outcome_.history.end) return;
    if (!is_connected(from, deadline, before.known & ~removed_by(from) & ~removed_by(deadline)))
      return;
    if (reported(Report::Kind::reconnected, from, deadline)) return;
    fail(Check::reconnection_missed, "stays isolated, but reaches the majority from", from);
  }

  void fail(Check check, const std::string& what, Duration time) {
    outcome_.add(check, World::name_of(member_) + " " + what + " " + seconds_text(time));
  }

  const Truth& truth_;
  std::size_t member_;
  Outcome& outcome_;
};

}  // namespace

void check_isolation(const Truth& truth, Outcome& outcome) {
  for (const std::size_t member : list_of(truth.schedule().checked())) {
    IsolationCheck{truth, member, outcome}.run();
  }
}

}  // namespace gossipod::sim::schedules
