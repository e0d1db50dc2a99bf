#include "run.h"

#include <algorithm>
#include <bit>

#include "death_checks.h"
#include "healing_checks.h"
#include "injector.h"
#include "isolation_checks.h"
#include "warm_up.h"

namespace gossipod::sim::schedules {
namespace {

std::size_t member_named(const std::string& name) { return std::stoul(name.substr(1)); }

// Whether the schedule breaks bonds, and has no fault that prevents their repair.
bool expects_bond_repair(const Schedule& schedule) {
  const auto prevents_repair = [](const Fault& fault) {
    // Bonds have to survive idle timeouts of 30 s or more.
    if (fault.family == Family::idle_timeout) return fault.span < std::chrono::seconds{30};
    return (fault.peers != 0 && fault.family != Family::outage) || fault.family == Family::stalls ||
           fault.family == Family::slow_members || fault.loss_per_thousand > 50;
  };
  const bool breaks_bonds = schedule.find(Family::forgotten_flows) ||
                            schedule.find(Family::idle_timeout) || schedule.find(Family::reboot);
  return breaks_bonds && std::ranges::none_of(schedule.faults, prevents_repair);
}

class Run {
 public:
  Run(const Schedule& schedule, Rules rules, std::uint64_t repetition)
      : schedule_{schedule},
        rules_{rules},
        truth_{schedule},
        world_{schedule.seed + (repetition << 40U), world_options(schedule, rules)},
        injector_{warm_up(world_, truth_), truth_},
        views_(schedule.size()) {}

  Outcome finish(Duration at_least) {
    await_detection();
    if (injector_.now() < at_least) run_until(at_least);
    check_completeness(truth_, outcome_);
    if (rules_ == Rules::gossipod) {
      if (expects_bond_repair(schedule_)) await_bond_repair();
      check_isolation(truth_, outcome_);
      check_healing(truth_, outcome_);
    }
    check_false_deaths(truth_, rules_ == Rules::gossipod, outcome_);
    return std::move(outcome_);
  }

 private:
  void run_until(Duration time) {
    injector_.run_until(time);
    for (const Heard& heard : world_.heard()) {
      Report report{heard.at - injector_.origin(), heard.by, heard.kind, member_named(heard.about),
                    heard.incarnation};
      if (!heard.accuser.empty()) report.accuser = member_named(heard.accuser);
      report.evidence = heard.evidence;
      report.silence = heard.silence;
      outcome_.history.reports.push_back(report);
    }
    if (!world_.heard().empty()) update_views(time);
    world_.forget_heard();
    outcome_.history.end = time;
  }

  void update_views(Duration time) {
    for (const std::size_t member : list_of(survivors_ & truth_.at(time).running)) {
      views_[member] = outcome_.history.view(truth_, member, time);
      if (views_[member].isolated == (world_.gauges(member).isolated != 0)) continue;
      if (rules_ != Rules::gossipod) continue;
      outcome_.add(Check::isolation_gauge, "the gauge of " + World::name_of(member) +
                                               " contradicts its events at " + seconds_text(time));
    }
  }

  void await_detection() {
    const Bounds& bounds = truth_.bounds();
    const Crash& crash = schedule_.crash;
    // Long enough to check isolation after the last change.
    const Duration shortest =
        truth_.epochs().back().begin + bounds.with_stalls(bounds.isolation) + bounds.interval;
    run_until(crash.at);
    const Duration bound = crash.at + bounds.detection(victim_flapped(truth_, outcome_.history));
    const auto counts_a_victim = [&](const View& view) { return (view.live & crash.victims) != 0; };
    run_until(std::min(shortest, bound));
    while (injector_.now() < bound && std::ranges::any_of(views_, counts_a_victim)) {
      run_until(std::min(injector_.now() + bounds.interval, bound));
    }
  }

  // Empty if the member's bonds are as they should be.
  std::string bond_problem(std::size_t member) {
    const auto wanted = static_cast<std::size_t>(std::min(2, std::popcount(survivors_) - 1));
    const Stats stats = world_.gauges(member);
    const VirtualKeptStreams kept = world_.loop().kept_streams(world_.address_of(member));
    if (stats.bonds == wanted && kept.opened == wanted &&
        stats.streams_open + stats.packet_connections ==
            kept.opened + kept.accepted + kept.not_kept) {
      return {};
    }
    return World::name_of(member) + " should have " + std::to_string(wanted) + " bonds, reports " +
           std::to_string(stats.bonds) + ", and " + std::to_string(kept.opened) + " work; " +
           std::to_string(kept.stale) + " of " + std::to_string(stats.streams_open) +
           " open streams are stale";
  }

  void await_bond_repair() {
    const Duration deadline = injector_.now() + truth_.bounds().bond_repair;
    std::vector<std::size_t> waiting = list_of(survivors_);
    for (;;) {
      std::erase_if(waiting, [&](std::size_t member) { return bond_problem(member).empty(); });
      if (waiting.empty()) return;
      if (injector_.now() >= deadline) break;
      run_until(injector_.now() + std::chrono::seconds{1});
    }
    outcome_.add(Check::bonds, bond_problem(waiting.front()) + " at " + seconds_text(deadline));
  }

  const Schedule& schedule_;
  Rules rules_;
  Members survivors_ = schedule_.checked() & ~schedule_.crash.victims;
  Truth truth_;
  World world_;
  Injector injector_;
  std::vector<View> views_;  // of the survivors
  Outcome outcome_;
};

}  // namespace

Outcome run(const Schedule& schedule, Rules rules, std::uint64_t repetition, Duration at_least) {
  return Run{schedule, rules, repetition}.finish(at_least);
}

}  // namespace gossipod::sim::schedules
