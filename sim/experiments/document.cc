#include "document.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <optional>

#include "text.h"

namespace gossipod::sim::experiments {
namespace {

using Cells = std::vector<std::string>;

std::string line_of(const Cells& cells) {
  std::string line = "|";
  for (const std::string& cell : cells) line += " " + cell + " |";
  return line + "\n";
}

std::string head_of(const Cells& cells) {
  std::string line = line_of(cells) + "| --- |";
  for (std::size_t i = 1; i < cells.size(); ++i) line += " ---: |";
  return line + "\n";
}

std::optional<double> most_of(const Row& row, const Figure& figure, const Measure& measure) {
  const Column& first = row.columns.front();
  const bool is_compared = figure.no_later && &measure == figure.measures.data();
  if (is_compared && !first.by_seed.empty()) return measure.of(first.all);
  return measure.most;
}

bool misses(const Row& row, const Figure& figure, const Measure& measure) {
  const auto most = most_of(row, figure, measure);
  const Outcome& outcome = row.columns.back().all;
  if (!most || outcome.runs == 0) return false;
  const double value = measure.of(outcome);
  return std::isnan(value) || value > *most;
}

std::string goal_of(const Row& row, const Figure& figure) {
  std::string text;
  for (const Measure& measure : figure.measures) {
    const auto most = most_of(row, figure, measure);
    if (!most || row.columns.back().by_seed.empty()) continue;
    if (!text.empty()) text += ", ";
    text += measure.name + " " + text_of(*most);
    if (misses(row, figure, measure)) text += " **missed**";
  }
  return text;
}

bool any_text(const Table& table, std::string Figure::*text) {
  for (const Row& row : table.rows) {
    const auto has = [text](const Figure& figure) { return !(figure.*text).empty(); };
    if (std::ranges::any_of(row.scenario->figures, has)) return true;
  }
  return false;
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
  if (column.by_seed.empty()) return {};
  std::string text = text_of(figure, column.all);
  if (figure.scaled_to == 0 || figure.scaled_to == column.all.runs) return text;
  return text + " (estimate from " + text_of(static_cast<double>(column.all.runs)) + " runs)";
}

// One line for each figure, one column for each way.
std::string with_ways_beside(const Table& table) {
  const bool published = any_text(table, &Figure::published);
  const bool modelled = any_text(table, &Figure::modelled);
  Cells head{""};
  if (published) head.emplace_back("published");
  if (modelled) head.emplace_back("modelled");
  head.insert(head.end(), {"memberlist's way", "gossipod", "at most", "runs"});
  std::string text = head_of(head);
  for (const Row& row : table.rows) {
    for (const Figure& figure : row.scenario->figures) {
      const bool is_first = &figure == row.scenario->figures.data();
      std::string what = figure.what + ": ";
      for (const Measure& measure : figure.measures) {
        if (&measure != figure.measures.data()) what += " / ";
        what += measure.name;
      }
      if (figure.measures.size() == 1) what = figure.what;
      Cells cells{row.scenario->what + "; " + what};
      if (published) cells.push_back(figure.published);
      if (modelled) cells.push_back(figure.modelled);
      for (const Column& column : row.columns) {
        cells.push_back(cell_of(figure, column));
      }
      cells.push_back(goal_of(row, figure));
      cells.push_back(is_first ? runs_of(row) : "");
      text += line_of(cells);
    }
  }
  return text;
}

// One line for each way, one column for each figure.
std::string with_ways_below(const Table& table) {
  Cells head{""};
  for (const Row& row : table.rows) {
    for (const Figure& figure : row.scenario->figures) {
      head.push_back(row.scenario->what + ": " + figure.what);
    }
    head.emplace_back("runs");
  }
  std::string text = head_of(head);
  if (table.rows.empty()) return text;
  for (std::size_t way = 0; way < table.rows.front().columns.size(); ++way) {
    Cells cells{table.rows.front().scenario->ways[way].way.name};
    for (const Row& row : table.rows) {
      const Column& column = row.columns[way];
      for (const Figure& figure : row.scenario->figures) {
        cells.push_back(text_of(figure, column.all));
      }
      cells.push_back(text_of(static_cast<double>(column.by_seed.size())));
    }
    text += line_of(cells);
  }
  return text;
}

std::uint64_t worst_seed(const Measure& measure, const Column& column) {
  std::uint64_t worst = 0;
  std::optional<double> most;
  for (std::size_t i = 0; i < column.by_seed.size(); ++i) {
    const double value = measure.of(column.by_seed[i]);
    if (most && !(value > *most)) continue;
    most = value;
    worst = i;
  }
  return worst;
}

}  // namespace

std::vector<std::string> missed_by(const Table& table, std::uint64_t first_seed) {
  std::vector<std::string> missed;
  for (const Row& row : table.rows) {
    const Column& column = row.columns.back();
    for (const Figure& figure : row.scenario->figures) {
      for (const Measure& measure : figure.measures) {
        if (table.experiment->ways_are_rows || !misses(row, figure, measure)) continue;
        const std::uint64_t seed = first_seed + worst_seed(measure, column);
        missed.push_back("`" + table.experiment->name + "`, " + row.scenario->what + ": " +
                         figure.what + ", " + measure.name + ", is " +
                         text_of(measure.of(column.all)) + " instead of " + text_of(*measure.most) +
                         "; worst with seed " + std::to_string(seed));
      }
    }
  }
  return missed;
}

std::string document_of(const std::vector<Table>& tables, const Wanted& wanted,
                        const std::string& command) {
  std::string text =
      "# Experiments\n\n"
      "Whole clusters in virtual time, with the code that runs in production. Written by `" +
      command +
      "`; do not edit it. `make experiments` writes all of it, in up to 45 minutes on two "
      "cores.\n\n"
      "* **memberlist's way**: our code with all rules off that memberlist does not have.\n"
      "* **published**: by the authors of a paper; **modelled**: by a prototype, before this was "
      "built.\n"
      "* **estimate from N runs**: the total of N runs, scaled to the number that the paper has.\n"
      "* **at most**: the goal of gossipod's column.\n"
      "* **runs**: of both columns, with the seeds from " +
      std::to_string(wanted.first) +
      " on. The same seed gives the same run: `experiments --only crash --row 50 --first 7 --seeds "
      "1 --each`.\n"
      "* A datagram takes 0.2 to 1 ms. Timings are those of `lan`.\n\n";
  std::vector<std::string> missed;
  for (const Table& table : tables) {
    for (std::string& each : missed_by(table, wanted.first)) missed.push_back(std::move(each));
  }
  text += missed.empty() ? "No goal is missed.\n" : "Missed goals:\n\n";
  for (const std::string& each : missed) text += "* " + each + "\n";
  for (const Table& table : tables) {
    if (table.rows.empty()) continue;
    text += "\n## " + table.experiment->name + "\n\n" + table.experiment->about + "\n\n";
    text += table.experiment->ways_are_rows ? with_ways_below(table) : with_ways_beside(table);
  }
  return text;
}

}  // namespace gossipod::sim::experiments
