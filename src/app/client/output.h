// What the commands print. All of it passes here, where control characters are escaped but for
// line ends and tabs; text that must stay within its line is escaped() by the caller as well.
#pragma once

#include <gossipod/error.h>

#include <string>
#include <string_view>
#include <vector>

#include "app/agent/rpc/messages.h"

namespace gossipod::app::client {

// To stdout, with a line end, at once.
void print_line(std::string_view text);
// The same to stderr. The exit code: 1.
int fail(std::string_view text);
int fail(std::string_view what, const Error& error);
int unknown_format(std::string_view format);

// Cells are escaped, trimmed, and padded to the widest of their column.
using Row = std::vector<std::string>;
[[nodiscard]] std::string columns(std::vector<Row> rows);

[[nodiscard]] std::string address_text(const rpc::MemberRecord& member);

}  // namespace gossipod::app::client
