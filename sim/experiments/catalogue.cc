#include "catalogue.h"

#include <chrono>
#include <cstddef>
#include <cstdint>

#include "deaths.h"
#include "lifeguard.h"
#include "measures.h"
#include "stage.h"
#include "strike.h"
#include "troubles.h"

namespace gossipod::sim::experiments {
namespace {

Outcome lost_host_under_loss(const Way& way, std::uint64_t seed) {
  Stage stage{seed, 20, way};
  stage.world().set_weather({.loss_per_thousand = 250});
  Outcome outcome;
  stage.watch(
      std::chrono::minutes{5}, [](std::size_t) { return true; }, outcome);
  strike(stage, {.victims = stage.choose(1), .death = Death::host}, outcome);
  return outcome;
}

// Without the ping by TCP, lost datagrams lead to suspicions.
Outcome loss_without_streams(const Way& way, std::uint64_t seed) {
  Stage stage{seed, 20, way};
  for (std::size_t from = 0; from < stage.size(); ++from) {
    for (std::size_t to = 0; to < stage.size(); ++to) {
      stage.world().loop().cut_streams(World::endpoint_of(from), World::endpoint_of(to));
    }
  }
  stage.world().set_weather({.loss_per_thousand = 500});
  Outcome outcome;
  stage.watch(
      std::chrono::minutes{5}, [](std::size_t) { return true; }, outcome);
  return outcome;
}

// What each rule is good for: the others stay on.
Experiment without() {
  Experiment experiment{
      "without",
      "Each rule of the detector off in turn: a process is killed; a host is lost; "
      "a quarter of all packets is lost for 5 minutes, and then a host; "
      "half of all datagrams are lost and TCP is blocked; 2 of 20 members are cut off for 10 s in "
      "every 20 s; and the part of `interval` in which most is removed, packets waiting.",
      {},
      true};
  std::vector<Way> ways = each_rule_off();
  ways.insert(ways.begin(), ours());
  ways.push_back(memberlists());
  const auto add = [&](Scenario scenario, std::size_t seeds, std::size_t quick) {
    for (const Way& way : ways) scenario.ways.push_back({way, seeds, quick});
    experiment.scenarios.push_back(std::move(scenario));
  };
  const auto deaths = [](bool hosts) {
    return
        [hosts](const Way& way, std::uint64_t seed) { return one_by_one(way, seed, 50, 1, hosts); };
  };
  add({"50 members, killed", {}, deaths(false), 0.2, {all_know({})}}, 100, 10);
  add({"50 members, host lost", {}, deaths(true), 0.2, {all_know({})}}, 100, 10);
  add({"20 members, 25 % loss", {}, lost_host_under_loss, 0.2, {wrongs({}), all_know({})}}, 30, 3);
  add({"20 members, 50 % loss, no TCP", {}, loss_without_streams, 0.5, {wrongs({})}}, 6, 1);
  add({"20 members, 2 flapping",
       {},
       flapping_minutes,
       0.2,
       {changes_of_the_faulty(),
        {"removed, of the others", {in_a_run("removed", &Outcome::removed)}, {}, {}}}},
      6, 2);
  add({"`interval`",
       {},
       hot_interval,
       25,
       {{"FP and FP− of a run",
         {in_a_run("FP", &Outcome::removed), in_a_run("FP−", &Outcome::removed_by_well)},
         {},
         {}}}},
      2, 0);
  return experiment;
}

}  // namespace

std::vector<Experiment> catalogue() {
  return {crash(), crash_many(), host(),  loss(),  one_way(),  flip_flop(), lossy_members(),
          churn(), forged(),     small(), mixed(), interval(), threshold(), without()};
}

}  // namespace gossipod::sim::experiments
