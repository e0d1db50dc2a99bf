#include "replication.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <random>
#include <set>
#include <string>
#include <utility>

#include "injector.h"
#include "state_checker.h"
#include "warm_up.h"

namespace gossipod::sim::schedules {
namespace {

class ReplicationRun {
 public:
  explicit ReplicationRun(const Schedule& schedule)
      : schedule_{schedule},
        truth_{schedule},
        rng_{schedule.seed},
        capable_{schedule.checked()},
        clock_steps_(schedule.size()),
        world_{schedule.seed, options()},
        injector_{warm_up(world_, truth_), truth_, below(3) == 0 ? 100U : 0U} {}

  ReplicationOutcome finish() {
    const Duration end =
        std::max(schedule_.crash.at, truth_.epochs().back().begin) + std::chrono::seconds{1};
    constexpr Duration::rep steps = 60;
    while (injector_.now() < end) {
      act();
      pause(end / steps * 2);
    }
    await_convergence();
    if (const auto& wrong = checker_.wrong_read()) add(Check::wrong_state, *wrong);
    if (const auto& older = checker_.regression()) add(Check::state_regression, *older);
    outcome_.reads = checker_.reads();
    return std::move(outcome_);
  }

 private:
  std::size_t below(std::size_t bound) { return static_cast<std::size_t>(rng_() % bound); }
  void pause(Duration longest) {
    injector_.run_until(injector_.now() + longest * static_cast<Duration::rep>(below(100)) / 100);
  }
  void add(Check check, std::string detail) {
    outcome_.violations.push_back({check, std::move(detail)});
  }

  WorldOptions options() {
    WorldOptions options = world_options(schedule_, Rules::gossipod);
    options.configure = [this, rules = options.configure](std::size_t member, Config& config) {
      rules(member, config);
      config.state = has(capable_, member);
    };
    options.wall_clock = [this](std::size_t member) {
      return std::chrono::years{50} + clock_steps_[member];
    };
    return checker_.watch(std::move(options));
  }

  // --- Writes and faults

  void act() {
    // Most writes go to a few members, so that their logs overflow.
    const std::size_t member = below(below(2) == 0 ? 2 : schedule_.size());
    if (!world_.runs(member) || !has(schedule_.checked(), member)) return;
    if (below(16) == 0) restart(member);
    const std::size_t writes = below(6) == 0 ? below(30) : 1;
    for (std::size_t i = 0; i < writes && world_.runs(member) && has(capable_, member); ++i) {
      const Result<Stamp> stamp = checker_.write(world_, member, random_batch());
      if (!stamp) add(Check::wrong_state, "a write failed: " + to_string(stamp.error()));
      if (below(4) == 0) pause(std::chrono::milliseconds{8});
    }
    if (below(6) != 0) return;
    pause(std::chrono::milliseconds{6});
    world_.loop().forget_flows(world_.address_of(member), below(2) == 0
                                                              ? VirtualUnknownFlow::drop
                                                              : VirtualUnknownFlow::reset);
  }

  StateBatch random_batch() {
    StateBatch batch;
    if (below(40) == 0) batch.clear();
    for (std::size_t count = below(10) == 0 ? 30 : 1 + below(3); count > 0; --count) {
      const std::string key = "key/" + std::to_string(below(below(2) == 0 ? 4 : 48));
      if (below(3) == 0) {
        batch.erase(key);
        continue;
      }
      std::string value = std::to_string(rng_());
      value.resize(below(60) == 0 ? 1500 : below(40), 'x');
      batch.set(key, value);
    }
    return batch;
  }

  // Usually too quick for the failure detector.
  void restart(std::size_t member) {
    constexpr std::array<Duration, 4> steps{Duration{0}, -std::chrono::hours{1},
                                            std::chrono::years{30}, -std::chrono::years{49}};
    clock_steps_[member] = steps[below(steps.size())];
    capable_ = below(5) == 0 ? capable_ & ~only(member) : capable_ | only(member);
    world_.kill(member);
    injector_.start_and_join(member);
  }

  // --- Convergence

  [[nodiscard]] bool is_member(std::size_t observer, std::size_t other) const {
    const auto seen = world_.sees(observer, other);
    return seen == MemberState::alive || seen == MemberState::suspect;
  }

  // The members with the feature that can get the owner's map by TCP, directly or from each other.
  [[nodiscard]] Members readers_of(std::size_t owner) const {
    const Epoch& epoch = truth_.epochs().back();
    const Members candidates = epoch.running & capable_;
    Members reached = only(owner);
    for (Members before = 0; before != reached;) {
      before = reached;
      for (const std::size_t reader : list_of(candidates & ~before)) {
        // That a member has lost the feature is noticed by a probe, and confirmed by TCP.
        const Members sources = before & epoch.tcp[reader] & (capable_ | epoch.udp[reader]);
        const auto is_source = [&](std::size_t source) {
          return has(epoch.tcp[source], reader) && is_member(reader, source) &&
                 is_member(source, reader);
        };
        if (is_member(reader, owner) && std::ranges::any_of(list_of(sources), is_source)) {
          reached |= only(reader);
        }
      }
    }
    return reached & capable_;
  }

  // Permanent faults can make members die and return for ever, so a pair counts once it has been
  // current, and is excused once it has been disconnected.
  void await_convergence() {
    const Duration begin = injector_.now();
    const Duration interval = truth_.bounds().interval;
    std::set<std::pair<std::size_t, std::size_t>> behind;  // owner and reader
    for (const std::size_t owner : list_of(truth_.epochs().back().running)) {
      for (const std::size_t reader : list_of(capable_)) behind.emplace(owner, reader);
    }
    injector_.run_until(begin + 5 * interval);  // for the joins after restarts
    while (!behind.empty() && injector_.now() - begin < std::chrono::minutes{5} + 200 * interval) {
      std::vector<Members> readers(schedule_.size());
      for (const auto& [owner, reader] : behind) {
        if (readers[owner] == 0) readers[owner] = readers_of(owner);
      }
      std::erase_if(behind, [&](const auto& pair) {
        if (!has(readers[pair.first], pair.second)) return true;
        const bool current = checker_.is_current(pair.second, pair.first);
        outcome_.converged += current ? 1 : 0;
        return current;
      });
      outcome_.convergence = injector_.now() - begin;
      injector_.run_until(injector_.now() + interval);
    }
    if (behind.empty()) return;
    add(Check::state_diverged, World::name_of(behind.begin()->second) +
                                   " lacks the newest map of " +
                                   World::name_of(behind.begin()->first));
  }

  const Schedule& schedule_;
  Truth truth_;
  std::mt19937_64 rng_;
  Members capable_;                    // their next or current process has replicated state
  std::vector<Duration> clock_steps_;  // by member
  StateChecker checker_;
  World world_;
  Injector injector_;
  ReplicationOutcome outcome_;
};

}  // namespace

ReplicationOutcome run_with_state(const Schedule& schedule) {
  return ReplicationRun{schedule}.finish();
}

}  // namespace gossipod::sim::schedules
