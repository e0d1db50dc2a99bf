#include "detection.h"

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>

#include "failure.h"
#include "measures.h"
#include "text.h"

namespace gossipod::sim::experiments {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

// A cluster size and how it is sampled.
struct Size {
  std::size_t members;
  std::size_t failures;  // consecutive failures in one run
  std::size_t seeds;
  std::size_t quick;  // seeds with --quick
  double seconds;     // approximate CPU time of one run
};

std::vector<Runs> both(const Size& size) {
  return {{memberlist_rules(), (size.seeds + 3) / 4, (size.quick + 3) / 4},
          {gossipod_defaults(), size.seeds, size.quick}};
}

std::size_t random_live_member(Testbed& testbed) {
  for (;;) {
    const std::size_t member = testbed.below(testbed.size());
    if (testbed.world().runs(member)) return member;
  }
}

Variant with_witness_timeout(Variant variant, Duration witness_timeout) {
  return with(std::move(variant),
              [witness_timeout](Config& config) { config.witness_timeout = witness_timeout; });
}

}  // namespace

Outcome sequential_failures(const Variant& variant, std::uint64_t seed, std::size_t members,
                            std::size_t failures, bool hosts) {
  Testbed testbed{seed, members, variant};
  Outcome outcome;
  for (std::size_t i = 0; i < failures; ++i) {
    const FailureKind kind = hosts ? FailureKind::host : FailureKind::process;
    inject(testbed, {.victims = {random_live_member(testbed)}, .kind = kind}, outcome);
    testbed.world().run_for(milliseconds{testbed.below(1000)});
  }
  return outcome;
}

Experiment crash() {
  Experiment experiment{"crash",
                        "Process crash",
                        "A process is killed. Its host stays up and refuses connections.",
                        {}};
  const std::vector<Size> sizes{
      {10, 1, 400, 40, 0.05}, {50, 1, 300, 20, 0.2}, {200, 20, 10, 2, 4}, {1000, 10, 2, 0, 60}};
  for (const Size& size : sizes) {
    experiment.scenarios.push_back({members_text(size.members),
                                    both(size),
                                    [size](const Variant& variant, std::uint64_t seed) {
                                      return sequential_failures(variant, seed, size.members,
                                                                 size.failures, false);
                                    },
                                    size.seconds,
                                    {detection_time({.p99 = 0.5}), as_detail(first_detection()),
                                     datagrams_per_failure(), detection_errors()}});
    experiment.scenarios.back().members = size.members;
  }
  return experiment;
}

Experiment crash_many() {
  Experiment experiment{"crash-many",
                        "Simultaneous crashes",
                        "A tenth of the processes are killed at the same moment.",
                        {}};
  const auto add = [&](std::size_t killed, const Size& size, TimeGoals goals) {
    experiment.scenarios.push_back({std::to_string(killed) + " of " + members_text(size.members),
                                    both(size),
                                    [size, killed](const Variant& variant, std::uint64_t seed) {
                                      Testbed testbed{seed, size.members, variant};
                                      Outcome outcome;
                                      inject(testbed, {.victims = testbed.choose(killed)}, outcome);
                                      return outcome;
                                    },
                                    size.seconds,
                                    {detection_time(goals), as_detail(first_detection()),
                                     as_detail(datagrams_per_failure()), detection_errors()}});
  };
  add(20, {200, 1, 20, 3, 2}, {.max = 1.5});
  add(100, {1000, 1, 2, 0, 40}, {.max = 1.5});
  return experiment;
}

Experiment host() {
  Experiment experiment{"host",
                        "Host failure",
                        "Nothing answers at a host's address. gossipod runs with a "
                        "`witness_timeout` of 2.5 s and the default of 4 s.",
                        {}};
  const std::vector<Size> sizes{
      {10, 1, 300, 40, 0.05}, {50, 1, 200, 20, 0.2}, {200, 20, 6, 2, 6}, {1000, 10, 1, 0, 60}};
  for (const Size& size : sizes) {
    const auto run = [size](const Variant& variant, std::uint64_t seed) {
      return sequential_failures(variant, seed, size.members, size.failures, true);
    };
    std::vector<Runs> variants = both(size);
    variants[1].variant = with_witness_timeout(gossipod_defaults(), milliseconds{2500});
    experiment.scenarios.push_back(
        {members_text(size.members) + ", 2.5 s",
         variants,
         run,
         size.seconds,
         {detection_time({3.5, 5, 8}), as_detail(datagrams_per_failure()), detection_errors()}});
    experiment.scenarios.back().members = size.members;
    experiment.scenarios.back().detail = size.members != 50;
    variants = both(size);
    variants[0].seeds = variants[0].quick = 0;  // identical to the previous scenario
    experiment.scenarios.push_back(
        {members_text(size.members) + ", 4 s",
         variants,
         run,
         size.seconds,
         {detection_time({5, 6.5, 8}), as_detail(datagrams_per_failure()), detection_errors()}});
    experiment.scenarios.back().members = size.members;
    experiment.scenarios.back().detail = size.members != 50;
  }
  return experiment;
}

Experiment small() {
  Experiment experiment{"small",
                        "Small clusters",
                        "Members fail until one is left. No peer can confirm its suspicions, so it "
                        "waits for the suspicion timeout unless a watch connection closes.",
                        {}};
  for (std::size_t members = 2; members <= 5; ++members) {
    for (const FailureKind kind : {FailureKind::process, FailureKind::host}) {
      const bool killed = kind == FailureKind::process;
      const Duration timeout = seconds{150};
      const TimeGoals goals = killed ? TimeGoals{.p99 = 0.5} : TimeGoals{};
      const TimeGoals goals_at_once = killed ? TimeGoals{.max = 1.5} : TimeGoals{};
      const std::string name = members_text(members) + (killed ? " killed" : " lost");
      const std::string title = members_text(members) + (killed ? ", crash" : ", host failure");
      experiment.scenarios.push_back(
          {name + " one by one",
           both({members, 1, 400, 20, 0.05}),
           [=](const Variant& variant, std::uint64_t seed) {
             Testbed testbed{seed, members, variant};
             Outcome outcome;
             for (std::size_t left = members; left > 1; --left) {
               inject(testbed, {{random_live_member(testbed)}, kind, timeout}, outcome);
             }
             return outcome;
           },
           0.05,
           {detection_time(goals), detection_errors()},
           title + ", one at a time"});
      experiment.scenarios.back().detail = members != 3 && members != 5;
      if (members == 2) continue;
      experiment.scenarios.push_back(
          {name + " at once, but one",
           both({members, 1, 400, 20, 0.05}),
           [=](const Variant& variant, std::uint64_t seed) {
             Testbed testbed{seed, members, variant};
             Outcome outcome;
             inject(testbed, {testbed.choose(members - 1), kind, timeout}, outcome);
             return outcome;
           },
           0.05,
           {detection_time(goals_at_once), detection_errors()},
           title + ", all but one at once"});
      experiment.scenarios.back().detail = members != 5;
    }
  }
  return experiment;
}

Experiment mixed() {
  Experiment experiment{"mixed",
                        "Mixed clusters",
                        "In the gossipod column, half of the members follow memberlist's rules.",
                        {}};
  for (const std::size_t members : {std::size_t{10}, std::size_t{50}}) {
    for (const FailureKind kind : {FailureKind::process, FailureKind::host}) {
      for (const std::size_t parity : {std::size_t{0}, std::size_t{1}}) {
        const bool closes_bonds = kind == FailureKind::process && parity == 0;
        Figure detection = detection_time(closes_bonds ? TimeGoals{.max = 4} : TimeGoals{});
        detection.limited_by_baseline = true;
        std::string name = members_text(members) + ", one of ";
        name += parity == 0 ? "ours is " : "memberlist's is ";
        name += kind == FailureKind::process ? "killed" : "lost with its host";
        std::string title = members_text(members);
        title += kind == FailureKind::process ? ", crash of a " : ", host failure of a ";
        title += parity == 0 ? "gossipod node" : "memberlist node";
        experiment.scenarios.push_back(
            {name,
             {{memberlist_rules(), 50, 10}, {mixed_rules(), 100, 10}},
             [=](const Variant& variant, std::uint64_t seed) {
               Testbed testbed{seed, members, variant};
               const std::size_t victim = 2 * testbed.below(members / 2) + parity;
               Outcome outcome;
               inject(testbed, {.victims = {victim}, .kind = kind}, outcome);
               return outcome;
             },
             members == 10 ? 0.06 : 0.3,
             {detection, detection_errors()},
             title});
        experiment.scenarios.back().detail = members != 50;
      }
    }
  }
  return experiment;
}

}  // namespace gossipod::sim::experiments
