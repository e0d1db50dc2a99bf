// schedules: runs seeded fault schedules in virtual time and checks the failure detector's
// guarantees. See CONTRIBUTING.md.
//
// Exit codes: 0 no violation; 1 a violation; 2 usage.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <atomic>
#include <cstdio>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "generator.h"
#include "summary.h"

namespace gossipod::sim::schedules {
namespace {

struct Options {
  std::uint64_t first = 1;
  std::size_t count = 1000;
  unsigned threads = std::max(1U, std::thread::hardware_concurrency());
  std::string family;
  bool only_ours = false;
  bool tcp = false;
  std::size_t shown = 10;

  [[nodiscard]] PacketTransport transport() const {
    return tcp ? PacketTransport::tcp : PacketTransport::udp;
  }
};

void print(const std::string& text) { std::fputs(text.c_str(), stdout); }

void print_outcome(const std::string& title, const Outcome& outcome) {
  print("\n" + title + ": detection " + seconds_text(outcome.detection) +
        (outcome.is_timed ? ", " : " (not timed), ") + std::to_string(outcome.false_deaths.size()) +
        " false deaths\n" + outcome.history.timeline());
}

int explain(std::uint64_t seed, const Options& options) {
  const Schedule schedule = generate(seed, options.transport());
  print(describe(schedule));
  std::fflush(stdout);  // the run may fail an assertion
  const Trial trial = run_trial(schedule, !options.only_ours);
  print_outcome("gossipod", trial.ours);
  if (trial.reference) print_outcome("memberlist's rules", *trial.reference);
  for (const Violation& violation : trial.ours.violations) print(violation.text() + "\n");
  return trial.ours.violations.empty() ? 0 : 1;
}

std::vector<std::uint64_t> seeds_of(const Options& options) {
  const auto is_wanted = [&](const Fault& fault) {
    return name_of(fault.family) == options.family;
  };
  std::vector<std::uint64_t> seeds;
  for (std::uint64_t seed = options.first; seeds.size() < options.count; ++seed) {
    if (options.family.empty() ||
        std::ranges::any_of(generate(seed, options.transport()).faults, is_wanted)) {
      seeds.push_back(seed);
    }
  }
  return seeds;
}

void run_on_threads(unsigned threads, const std::function<void()>& work) {
  std::vector<std::jthread> workers;
  for (unsigned i = 1; i < threads; ++i) workers.emplace_back(work);
  work();
}

int run_many(const Options& options) {
  const std::vector<std::uint64_t> seeds = seeds_of(options);
  std::atomic<std::size_t> next = 0;
  std::mutex mutex;  // protects the four variables below
  Summary summary;
  std::map<Check, std::map<std::uint64_t, std::string>> violations;
  std::multimap<std::size_t, std::uint64_t, std::greater<>> false_deaths;  // seeds, by their number
  std::size_t failed = 0;
  const auto work = [&] {
    for (std::size_t i = next++; i < seeds.size(); i = next++) {
      const Schedule schedule = generate(seeds[i], options.transport());
      const Trial trial = run_trial(schedule, !options.only_ours);
      const std::scoped_lock lock{mutex};
      summary.add(schedule, trial);
      if (!trial.ours.violations.empty()) ++failed;
      if (const auto count = trial.ours.false_deaths.size()) false_deaths.emplace(count, seeds[i]);
      for (const Violation& violation : trial.ours.violations) {
        violations[violation.check][schedule.seed] = violation.detail;
      }
      if (i > 0 && i % 10'000 == 0) std::fprintf(stderr, "schedules: %zu, %zu failed\n", i, failed);
    }
  };
  run_on_threads(options.threads, work);

  print(summary.table());
  for (const auto& [check, by_seed] : violations) {
    print("\n" + std::string{check_names[static_cast<std::size_t>(check)]} + ": " +
          std::to_string(by_seed.size()) + " schedules\n");
    std::size_t left = options.shown;
    for (const auto& [seed, detail] : by_seed) {
      if (left-- == 0) break;
      print("* seed " + std::to_string(seed) + ": " + detail + "\n");
    }
  }
  print("\nfalse positives: " + std::to_string(false_deaths.size()) + " schedules\n");
  std::size_t listed = 0;
  for (const auto& [count, seed] : false_deaths) {
    if (listed++ == options.shown) break;
    print("* seed " + std::to_string(seed) + ": " + std::to_string(count) + "\n");
  }
  const std::vector<std::string> regressions = summary.regressions();
  print("\n" + std::to_string(failed) + " of " + std::to_string(seeds.size()) +
        " schedules violate a guarantee; " + std::to_string(regressions.size()) +
        " comparisons fail\n");
  for (const std::string& regression : regressions) print("* " + regression + "\n");
  return failed == 0 && regressions.empty() ? 0 : 1;
}

}  // namespace
}  // namespace gossipod::sim::schedules

int main(int argc, char** argv) {
  namespace schedules = gossipod::sim::schedules;
  const std::vector<std::string> families{schedules::family_names.begin(),
                                          schedules::family_names.end()};
  CLI::App app{"Checks the failure detector under seeded combinations of faults", "schedules"};
  schedules::Options options;
  std::uint64_t seed = 0;
  app.add_option("--first", options.first, "The first seed (default: 1)");
  app.add_option("--count", options.count, "Number of schedules (default: 1000)");
  app.add_option("--threads", options.threads, "Default: one for each core")
      ->check(CLI::PositiveNumber);
  app.add_option("--family", options.family, "Only schedules that contain this fault family")
      ->check(CLI::IsMember(families));
  app.add_flag("--only-ours", options.only_ours, "Skip the comparison with memberlist's rules");
  app.add_flag("--tcp", options.tcp, "Send packets over TCP instead of UDP");
  app.add_option("--show", options.shown, "Violations to list for each check (default: 10)");
  const CLI::Option* explain =
      app.add_option("--explain", seed, "Print the schedule and the events of this seed");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 2;
  }
  return explain->count() > 0 ? schedules::explain(seed, options) : schedules::run_many(options);
}
