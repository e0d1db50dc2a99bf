// contract: checks a history, or generated schedules, against the manual. See README.md.
//
// Exit codes: 0 no violation; 1 a violation; 2 usage or an invalid history.
#include <CLI/CLI.hpp>
#include <atomic>
#include <cstdio>
#include <fstream>
#include <mutex>
#include <thread>

#include "contract/checker/checks.h"
#include "contract/checker/json_lines.h"
#include "contract/checker/shrink.h"
#include "contract/generator/schedule.h"

namespace gossipod::sim::contract {
namespace {

struct Options {
  std::uint64_t first = 1;
  std::uint64_t count = 1000;
  unsigned threads = std::max(1U, std::thread::hardware_concurrency());
  std::size_t shown = 5;
  Variant variant = Variant::udp;
  std::string only;
  bool brief = false;
  bool dump = false;
  bool log = false;
};

void print(const std::string& text) { std::fputs(text.c_str(), stdout); }

// The last line is for programs.
int finish(const Report& report) {
  const Tally total = report.total();
  print("{\"verified\":" + std::to_string(total.verified) + ",\"violated\":" +
        std::to_string(total.violated) + ",\"pending\":" + std::to_string(total.pending) + "}\n");
  return total.violated == 0 ? 0 : 1;
}

void print_violations(const History& history, const Report& report, const Options& options) {
  for (const Violation& violation : report.violations()) {
    const std::string check{name_of(violation.obligation.check)};
    if (!options.only.empty() && check != options.only) continue;
    print("\n" +
          (options.brief ? check + ": " + violation.text + "\n" : explain(history, violation)));
  }
}

int check_file(const std::string& path, const Options& options) {
  std::ifstream file{path};
  const Result<History> history = read_history(file);
  if (!history) {
    std::fprintf(stderr, "%s: %s: %s\n", path.c_str(), history.error().field.c_str(),
                 history.error().detail.c_str());
    return 2;
  }
  const Report report = check(*history);
  print(report.table());
  print_violations(*history, report, options);
  return finish(report);
}

int explain_seed(std::uint64_t seed, const Options& options) {
  const Schedule schedule = generate(seed, options.variant);
  if (!options.dump) print(describe(schedule));
  std::fflush(stdout);  // the run may fail an assertion
  const Stage::Log log = [](const std::string& line) { print(line + "\n"); };
  const Run result = run(schedule, options.log ? log : nullptr);
  if (options.dump) {
    print(to_json_lines(result.history.header, result.history.all()));
    return 0;
  }
  print_violations(result.history, result.report, options);
  return finish(result.report);
}

int run_seeds(const Options& options) {
  std::atomic<std::uint64_t> next = 0;
  std::mutex mutex;  // protects the three variables below
  Report total;
  std::map<Check, std::map<std::uint64_t, std::string>> violations;
  std::size_t failed = 0;
  const auto work = [&] {
    for (std::uint64_t i = next++; i < options.count; i = next++) {
      const std::uint64_t seed = options.first + i;
      const Report report = run(generate(seed, options.variant)).report;
      const std::scoped_lock lock{mutex};
      total.add_counts(report);
      if (report.total().violated > 0) ++failed;
      for (const Violation& violation : report.violations()) {
        violations[violation.obligation.check][seed] = violation.text;
      }
      if (i > 0 && i % 2000 == 0) {
        std::fprintf(stderr, "contract: %s schedules, %zu failed\n", std::to_string(i).c_str(),
                     failed);
      }
    }
  };
  std::vector<std::jthread> workers;
  for (unsigned i = 1; i < options.threads; ++i) workers.emplace_back(work);
  work();
  workers.clear();

  print(total.table());
  for (const auto& [check, by_seed] : violations) {
    print("\n" + std::string{name_of(check)} + ": " + std::to_string(by_seed.size()) +
          " schedules\n");
    std::size_t left = options.shown;
    for (const auto& [seed, text] : by_seed) {
      if (left-- == 0) break;
      print("* seed " + std::to_string(seed) + ": " + text + "\n");
    }
  }
  print("\n" + std::to_string(failed) + " of " + std::to_string(options.count) +
        " schedules violate the contract\n");
  return finish(total);
}

}  // namespace
}  // namespace gossipod::sim::contract

int main(int argc, char** argv) {
  namespace contract = gossipod::sim::contract;
  const std::vector<std::string> checks{contract::check_names.begin(), contract::check_names.end()};
  CLI::App app{"Checks histories against the guarantees of delivery and state", "contract"};
  contract::Options options;
  std::string path;
  std::uint64_t seed = 0;
  app.add_option("--check", path, "Check this history instead of generated ones")
      ->check(CLI::ExistingFile);
  app.add_option("--first", options.first, "The first seed (default: 1)");
  app.add_option("--count", options.count, "Number of schedules (default: 1000)");
  app.add_option("--threads", options.threads, "Default: one for each core")
      ->check(CLI::PositiveNumber);
  std::map<std::string, contract::Variant> variants;
  for (const contract::Text name : contract::variant_names) {
    variants.emplace(name, static_cast<contract::Variant>(variants.size()));
  }
  app.add_option_function<std::string>(
         "--variant", [&](const std::string& name) { options.variant = variants.at(name); },
         "How packets travel (default: udp)")
      ->check(CLI::IsMember(variants));
  app.add_option("--show", options.shown, "Seeds to list for each check (default: 5)");
  CLI::Option* explain = app.add_option(
      "--explain", seed, "Print this seed's schedule and its shortest violating histories");
  app.add_flag("--dump", options.dump, "Print its whole history instead")->needs(explain);
  app.add_flag("--log", options.log, "Also print the log records of its nodes")->needs(explain);
  app.add_option("--only", options.only, "Explain only this check")->check(CLI::IsMember(checks));
  app.add_flag("--brief", options.brief, "Print violations without their histories");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 2;
  }
  if (!path.empty()) return contract::check_file(path, options);
  return explain->count() > 0 ? contract::explain_seed(seed, options)
                              : contract::run_seeds(options);
}
