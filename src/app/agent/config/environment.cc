#include "app/agent/config/environment.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "app/agent/config/config_file.h"
#include "app/options/flags.h"
#include "app/options/key_sources.h"
#include "app/text/text.h"
#include "base/text.h"

extern char** environ;  // NOLINT(readability-redundant-declaration): not every libc declares it

namespace gossipod::app::agent {
namespace {

constexpr std::string_view variable_prefix = "GOSSIPOD_";

// For a Service named gossipod or gossipod-sd, Kubernetes sets GOSSIPOD_PORT or GOSSIPOD_SD_PORT.
bool is_service_link(std::string_view name, std::string_view value) {
  return name.ends_with("_PORT") && value.find("://") != std::string_view::npos;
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

Result<Environment> take_environment(const GivenSettings& overridden) {
  Environment result;
  const auto all = all_settings();
  for (char** entry = environ; *entry != nullptr; ++entry) {
    std::string_view value = *entry;
    const std::string name{take_until(value, '=')};
    if (!name.starts_with(variable_prefix) || value.empty() || is_service_link(name, value))
      continue;
    const auto setting = std::ranges::find(all, name, &Setting::variable);
    if (setting == all.end()) {
      const auto [nearest, distance] = nearest_setting(name.substr(variable_prefix.size()));
      if (distance > std::min<std::size_t>((name.size() - variable_prefix.size()) / 5, 2)) continue;
      result.warnings.push_back(fmt::format("Warning: {} is ignored; did you mean {}?",
                                            escaped(name), nearest->variable()));
    } else if (setting->holds<serf::Tags>() ||
               std::ranges::count(overridden, &*setting, &GivenSettings::value_type::first) == 0) {
      auto parsed = variable_value(*setting, std::string{value});
      if (!parsed) {
        return Error{Errc::invalid_config, "",
                     fmt::format("Invalid {}: {}", name, parsed.error().detail)};
      }
      result.given.emplace_back(&*setting, *std::move(parsed));
    }
  }
  for (const Setting& setting : all) {
    if (setting.is_secret()) erase_variable(setting.variable().c_str());
  }
  return result;
}

}  // namespace gossipod::app::agent
