#include "document.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <utility>

#include "summary.h"
#include "text.h"

namespace gossipod::sim::experiments {
namespace {

// A table with more result columns than this is split.
constexpr std::size_t result_columns_max = 8;

// --- Goals

std::optional<double> limit_of(const Row& row, const Figure& figure, const Measure& measure) {
  const Column& baseline = row.columns.front();
  const bool is_compared = figure.limited_by_baseline && &measure == figure.measures.data();
  if (is_compared && !baseline.by_seed.empty()) return measure.of(baseline.all);
  return measure.limit;
}

bool misses(const Column& column, const Measure& measure, double limit) {
  if (column.by_seed.empty()) return false;
  const double value = measure.of(column.all);
  return std::isnan(value) || value > limit;
}

std::size_t worst_run(const Measure& measure, const Column& column) {
  const auto worst = std::ranges::max_element(column.by_seed, {}, measure.of);
  return static_cast<std::size_t>(worst - column.by_seed.begin());
}

// One table row for each goal that was missed.
std::string missed_goals(const Table& table, std::uint64_t first_seed) {
  std::string text;
  if (table.experiment->variants_are_rows) return text;
  for (const Row& row : table.rows) {
    const Column& column = row.columns.back();
    for (const Figure& figure : row.scenario->figures) {
      for (const Measure& measure : figure.measures) {
        const auto limit = limit_of(row, figure, measure);
        if (!limit || !misses(column, measure, *limit)) continue;
        text += table_row({table.experiment->title + ": " + row.scenario->label(),
                           figure.title + (figure.measures.size() > 1 ? ": " + measure.name : ""),
                           text_of(measure.of(column.all)), text_of(*limit),
                           std::to_string(first_seed + worst_run(measure, column))});
      }
    }
  }
  return text;
}

// --- Tables

// "Detection time, s: median / p99 / max"
std::string heading_of(const Figure& figure) {
  std::string text = figure.title;
  if (figure.measures.size() == 1) return text;
  for (const Measure& measure : figure.measures) {
    text += (&measure == figure.measures.data() ? ": " : " / ") + measure.name;
  }
  return text;
}

std::string runs_of(const Row& row) {
  std::string text;
  for (const Column& column : row.columns) {
    if (!text.empty()) text += ", ";
    text += text_of(static_cast<double>(column.by_seed.size()));
  }
  return text;
}

std::string cell_of(const Figure& figure, const Column& column) {
  return column.by_seed.empty() ? "" : text_of(figure, column.all);
}

// One column of a Markdown table, with a cell for each row of results.
struct TextColumn {
  std::string heading;
  std::string subheading;
  Cells cells;
};

// The columns for the figure at `index` in each scenario. Empty columns are omitted.
std::vector<TextColumn> columns_of(const Table& table, std::size_t index) {
  std::vector<TextColumn> columns;
  const auto add = [&](const std::string& subheading, const auto& cell) {
    TextColumn column{{}, "*" + subheading + "*", Cells(table.rows.size())};
    for (std::size_t i = 0; i < table.rows.size(); ++i) {
      const std::vector<Figure>& figures = table.rows[i].scenario->figures;
      if (index >= figures.size()) continue;
      column.cells[i] = cell(table.rows[i], figures[index]);
      if (columns.empty()) column.heading = heading_of(figures[index]);
    }
    if (!std::ranges::all_of(column.cells, &std::string::empty)) columns.push_back(column);
  };
  add("published", [](const Row&, const Figure& figure) { return figure.published; });
  add("memberlist",
      [](const Row& row, const Figure& figure) { return cell_of(figure, row.columns.front()); });
  add("gossipod",
      [](const Row& row, const Figure& figure) { return cell_of(figure, row.columns.back()); });
  return columns;
}

// The sentence that replaces the figure at `index`, if it has one and all its values are 0.
std::string zero_sentence(const Table& table, std::size_t index) {
  std::string sentence;
  for (const Row& row : table.rows) {
    if (index >= row.scenario->figures.size()) continue;
    const Figure& figure = row.scenario->figures[index];
    sentence = figure.if_zero;
    for (const Column& column : row.columns) {
      for (const Measure& measure : figure.measures) {
        if (misses(column, measure, 0)) return {};
      }
    }
  }
  return sentence;
}

std::string markdown_of(const Table& table, const std::vector<TextColumn>& columns) {
  Cells headings{"Scenario"};
  Cells subheadings{""};
  for (const TextColumn& column : columns) {
    headings.push_back(column.heading);
    subheadings.push_back(column.subheading);
  }
  headings.emplace_back("Runs");
  subheadings.emplace_back();
  std::string text = "\n" + table_head(headings) + table_row(subheadings);
  for (std::size_t i = 0; i < table.rows.size(); ++i) {
    Cells cells{table.rows[i].scenario->label()};
    for (const TextColumn& column : columns) cells.push_back(column.cells[i]);
    if (std::all_of(cells.begin() + 1, cells.end(), std::mem_fn(&std::string::empty))) continue;
    cells.push_back(runs_of(table.rows[i]));
    text += table_row(cells);
  }
  return text;
}

// One row per scenario, and a group of columns per figure.
std::string by_scenario(const Table& table) {
  std::size_t figures = 0;
  for (const Row& row : table.rows) figures = std::max(figures, row.scenario->figures.size());
  std::string text;
  std::string sentences;
  std::vector<TextColumn> columns;
  for (std::size_t index = 0; index < figures; ++index) {
    if (const std::string sentence = zero_sentence(table, index); !sentence.empty()) {
      sentences += "\n" + sentence + "\n";
      continue;
    }
    const std::vector<TextColumn> group = columns_of(table, index);
    if (columns.size() + group.size() > result_columns_max) {
      text += markdown_of(table, std::exchange(columns, {}));
    }
    columns.insert(columns.end(), group.begin(), group.end());
  }
  return text + markdown_of(table, columns) + sentences;
}

// One row per variant, and a group of columns per scenario.
std::string by_variant(const Table& table) {
  Cells headings{"Variant"};
  Cells subheadings{""};
  for (const Row& row : table.rows) {
    const std::string runs = text_of(static_cast<double>(row.columns.front().by_seed.size()));
    for (const Figure& figure : row.scenario->figures) {
      const bool is_first = &figure == row.scenario->figures.data();
      headings.push_back(is_first ? row.scenario->label() + " (" + runs + " runs)" : "");
      subheadings.push_back("*" + heading_of(figure) + "*");
    }
  }
  std::string text = "\n" + table_head(headings) + table_row(subheadings);
  for (std::size_t i = 0; i < table.rows.front().columns.size(); ++i) {
    Cells cells{table.rows.front().scenario->variants[i].variant.label()};
    for (const Row& row : table.rows) {
      for (const Figure& figure : row.scenario->figures) {
        cells.push_back(cell_of(figure, row.columns[i]));
      }
    }
    text += table_row(cells);
  }
  return text;
}

// The table without its details. `scenarios` owns the copies to which its rows point.
Table abridged(Table table, std::deque<Scenario>& scenarios) {
  std::erase_if(table.rows, [](const Row& row) { return row.scenario->detail; });
  for (Row& row : table.rows) {
    Scenario& scenario = scenarios.emplace_back(*row.scenario);
    std::erase_if(scenario.figures, std::mem_fn(&Figure::detail));
    for (Figure& figure : scenario.figures) {
      std::erase_if(figure.measures, std::mem_fn(&Measure::detail));
    }
    row.scenario = &scenario;
  }
  return table;
}

std::string method_of(const RunOptions& options, const std::string& command) {
  return "\n## Method\n\n"
         "This page is generated by `" +
         command +
         "`; do not edit it. `make experiments` regenerates it in up to 45 minutes on two cores. "
         "`build/experiments/bin/experiments --full` prints more scenarios, percentiles and "
         "traffic figures.\n\n"
         "Members use the `lan` profile, and a datagram takes 0.2 to 1 ms. CPU time is not "
         "modelled. "
         "Runs are deterministic, with consecutive seeds from " +
         std::to_string(options.first) +
         ".\n\n"
         "* **Datagrams per failure** is the median for the whole cluster, beyond idle traffic.\n"
         "* **False positives** are dead and suspect events about healthy members, summed over all "
         "members, per run.\n"
         "* **State changes** are the dead and join events that one healthy member sees about one "
         "faulty member in 10 minutes.\n"
         "* **Runs** are given for memberlist, then gossipod.\n";
}

}  // namespace

std::string document_of(const std::vector<Table>& tables, const RunOptions& options,
                        const std::string& command, bool with_plots) {
  std::string text =
      "# Experiments\n\n"
      "These experiments run gossipod's production code as whole clusters in virtual time. "
      "\"memberlist\" on this page is the same code with every rule disabled that memberlist does "
      "not have. "
      "[Performance](performance.md) compares gossipod with the Go library itself, on real "
      "sockets.\n";
  text += summary_of(tables, with_plots);
  text += method_of(options, command);
  for (const Table& complete : tables) {
    std::deque<Scenario> scenarios;
    // A scenario that was selected with --row must not be hidden.
    const bool full = options.full || !options.row.empty();
    const Table table = full ? complete : abridged(complete, scenarios);
    if (table.rows.empty()) continue;
    const Experiment& experiment = *table.experiment;
    text += "\n## " + experiment.title + "\n\n" + experiment.about;
    text += " (`--only " + experiment.name + "`)\n";
    text += experiment.variants_are_rows ? by_variant(table) : by_scenario(table);
  }
  return text;
}

std::string missed_goals_of(const std::vector<Table>& tables, const RunOptions& options) {
  std::string missed;
  for (const Table& table : tables) missed += missed_goals(table, options.first);
  if (missed.empty()) return missed;
  return table_head({"Scenario", "Figure", "Result", "Missed goal", "Worst seed"}) + missed;
}

}  // namespace gossipod::sim::experiments
