#include "app/agent/config/environment.h"

#include <algorithm>
#include <cstdlib>
#include <format>

#include "app/agent/config/config_file.h"
#include "app/options/flags.h"
#include "app/options/key_sources.h"
#include "app/text/text.h"
#include "base/text.h"

extern char** environ;  // NOLINT(readability-redundant-declaration): not every libc declares it

namespace gossipod::app::agent {
namespace {

constexpr std::string_view variable_prefix = "GOSSIPOD_";

// Kubernetes sets these for a Service named gossipod or gossipod-*. One of them can have the name
// of a setting: GOSSIPOD_SD_PORT=tcp://10.0.0.1:80.
bool is_service_link(std::string_view name, std::string_view value, bool is_setting) {
  const auto has = [&](std::string_view part) { return name.contains(part); };
  if (name.ends_with("_PORT") && value.contains("://")) return true;
  return !is_setting && (has("_SERVICE_HOST") || has("_SERVICE_PORT") || has("_PORT_"));
}

// Docker's --env-file keeps the quotes around a value, and a shell keeps the CR of a CRLF file.
std::string_view without_env_file_syntax(std::string_view value) {
  if (value.ends_with('\r')) value.remove_suffix(1);
  const bool quoted = value.starts_with('"') && value.find('"', 1) == value.size() - 1;
  return quoted ? value.substr(1, value.size() - 2) : value;
}

// Warns only about a name that resembles a setting's: other programs may use the same prefix.
void warn_if_misspelled(const std::string& name, std::vector<std::string>& warnings) {
  const std::string key = lower_case(name.substr(variable_prefix.size()));
  const auto [nearest, distance] = nearest_setting(key);
  std::string known = "_config_network_";
  for (const Setting& setting : all_settings()) known += std::string{setting.key} + "_";
  bool shares_a_word = false;
  for (std::string_view rest = key; !rest.empty() && !shares_a_word;)
    shares_a_word = known.contains(std::format("_{}_", take_until(rest, '_')));
  const bool similar = distance <= key.size() / 3 + 1;
  if (!similar && !shares_a_word) return;
  warnings.push_back(
      std::format("Warning: {} is ignored; {}", escaped(name),
                  similar ? "did you mean " + nearest->variable() + "?" : "it is not a setting"));
}

// Lists and tags are JSON, or items separated by commas.
Result<Setting::Value> variable_value(const Setting& setting, const std::string& text) {
  const bool tags = setting.holds<serf::Tags>();
  if (!tags && !setting.holds<Setting::List>()) return setting.parse(text);
  const std::string_view bare = trimmed(text);
  // A bracket also opens an IPv6 address or a shell test.
  const bool list = bare.starts_with('[') && bare.ends_with(']') &&
                    trimmed(bare.substr(1)).find_first_of("\"]") == 0;
  if (tags ? bare.starts_with('{') : list) {
    const auto json = parse_json(text, setting.variable());
    if (!json) return json.error();
    return json_setting(setting, *json, setting.variable());
  }
  // These values may contain commas.
  if (setting.key == "event_handlers" || setting.key.ends_with("_join")) return setting.parse(text);
  Setting::List items;
  for (std::string_view rest = bare; !rest.empty();) {
    const std::string_view item = trimmed(take_until(rest, ','));
    if (!item.empty()) items.emplace_back(item);
  }
  if (!tags) return Setting::Value{items};
  const auto parsed = parse_tags(items);
  if (!parsed) return parsed.error();
  return Setting::Value{*parsed};
}

}  // namespace

Environment take_environment() {
  Environment result;
  const auto all = all_settings();
  for (char** entry = environ; *entry != nullptr; ++entry) {
    std::string_view value = *entry;
    const std::string name{take_until(value, '=')};
    value = without_env_file_syntax(value);
    if (!name.starts_with(variable_prefix) || value.empty()) continue;
    const auto setting = std::ranges::find(all, name, &Setting::variable);
    if (is_service_link(name, value, setting != all.end())) continue;
    if (setting == all.end()) {
      warn_if_misspelled(name, result.warnings);
    } else {
      auto parsed = variable_value(*setting, std::string{value});
      if (parsed) {
        result.given.emplace_back(&*setting, *std::move(parsed));
      } else {
        result.invalid.emplace_back(
            &*setting, Error{Errc::invalid_config, "",
                             std::format("Invalid {}: {}", name, parsed.error().detail)});
      }
    }
  }
  for (const Setting& setting : all) {
    if (setting.is_secret()) erase_variable(setting.variable().c_str());
  }
  return result;
}

}  // namespace gossipod::app::agent
