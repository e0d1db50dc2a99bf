#include "app/agent/config/config_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <set>
#include <utility>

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

bool is_plain_string(const JsonValue& value) {
  return value.kind == JsonKind::string && value.text.find('\0') == std::string::npos;
}

std::string key_advice(const std::string& key) {
  if (edit_distance(lower_case(key), "services") <= 2) return "the nearest is 'services'";
  if (key.ends_with("script_checks")) return "remove it; commands in config files always run";
  if (key == "Name") return R"(write 'node_name', or put a service inside {"service": {...}})";
  if (key == "check" || key == "checks") return "a check belongs inside one of the 'services'";
  const options::Option* const option = options::find(key);
  if (option == nullptr) return fmt::format("the nearest is '{}'", nearest_setting(key).first->key);
  const Spelling spelling = agent_key_of(*option);
  if (spelling.name.empty()) return fmt::format("not a setting: {}", spelling.omitted_because);
  return fmt::format("the agent calls it '{}'", spelling.name);
}

// A library option's value as it would be typed after a flag.
std::string option_text(const JsonValue& value) {
  if (value.kind == JsonKind::boolean) return value.number != 0 ? "true" : "false";
  if (value.kind == JsonKind::number) return fmt::format("{}", value.number);
  std::string text = value.text;
  for (const JsonValue& item : value.items) text += (text.empty() ? "" : ",") + option_text(item);
  return text;
}

Result<void> merge_object(Settings& settings, const JsonValue& object, const std::string& path,
                          const std::string& prefix) {
  if (object.kind != JsonKind::object && object.kind != JsonKind::null) {
    return decoding_error(path, object.line, R"(expected an object such as {"key": "value"})");
  }
  const auto place = [&](const JsonValue& value) {
    return fmt::format("'{}', line {}", path, value.line);
  };
  std::map<std::string, const JsonValue*> last;
  for (const JsonValue& item : object.items) last[upper_case(prefix + item.key)] = &item;

  const auto all = all_settings();
  for (const JsonValue& item : object.items) {
    const std::string key = upper_case(prefix + item.key);
    const std::string shown = prefix + item.key.substr(0, shown_key_bytes_max);
    // Repeating these keys adds services, as it does across files.
    if (key == "SERVICES" || key == "SERVICE") {
      if (auto merged = merge_services(settings.services, item, path); !merged) return merged;
      continue;
    }
    if (last[key] != &item) {
      settings.notes.push_back(
          fmt::format("Warning: '{}' is ignored, since line {} sets it again ({})", shown,
                      last[key]->line, place(item)));
      continue;
    }
    if (key == "MDNS") {
      if (auto merged = merge_object(settings, item, path, "mdns."); !merged) return merged;
      continue;
    }
    // Serf 0.11 takes this key, but it only changes the encoding of times, which no message has.
    if (key == "MSGPACKUSENEWTIMEFORMAT" && item.kind <= JsonKind::boolean) continue;
    const auto setting = std::ranges::find_if(
        all, [&](const Setting& known) { return upper_case(known.key) == key; });
    if (setting == all.end()) {
      return decoding_error(path, item.line,
                            fmt::format("unknown key '{}'; {}", shown, key_advice(shown)));
    }
    // Templates write empty values for what they do not set.
    const bool blank = item.kind == JsonKind::string && item.text.empty();
    const bool unset = setting->option() != nullptr
                           ? item.kind != JsonKind::object && option_text(item).empty()
                           : blank && setting->holds<Duration>();
    if (item.kind == JsonKind::null || unset) continue;
    const auto value = json_setting(*setting, item, path);
    if (!value) return value.error();
    setting->merge(settings, *value, place(item));
    if (setting->key != "event_handlers") continue;
    for (const JsonValue& handler : item.items) settings.origins[handler.text] = place(handler);
  }
  return {};
}

Result<std::set<std::string>> config_files_at(const std::string& path) {
  std::error_code error;
  if (!std::filesystem::is_directory(path, error)) return std::set{path};
  std::set<std::string> files;
  for (std::filesystem::directory_iterator entry{path, error}, end; entry != end;
       entry.increment(error)) {
    std::error_code unreadable;  // reported when the file is read
    const std::string& file = entry->path().native();
    if (file.ends_with(".json") && !entry->is_directory(unreadable)) files.insert(file);
  }
  if (error) return reading_error(path, error.value());
  return files;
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
                          fmt::format("'{}' must be {}", setting.key, what));
  };
  if (setting.option() != nullptr) {
    if (given.kind == JsonKind::object) return must_be("a single value, not an object");
    auto value = setting.parse(option_text(given));
    if (value) return value;
    return decoding_error(path, given.line,
                          fmt::format("'{}': {}", setting.key, value.error().detail));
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
    if (!is_plain_string(given)) return must_be(R"(text without a zero byte (\u0000))");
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
    if (item.kind != JsonKind::null && !is_plain_string(item)) return must_be(strings, item.line);
    list.push_back(item.text);
  }
  return Value{std::move(list)};
}

Result<void> merge_config(Settings& settings, const JsonValue& file, const std::string& path) {
  return merge_object(settings, file, path, "");
}

Result<void> merge_config_path(Settings& settings, const std::string& path) {
  const auto files = config_files_at(path);
  if (!files) return files.error();
  for (const std::string& file : *files) {
    const auto json = read_json(file);
    if (!json) return json.error();
    if (auto merged = merge_config(settings, *json, file); !merged) return merged;
  }
  return {};
}

}  // namespace gossipod::app::agent
