#include "app/options/flags.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

#include "base/text.h"

namespace gossipod::app {
namespace {

Error flag_error(std::string detail) { return {Errc::invalid_config, "", std::move(detail)}; }

std::optional<bool> parse_go_bool(std::string_view text) {
  for (const std::string_view yes : {"1", "t", "T", "true", "TRUE", "True"}) {
    if (text == yes) return true;
  }
  for (const std::string_view no : {"0", "f", "F", "false", "FALSE", "False"}) {
    if (text == no) return false;
  }
  return std::nullopt;
}

template <class Number>
bool parse_whole_text(std::string_view text, Number& number) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc{} && end == text.data() + text.size();
}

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

Flags::Flags(std::string usage, std::string summary)
    : usage_{std::move(usage)}, summary_{std::move(summary)} {}

void Flags::add(std::string_view flag, std::string help, Setter set) {
  const std::string_view name = flag.substr(0, flag.find(' '));
  flags_.push_back({std::string{name}, std::string{trimmed(flag.substr(name.size()))},
                    std::move(help), std::move(set)});
}

void Flags::add(std::string_view flag, std::string help, bool& target) {
  add(flag, std::move(help), [&target](const std::string& value) {
    target = value == "true";
    return true;
  });
}

void Flags::add(std::string_view flag, std::string help, std::string& target) {
  add(flag, std::move(help), [&target](const std::string& value) {
    target = value;
    return true;
  });
}

void Flags::add(std::string_view flag, std::string help, std::vector<std::string>& target) {
  add(flag, std::move(help), [&target](const std::string& value) {
    target.push_back(value);
    return true;
  });
}

void Flags::add(std::string_view flag, std::string help, std::int64_t& target) {
  add(flag, std::move(help),
      [&target](const std::string& value) { return parse_whole_text(value, target); });
}

void Flags::add(std::string_view flag, std::string help, Duration& target) {
  add(flag, std::move(help), [&target](const std::string& value) {
    const auto duration = parse_go_duration(value);
    if (duration) target = *duration;
    return duration.has_value();
  });
}

Result<Flags::Parsed> Flags::parse(std::span<const std::string> words) const {
  while (!words.empty() && words.front().size() > 1 && words.front().starts_with('-')) {
    std::string_view word = words.front();
    words = words.subspan(1);
    if (word == "--") break;
    word.remove_prefix(word.starts_with("--") ? 2 : 1);
    const std::string name{word.substr(0, word.find('='))};
    if (name == "h" || name == "help") return Parsed{.help = true};

    const auto flag = std::ranges::find(flags_, name, &Flag::name);
    if (flag == flags_.end()) {
      std::string complaint = "flag provided but not defined: -";
      append_escaped(complaint, name);
      return flag_error(complaint);
    }
    const bool has_value = name.size() < word.size();
    std::string value{has_value ? word.substr(name.size() + 1) : "true"};
    if (flag->value_name.empty()) {
      const auto on = parse_go_bool(value);
      if (!on) {
        return flag_error("invalid boolean value " + gossipod::quote(value) + " for -" + name +
                          ": parse error");
      }
      value = *on ? "true" : "false";
    } else if (!has_value) {
      if (words.empty()) return flag_error("flag needs an argument: -" + name);
      value = words.front();
      words = words.subspan(1);
    }
    if (!flag->set(value)) {
      return flag_error("invalid value " + gossipod::quote(value) + " for flag -" + name +
                        ": parse error");
    }
  }
  return Parsed{.arguments = {words.begin(), words.end()}};
}

std::string Flags::help() const {
  constexpr std::size_t help_column = 30;
  std::string text = "Usage: gossipod " + usage_ + "\n\n" + summary_ + "\n";
  if (!flags_.empty()) text += "\nOptions:\n";
  for (const Flag& flag : flags_) {
    std::string line = "  -" + flag.name;
    if (!flag.value_name.empty()) line += " " + flag.value_name;
    line.resize(std::max(help_column, line.size() + 2), ' ');
    text += line + flag.help + "\n";
  }
  return text;
}

std::optional<Duration> parse_go_duration(std::string_view text) {
  constexpr std::string_view digits = "0123456789.";
  const bool negative = text.starts_with('-');
  if (negative || text.starts_with('+')) text.remove_prefix(1);
  if (text == "0") return Duration{};
  if (text.empty()) return std::nullopt;
  double total = 0;
  while (!text.empty()) {
    const std::string_view number = text.substr(0, text.find_first_not_of(digits));
    text.remove_prefix(number.size());
    const std::string_view unit = text.substr(0, text.find_first_of(digits));
    text.remove_prefix(unit.size());
    const auto scale = nanoseconds_in(unit);
    double count = 0;
    if (!scale || !parse_whole_text(number, count)) return std::nullopt;
    total += count * *scale;
  }
  if (total >= static_cast<double>(Duration::max().count())) return std::nullopt;
  return Duration{std::llround(negative ? -total : total)};
}

Result<serf::Tags> parse_tags(std::span<const std::string> pairs) {
  serf::Tags tags;
  for (const std::string& pair : pairs) {
    const std::size_t equals = pair.find('=');
    if (equals == 0 || equals == std::string::npos) {
      return flag_error("Invalid tag: '" + pair + "'");
    }
    tags[pair.substr(0, equals)] = pair.substr(equals + 1);
  }
  return tags;
}

}  // namespace gossipod::app
