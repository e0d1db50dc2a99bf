#include "app/agent/config/config_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <numeric>
#include <set>
#include <utility>

#include "app/options/flags.h"
#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

using JsonKind = JsonValue::Kind;
constexpr std::size_t shown_key_bytes_max = 64;

std::size_t edit_distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  std::iota(row.begin(), row.end(), 0);
  for (const char letter : a) {
    std::size_t diagonal = row[0]++;
    for (std::size_t at = 1; at < row.size(); ++at) {
      const std::size_t replaced = diagonal + (letter == b[at - 1] ? 0 : 1);
      diagonal = std::exchange(row[at], std::min({replaced, row[at] + 1, row[at - 1] + 1}));
    }
  }
  return row.back();
}

// People also write the flag's name for the key's.
std::string_view nearest_key(const std::string& key) {
  const auto distance = [&](const Setting& setting) {
    const auto flag =
        setting.flag.empty() ? setting.key : setting.flag.substr(0, setting.flag.find(' '));
    return std::min(edit_distance(upper_case(key), upper_case(setting.key)),
                    edit_distance(upper_case(key), upper_case(flag)));
  };
  const auto all = all_settings();
  return std::ranges::min_element(all, {}, distance)->key;
}

bool is_plain_string(const JsonValue& value) {
  return value.kind == JsonKind::string && value.text.find('\0') == std::string::npos;
}

Result<Setting::Value> value_for(const Setting& setting, const JsonValue& given,
                                 const std::string& path) {
  using Value = Setting::Value;
  const auto must_be = [&](std::string_view what, std::size_t line = 0) {
    return decoding_error(path, std::max(line, given.line),
                          fmt::format("'{}' must be {}", setting.key, what));
  };
  if (setting.holds<bool>()) {
    if (given.kind != JsonKind::boolean) return must_be("true or false, without quotes");
    return Value{given.number != 0};
  }
  if (setting.holds<std::int64_t>()) {
    if (given.kind != JsonKind::number || std::abs(given.number) > 1e15 ||
        given.number != std::trunc(given.number)) {
      return must_be("a whole number of up to 15 digits, without quotes");
    }
    return Value{static_cast<std::int64_t>(given.number)};
  }
  if (setting.holds<Duration>()) {
    const auto duration = parse_go_duration(given.text);
    if (!duration || *duration < Duration{}) return must_be(R"(a duration, as "30s" or "1h30m")");
    return Value{*duration};
  }
  if (setting.holds<std::string>()) {
    if (!is_plain_string(given)) return must_be("text in double quotes");
    return Value{given.text};
  }
  if (setting.holds<serf::Tags>()) {
    auto tags = tags_of(given, path);
    if (!tags) return tags.error();
    return Value{*std::move(tags)};
  }
  constexpr std::string_view strings = R"(a list of strings, as ["a", "b"])";
  if (given.kind != JsonKind::list) return must_be(strings);
  std::vector<std::string> list;
  for (const JsonValue& item : given.items) {
    if (!is_plain_string(item)) return must_be(strings, item.line);
    list.push_back(item.text);
  }
  return Value{std::move(list)};
}

Result<void> merge_object(Settings& settings, const JsonValue& object, const std::string& path,
                          const std::string& prefix) {
  if (object.kind != JsonKind::object && object.kind != JsonKind::null) {
    return decoding_error(path, object.line, R"(expected an object, as {"key": "value"})");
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
    const auto setting = std::ranges::find_if(
        all, [&](const Setting& known) { return upper_case(known.key) == key; });
    if (setting == all.end()) {
      return decoding_error(
          path, item.line,
          fmt::format("unknown key '{}'; the nearest is '{}'", shown, nearest_key(shown)));
    }
    const bool blank = item.kind == JsonKind::string && item.text.empty();
    if (item.kind == JsonKind::null || (blank && setting->holds<Duration>())) continue;
    const auto value = value_for(*setting, item, path);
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
    std::error_code unreadable;  // said when it is read
    const std::string& file = entry->path().native();
    if (file.ends_with(".json") && !entry->is_directory(unreadable)) files.insert(file);
  }
  if (error) return reading_error(path, error.value());
  return files;
}

}  // namespace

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
