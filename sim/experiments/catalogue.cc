#include "catalogue.h"

#include <chrono>
#include <cstddef>
#include <cstdint>

#include "detection.h"
#include "failure.h"
#include "false_positives.h"
#include "lifeguard.h"
#include "measures.h"
#include "testbed.h"

namespace gossipod::sim::experiments {
namespace {

Outcome lost_host_under_loss(const Variant& variant, std::uint64_t seed) {
  Testbed testbed{seed, 20, variant};
  testbed.world().set_weather({.loss_per_thousand = 250});
  Outcome outcome;
  testbed.watch(
      std::chrono::minutes{5}, [](std::size_t) { return true; }, outcome);
  inject(testbed, {.victims = testbed.choose(1), .kind = FailureKind::host}, outcome);
  return outcome;
}

// With TCP blocked there is no fallback ping, so lost datagrams cause suspicions.
Outcome loss_without_streams(const Variant& variant, std::uint64_t seed) {
  Testbed testbed{seed, 20, variant};
  for (std::size_t from = 0; from < testbed.size(); ++from) {
    for (std::size_t to = 0; to < testbed.size(); ++to) {
      testbed.world().loop().cut_streams(World::endpoint_of(from), World::endpoint_of(to));
    }
  }
  testbed.world().set_weather({.loss_per_thousand = 500});
  Outcome outcome;
  testbed.watch(
      std::chrono::minutes{5}, [](std::size_t) { return true; }, outcome);
  return outcome;
}

// Disables one rule at a time to show its effect.
Experiment without() {
  Experiment experiment{"without",
                        "Effect of each rule",
                        "Each row disables one rule. Packet loss lasts 5 minutes. Flapping members "
                        "are disconnected for 10 s in every 20 s. The last column uses the worst "
                        "cases of the Lifeguard interval experiment, with packets delayed.",
                        {},
                        true};
  std::vector<Variant> variants = ablations();
  variants.insert(variants.begin(), gossipod_defaults());
  variants.push_back(memberlist_rules());
  const auto add = [&](Scenario scenario, std::size_t seeds, std::size_t quick) {
    for (const Variant& variant : variants) scenario.variants.push_back({variant, seeds, quick});
    experiment.scenarios.push_back(std::move(scenario));
  };
  const auto failures = [](bool hosts) {
    return [hosts](const Variant& variant, std::uint64_t seed) {
      return sequential_failures(variant, seed, 50, 1, hosts);
    };
  };
  add({"50 members, killed", {}, failures(false), 0.2, {detection_time({})}, "50 members, crash"},
      100, 10);
  add({"50 members, host lost", {}, failures(true), 0.2, {detection_time({})}}, 100, 10);
  add({"20 members, 25 % loss",
       {},
       lost_host_under_loss,
       0.2,
       {false_events({}), as_detail(detection_time({}))}},
      30, 3);
  add({"20 members, 50 % loss, no TCP", {}, loss_without_streams, 0.5, {false_events({})}}, 6, 1);
  const Figure removed{"False positives", {per_run("dead", &Outcome::removed)}};
  add({"20 members, 2 flapping", {}, run_flapping, 0.2, {state_changes({}), removed}}, 6, 2);
  const Figure fp_per_run{
      "False positives",
      {per_run("FP", &Outcome::removed), per_run("FP−", &Outcome::removed_by_healthy)}};
  add({"`interval`", {}, run_worst_interval, 25, {fp_per_run}, "Lifeguard interval"}, 2, 0);
  return experiment;
}

}  // namespace

std::vector<Experiment> catalogue() {
  return {crash(), crash_many(), host(),  loss(),  one_way(),  flip_flop(), lossy_members(),
          churn(), forged(),     small(), mixed(), interval(), threshold(), without()};
}

}  // namespace gossipod::sim::experiments
