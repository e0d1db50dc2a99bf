#include "results.h"

#include <chrono>
#include <cstdio>
#include <utility>

#include "pool.h"
#include "run_cache.h"
#include "text.h"

namespace gossipod::sim::experiments {
namespace {

std::size_t seeds_of(const Runs& runs, const RunOptions& options) {
  const std::size_t asked = options.quick ? runs.quick : runs.seeds;
  return asked > 0 && options.seeds > 0 ? options.seeds : asked;
}

void run(const Scenario& scenario, const Variant& variant, std::uint64_t seed,
         const std::string& name, bool verbose, Outcome& into) {
  if (verbose) std::fprintf(stderr, "starting: %s\n", name.c_str());
  const auto began = std::chrono::steady_clock::now();
  into = scenario.run(variant, seed);
  into.runs = 1;
  if (!verbose) return;
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
  std::string figures = "; took " + text_of(took.count()) + " s";
  for (const Figure& figure : scenario.figures) {
    figures += "; " + figure.title + " " + text_of(figure, into);
  }
  std::fprintf(stderr, "%s%s\n", name.c_str(), figures.c_str());
}

}  // namespace

std::vector<Table> results_of(const std::vector<Experiment>& experiments,
                              const RunOptions& options) {
  std::vector<Table> tables;
  for (const Experiment& experiment : experiments) {
    Table& table = tables.emplace_back(Table{&experiment, {}});
    for (const Scenario& scenario : experiment.scenarios) {
      Row row{&scenario, {}};
      std::size_t seeds = 0;
      for (const Runs& runs : scenario.variants) {
        row.columns.emplace_back().by_seed.resize(seeds_of(runs, options));
        seeds += row.columns.back().by_seed.size();
      }
      const bool is_selected = scenario.label().contains(options.row);
      if (is_selected && seeds > 0) table.rows.push_back(std::move(row));
    }
  }
  RunCache cache{options.cache_file};
  std::vector<Job> jobs;
  for (Table& table : tables) {
    for (Row& row : table.rows) {
      for (std::size_t variant = 0; variant < row.columns.size(); ++variant) {
        for (std::size_t i = 0; i < row.columns[variant].by_seed.size(); ++i) {
          const std::uint64_t seed = options.first + i;
          const std::string name = table.experiment->name + ", " + row.scenario->key + ", " +
                                   row.scenario->variants[variant].variant.key + ", seed " +
                                   std::to_string(seed);
          Outcome* const into = &row.columns[variant].by_seed[i];
          if (auto before = cache.find(name)) {
            *into = *std::move(before);
            continue;
          }
          jobs.push_back(
              {row.scenario->seconds, [&, scenario = row.scenario, variant, seed, name, into] {
                 run(*scenario, scenario->variants[variant].variant, seed, name, options.verbose,
                     *into);
                 cache.add(name, *into);
               }});
        }
      }
    }
  }
  run_all(std::move(jobs), options.threads);
  for (Table& table : tables) {
    for (Row& row : table.rows) {
      for (Column& column : row.columns) {
        for (const Outcome& outcome : column.by_seed) column.all.add(outcome);
      }
    }
  }
  return tables;
}

}  // namespace gossipod::sim::experiments
