#include "base/text.h"

#include <gossipod/limits.h>
#include <unistd.h>

#include <array>
#include <cstdint>
#include <utility>

namespace gossipod {
namespace {

constexpr std::string_view blanks = " \t\r\n\v\f";
constexpr std::string_view separators = ", \t\r\n\v\f";

}  // namespace

void append_escaped(std::string& out, std::string_view text) {
  constexpr std::string_view digits = "0123456789abcdef";
  const bool cut = text.size() > limits::shown_bytes_max;
  for (const char c : text.substr(0, limits::shown_bytes_max)) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '\\' || c == '"') {
      out += {'\\', c};
    } else if (c == '\n') {
      out += "\\n";
    } else if (byte < 0x20 || byte > 0x7e) {
      out += {'\\', 'x', digits[byte >> 4], digits[byte & 15]};
    } else {
      out += c;
    }
  }
  if (cut) out += "...";
}

void append_word(std::string& out, std::string_view text) {
  if (!text.empty() && text.find_first_of(" =\"") == std::string_view::npos) {
    append_escaped(out, text);
  } else {
    out += quote(text);
  }
}

std::string quote(std::string_view text) {
  std::string out = "\"";
  append_escaped(out, text);
  out += '"';
  return out;
}

std::string_view trimmed(std::string_view text) {
  const auto first = text.find_first_not_of(blanks);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(blanks) - first + 1);
}

std::string_view take_until(std::string_view& rest, char separator) {
  const std::string_view taken = rest.substr(0, rest.find(separator));
  rest.remove_prefix(taken.size() < rest.size() ? taken.size() + 1 : taken.size());
  return taken;
}

std::string lower_case(std::string_view text) {
  std::string lower{text};
  for (char& letter : lower) {
    if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
  }
  return lower;
}

std::vector<std::string_view> list_items(std::string_view text) {
  std::vector<std::string_view> items;
  for (auto at = text.find_first_not_of(separators); at != std::string_view::npos;) {
    const auto end = text.find_first_of(separators, at);
    items.push_back(text.substr(at, end - at));
    at = text.find_first_not_of(separators, end);
  }
  return items;
}

bool has_control_characters(std::string_view text) {
  std::uint8_t before = 0;
  for (const char c : text) {
    const auto byte = static_cast<std::uint8_t>(c);
    if (byte < 0x20 || byte == 0x7f || (before == 0xc2 && byte >= 0x80 && byte < 0xa0)) return true;
    before = byte;
  }
  return false;
}

std::string to_text(Duration duration) {
  struct Unit {
    Duration::rep nanoseconds;
    const char* name;
  };
  constexpr std::array<Unit, 3> units{{{1'000'000'000, "s"}, {1'000'000, "ms"}, {1'000, "us"}}};
  using std::chrono::minutes;
  if (duration >= minutes{2} && duration % minutes{1} == Duration{}) {
    const auto whole = duration / minutes{1};
    return whole % 60 == 0 ? std::to_string(whole / 60) + "h" : std::to_string(whole) + "m";
  }
  const Duration::rep count = duration.count();
  for (const Unit& unit : units) {
    if (count % unit.nanoseconds == 0) return std::to_string(count / unit.nanoseconds) + unit.name;
  }
  return std::to_string(count) + "ns";
}

void write_line_to_stderr(std::string line) {
  line += '\n';
  // There is nobody to tell if stderr is closed.
  [[maybe_unused]] const auto written = ::write(STDERR_FILENO, line.data(), line.size());
}

}  // namespace gossipod
