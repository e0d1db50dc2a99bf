// Formatting of numbers and Markdown tables.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "experiment.h"

namespace gossipod::sim::experiments {

// Rounds small numbers to about three digits, and groups thousands: 0.31, 12.4, 339,002.
[[nodiscard]] std::string text_of(double number);
[[nodiscard]] std::string members_text(std::size_t members);
// All measures of a figure: "0.31 / 0.32 / 0.33".
[[nodiscard]] std::string text_of(const Figure& figure, const Outcome& outcome);

using Cells = std::vector<std::string>;
[[nodiscard]] std::string table_row(const Cells& cells);
// The heading row and the separator. All columns but the first are right-aligned.
[[nodiscard]] std::string table_head(const Cells& cells);

}  // namespace gossipod::sim::experiments
