#include "app/agent/config/config_file.h"

#include <algorithm>
#include <cmath>
#include <format>
#include <map>

#include "app/agent/config/consul_keys.h"
#include "app/agent/config/problems.h"
#include "app/agent/config/service_config.h"
#include "app/options/flag_hint.h"
#include "app/options/front_ends.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

using JsonKind = JsonValue::Kind;
constexpr std::size_t shown_key_bytes_max = 64;
constexpr double json_number_max = 1e15;  // larger numbers mean "no limit", and so does this one

std::string key_advice(const std::string& key) {
  if (edit_distance(lower_case(key), "services") <= 2) return "the nearest is 'services'";
  if (key == "Name") return R"(write 'node_name', or put a service inside {"service": {...}})";
  if (is_same_key(key, "id") || is_same_key(key, "port") || is_same_key(key, "address"))
    return R"(put a service inside {"service": {...}}; the agent's own address is 'bind')";
  const options::Option* const option = options::find(key);
  if (option == nullptr) {
    const auto [nearest, distance] = nearest_setting(key);
    if (distance > key.size() / 2) return "remove it, or see gossipod agent -help";
    return std::format("the nearest is '{}'", nearest->key);
  }
  const Spelling spelling = agent_key_of(*option);
  if (spelling.name.empty()) return std::format("not a setting: {}", spelling.omitted_because);
  return std::format("the agent calls it '{}'", spelling.name);
}

// A library option's value as it would be typed after a flag.
std::string option_text(const JsonValue& value) {
  if (value.kind == JsonKind::boolean) return value.number != 0 ? "true" : "false";
  if (value.kind == JsonKind::number) {  // "{}" would turn 100000 into 1e+05
    const bool whole = value.number == std::trunc(value.number);
    return whole ? std::format("{:.0f}", value.number) : std::format("{}", value.number);
  }
  std::string text = value.text;
  for (const JsonValue& item : value.items) text += (text.empty() ? "" : ",") + option_text(item);
  return text;
}

std::string origin_of(const JsonValue& value, const std::string& path) {
  return std::format("'{}', line {}", path, value.line);
}

// Templates write empty values for what they do not set.
bool leaves_unset(const Setting& setting, const JsonValue& item) {
  if (item.kind == JsonKind::null) return true;
  if (setting.key == "accept_transports") return false;  // an empty one ends a migration
  if (setting.option() != nullptr)
    return item.kind != JsonKind::object && option_text(item).empty();
  if (!item.is_blank()) return false;
  if (item.kind == JsonKind::string) return setting.holds<Duration>();
  return setting.holds<serf::Tags>() || setting.holds<Setting::List>();
}

Result<void> merge_setting(Settings& settings, const JsonValue& item, const std::string& path,
                           const std::string& key) {
  const std::string lower = lower_case(key);
  // Serf 0.11 takes this key, but it only changes the encoding of times, which no message has.
  if (lower == "msgpackusenewtimeformat" && item.kind <= JsonKind::boolean) return {};
  const auto all = all_settings();
  const auto setting = std::ranges::find(all, lower, &Setting::key);
  if (setting == all.end()) {
    const auto consul = check_consul_key(KeyScope::agent, item, path);
    if (consul && lower.ends_with("_script_checks") && !item.is_blank())
      settings.script_check_switches[lower] = item.number != 0;
    if (consul && key == item.key) return *consul;
    return decoding_error(path, item.line,
                          std::format("unknown key '{}'; {}", key, key_advice(key)));
  }
  if (leaves_unset(*setting, item)) return {};
  const auto value = json_setting(*setting, item, path);
  if (!value) return value.error();
  setting->merge(settings, *value, origin_of(item, path));
  if (setting->key != "event_handlers") return {};
  for (const JsonValue& handler : item.items)
    settings.origins[handler.text] = origin_of(handler, path);
  return {};
}

Result<void> merge_object(Settings& settings, const JsonValue& object, const std::string& path,
                          const std::string& prefix) {
  if (object.kind != JsonKind::object && object.kind != JsonKind::null) {
    return decoding_error(path, object.line, R"(expected an object such as {"key": "value"})");
  }
  std::map<std::string, const JsonValue*> last;
  for (const JsonValue& item : object.items) last[upper_case(prefix + item.key)] = &item;

  Problems problems;
  for (const JsonValue& item : object.items) {
    if (problems.full()) break;
    const std::string key = upper_case(prefix + item.key);
    const std::string shown = prefix + item.key.substr(0, shown_key_bytes_max);
    // Repeating these keys adds services, as it does across files.
    if (key == "SERVICES" || key == "SERVICE") {
      problems.check(merge_services(settings.services, item, path));
    } else if (last[key] != &item) {
      settings.notes.push_back(
          std::format("Warning: '{}' is ignored, since line {} sets it again ({})", shown,
                      last[key]->line, origin_of(item, path)));
    } else if (key == "MDNS") {
      problems.check(merge_object(settings, item, path, "mdns."));
    } else {
      problems.check(merge_setting(settings, item, path, shown));
    }
  }
  return problems.result();
}

}  // namespace

// Users also write the flag's name in place of the key.
std::pair<const Setting*, std::size_t> nearest_setting(std::string_view key) {
  const std::string typed = dashed(lower_case(key.substr(0, shown_key_bytes_max)));
  const auto distance = [&](const Setting& setting) {
    const std::size_t to_key = edit_distance(typed, dashed(setting.key));
    return setting.flag.empty() ? to_key
                                : std::min(to_key, edit_distance(typed, setting.flag_name()));
  };
  const Setting& nearest = *std::ranges::min_element(all_settings(), {}, distance);
  return {&nearest, distance(nearest)};
}

Result<Setting::Value> json_setting(const Setting& setting, const JsonValue& given,
                                    const std::string& path) {
  using Value = Setting::Value;
  const auto must_be = [&](std::string_view what, std::size_t line = 0) {
    return decoding_error(path, std::max(line, given.line),
                          std::format("'{}' must be {}", setting.key, what));
  };
  if (setting.option() != nullptr) {
    if (given.kind == JsonKind::object) return must_be("a single value, not an object");
    auto value = setting.parse(option_text(given));
    if (value) return value;
    return decoding_error(path, given.line,
                          std::format("'{}': {}", setting.key, value.error().detail));
  }
  if (setting.holds<bool>()) {
    if (given.kind != JsonKind::boolean) return must_be("true or false, without quotes");
    return Value{given.number != 0};
  }
  if (setting.holds<std::int64_t>()) {
    // Serf drops the fraction that a template's arithmetic leaves.
    const bool exact = setting.zero == Setting::Zero::overrides;
    if (given.kind != JsonKind::number || (exact && given.number != std::trunc(given.number)))
      return must_be("a whole number, without quotes");
    return Value{
        static_cast<std::int64_t>(std::clamp(given.number, -json_number_max, json_number_max))};
  }
  if (setting.holds<Duration>()) {
    auto value = setting.parse(given.text);
    if (value) return value;
    return must_be(R"(a duration such as "30s" or "1h30m")");
  }
  if (setting.holds<std::string>()) {
    if (given.kind != JsonKind::string) return must_be("text in double quotes");
    if (!given.is_text()) return must_be(no_zero_byte);
    return Value{given.text};
  }
  if (setting.holds<serf::Tags>()) {
    auto tags = tags_of(given, path);
    if (!tags) return tags.error();
    return Value{*std::move(tags)};
  }
  constexpr std::string_view strings = R"(a list of strings such as ["a", "b"])";
  if (given.kind != JsonKind::list) return must_be(strings);
  std::vector<std::string> list;
  for (const JsonValue& item : given.items) {
    if (item.kind != JsonKind::null && !item.is_text())
      return must_be(item.kind == JsonKind::string ? no_zero_byte : strings, item.line);
    list.push_back(item.text);
  }
  return Value{std::move(list)};
}

Result<void> merge_config(Settings& settings, const JsonValue& file, const std::string& path) {
  return merge_object(settings, file, path, "");
}

}  // namespace gossipod::app::agent
