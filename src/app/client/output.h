// Output of the client commands. Control characters other than newline and tab are escaped here.
// Callers apply escaped() to text that must stay on one line.
#pragma once

#include <gossipod/error.h>

#include <string>
#include <string_view>
#include <vector>

#include "app/agent/rpc/messages.h"

namespace gossipod::app::client {

// Writes a line to stdout. If that fails, the process exits with 1.
void print_line(std::string_view text);
// Writes a line to stderr.
void print_warning(std::string_view text);
// These write a line to stderr and return the exit code 1.
int fail(std::string_view text);
int fail(std::string_view what, const Error& error);
int unknown_format(std::string_view format);
int unsupported_command();

// Cells are escaped, trimmed, and padded to the width of their column.
using Row = std::vector<std::string>;
[[nodiscard]] std::string columns(std::vector<Row> rows);

[[nodiscard]] std::string address_text(const rpc::MemberRecord& member);

}  // namespace gossipod::app::client
