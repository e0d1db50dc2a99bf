#include "lifeguard.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "measures.h"
#include "stage.h"

namespace gossipod::sim::experiments {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr std::size_t members = 128;
constexpr std::array<std::size_t, 9> blocked_at_once{1, 4, 8, 12, 16, 20, 24, 28, 32};
constexpr std::array<int, 6> anomalies_ms{128, 512, 2048, 8192, 16'384, 32'768};
constexpr std::array<int, 8> pauses_ms{1, 4, 16, 64, 256, 1024, 4096, 16'384};
constexpr std::size_t grid = blocked_at_once.size() * anomalies_ms.size() * pauses_ms.size();
constexpr std::uint64_t runs_published = 4320;  // ten times the grid
constexpr Duration whole = seconds{120};

enum class Block : std::uint8_t { loops, packets, process };

struct Anomaly {
  std::size_t blocked = 1;
  Duration length{};
  Duration pause{};
  Block block = Block::loops;
};

// Any part of the seeds is spread over the grid, and as many as it has points visit each once.
Anomaly point_of_grid(std::uint64_t seed, Block block) {
  constexpr std::uint64_t stride = 211;  // has no divisor in common with the grid
  std::size_t point = seed * stride % grid;
  Anomaly anomaly{.block = block};
  anomaly.blocked = blocked_at_once[point % blocked_at_once.size()];
  point /= blocked_at_once.size();
  anomaly.length = milliseconds{anomalies_ms[point % anomalies_ms.size()]};
  anomaly.pause = milliseconds{pauses_ms[point / anomalies_ms.size()]};
  return anomaly;
}

void begin(World& world, const std::vector<std::size_t>& chosen, const Anomaly& anomaly) {
  for (const std::size_t member : chosen) {
    switch (anomaly.block) {
      case Block::loops:
        world.freeze(member);
        break;
      case Block::packets:
        world.hold(member);
        break;
      case Block::process:
        world.stall(member, anomaly.length);
        break;
    }
  }
}

void end(World& world, const std::vector<std::size_t>& chosen, const Anomaly& anomaly) {
  if (anomaly.block == Block::process) return;
  for (const std::size_t member : chosen) world.release(member);
}

// Again and again for two minutes, and once more.
Outcome again_and_again(const Way& way, std::uint64_t seed, const Anomaly& anomaly) {
  Stage stage{seed, members, way, seconds{15}};
  World& world = stage.world();
  const auto chosen = stage.choose(anomaly.blocked);
  const auto is_well = all_but(members, chosen);
  const auto everybody = [](std::size_t) { return true; };
  const Stage::Traffic before = stage.sent_by(everybody);
  const TimePoint since = world.now();
  Outcome outcome;
  for (bool last = false; !last;) {
    last = world.now() - since >= whole;
    begin(world, chosen, anomaly);
    world.run_for(anomaly.length);
    end(world, chosen, anomaly);
    if (!last) world.run_for(anomaly.pause);
    stage.count_told(is_well, outcome);
  }
  const Stage::Traffic after = stage.sent_by(everybody);
  outcome.packets = after.packets - before.packets;
  outcome.bytes = after.bytes - before.bytes;
  outcome.removed_beside[anomaly.blocked] += outcome.removed;
  return outcome;
}

// When the others are told of each blocked member, as of a death.
Outcome once(const Way& way, std::uint64_t seed, const Anomaly& anomaly) {
  Stage stage{seed, members, way, seconds{15}};
  World& world = stage.world();
  const auto chosen = stage.choose(anomaly.blocked);
  const auto is_well = all_but(members, chosen);
  const TimePoint since = world.now();
  begin(world, chosen, anomaly);
  world.run_for(anomaly.length);
  end(world, chosen, anomaly);
  world.until([&] { return world.settled(); }, whole - anomaly.length);

  struct Told {
    TimePoint first = never;
    std::vector<TimePoint> well = std::vector<TimePoint>(members, never);
  };
  std::vector<Told> told(members);
  for (const Heard& heard : world.heard()) {
    const std::size_t about = Stage::member_called(heard.about);
    if (heard.kind != swim::Event::Kind::dead || is_well(about) || about == heard.by) continue;
    told[about].first = std::min(told[about].first, heard.at);
    if (is_well(heard.by)) {
      told[about].well[heard.by] = std::min(told[about].well[heard.by], heard.at);
    }
  }
  Outcome outcome;
  for (const std::size_t member : chosen) {
    const Told& one = told[member];
    if (one.first == never) continue;
    outcome.first.push_back(seconds_of(one.first - since));
    TimePoint last = since;
    for (std::size_t by = 0; by < members; ++by) {
      if (is_well(by)) last = std::max(last, one.well[by]);
    }
    if (last != never) outcome.all.push_back(seconds_of(last - since));
  }
  stage.count_told(is_well, outcome);
  return outcome;
}

// --- Configurations of the paper

struct Parts {
  std::uint32_t alpha = 5;
  std::uint32_t beta = 1;
  bool probe = false;
  bool buddy = false;
};

Way lifeguard(const Parts& parts) {
  return with(memberlists(), [parts](Config& config) {
    config.suspicion_multiplier = parts.alpha;
    config.suspicion_max_multiplier = parts.beta;
    if (!parts.probe) config.health_max_multiplier = 1;
    config.buddy_system = parts.buddy;
    config.excuse_late_turns = false;
  });
}

struct Configuration {
  std::string name;
  Parts parts;
  std::string removed, messages, first, all;  // published
  std::string removed_model, first_model, all_model;
};

std::vector<Configuration> configurations() {
  return {{"SWIM",
           {},
           "339,002 / 1,326",
           "435.3 / 149.2",
           "12.44 / 16.96 / 19.40",
           "12.90 / 16.93 / 20.17",
           "430,700 / 2,360",
           "12.36 / 16.22",
           "12.78 / 16.31"},
          {"LHA-Probe",
           {.probe = true},
           "229,574 / 436",
           "428.6 / 134.3",
           "12.42 / 17.75 / 20.10",
           "12.90 / 17.98 / 20.56",
           "377,400 / 730",
           "12.39 / 16.83",
           "12.80 / 16.96"},
          {"LHA-Suspicion",
           {.beta = 6},
           "10,174 / 89",
           "484.6 / 158.9",
           "12.42 / 17.47 / 25.41",
           "12.89 / 17.33 / 23.80",
           "10,950 / 57",
           "12.40 / 16.47",
           "12.82 / 16.55"},
          {"Buddy System",
           {.buddy = true},
           "318,935 / 591",
           "435.6 / 147.7",
           "12.45 / 17.12 / 19.16",
           "12.92 / 17.18 / 19.81",
           "426,600 / 967",
           "12.37 / 16.59",
           "12.79 / 16.63"},
          {"Lifeguard",
           {.beta = 6, .probe = true, .buddy = true},
           "5,193 / 25",
           "481.4 / 146.1",
           "12.45 / 17.90 / 21.20",
           "12.91 / 18.05 / 21.68",
           "10,490 / 13",
           "12.39 / 16.72",
           "12.78 / 16.79"}};
}

// Table VII: the median of first detections, in seconds.
struct Multipliers {
  std::uint32_t alpha;
  std::uint32_t beta;
  const char* first;
};
constexpr std::array<Multipliers, 9> table{{{2, 2, "6.61"},
                                            {2, 4, "6.73"},
                                            {2, 6, "6.76"},
                                            {4, 2, "10.32"},
                                            {4, 4, "10.33"},
                                            {4, 6, "10.34"},
                                            {5, 2, "12.41"},
                                            {5, 4, "12.38"},
                                            {5, 6, "12.45"}}};

std::string text_of(const Multipliers& both) {
  return "α " + std::to_string(both.alpha) + ", β " + std::to_string(both.beta);
}

Way lifeguard(const Multipliers& both) {
  return lifeguard({.alpha = both.alpha, .beta = both.beta, .probe = true, .buddy = true});
}

// --- Figures

double in_all(std::uint64_t count, const Outcome& outcome) {
  return static_cast<double>(count) * static_cast<double>(runs_published) /
         static_cast<double>(outcome.runs);
}

Figure false_positives(std::string published, std::string modelled) {
  return {
      "removed in all",
      {{"FP", [](const Outcome& outcome) { return in_all(outcome.removed, outcome); }, 50},
       {"FP−", [](const Outcome& outcome) { return in_all(outcome.removed_by_well, outcome); }, 5}},
      std::move(published),
      std::move(modelled),
      runs_published};
}

Figure sent(std::string published) {
  return {"sent in all",
          {{"millions of datagrams",
            [](const Outcome& outcome) { return in_all(outcome.packets, outcome) / 1e6; },
            {}},
           {"GiB",
            [](const Outcome& outcome) {
              return in_all(outcome.bytes, outcome) / static_cast<double>(1 << 30);
            },
            146.1}},
          std::move(published),
          {},
          runs_published};
}

Figure by_blocked(std::string published) {
  Figure figure{"FP by members blocked", {}, std::move(published), {}, runs_published};
  for (const std::size_t blocked : {8u, 16u, 24u, 32u}) {
    figure.measures.push_back({std::to_string(blocked),
                               [blocked](const Outcome& outcome) {
                                 const auto found = outcome.removed_beside.find(blocked);
                                 const bool any = found != outcome.removed_beside.end();
                                 return in_all(any ? found->second : 0, outcome);
                               },
                               {}});
  }
  return figure;
}

Figure latency(std::string what, std::vector<double> Outcome::*samples,
               std::optional<double> median, std::string published, std::string modelled) {
  const auto share = [samples](double of_all) {
    return [=](const Outcome& outcome) { return quantile(outcome.*samples, of_all); };
  };
  return {std::move(what),
          {{"median", share(0.5), median}, {"99 %", share(0.99), {}}, {"99.9 %", share(0.999), {}}},
          std::move(published),
          std::move(modelled)};
}

}  // namespace

Outcome hot_interval(const Way& way, std::uint64_t seed) {
  std::size_t point = seed * 5 % hot_runs;
  Anomaly anomaly{.block = Block::packets};
  anomaly.blocked = point % 2 == 0 ? 16 : 32;
  point /= 2;
  anomaly.length = milliseconds{anomalies_ms[2 + point % 4]};
  anomaly.pause = milliseconds{pauses_ms[point / 4]};
  return again_and_again(way, seed, anomaly);
}

namespace {

// Ours are only run in some of the rows.
std::vector<Runs> beside_ours(Way theirs, std::size_t seeds, std::size_t ours_seeds,
                              std::size_t quick) {
  return {{std::move(theirs), seeds, quick}, {ours(), ours_seeds, ours_seeds > 0 ? quick : 0}};
}

}  // namespace

Experiment interval() {
  Experiment experiment{
      "interval",
      "Lifeguard's experiment: C of 128 members are blocked for D, free for I, and so on for two "
      "minutes; C from 1 to 32, D from 0.1 to 33 s, I from 1 ms to 16 s. FP is how often a member "
      "was told that one had failed that was never blocked, FP− how often that was a member never "
      "blocked itself; both, and what is sent, scaled to the paper's 4,320 runs: ten of each of "
      "the "
      "432 points of its grid. Our column of the Lifeguard row visits each point once. Blocked is, "
      "as in the paper, each "
      "loop at its next send or receive; where packets wait, timers go on, and so each interval "
      "has a probe that fails.",
      {}};
  const auto add = [&](std::string what, Way theirs, std::size_t seeds, std::size_t ours_seeds,
                       std::size_t quick, Block block, std::vector<Figure> figures) {
    experiment.scenarios.push_back({std::move(what),
                                    beside_ours(std::move(theirs), seeds, ours_seeds, quick),
                                    [block](const Way& way, std::uint64_t seed) {
                                      return again_and_again(way, seed, point_of_grid(seed, block));
                                    },
                                    3, std::move(figures)});
  };
  for (const Configuration& each : configurations()) {
    const bool is_last = each.name == "Lifeguard";
    const bool is_first = each.name == "SWIM";
    std::vector<Figure> figures{false_positives(each.removed, each.removed_model),
                                sent(each.messages)};
    if (is_first) figures.push_back(by_blocked("11,290 / 34,510 / 58,970 / 81,680"));
    if (is_last) figures.push_back(by_blocked("110 / 573 / 842 / 1,197"));
    add(each.name, lifeguard(each.parts), is_first || is_last ? grid / 12 : grid / 16,
        is_last ? grid : 0, 4, Block::loops, std::move(figures));
  }
  const Way last = lifeguard(table.back());
  add("Lifeguard, packets wait", last, grid / 16, grid / 8, 4, Block::packets,
      {false_positives({}, {}), sent({})});
  add("Lifeguard, the process stands still", last, grid / 24, grid / 24, 4, Block::process,
      {false_positives({}, {}), sent({})});
  return experiment;
}

Experiment threshold() {
  Experiment experiment{
      "threshold",
      "Lifeguard's other experiment: C of 128 members are blocked once, for 8, 16 or 33 s; the "
      "shorter times of the paper show nothing. Goals are the medians of the paper with α 4.",
      {}};
  constexpr std::size_t points = 3 * blocked_at_once.size();
  const auto add = [&](std::string what, Way theirs, std::size_t seeds, std::size_t ours_seeds,
                       std::size_t quick, Block block, std::vector<Figure> figures) {
    experiment.scenarios.push_back(
        {std::move(what), beside_ours(std::move(theirs), seeds, ours_seeds, quick),
         [block](const Way& way, std::uint64_t seed) {
           const std::size_t point = seed * 7 % points;  // any part of them is spread
           Anomaly anomaly{.block = block};
           anomaly.blocked = blocked_at_once[point % blocked_at_once.size()];
           anomaly.length = milliseconds{anomalies_ms[3 + point / blocked_at_once.size()]};
           return once(way, seed, anomaly);
         },
         2, std::move(figures)});
  };
  const auto latencies = [](const Configuration& each) {
    return std::vector<Figure>{
        latency("the first knows, s", &Outcome::first, 10.34, each.first, each.first_model),
        latency("all that are well know, s", &Outcome::all, 10.89, each.all, each.all_model)};
  };
  for (const Configuration& each : configurations()) {
    const bool is_last = each.name == "Lifeguard";
    add(each.name, lifeguard(each.parts), points, is_last ? 2 * points : 0, 6, Block::loops,
        latencies(each));
  }
  const Way last = lifeguard(table.back());
  add("Lifeguard, packets wait", last, points, points, 6, Block::packets, latencies({}));
  add("Lifeguard, the process stands still", last, points, points, 6, Block::process,
      latencies({}));
  for (const Multipliers& each : table) {
    add("Lifeguard, " + text_of(each), lifeguard(each), points / 3, 0, 0, Block::loops,
        {latency("the first knows, s", &Outcome::first, {}, each.first, {})});
  }
  return experiment;
}

}  // namespace gossipod::sim::experiments
