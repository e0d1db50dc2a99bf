#include "app/options/flags.h"

#include <algorithm>
#include <set>
#include <utility>

#include "app/options/flag_hint.h"
#include "app/options/help_page.h"
#include "base/text.h"
#include "base/value_text.h"

namespace gossipod::app {
namespace {

Error flag_error(std::string detail) { return {Errc::invalid_config, "", std::move(detail)}; }

}  // namespace

Flags::Flags(std::string usage, std::string summary)
    : usage_{std::move(usage)}, summary_{std::move(summary)} {}

void Flags::add(std::string_view flag, std::string help, Setter set) {
  const std::string_view name = flag.substr(0, flag.find(' '));
  flags_.push_back({std::string{name}, std::string{trimmed(flag.substr(name.size()))},
                    std::move(help), std::move(set), group_});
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
  add(flag, std::move(help), [&target](const std::string& value) {
    const auto number = parse_integer(value);
    if (number) target = *number;
    return number.has_value();
  });
}

void Flags::add(std::string_view flag, std::string help, Duration& target) {
  add(flag, std::move(help), [&target](const std::string& value) {
    const auto duration = parse_duration(value);
    if (duration) target = *duration;
    return duration.has_value();
  });
}

void Flags::add_help_all() {
  begin_group("Help");
  add("help-all", "Print all options; -help prints only the common ones", Setter{});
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
      std::vector<std::string> names(flags_.size());
      std::ranges::transform(flags_, names.begin(), &Flag::name);
      const std::string similar = similar_flag(name, names);
      if (!similar.empty()) complaint.append(" (did you mean -").append(similar).append("?)");
      return flag_error(complaint);
    }
    if (name == "help-all") return Parsed{.help = true, .help_all = true};
    const bool has_value = name.size() < word.size();
    std::string value{has_value ? word.substr(name.size() + 1) : "true"};
    if (flag->value_name.empty()) {
      const auto on = parse_bool(value);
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

bool Flags::knows(std::string_view word) const {
  if (!word.starts_with('-')) return false;
  word.remove_prefix(word.starts_with("--") ? 2 : 1);
  const std::string_view name = word.substr(0, word.find('='));
  return name == "h" || name == "help" || std::ranges::count(flags_, name, &Flag::name) > 0;
}

std::string Flags::help(std::span<const std::string_view> only) const {
  std::vector<HelpRow> rows;
  for (const Flag& flag : flags_) {
    if (!only.empty() && std::ranges::count(only, flag.name) == 0) continue;
    const std::string value = flag.value_name.empty() ? "" : " " + flag.value_name;
    rows.push_back({flag.group, "-" + flag.name + value, flag.help});
  }
  return help_page("gossipod " + usage_, summary_, rows);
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

Result<serf::Tags> parse_tag_filters(std::span<const std::string> pairs) {
  auto filters = parse_tags(pairs);
  if (filters && filters->size() < std::set<std::string>{pairs.begin(), pairs.end()}.size())
    return flag_error("A tag can have only one filter; write alternatives as in role=a|b");
  return filters;
}

}  // namespace gossipod::app
