// The options of ConfigBuilder by name, for front ends that set them from text or numbers. The rows
// are in option_list.inc.
#pragma once

#include <gossipod/config.h>
#include <gossipod/error.h>

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "base/value_text.h"

namespace gossipod::options {

using Value = std::variant<std::string_view, std::int64_t>;  // durations are nanoseconds

enum class Kind : std::uint8_t { text, number, flag, time, choice };
[[nodiscard]] const char* name_of(Kind kind);

// Headings in --help and in the manual.
namespace group {
inline constexpr const char* common = "Common options";
inline constexpr const char* detection = "Failure detection";
inline constexpr const char* gossip = "Gossip and anti-entropy";
inline constexpr const char* state = "Replicated state";
inline constexpr const char* reconnection = "Reconnection";
inline constexpr const char* security = "Encryption and access control";
inline constexpr const char* transport = "Transport and TLS";
inline constexpr const char* network = "Network protocol";
inline constexpr const char* resources = "Resources";
inline constexpr const char* mechanisms = "Failure detector mechanisms";
inline constexpr const char* experiments = "Protocol experiments";
}  // namespace group

// Bounds a number, the nanoseconds of a duration, or the length of a text.
struct Range {
  std::int64_t least = 0;
  std::int64_t most = 0;  // 0: the option has no range
  bool or_zero = false;

  [[nodiscard]] std::string text(bool of_time) const;
};
inline constexpr Range any{};
constexpr Range between(std::int64_t least, std::int64_t most) { return {least, most}; }
constexpr Range bytes_up_to(std::int64_t most) { return {0, most}; }
constexpr Range from(Duration least) {
  return {least.count(), Duration{std::chrono::hours{limits::duration_hours_max}}.count()};
}
constexpr Range zero_or_from(Duration least) { return {least.count(), from(least).most, true}; }

template <class T>
constexpr Kind kind_of = std::is_same_v<T, bool>       ? Kind::flag
                         : std::is_same_v<T, Duration> ? Kind::time
                         : std::is_enum_v<T>           ? Kind::choice
                         : std::is_integral_v<T>       ? Kind::number
                                                       : Kind::text;

template <class T>
std::optional<T> read_value(std::int64_t number) {
  if constexpr (kind_of<T> == Kind::time) return T{number};
  if constexpr (kind_of<T> == Kind::flag) {
    if (number == 0 || number == 1) return number == 1;
  } else if constexpr (kind_of<T> == Kind::number) {
    if (std::in_range<T>(number)) return static_cast<T>(number);
  }
  return std::nullopt;
}

template <class T>
std::optional<T> read_value(std::string_view text) {
  if constexpr (kind_of<T> == Kind::text) return T{text};
  if constexpr (kind_of<T> == Kind::time) return parse_duration(text);
  if constexpr (kind_of<T> == Kind::flag) return parse_bool(text);
  if constexpr (kind_of<T> == Kind::number) {
    if (const auto number = parse_integer(text)) return read_value<T>(*number);
  }
  return std::nullopt;
}

struct Option {
  const char* name;
  Kind kind;
  const char* group;
  Range range;
  const char* help;
  std::span<const char* const> choices;
  bool (*parse)(ConfigBuilder& builder, const Value& value);  // false: not of this kind
  std::string (*show)(const Config& config);                  // as `parse` accepts it; no keys

  // Fails with invalid_config for a value that is wrong regardless of the other options.
  [[nodiscard]] Result<void> set(ConfigBuilder& builder, const Value& value) const;
  // "1s; wan: 5s", or empty if there is no default.
  [[nodiscard]] std::string default_text() const;
  // "0 to 8", "local, lan or wan", or empty.
  [[nodiscard]] std::string range_text() const;
};

[[nodiscard]] std::span<const Option> all();
[[nodiscard]] const Option* find(std::string_view name);

}  // namespace gossipod::options
