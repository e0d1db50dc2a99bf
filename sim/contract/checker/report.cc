#include "report.h"

#include <cstdio>

namespace gossipod::sim::contract {
namespace {

void add_to(Tally& sum, const Tally& part) {
  sum.verified += part.verified;
  sum.violated += part.violated;
  sum.pending += part.pending;
}

std::string table_row(Text name, const std::array<std::string, 3>& columns) {
  std::string row{name};
  row.resize(36, ' ');
  for (const std::string& column : columns) {
    row += std::string(std::max<std::size_t>(column.size() + 1, 12) - column.size(), ' ') + column;
  }
  return row + "\n";
}

}  // namespace

void Report::add_counts(const Report& other) {
  for (std::size_t i = 0; i < tallies_.size(); ++i) add_to(tallies_[i], other.tallies_[i]);
}

Tally Report::total() const {
  Tally sum;
  for (const Tally& tally : tallies_) add_to(sum, tally);
  return sum;
}

std::vector<Violation> Report::violations() const {
  std::vector<Violation> all;
  for (const Tally& tally : tallies_) {
    if (tally.first) all.push_back(*tally.first);
  }
  return all;
}

std::string Report::table() const {
  std::string text = table_row("check", {"verified", "violated", "pending"});
  for (std::size_t i = 0; i < tallies_.size(); ++i) {
    const Tally& tally = tallies_[i];
    text +=
        table_row(check_names[i], {std::to_string(tally.verified), std::to_string(tally.violated),
                                   std::to_string(tally.pending)});
  }
  return text;
}

std::string text_of(Seconds time) {
  if (time == forever) return "never";
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%.3f s", time);
  return text.data();
}

std::string text_of(const std::optional<Stamp>& stamp) {
  if (!stamp) return "no map";
  return std::to_string(stamp->generation) + "." + std::to_string(stamp->version);
}

}  // namespace gossipod::sim::contract
