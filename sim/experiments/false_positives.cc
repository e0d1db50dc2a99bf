#include "false_positives.h"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "measures.h"
#include "testbed.h"
#include "text.h"

namespace gossipod::sim::experiments {
namespace {

using std::chrono::milliseconds;
using std::chrono::minutes;
using std::chrono::seconds;

constexpr std::size_t faulty = 10;  // members with a faulty network, as in the Rapid paper

Figure smallest_member_count(std::string published) {
  return {"Smallest member count",
          {{"members", [](const Outcome& outcome) { return outcome.members_min; }, {}}},
          std::move(published)};
}

// Records how many live members `viewer` sees.
void sample_member_count(Testbed& testbed, std::size_t viewer, Outcome& outcome) {
  double count = 0;
  for (std::size_t i = 0; i < testbed.size(); ++i) {
    const auto state = testbed.world().sees(viewer, i);
    if (state == MemberState::alive || state == MemberState::suspect) ++count;
  }
  outcome.members_min = std::min(outcome.members_min, count);
}

std::size_t first_healthy_member(const Testbed& testbed, const Testbed::MemberFilter& is_healthy) {
  std::size_t member = 0;
  while (member + 1 < testbed.size() && !is_healthy(member)) ++member;
  return member;
}

// Inbound UDP and TCP traffic of the faulty members is alternately dropped and delivered for 20 s.
Outcome run_flip_flop(const Variant& variant, std::uint64_t seed, std::size_t members) {
  Testbed testbed{seed, members, variant};
  World& world = testbed.world();
  const std::vector<std::size_t> bad = testbed.choose(faulty);
  const auto is_healthy = all_but(members, bad);
  const std::size_t viewer = first_healthy_member(testbed, is_healthy);
  Outcome outcome;
  for (int second = 0; second < 900; second += 2) {
    if (second % 40 == 20) world.heal();
    if (second % 40 == 0) {
      for (const std::size_t to : bad) {
        for (std::size_t from = 0; from < members; ++from) {
          if (from != to) world.cut(from, to);
        }
      }
    }
    testbed.watch(seconds{2}, is_healthy, outcome);
    sample_member_count(testbed, viewer, outcome);
  }
  return outcome;
}

// Each second, one of the last ten members either leaves and exits half a second later, or rejoins
// as a new process.
Outcome run_churn(const Variant& variant, std::uint64_t seed, std::size_t members) {
  constexpr std::size_t churning = 10;
  Testbed testbed{seed, members, variant};
  World& world = testbed.world();
  const auto stays = [&](std::size_t member) { return member + churning < members; };
  Outcome outcome;
  for (std::size_t second = 0; second < 300; ++second) {
    const std::size_t member = members - 1 - second % churning;
    const bool leaves = world.runs(member);
    if (leaves) {
      world.leave(member);
    } else {
      world.start(member);
      world.join(member, testbed.below(members - churning));
    }
    world.run_for(milliseconds{500});
    if (leaves) world.kill(member);
    world.run_for(milliseconds{500});
    for (const Heard& heard : world.heard()) {
      const bool is_churning = !stays(Testbed::index_of(heard.about));
      if (heard.kind == swim::Event::Kind::dead && is_churning) ++outcome.left_dead;
    }
    testbed.count_events(stays, outcome);
  }
  return outcome;
}

// Encodes a suspect (3) or dead (5) message about `about` in memberlist's msgpack format.
std::vector<std::uint8_t> encode_update(std::uint8_t type, Incarnation incarnation,
                                        std::string_view about, std::string_view from) {
  std::vector<std::uint8_t> bytes{type, 0x83};
  const auto text = [&](std::string_view words) {
    bytes.push_back(static_cast<std::uint8_t>(0xa0 + words.size()));
    bytes.insert(bytes.end(), words.begin(), words.end());
  };
  text("From");
  text(from);
  text("Incarnation");
  bytes.push_back(0xce);
  for (int shift = 24; shift >= 0; shift -= 8) {
    bytes.push_back(static_cast<std::uint8_t>(incarnation.value() >> shift));
  }
  text("Node");
  text(about);
  return bytes;
}

// Each second, one member sends a forged message about a random member to up to four others.
Outcome run_forged(const Variant& variant, std::uint64_t seed, std::size_t members,
                   std::uint8_t type) {
  Testbed testbed{seed, members, variant};
  World& world = testbed.world();
  const std::size_t forger = testbed.below(members);
  Outcome outcome;
  for (int second = 0; second < 120; ++second) {
    const std::size_t victim = testbed.below(members);
    if (victim != forger) {
      const auto message = encode_update(type, world.incarnation(victim), World::name_of(victim),
                                         World::name_of(forger));
      for (const std::size_t to : testbed.choose(4)) {
        if (to != victim && to != forger) world.say(forger, to, message);
      }
    }
    testbed.watch(
        seconds{1}, [](std::size_t) { return true; }, outcome);
  }
  return outcome;
}

}  // namespace

Outcome run_loss(const Variant& variant, std::uint64_t seed, std::size_t members,
                 std::uint32_t lost_per_thousand, int minutes) {
  Testbed testbed{seed, members, variant};
  testbed.world().set_weather({.loss_per_thousand = lost_per_thousand});
  Outcome outcome;
  testbed.watch(
      std::chrono::minutes{minutes}, [](std::size_t) { return true; }, outcome);
  return outcome;
}

// The faulty members are disconnected in 80 % of all 10 ms slots. TCP retransmits lost data.
Outcome run_lossy_members(const Variant& variant, std::uint64_t seed, std::size_t members) {
  Testbed testbed{seed, members, variant};
  World& world = testbed.world();
  const std::vector<std::size_t> bad = testbed.choose(faulty);
  const auto is_healthy = all_but(members, bad);
  const std::size_t viewer = first_healthy_member(testbed, is_healthy);
  Outcome outcome;
  for (int second = 0; second < 600; ++second) {
    for (int slot = 0; slot < 100; ++slot) {
      for (const std::size_t member : bad) {
        const bool disconnected = testbed.below(5) != 0;
        world.loop().set_group(World::endpoint_of(member),
                               disconnected ? static_cast<std::uint32_t>(1 + member) : 0);
      }
      testbed.watch(milliseconds{10}, is_healthy, outcome);
    }
    sample_member_count(testbed, viewer, outcome);
  }
  return outcome;
}

Outcome run_flapping(const Variant& variant, std::uint64_t seed) {
  constexpr std::size_t members = 20;
  Testbed testbed{seed, members, variant};
  const std::vector<std::size_t> bad = testbed.choose(2);
  const auto is_healthy = all_but(members, bad);
  Outcome outcome;
  for (int cycle = 0; cycle < 15; ++cycle) {
    for (const std::size_t member : bad) {
      testbed.world().loop().set_group(World::endpoint_of(member),
                                       static_cast<std::uint32_t>(1 + member));
    }
    testbed.watch(seconds{10}, is_healthy, outcome);
    testbed.world().heal();
    testbed.watch(seconds{10}, is_healthy, outcome);
  }
  return outcome;
}

Experiment loss() {
  Experiment experiment{
      "loss",
      "Packet loss",
      "The given share of all datagrams is dropped for 10 minutes. All members are healthy.",
      {}};
  for (const std::uint32_t percent : {0u, 5u, 25u}) {
    for (const std::size_t members : {std::size_t{5}, std::size_t{10}, std::size_t{50}}) {
      experiment.scenarios.push_back(
          {std::to_string(members) + " members, " + std::to_string(percent) + " %",
           {{memberlist_rules(), 10, 2}, {gossipod_defaults(), 40, 3}},
           [=](const Variant& variant, std::uint64_t seed) {
             return run_loss(variant, seed, members, 10 * percent, 10);
           },
           0.04 * static_cast<double>(members),
           {false_events(), traffic()}});
      experiment.scenarios.back().detail = members != 50 || percent == 5;
    }
  }
  return experiment;
}

Experiment one_way() {
  Experiment experiment{
      "one-way",
      "One-way UDP",
      "For 5 minutes, UDP works in only one direction for 3 of 50 members. TCP works in both.",
      {}};
  for (const bool inbound : {true, false}) {
    experiment.scenarios.push_back(
        {inbound ? "nothing arrives" : "nothing leaves",
         {{memberlist_rules(), 10, 2}, {gossipod_defaults(), 20, 3}},
         [=](const Variant& variant, std::uint64_t seed) {
           Testbed testbed{seed, 50, variant};
           const auto bad = testbed.choose(3);
           for (const std::size_t member : bad) {
             if (inbound) {
               testbed.world().deafen(member);
             } else {
               testbed.world().mute(member);
             }
           }
           Outcome outcome;
           testbed.watch(minutes{5}, all_but(50, bad), outcome);
           return outcome;
         },
         1,
         {false_events(), as_detail(state_changes(2)), as_detail(traffic())},
         inbound ? "Inbound dropped" : "Outbound dropped"});
  }
  return experiment;
}

namespace {

struct Seeds {
  std::size_t all = 0;
  std::size_t quick = 0;  // with --quick
  double seconds = 1;     // approximate CPU time of one run
};

Scenario faulty_among(std::size_t members,
                      Outcome (*run)(const Variant&, std::uint64_t seed, std::size_t members),
                      const Seeds& seeds, std::string published) {
  return {
      members_text(members),
      {{memberlist_rules(), (seeds.all + 1) / 2, seeds.quick},
       {gossipod_defaults(), seeds.all, seeds.quick}},
      [=](const Variant& variant, std::uint64_t seed) { return run(variant, seed, members); },
      seeds.seconds,
      {false_events(), state_changes(2), as_detail(smallest_member_count(std::move(published)))}};
}

}  // namespace

Experiment flip_flop() {
  Experiment experiment{
      "flip-flop",
      "Flapping network",
      "For 15 minutes, inbound traffic of 10 members is alternately dropped for 20 s and "
      "delivered for 20 s, as in an experiment of the Rapid paper. gossipod's suspect events "
      "are local to the faulty members, which raise them while they are isolated.",
      {}};
  experiment.scenarios = {faulty_among(200, run_flip_flop, {2, 1, 30}, ""),
                          faulty_among(1000, run_flip_flop, {1, 0, 300}, "993")};
  return experiment;
}

Experiment lossy_members() {
  Experiment experiment{
      "lossy-members",
      "Members with heavy packet loss",
      "For 10 minutes, 10 members lose 80 % of their traffic in both directions, as in an "
      "experiment of the Rapid paper.",
      {}};
  experiment.scenarios = {faulty_among(200, run_lossy_members, {1, 1, 100}, "992 of 1,000")};
  return experiment;
}

Experiment churn() {
  return {
      "churn",
      "Churn",
      "For 5 minutes, one of ten members leaves gracefully or rejoins as a new process each "
      "second.",
      {{"50 members",
        {{memberlist_rules(), 10, 1}, {gossipod_defaults(), 40, 2}},
        [](const Variant& variant, std::uint64_t seed) { return run_churn(variant, seed, 50); },
        1,
        {false_events(),
         {"Graceful leaves reported as failures", {per_run("events", &Outcome::left_dead, 0)}}}}}};
}

Experiment forged() {
  Experiment experiment{
      "forged",
      "Forged messages",
      "For 2 minutes, one member of an unencrypted cluster sends a forged message about a "
      "healthy member to up to four others each second.",
      {}};
  for (const bool dead : {false, true}) {
    // As in memberlist, a dead message takes effect at once, and its subject then refutes it.
    const std::optional<double> removed = dead ? std::nullopt : std::optional{0.0};
    experiment.scenarios.push_back(
        {dead ? "50 members, \"it is dead\"" : "50 members, \"it may be dead\"",
         {{memberlist_rules(), 10, 2}, {gossipod_defaults(), 20, 3}},
         [=](const Variant& variant, std::uint64_t seed) {
           return run_forged(variant, seed, 50, dead ? std::uint8_t{5} : std::uint8_t{3});
         },
         0.5,
         {false_events(removed)},
         dead ? "50 members, dead message" : "50 members, suspect message"});
  }
  return experiment;
}

}  // namespace gossipod::sim::experiments
