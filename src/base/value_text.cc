#include "base/value_text.h"

#include <cmath>

#include "base/text.h"

namespace gossipod {
namespace {

std::optional<double> nanoseconds_in(std::string_view unit) {
  if (unit == "ns") return 1;
  if (unit == "us" || unit == "\u00b5s" || unit == "\u03bcs") return 1e3;
  if (unit == "ms") return 1e6;
  if (unit == "s") return 1e9;
  if (unit == "m") return 60e9;
  if (unit == "h") return 3600e9;
  return std::nullopt;
}

}  // namespace

std::optional<Duration> parse_duration(std::string_view text) {
  constexpr std::string_view digits = "0123456789.";
  text = trimmed(text);
  const bool negative = text.starts_with('-');
  if (negative || text.starts_with('+')) text.remove_prefix(1);
  if (parse_number<double>(text) == 0.0) return Duration{};
  double total = 0;
  do {
    const std::string_view number = text.substr(0, text.find_first_not_of(digits));
    text.remove_prefix(number.size());
    const std::string_view unit = text.substr(0, text.find_first_of(digits));
    text.remove_prefix(unit.size());
    const auto scale = nanoseconds_in(trimmed(unit));
    const auto count = parse_number<double>(number);
    if (!scale || !count) return std::nullopt;
    total += *count * *scale;
  } while (!text.empty());
  if (total >= static_cast<double>(Duration::max().count())) return std::nullopt;
  return Duration{std::llround(negative ? -total : total)};
}

std::optional<bool> parse_bool(std::string_view text) {
  const std::string word = lower_case(trimmed(text));
  if (word == "true" || word == "on" || word == "yes" || word == "t" || word == "1") return true;
  if (word == "false" || word == "off" || word == "no" || word == "f" || word == "0") return false;
  return std::nullopt;
}

std::optional<std::int64_t> parse_integer(std::string_view text) {
  text = trimmed(text);
  if (text.starts_with('+')) text.remove_prefix(1);
  const bool hex = text.starts_with("0x");
  return parse_number<std::int64_t>(text.substr(hex ? 2 : 0), hex ? 16 : 10);
}

}  // namespace gossipod
