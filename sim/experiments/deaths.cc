#include "deaths.h"

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>

#include "measures.h"
#include "strike.h"
#include "text.h"

namespace gossipod::sim::experiments {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

// How large a cluster is, how many die in it one after another, how often that is repeated, and
// what a run takes.
struct Size {
  std::size_t members;
  std::size_t deaths;
  std::size_t seeds;
  std::size_t quick;
  double seconds;
};

std::vector<Runs> both(const Size& size) {
  return {{memberlists(), (size.seeds + 3) / 4, (size.quick + 3) / 4},
          {ours(), size.seeds, size.quick}};
}

std::size_t someone_alive(Stage& stage) {
  for (;;) {
    const std::size_t member = stage.below(stage.size());
    if (stage.world().runs(member)) return member;
  }
}

Way patient(Way way, Duration witness_timeout) {
  return with(std::move(way),
              [witness_timeout](Config& config) { config.witness_timeout = witness_timeout; });
}

}  // namespace

Outcome one_by_one(const Way& way, std::uint64_t seed, std::size_t members, std::size_t deaths,
                   bool hosts) {
  Stage stage{seed, members, way};
  Outcome outcome;
  for (std::size_t i = 0; i < deaths; ++i) {
    const Death death = hosts ? Death::host : Death::process;
    strike(stage, {.victims = {someone_alive(stage)}, .death = death}, outcome);
    stage.world().run_for(milliseconds{stage.below(1000)});
  }
  return outcome;
}

Experiment crash() {
  Experiment experiment{
      "crash", "A process is killed; its host lives. Each row counts from that moment.", {}};
  const std::vector<std::pair<Size, const char*>> sizes{{{10, 1, 400, 40, 0.05}, "0.31 / 0.32"},
                                                        {{50, 1, 300, 20, 0.2}, "0.32 / 0.33"},
                                                        {{200, 20, 10, 2, 4}, "0.32 / 0.41"},
                                                        {{1000, 10, 2, 0, 60}, "0.33 / 0.44"}};
  for (const auto& [size, modelled] : sizes) {
    experiment.scenarios.push_back({members_text(size.members),
                                    both(size),
                                    [size = size](const Way& way, std::uint64_t seed) {
                                      return one_by_one(way, seed, size.members, size.deaths,
                                                        false);
                                    },
                                    size.seconds,
                                    {all_know({.nearly_all = 0.5}, {}, modelled), first_knows(),
                                     datagrams_of_a_death(), mistakes()}});
  }
  return experiment;
}

Experiment crash_many() {
  Experiment experiment{"crash-many", "That many processes are killed at one moment.", {}};
  const auto add = [&](std::size_t killed, const Size& size, TimeGoals goals, const char* model) {
    experiment.scenarios.push_back(
        {std::to_string(killed) + " of " + members_text(size.members),
         both(size),
         [size, killed](const Way& way, std::uint64_t seed) {
           Stage stage{seed, size.members, way};
           Outcome outcome;
           strike(stage, {.victims = stage.choose(killed)}, outcome);
           return outcome;
         },
         size.seconds,
         {all_know(goals, {}, model), first_knows(), datagrams_of_a_death(), mistakes()}});
  };
  add(20, {200, 1, 20, 3, 2}, {.most = 1.5}, "0.34, longest 0.90");
  add(100, {1000, 1, 2, 0, 40}, {.most = 1.5}, "0.38, longest 1.15");
  return experiment;
}

Experiment host() {
  Experiment experiment{
      "host",
      "A host is lost, or its network: nobody answers any more. With the default `witness_timeout` "
      "of 4 s the goals are 1.5 s later than with 2.5 s, but for the longest.",
      {}};
  const std::vector<std::pair<Size, const char*>> sizes{{{10, 1, 300, 40, 0.05}, "3.16 / 4.66"},
                                                        {{50, 1, 200, 20, 0.2}, "3.10 / 4.36"},
                                                        {{200, 20, 6, 2, 6}, "3.11 / 4.35"},
                                                        {{1000, 10, 1, 0, 60}, "3.24 / 4.50"}};
  for (const auto& [size, modelled] : sizes) {
    const auto run = [size = size](const Way& way, std::uint64_t seed) {
      return one_by_one(way, seed, size.members, size.deaths, true);
    };
    std::vector<Runs> ways = both(size);
    ways[1].way = patient(ours(), milliseconds{2500});
    experiment.scenarios.push_back(
        {members_text(size.members) + ", 2.5 s",
         ways,
         run,
         size.seconds,
         {all_know({3.5, 5, 8}, {}, modelled), datagrams_of_a_death(), mistakes()}});
    ways = both(size);
    ways[0].seeds = ways[0].quick = 0;  // the same as above
    experiment.scenarios.push_back({members_text(size.members) + ", 4 s",
                                    ways,
                                    run,
                                    size.seconds,
                                    {all_know({5, 6.5, 8}), datagrams_of_a_death(), mistakes()}});
  }
  return experiment;
}

Experiment small() {
  Experiment experiment{
      "small",
      "Few members die one after another, or all but one at once, until one is left. The last "
      "one has no witness: unless a bond to the dead was closed, it waits for the ordinary "
      "timeout.",
      {}};
  for (std::size_t members = 2; members <= 5; ++members) {
    for (const Death death : {Death::process, Death::host}) {
      const bool killed = death == Death::process;
      const Duration patience = seconds{150};
      const TimeGoals goals = killed ? TimeGoals{.nearly_all = 0.5} : TimeGoals{};
      const TimeGoals goals_at_once = killed ? TimeGoals{.most = 1.5} : TimeGoals{};
      const std::string what = members_text(members) + (killed ? " killed" : " lost");
      experiment.scenarios.push_back(
          {what + " one by one",
           both({members, 1, 400, 20, 0.05}),
           [=](const Way& way, std::uint64_t seed) {
             Stage stage{seed, members, way};
             Outcome outcome;
             for (std::size_t left = members; left > 1; --left) {
               strike(stage, {{someone_alive(stage)}, death, patience}, outcome);
             }
             return outcome;
           },
           0.05,
           {all_know(goals), mistakes()}});
      if (members == 2) continue;
      experiment.scenarios.push_back(
          {what + " at once, but one",
           both({members, 1, 400, 20, 0.05}),
           [=](const Way& way, std::uint64_t seed) {
             Stage stage{seed, members, way};
             Outcome outcome;
             strike(stage, {stage.choose(members - 1), death, patience}, outcome);
             return outcome;
           },
           0.05,
           {all_know(goals_at_once), mistakes()}});
    }
  }
  return experiment;
}

Experiment mixed() {
  Experiment experiment{
      "mixed",
      "Half of the members are memberlist's, in the right column. They are to know no later than "
      "where all are, and of a killed process within 4 s.",
      {}};
  for (const std::size_t members : {std::size_t{10}, std::size_t{50}}) {
    for (const Death death : {Death::process, Death::host}) {
      Figure known = all_know(death == Death::process ? TimeGoals{.most = 4} : TimeGoals{});
      known.no_later = true;
      for (const std::size_t parity : {std::size_t{0}, std::size_t{1}}) {
        std::string what = members_text(members) + ", one of ";
        what += parity == 0 ? "ours is " : "memberlist's is ";
        what += death == Death::process ? "killed" : "lost with its host";
        experiment.scenarios.push_back(
            {what,
             {{memberlists(), 50, 10}, {half_and_half(), 100, 10}},
             [=](const Way& way, std::uint64_t seed) {
               Stage stage{seed, members, way};
               const std::size_t victim = 2 * stage.below(members / 2) + parity;
               Outcome outcome;
               strike(stage, {.victims = {victim}, .death = death}, outcome);
               return outcome;
             },
             members == 10 ? 0.06 : 0.3,
             {known, mistakes()}});
      }
    }
  }
  return experiment;
}

}  // namespace gossipod::sim::experiments
