#include "lifeguard.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "measures.h"
#include "testbed.h"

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
constexpr Duration run_length = seconds{120};
constexpr const char* packets_delayed = "Lifeguard, packets delayed";
constexpr const char* process_paused = "Lifeguard, process paused";

enum class Block : std::uint8_t { loops, packets, process };

struct Anomaly {
  std::size_t blocked = 1;
  Duration length{};
  Duration pause{};
  Block block = Block::loops;
};

// Any range of seeds samples the grid evenly, and `grid` consecutive seeds visit each point once.
Anomaly point_of_grid(std::uint64_t seed, Block block) {
  constexpr std::uint64_t stride = 211;  // coprime with `grid`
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

// Repeats the anomaly for two minutes, and then once more.
Outcome block_repeatedly(const Variant& variant, std::uint64_t seed, const Anomaly& anomaly) {
  Testbed testbed{seed, members, variant, seconds{15}};
  World& world = testbed.world();
  const auto chosen = testbed.choose(anomaly.blocked);
  const auto is_healthy = all_but(members, chosen);
  const auto all_members = [](std::size_t) { return true; };
  const Testbed::Traffic before = testbed.sent_by(all_members);
  const TimePoint since = world.now();
  Outcome outcome;
  for (bool last = false; !last;) {
    last = world.now() - since >= run_length;
    begin(world, chosen, anomaly);
    world.run_for(anomaly.length);
    end(world, chosen, anomaly);
    if (!last) world.run_for(anomaly.pause);
    testbed.count_events(is_healthy, outcome);
  }
  const Testbed::Traffic after = testbed.sent_by(all_members);
  outcome.packets = after.packets - before.packets;
  outcome.bytes = after.bytes - before.bytes;
  outcome.removed_by_blocked[anomaly.blocked] += outcome.removed;
  return outcome;
}

// Applies the anomaly once, and measures when each blocked member is declared dead.
Outcome block_once(const Variant& variant, std::uint64_t seed, const Anomaly& anomaly) {
  Testbed testbed{seed, members, variant, seconds{15}};
  World& world = testbed.world();
  const auto chosen = testbed.choose(anomaly.blocked);
  const auto is_healthy = all_but(members, chosen);
  const TimePoint since = world.now();
  begin(world, chosen, anomaly);
  world.run_for(anomaly.length);
  end(world, chosen, anomaly);
  world.until([&] { return world.settled(); }, run_length - anomaly.length);

  struct Detections {
    TimePoint first = never;
    std::vector<TimePoint> healthy = std::vector<TimePoint>(members, never);
  };
  std::vector<Detections> detections(members);
  for (const Heard& heard : world.heard()) {
    const std::size_t about = Testbed::index_of(heard.about);
    if (heard.kind != swim::Event::Kind::dead || is_healthy(about) || about == heard.by) continue;
    detections[about].first = std::min(detections[about].first, heard.at);
    if (is_healthy(heard.by)) {
      detections[about].healthy[heard.by] = std::min(detections[about].healthy[heard.by], heard.at);
    }
  }
  Outcome outcome;
  for (const std::size_t member : chosen) {
    const Detections& one = detections[member];
    if (one.first == never) continue;
    outcome.first.push_back(seconds_of(one.first - since));
    TimePoint last = since;
    for (std::size_t by = 0; by < members; ++by) {
      if (is_healthy(by)) last = std::max(last, one.healthy[by]);
    }
    if (last != never) outcome.all.push_back(seconds_of(last - since));
  }
  testbed.count_events(is_healthy, outcome);
  return outcome;
}

// --- Configurations of the paper

struct Parts {
  std::uint32_t alpha = 5;
  std::uint32_t beta = 1;
  bool probe = false;
  bool buddy = false;
};

Variant lifeguard(const Parts& parts) {
  return with(memberlist_rules(), [parts](Config& config) {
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
};

std::vector<Configuration> configurations() {
  return {{"SWIM",
           {},
           "339,002 / 1,326",
           "435.3 / 149.2",
           "12.44 / 16.96 / 19.40",
           "12.90 / 16.93 / 20.17"},
          {"LHA-Probe",
           {.probe = true},
           "229,574 / 436",
           "428.6 / 134.3",
           "12.42 / 17.75 / 20.10",
           "12.90 / 17.98 / 20.56"},
          {"LHA-Suspicion",
           {.beta = 6},
           "10,174 / 89",
           "484.6 / 158.9",
           "12.42 / 17.47 / 25.41",
           "12.89 / 17.33 / 23.80"},
          {"Buddy System",
           {.buddy = true},
           "318,935 / 591",
           "435.6 / 147.7",
           "12.45 / 17.12 / 19.16",
           "12.92 / 17.18 / 19.81"},
          {"Lifeguard",
           {.beta = 6, .probe = true, .buddy = true},
           "5,193 / 25",
           "481.4 / 146.1",
           "12.45 / 17.90 / 21.20",
           "12.91 / 18.05 / 21.68"}};
}

// Table VII of the paper: median time to first detection, in seconds.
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

Variant lifeguard(const Multipliers& both) {
  return lifeguard({.alpha = both.alpha, .beta = both.beta, .probe = true, .buddy = true});
}

// --- Figures

double scaled_to_paper(std::uint64_t count, const Outcome& outcome) {
  return static_cast<double>(count) * static_cast<double>(runs_published) /
         static_cast<double>(outcome.runs);
}

Figure false_positives(std::string published) {
  return {
      "False positives, estimated",
      {{"FP", [](const Outcome& outcome) { return scaled_to_paper(outcome.removed, outcome); }, 50},
       {"FP−",
        [](const Outcome& outcome) { return scaled_to_paper(outcome.removed_by_healthy, outcome); },
        5}},
      std::move(published)};
}

Figure sent(std::string published) {
  return {"Traffic, estimated",
          {{"million datagrams",
            [](const Outcome& outcome) { return scaled_to_paper(outcome.packets, outcome) / 1e6; },
            {}},
           {"GiB",
            [](const Outcome& outcome) {
              return scaled_to_paper(outcome.bytes, outcome) / static_cast<double>(1 << 30);
            },
            146.1}},
          std::move(published)};
}

Figure by_blocked(std::string published) {
  Figure figure{"FP by C, estimated", {}, std::move(published)};
  for (const std::size_t blocked : {8u, 16u, 24u, 32u}) {
    figure.measures.push_back({std::to_string(blocked),
                               [blocked](const Outcome& outcome) {
                                 const auto found = outcome.removed_by_blocked.find(blocked);
                                 const bool any = found != outcome.removed_by_blocked.end();
                                 return scaled_to_paper(any ? found->second : 0, outcome);
                               },
                               {}});
  }
  return as_detail(std::move(figure));
}

Figure latency(std::string title, std::vector<double> Outcome::*samples,
               std::optional<double> median, std::string published) {
  const auto share = [samples](double fraction) {
    return [=](const Outcome& outcome) { return quantile(outcome.*samples, fraction); };
  };
  return {std::move(title),
          {{"median", share(0.5), median}, {"p99", share(0.99), {}}, {"p99.9", share(0.999), {}}},
          std::move(published)};
}

}  // namespace

Outcome run_worst_interval(const Variant& variant, std::uint64_t seed) {
  std::size_t point = seed * 5 % worst_interval_points;
  Anomaly anomaly{.block = Block::packets};
  anomaly.blocked = point % 2 == 0 ? 16 : 32;
  point /= 2;
  anomaly.length = milliseconds{anomalies_ms[2 + point % 4]};
  anomaly.pause = milliseconds{pauses_ms[point / 4]};
  return block_repeatedly(variant, seed, anomaly);
}

namespace {

// gossipod runs only in the scenarios where `gossipod_seeds` is not 0.
std::vector<Runs> with_gossipod(Variant baseline, std::size_t seeds, std::size_t gossipod_seeds,
                                std::size_t quick) {
  return {{std::move(baseline), seeds, quick},
          {gossipod_defaults(), gossipod_seeds, gossipod_seeds > 0 ? quick : 0}};
}

}  // namespace

Experiment interval() {
  Experiment experiment{
      "interval",
      "Lifeguard interval experiment",
      "From the Lifeguard paper (arXiv 1707.00788). For two minutes, 1 to 32 of 128 members are "
      "alternately blocked for 0.1 to 33 s and released for 1 ms to 16 s. A blocked member stops "
      "at its next send or receive; with packets delayed, its timers keep running. The memberlist "
      "column uses the paper's configuration.\n\nFP counts dead events about members that were "
      "never blocked, and FP− those that such members reported. Totals are scaled to the paper's "
      "4,320 runs.",
      {}};
  const auto add = [&](std::string name, Variant baseline, std::size_t seeds,
                       std::size_t gossipod_seeds, std::size_t quick, Block block,
                       std::vector<Figure> figures) {
    experiment.scenarios.push_back(
        {std::move(name), with_gossipod(std::move(baseline), seeds, gossipod_seeds, quick),
         [block](const Variant& variant, std::uint64_t seed) {
           return block_repeatedly(variant, seed, point_of_grid(seed, block));
         },
         3, std::move(figures)});
  };
  for (const Configuration& each : configurations()) {
    const bool is_last = each.name == "Lifeguard";
    const bool is_first = each.name == "SWIM";
    std::vector<Figure> figures{false_positives(each.removed), sent(each.messages)};
    if (is_first) figures.push_back(by_blocked("11,290 / 34,510 / 58,970 / 81,680"));
    if (is_last) figures.push_back(by_blocked("110 / 573 / 842 / 1,197"));
    add(each.name, lifeguard(each.parts), is_first || is_last ? grid / 12 : grid / 16,
        is_last ? grid : 0, 4, Block::loops, std::move(figures));
    experiment.scenarios.back().detail = !is_last;
  }
  const Variant last = lifeguard(table.back());
  add("Lifeguard, packets wait", last, grid / 16, grid / 8, 4, Block::packets,
      {false_positives({}), sent({})});
  experiment.scenarios.back().title = packets_delayed;
  add("Lifeguard, the process stands still", last, grid / 24, grid / 24, 4, Block::process,
      {false_positives({}), sent({})});
  experiment.scenarios.back().title = process_paused;
  return experiment;
}

Experiment threshold() {
  Experiment experiment{"threshold",
                        "Lifeguard threshold experiment",
                        "From the same paper. Members are blocked once, for 8, 16 or 33 s. "
                        "Detection time covers the members that were not blocked.",
                        {}};
  constexpr std::size_t points = 3 * blocked_at_once.size();
  const auto add = [&](std::string name, Variant baseline, std::size_t seeds,
                       std::size_t gossipod_seeds, std::size_t quick, Block block,
                       std::vector<Figure> figures) {
    experiment.scenarios.push_back(
        {std::move(name), with_gossipod(std::move(baseline), seeds, gossipod_seeds, quick),
         [block](const Variant& variant, std::uint64_t seed) {
           const std::size_t point = seed * 7 % points;  // samples the points evenly
           Anomaly anomaly{.block = block};
           anomaly.blocked = blocked_at_once[point % blocked_at_once.size()];
           anomaly.length = milliseconds{anomalies_ms[3 + point / blocked_at_once.size()]};
           return block_once(variant, seed, anomaly);
         },
         2, std::move(figures)});
  };
  // The goals are the paper's medians for α = 4. α and β are the multipliers of the minimum and
  // maximum suspicion timeout.
  const auto latencies = [](const Configuration& each) {
    return std::vector<Figure>{
        as_detail(latency("First detection, s", &Outcome::first, 10.34, each.first)),
        latency("Detection time, s", &Outcome::all, 10.89, each.all)};
  };
  for (const Configuration& each : configurations()) {
    const bool is_last = each.name == "Lifeguard";
    add(each.name, lifeguard(each.parts), points, is_last ? 2 * points : 0, 6, Block::loops,
        latencies(each));
    experiment.scenarios.back().detail = !is_last;
  }
  const Variant last = lifeguard(table.back());
  add("Lifeguard, packets wait", last, points, points, 6, Block::packets, latencies({}));
  experiment.scenarios.back().title = packets_delayed;
  experiment.scenarios.back().detail = true;
  add("Lifeguard, the process stands still", last, points, points, 6, Block::process,
      latencies({}));
  experiment.scenarios.back().title = process_paused;
  experiment.scenarios.back().detail = true;
  for (const Multipliers& each : table) {
    add("Lifeguard, " + text_of(each), lifeguard(each), points / 3, 0, 0, Block::loops,
        {latency("First detection, s", &Outcome::first, {}, each.first)});
    experiment.scenarios.back().detail = true;
  }
  return experiment;
}

}  // namespace gossipod::sim::experiments
