#include "app/agent/config/settings.h"

#include <algorithm>
#include <array>
#include <type_traits>
#include <utility>

#include "app/text/text.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/value_text.h"

namespace gossipod::app::agent {

Error Settings::complaint(const std::string& key, std::string what) const {
  const auto origin = origins.find(key);
  if (origin != origins.end() && !origin->second.empty()) what += " (" + origin->second + ")";
  return {Errc::invalid_config, "", std::move(what)};
}

Error Settings::invalid(const std::string& key, const std::string& why) const {
  return complaint(key, "Invalid " + key + ": " + why);
}

Result<ConfigBuilder> Settings::config_builder() const {
  ConfigBuilder builder;
  if (!options::find("network_type")->set(builder, profile))
    return complaint("profile", "Unknown profile: " + profile + "; use lan, wan or local");
  for (const auto& [name, text] : library) options::find(name)->parse(builder, text);
  const auto config = ConfigBuilder{builder}.with_name("a").build();
  if (!config) return complaint(config.error().field, "Invalid " + to_string(config.error()));
  return builder;
}

void replace_with_checksum(std::string& key) {
  if (key.empty() || key.front() == '\0') return;
  const std::string checksum = '\0' + digest(key).substr(12);
  wipe(key);
  key = checksum;
}

const options::Option* Setting::option() const {
  const auto* const found = std::get_if<const options::Option*>(&member);
  return found == nullptr ? nullptr : *found;
}

std::string Setting::variable() const {
  std::string name = "GOSSIPOD_" + upper_case(key);
  std::ranges::replace(name, '.', '_');
  return name;
}

const char* Setting::kind() const {
  return std::array{"flag", "number", "time", "text", "list", "tags", "option"}[member.index()];
}

std::string Setting::default_text() const {
  if (option() != nullptr) return option()->default_text();
  const Value value = value_in(Settings{});
  if (const auto* text = std::get_if<std::string>(&value)) return *text;
  if (const auto* on = std::get_if<bool>(&value)) return *on ? "on" : "off";
  if (const auto* number = std::get_if<std::int64_t>(&value)) return std::to_string(*number);
  return holds<Duration>() ? to_text(std::get<Duration>(value)) : "";
}

Result<Setting::Value> Setting::parse(const std::string& text) const {
  const auto must_be = [](std::string what) {
    return Error{Errc::invalid_config, "", "must be " + std::move(what)};
  };
  if (option() != nullptr) {
    ConfigBuilder scratch;
    if (const auto set = option()->set(scratch, text); !set) return set.error();
  } else if (holds<bool>()) {
    if (const auto on = parse_bool(text)) return Value{*on};
    return must_be("true or false");
  } else if (holds<Duration>()) {
    // Serf starts with a negative duration; adjust_settings() deals with it.
    const auto time = parse_duration(text);
    if (time && (*time >= Duration{} || zero != Zero::overrides)) return Value{*time};
    return must_be(R"(a duration such as "30s" or "1h30m")");
  } else if (holds<std::int64_t>()) {
    if (const auto number = parse_integer(text)) return Value{*number};
    return must_be("a whole number");
  }
  return holds<List>() ? Value{List{text}} : Value{text};
}

void Setting::merge(Settings& settings, const Value& value, const std::string& origin,
                    Merge how) const {
  const auto merge_into = [&]<class Member>(Member pointer) {
    if constexpr (std::is_pointer_v<Member>) {
      std::string& target = settings.library[original_key()];
      const bool appends = key == "allowed" && how != Merge::replace && !target.empty();
      target = (appends ? target + "," : "") + std::get<std::string>(value);
    } else {
      auto& target = settings.*pointer;
      using T = std::remove_reference_t<decltype(target)>;
      const T& given = std::get<T>(value);
      if constexpr (std::is_same_v<T, List>) {
        if (how == Merge::replace) target.clear();
        target.insert(target.end(), given.begin(), given.end());
      } else if constexpr (std::is_same_v<T, serf::Tags>) {
        for (const auto& [name, text] : given) target[name] = text;
      } else {
        const bool zero_counts =
            std::is_same_v<T, bool> || how == Merge::replace || zero == Zero::overrides;
        const bool is_size_or_version = std::is_same_v<T, std::int64_t> && zero == Zero::ignored;
        if (!zero_counts && (is_size_or_version ? given <= T{} : given == T{})) return;
        target = given;
      }
    }
    settings.origins[original_key()] = origin;
  };
  std::visit(merge_into, member);
}

Setting::Value Setting::value_in(const Settings& settings) const {
  const auto read = [&]<class Member>(Member pointer) -> Value {
    if constexpr (std::is_pointer_v<Member>) {
      const auto found = settings.library.find(original_key());
      return found == settings.library.end() ? "" : found->second;
    } else {
      return settings.*pointer;
    }
  };
  return std::visit(read, member);
}

bool Setting::differs(const Settings& a, const Settings& b) const {
  if (key != "encrypt_key") return value_in(a) != value_in(b);
  std::array keys{a.encrypt_key, b.encrypt_key};
  std::ranges::for_each(keys, replace_with_checksum);
  return keys[0] != keys[1];
}

}  // namespace gossipod::app::agent
