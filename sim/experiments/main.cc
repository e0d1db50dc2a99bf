// Measures failure detection time and false positives in simulated clusters, and writes
// docs/experiments.md. Missed goals go to stderr.
//
// Exit codes: 0 all runs finished, even if goals were missed; 1 a file could not be written; 2
// usage error.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdio>
#include <fstream>
#include <string>
#include <thread>
#include <vector>

#include "catalogue.h"
#include "document.h"
#include "results.h"
#include "summary.h"

namespace {

using gossipod::sim::experiments::Experiment;

// The command line, without the options that do not affect the results.
std::string command_of(const std::vector<std::string>& words) {
  std::string command = "experiments";
  for (std::size_t i = 1; i < words.size(); ++i) {
    const bool has_value = words[i] == "--write" || words[i] == "--threads" ||
                           words[i] == "--keep" || words[i] == "--plots";
    if (has_value) ++i;
    if (has_value || words[i] == "--each") continue;
    const bool has_space = words[i].contains(' ');
    command += has_space ? " '" + words[i] + "'" : " " + words[i];
  }
  return command;
}

bool write_file(const std::string& file, const std::string& text) {
  std::ofstream out{file, std::ios::binary};
  out << text;
  if (out.flush()) return true;
  std::fprintf(stderr, "experiments: cannot write %s\n", file.c_str());
  return false;
}

}  // namespace

int main(int argc, char** argv) {
  std::vector<Experiment> experiments = gossipod::sim::experiments::catalogue();
  std::vector<std::string> names;
  names.reserve(experiments.size());
  for (const Experiment& experiment : experiments) names.push_back(experiment.name);

  CLI::App app{"Compares failure detection with memberlist's rules in virtual time", "experiments"};
  gossipod::sim::experiments::RunOptions options;
  options.threads = std::max(1u, std::thread::hardware_concurrency());
  std::vector<std::string> only;
  std::string file;
  std::string plots_file;
  app.add_option("--only", only, "Experiments to run (default: all)")->check(CLI::IsMember(names));
  app.add_option("--row", options.row, "Run only the scenarios whose name contains this text");
  app.add_option("--seeds", options.seeds, "Runs per scenario (default: set by each scenario)");
  app.add_option("--first", options.first, "First seed (default: 1)");
  app.add_flag("--quick", options.quick, "Use few runs, and skip clusters of 1,000 members");
  app.add_flag("--full", options.full, "Also show the scenarios and figures that the manual omits");
  app.add_flag("--each", options.verbose, "Print the result of each run to stderr");
  app.add_option("--threads", options.threads, "Worker threads (default: one per core)")
      ->check(CLI::PositiveNumber);
  app.add_option("--keep", options.cache_file,
                 "Cache results in this file, so that an interrupted command can resume");
  app.add_option("--write", file, "Write the page to this file (default: stdout)");
  app.add_option("--plots", plots_file,
                 "Write the data for bench/plot.py to this file, and link the plots from the page");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 2;
  }

  if (!only.empty()) {
    std::erase_if(experiments, [&](const Experiment& experiment) {
      return std::ranges::find(only, experiment.name) == only.end();
    });
  }
  const auto tables = results_of(experiments, options);
  std::fputs(missed_goals_of(tables, options).c_str(), stderr);
  const bool with_plots = !plots_file.empty();
  if (with_plots && !write_file(plots_file, plot_data_of(tables))) return 1;
  const std::string text =
      document_of(tables, options, command_of({argv, argv + argc}), with_plots);
  if (!file.empty()) return write_file(file, text) ? 0 : 1;
  std::fputs(text.c_str(), stdout);
  return 0;
}
