#include "text.h"

#include <array>
#include <cmath>
#include <cstdio>

namespace gossipod::sim::experiments {

std::string text_of(double number) {
  if (!std::isfinite(number)) return "–";
  const double size = std::abs(number);
  const bool is_whole = number == std::round(number);
  int decimals = 0;
  if (!is_whole && size < 99.95) decimals = size < 9.995 ? 2 : 1;
  std::array<char, 64> digits{};
  std::snprintf(digits.data(), digits.size(), "%.*f", decimals, number);
  std::string text{digits.data()};
  if (decimals > 0 || size < 1000) return text;
  const std::size_t sign = number < 0 ? 1 : 0;
  for (std::size_t at = text.size(); at > 3 + sign; at -= 3) text.insert(at - 3, 1, ',');
  return text;
}

std::string members_text(std::size_t members) {
  return text_of(static_cast<double>(members)) + " members";
}

std::string text_of(const Figure& figure, const Outcome& outcome) {
  std::string text;
  for (const Measure& measure : figure.measures) {
    if (!text.empty()) text += " / ";
    text += text_of(measure.of(outcome));
  }
  return text;
}

std::string table_row(const Cells& cells) {
  std::string line = "|";
  for (const std::string& cell : cells) line += " " + cell + " |";
  return line + "\n";
}

std::string table_head(const Cells& cells) {
  std::string line = table_row(cells) + "| --- |";
  for (std::size_t i = 1; i < cells.size(); ++i) line += " ---: |";
  return line + "\n";
}

}  // namespace gossipod::sim::experiments
