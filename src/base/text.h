// Text for people: what strangers wrote is escaped, so that no name, metadata or error text of a
// peer reaches a terminal or breaks a line of a log.
#pragma once

#include <gossipod/time.h>

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod {

// Appends `text`, with a backslash before \ and ", and \n or \x1b for what is not printable ASCII.
// Longer texts than limits::shown_bytes_max are cut: a line of a log is bounded, whoever wrote what
// it quotes.
void append_escaped(std::string& out, std::string_view text);

// The same, in quotes only where a reader (or a program that splits lines at blanks) would be
// misled.
void append_word(std::string& out, std::string_view text);

// `text` in quotes, escaped.
[[nodiscard]] std::string quote(std::string_view text);

// ASCII only, whatever the locale.
[[nodiscard]] inline bool is_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

// Without the blanks and line ends around it.
[[nodiscard]] std::string_view trimmed(std::string_view text);

// What stands before the first `separator`, or all; `rest` is what follows it then.
[[nodiscard]] std::string_view take_until(std::string_view& rest, char separator);

// The whole text must be a number in the range of T, without blanks, a plus sign or a prefix.
template <class T = std::uint64_t, class... Base>
[[nodiscard]] std::optional<T> parse_number(std::string_view text, Base... base) {
  T number{};
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number, base...);
  return error == std::errc{} && stop == end ? std::optional{number} : std::nullopt;
}

template <class Container = std::string>
[[nodiscard]] std::optional<Container> from_hex(std::string_view text) {
  Container bytes;
  bytes.reserve(text.size() / 2);  // growing would leave parts of a key in freed memory
  for (; text.size() >= 2; text.remove_prefix(2)) {
    const auto byte = parse_number(text.substr(0, 2), 16);
    if (!byte) return std::nullopt;
    bytes.push_back(static_cast<typename Container::value_type>(*byte));
  }
  if (!text.empty()) return std::nullopt;
  return bytes;
}

// Of ASCII only.
[[nodiscard]] std::string lower_case(std::string_view text);

// What stands between commas, blanks and line ends; nothing of it is empty. Borrowed from `text`.
[[nodiscard]] std::vector<std::string_view> list_items(std::string_view text);

// Of ASCII, and those that UTF-8 writes as C2 80 to C2 9F: names may be in any other encoding.
[[nodiscard]] bool has_control_characters(std::string_view text);

// "24h", "10m", "60s", "1500us": in the largest unit that needs no fraction.
[[nodiscard]] std::string to_text(Duration duration);

// One line to stderr in one call, so that lines of several threads do not mix.
void write_line_to_stderr(std::string line);

}  // namespace gossipod
