#include "app/text/words.h"

#include <algorithm>
#include <cstddef>

#include "app/text/text.h"

namespace gossipod::app {
namespace {

constexpr std::string_view white_space = " \t\r\n";
constexpr std::string_view separators = ", \t\r\n";

// Decodes the escape after a backslash: its character and its length, or length 0 if there is none.
std::pair<char, std::size_t> escape(std::string_view text) {
  if (text.starts_with('"') || text.starts_with('\\')) return {text.front(), 1};
  if (!text.starts_with('x') || text.size() < 3) return {'\\', 0};
  const auto byte = parse_number(text.substr(1, 2), 16);
  if (!byte) return {'\\', 0};
  return {static_cast<char>(*byte), 3};
}

// Returns the leading quoted text and the remainder, or nullopt if there is no closed quote.
std::optional<std::pair<std::string, std::string_view>> unquoted(std::string_view text) {
  if (!text.starts_with('"') && !text.starts_with('\'')) return std::nullopt;
  const char quote = text.front();
  std::string word;
  for (std::size_t at = 1; at < text.size(); ++at) {
    if (text[at] == quote) return std::pair{std::move(word), text.substr(at + 1)};
    if (quote == '"' && text[at] == '\\') {
      const auto [letter, length] = escape(text.substr(at + 1));
      word += letter;
      at += length;
    } else {
      word += text[at];
    }
  }
  return std::nullopt;
}

}  // namespace

std::pair<std::string_view, std::string_view> split_word(std::string_view text) {
  text = trimmed(text);
  const auto end = text.find_first_of(white_space);
  if (end == std::string_view::npos) return {text, {}};
  return {text.substr(0, end), trimmed(text.substr(end))};
}

std::optional<std::pair<std::string, std::string_view>> split_quoted(std::string_view text) {
  auto found = unquoted(trimmed(text));
  if (!found) return std::nullopt;
  std::string_view& rest = found->second;
  if (!rest.empty() && !white_space.contains(rest.front())) return std::nullopt;
  rest = trimmed(rest);
  return found;
}

std::vector<std::string> list_items(std::string_view text) {
  std::vector<std::string> items;
  for (;;) {
    const auto begin = text.find_first_not_of(separators);
    if (begin == std::string_view::npos) return items;
    text.remove_prefix(begin);
    std::string item;
    if (auto quoted = unquoted(text)) {
      item = std::move(quoted->first);
      text = quoted->second;
    }
    const auto end = std::min(text.find_first_of(separators), text.size());
    item += text.substr(0, end);
    text.remove_prefix(end);
    items.push_back(std::move(item));
  }
}

}  // namespace gossipod::app
