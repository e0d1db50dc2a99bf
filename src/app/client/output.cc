#include "app/client/output.h"

#include <unistd.h>

#include <algorithm>
#include <format>

#include "app/os/output.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app::client {
namespace {

bool write_escaped_line(int descriptor, std::string_view text) {
  std::string line;
  while (true) {
    const std::size_t end = text.find_first_of("\n\t");
    line += escaped(text.substr(0, end));
    if (end == std::string_view::npos) break;
    line += text[end];
    text.remove_prefix(end + 1);
  }
  return write_all(descriptor, line + '\n');
}

}  // namespace

void print_line(std::string_view text) {
  if (!write_escaped_line(STDOUT_FILENO, text)) _exit(fail("Error writing the output"));
}

int fail(std::string_view text) {
  write_escaped_line(STDERR_FILENO, text);
  return 1;
}

int fail(std::string_view what, const Error& error) {
  return fail(std::string{what} + ": " + error.detail);
}

void print_warning(std::string_view text) { fail("Warning: " + escaped(text)); }

int unknown_format(std::string_view format) {
  return fail("Encoding error: Invalid output format " + gossipod::quote(format));
}

int unsupported_command() {
  return fail("This agent does not support the command; it requires a recent gossipod agent");
}

std::string columns(std::vector<Row> rows) {
  std::vector<std::size_t> widths;
  for (Row& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i) {
      row[i] = trimmed(escaped(row[i]));
      widths[i] = std::max(widths[i], width_of(row[i]));
    }
  }
  std::string text;
  for (const Row& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      text += row[i];
      if (i + 1 < row.size()) text.append(widths[i] - width_of(row[i]) + 2, ' ');
    }
    text += '\n';
  }
  return std::string{trimmed(text)};
}

std::string address_text(const rpc::MemberRecord& member) {
  const auto endpoint = Endpoint::from_address(as_bytes(member.address.bytes), member.port);
  return endpoint ? gossipod::to_string(*endpoint) : std::format(":{}", member.port);
}

}  // namespace gossipod::app::client
