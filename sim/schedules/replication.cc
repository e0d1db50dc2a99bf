#include "replication.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <random>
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

  [[nodiscard]] bool is_linked(std::size_t one, std::size_t other) const {
    const Epoch& epoch = truth_.epochs().back();
    return has(epoch.tcp[one], other) && has(epoch.tcp[other], one) && is_member(one, other) &&
           is_member(other, one);
  }

  // Since when the condition has held at each observation, or `forever`.
  static void observe(Duration& since, bool holds, Duration now) {
    since = holds ? std::min(since, now) : forever;
  }

  void observe_members(Duration now) {
    const std::vector<std::size_t> running = list_of(truth_.epochs().back().running);
    for (const std::size_t one : running) {
      for (const std::size_t other : running) {
        observe(lists_since_[one][other], is_member(one, other), now);
        observe(linked_since_[one][other], is_linked(one, other), now);
      }
    }
    // Gaps between two observations.
    for (const Heard& heard : world_.heard()) {
      if (heard.kind != swim::Event::Kind::join) continue;
      const std::size_t other = std::stoul(heard.about.substr(1));
      for (Duration* since : {&lists_since_[heard.by][other], &linked_since_[heard.by][other],
                              &linked_since_[other][heard.by]}) {
        *since = std::max(*since, now);
      }
    }
    world_.forget_heard();
  }

  // The time that guarantee 5 allows for one link.
  [[nodiscard]] Duration link_time() const {
    const Epoch& epoch = truth_.epochs().back();
    const bool blocked = std::ranges::any_of(list_of(epoch.running), [&](std::size_t member) {
      return (epoch.tcp[member] | only(member)) != epoch.running;
    });
    const auto intervals = static_cast<Duration::rep>(30 + (blocked ? 2 * schedule_.size() : 0));
    const Fault* const loss = schedule_.find(Family::loss);
    const Duration::rep factor = loss != nullptr && loss->is_active(epoch.begin) ? 4 : 1;
    return truth_.bounds().with_stalls(factor * intervals * truth_.bounds().interval);
  }

  // By member: when it must have the owner's newest map if the current links last, or `forever`.
  [[nodiscard]] std::vector<Duration> deadlines_for(std::size_t owner, Duration per_link) const {
    const std::vector<std::size_t> readers = list_of(truth_.epochs().back().running & capable_);
    std::vector<Duration> deadlines(schedule_.size(), forever);
    deadlines[owner] = {};
    for (std::vector<std::size_t> sources{owner}; !sources.empty();) {
      const std::size_t source = sources.back();
      sources.pop_back();
      for (const std::size_t reader : readers) {
        const Duration from = std::max(
            {deadlines[source], linked_since_[reader][source], lists_since_[reader][owner]});
        if (from + per_link >= deadlines[reader]) continue;
        deadlines[reader] = from + per_link;
        sources.push_back(reader);
      }
    }
    return deadlines;
  }

  // Permanent faults can make members die and return for ever, and then their time starts anew.
  void await_convergence() {
    const Duration begin = injector_.now();
    const Duration per_link = link_time();
    const Members running = truth_.epochs().back().running;
    const Duration observed_max = per_link * static_cast<Duration::rep>(schedule_.size() + 1);
    for (bool waits = true; waits && injector_.now() - begin < observed_max;) {
      const Duration now = injector_.now();
      observe_members(now);
      waits = false;
      outcome_.converged = 0;
      for (const std::size_t owner : list_of(running)) {
        const std::vector<Duration> deadlines = deadlines_for(owner, per_link);
        for (const std::size_t reader : list_of(running & capable_)) {
          const Duration deadline = deadlines[reader];
          if (reader == owner || checker_.is_current(reader, owner)) {
            ++outcome_.converged;
            continue;
          }
          if (now >= deadline) {
            return add(Check::state_diverged, World::name_of(reader) + " lacks the newest map of " +
                                                  World::name_of(owner) + " after " +
                                                  seconds_text(now - begin));
          }
          // Members that are not linked yet get some time to find each other.
          waits = waits || deadline != forever || now - begin < per_link;
          if (deadline == forever) continue;
          const double used = 1 - std::chrono::duration<double>{deadline - now} / per_link;
          outcome_.time_used = std::max(outcome_.time_used, used);
        }
      }
      injector_.run_until(now + truth_.bounds().interval);
    }
  }

  const Schedule& schedule_;
  Truth truth_;
  std::mt19937_64 rng_;
  Members capable_;                    // their next or current process has replicated state
  std::vector<Duration> clock_steps_;  // by member
  using ByPair = std::vector<std::vector<Duration>>;
  ByPair lists_since_ = ByPair(schedule_.size(), std::vector(schedule_.size(), forever));
  ByPair linked_since_ = lists_since_;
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
