#include "troubles.h"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "measures.h"
#include "stage.h"
#include "text.h"

namespace gossipod::sim::experiments {
namespace {

using std::chrono::milliseconds;
using std::chrono::minutes;
using std::chrono::seconds;

constexpr std::size_t faulty = 10;  // members with a bad network, as in the paper on Rapid

// As others see one of them.
Figure changes(std::optional<double> most, std::string published = {}) {
  return {"changes of a faulty member in 10 minutes",
          {{"changes",
            [](const Outcome& outcome) {
              return static_cast<double>(outcome.changes) / outcome.watched * 600;
            },
            most}},
          std::move(published),
          {}};
}

Figure smallest_view(std::string published) {
  return {"members in a view, at least",
          {{"members", [](const Outcome& outcome) { return outcome.members_least; }, {}}},
          std::move(published),
          {}};
}

// How many members one of the well counts.
void look_at_a_view(Stage& stage, std::size_t viewer, Outcome& outcome) {
  double count = 0;
  for (std::size_t i = 0; i < stage.size(); ++i) {
    const auto state = stage.world().sees(viewer, i);
    if (state == MemberState::alive || state == MemberState::suspect) ++count;
  }
  outcome.members_least = std::min(outcome.members_least, count);
}

std::size_t someone_well(const Stage& stage, const Stage::IsWell& is_well) {
  std::size_t member = 0;
  while (member + 1 < stage.size() && !is_well(member)) ++member;
  return member;
}

// What comes for them is lost for 20 s, and gets through for 20 s, datagrams and streams.
Outcome flip_flopping(const Way& way, std::uint64_t seed, std::size_t members) {
  Stage stage{seed, members, way};
  World& world = stage.world();
  const std::vector<std::size_t> bad = stage.choose(faulty);
  const auto is_well = all_but(members, bad);
  const std::size_t viewer = someone_well(stage, is_well);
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
    stage.watch(seconds{2}, is_well, outcome);
    look_at_a_view(stage, viewer, outcome);
  }
  return outcome;
}

// They are away for four of five moments of 10 ms. Streams repeat what is lost, as TCP does.
Outcome losing(const Way& way, std::uint64_t seed, std::size_t members) {
  Stage stage{seed, members, way};
  World& world = stage.world();
  const std::vector<std::size_t> bad = stage.choose(faulty);
  const auto is_well = all_but(members, bad);
  const std::size_t viewer = someone_well(stage, is_well);
  Outcome outcome;
  for (int second = 0; second < 600; ++second) {
    for (int moment = 0; moment < 100; ++moment) {
      for (const std::size_t member : bad) {
        const bool away = stage.below(5) != 0;
        world.loop().set_group(World::endpoint_of(member),
                               away ? static_cast<std::uint32_t>(1 + member) : 0);
      }
      if (moment < 99) world.run_for(milliseconds{10});
    }
    stage.watch(milliseconds{10}, is_well, outcome);
    look_at_a_view(stage, viewer, outcome);
  }
  return outcome;
}

// One of the last ten leaves each second, is gone half a second later, and comes back as a new
// process some seconds after that.
Outcome coming_and_going(const Way& way, std::uint64_t seed, std::size_t members) {
  constexpr std::size_t restless = 10;
  Stage stage{seed, members, way};
  World& world = stage.world();
  const auto stays = [&](std::size_t member) { return member + restless < members; };
  Outcome outcome;
  for (std::size_t second = 0; second < 300; ++second) {
    const std::size_t member = members - 1 - second % restless;
    const bool leaves = world.runs(member);
    if (leaves) {
      world.leave(member);
    } else {
      world.start(member);
      world.join(member, stage.below(members - restless));
    }
    world.run_for(milliseconds{500});
    if (leaves) world.kill(member);
    world.run_for(milliseconds{500});
    for (const Heard& heard : world.heard()) {
      const bool is_restless = !stays(Stage::member_called(heard.about));
      if (heard.kind == swim::Event::Kind::dead && is_restless) ++outcome.left_dead;
    }
    stage.count_told(stays, outcome);
  }
  return outcome;
}

// A claim that `about` is suspect (3) or dead (5), in memberlist's msgpack.
std::vector<std::uint8_t> claim(std::uint8_t type, Incarnation incarnation, std::string_view about,
                                std::string_view from) {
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

// Each second one member tells three others something bad about somebody.
Outcome lying(const Way& way, std::uint64_t seed, std::size_t members, std::uint8_t type) {
  Stage stage{seed, members, way};
  World& world = stage.world();
  const std::size_t liar = stage.below(members);
  Outcome outcome;
  for (int second = 0; second < 120; ++second) {
    const std::size_t victim = stage.below(members);
    if (victim != liar) {
      const auto lie =
          claim(type, world.incarnation(victim), World::name_of(victim), World::name_of(liar));
      for (const std::size_t to : stage.choose(4)) {
        if (to != victim && to != liar) world.say(liar, to, lie);
      }
    }
    stage.watch(
        seconds{1}, [](std::size_t) { return true; }, outcome);
  }
  return outcome;
}

}  // namespace

Outcome lossy_minutes(const Way& way, std::uint64_t seed, std::size_t members,
                      std::uint32_t lost_per_thousand, int minutes) {
  Stage stage{seed, members, way};
  stage.world().set_weather({.loss_per_thousand = lost_per_thousand});
  Outcome outcome;
  stage.watch(
      std::chrono::minutes{minutes}, [](std::size_t) { return true; }, outcome);
  return outcome;
}

Outcome flapping_minutes(const Way& way, std::uint64_t seed) {
  constexpr std::size_t members = 20;
  Stage stage{seed, members, way};
  const std::vector<std::size_t> bad = stage.choose(2);
  const auto is_well = all_but(members, bad);
  Outcome outcome;
  for (int cycle = 0; cycle < 15; ++cycle) {
    for (const std::size_t member : bad) {
      stage.world().loop().set_group(World::endpoint_of(member),
                                     static_cast<std::uint32_t>(1 + member));
    }
    stage.watch(seconds{10}, is_well, outcome);
    stage.world().heal();
    stage.watch(seconds{10}, is_well, outcome);
  }
  return outcome;
}

Figure changes_of_the_faulty() { return changes({}); }

Experiment loss() {
  Experiment experiment{
      "loss", "That share of all datagrams is lost for 10 minutes. Everybody is well.", {}};
  for (const std::uint32_t percent : {0u, 5u, 25u}) {
    for (const std::size_t members : {std::size_t{5}, std::size_t{10}, std::size_t{50}}) {
      experiment.scenarios.push_back(
          {std::to_string(members) + " members, " + std::to_string(percent) + " %",
           {{memberlists(), 10, 2}, {ours(), 40, 3}},
           [=](const Way& way, std::uint64_t seed) {
             return lossy_minutes(way, seed, members, 10 * percent, 10);
           },
           0.04 * static_cast<double>(members),
           {wrongs(), traffic()}});
    }
  }
  return experiment;
}

Experiment one_way() {
  Experiment experiment{"one-way",
                        "Datagrams of 3 of 50 members pass in one direction only, for 5 minutes; "
                        "streams pass in both.",
                        {}};
  for (const bool deaf : {true, false}) {
    experiment.scenarios.push_back({deaf ? "nothing arrives" : "nothing leaves",
                                    {{memberlists(), 10, 2}, {ours(), 20, 3}},
                                    [=](const Way& way, std::uint64_t seed) {
                                      Stage stage{seed, 50, way};
                                      const auto bad = stage.choose(3);
                                      for (const std::size_t member : bad) {
                                        if (deaf) {
                                          stage.world().deafen(member);
                                        } else {
                                          stage.world().mute(member);
                                        }
                                      }
                                      Outcome outcome;
                                      stage.watch(minutes{5}, all_but(50, bad), outcome);
                                      return outcome;
                                    },
                                    1,
                                    {wrongs(), changes(2), traffic()}});
  }
  return experiment;
}

namespace {

struct Seeds {
  std::size_t all = 0;
  std::size_t quick = 0;  // of the short form
  double seconds = 1;     // that one takes
};

Scenario faulty_among(std::size_t members,
                      Outcome (*run)(const Way&, std::uint64_t seed, std::size_t members),
                      const Seeds& seeds, std::string published) {
  return {members_text(members),
          {{memberlists(), (seeds.all + 1) / 2, seeds.quick}, {ours(), seeds.all, seeds.quick}},
          [=](const Way& way, std::uint64_t seed) { return run(way, seed, members); },
          seeds.seconds,
          {wrongs(), changes(2), smallest_view(std::move(published))}};
}

}  // namespace

Experiment flip_flop() {
  Experiment experiment{"flip-flop",
                        "What is sent to 10 members is lost for 20 s, arrives for 20 s, and so on "
                        "for 15 minutes: RP-3, of the paper on Rapid. Our suspects are "
                        "those that the deaf members mark locally while they are isolated.",
                        {}};
  experiment.scenarios = {faulty_among(200, flip_flopping, {2, 1, 30}, ""),
                          faulty_among(1000, flip_flopping, {1, 0, 300}, "993")};
  return experiment;
}

Experiment lossy_members() {
  Experiment experiment{"lossy-members",
                        "Four fifths of what 10 members send or should get are lost for 10 "
                        "minutes: RP-4, of the paper on Rapid.",
                        {}};
  experiment.scenarios = {faulty_among(200, losing, {1, 1, 100}, "992 of 1,000")};
  return experiment;
}

Experiment churn() {
  return {
      "churn",
      "Each second one of ten members leaves, or comes back as a new process, for 5 minutes.",
      {{"50 members",
        {{memberlists(), 10, 1}, {ours(), 40, 2}},
        [](const Way& way, std::uint64_t seed) { return coming_and_going(way, seed, 50); },
        1,
        {wrongs(), {"left, and told dead", {in_a_run("told", &Outcome::left_dead, 0)}, {}, {}}}}}};
}

Experiment forged() {
  Experiment experiment{"forged",
                        "Each second one member tells up to four others something false about a "
                        "member that is well, for 2 minutes, without keys.",
                        {}};
  for (const bool dead : {false, true}) {
    // Whoever may speak is believed at once, as with memberlist; the accused contradicts.
    const std::optional<double> removed = dead ? std::nullopt : std::optional{0.0};
    experiment.scenarios.push_back(
        {dead ? "50 members, \"it is dead\"" : "50 members, \"it may be dead\"",
         {{memberlists(), 10, 2}, {ours(), 20, 3}},
         [=](const Way& way, std::uint64_t seed) {
           return lying(way, seed, 50, dead ? std::uint8_t{5} : std::uint8_t{3});
         },
         0.5,
         {wrongs(removed)}});
  }
  return experiment;
}

}  // namespace gossipod::sim::experiments
