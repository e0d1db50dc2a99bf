// Reads and writes a history as JSON lines.
#pragma once

#include <gossipod/error.h>

#include <iosfwd>
#include <string>

#include "history.h"

namespace gossipod::sim::contract {

// Errors: invalid_config, with the line and what is wrong with it.
[[nodiscard]] Result<History> read_history(std::istream& lines);

// The records are written in the order of their times.
[[nodiscard]] std::string to_json_lines(const Header& header, Records records);

}  // namespace gossipod::sim::contract
