// Converts the value that a user gives for an option to the option's type.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <type_traits>
#include <utility>

#include "base/option_table.h"
#include "base/text.h"
#include "base/value_text.h"

namespace gossipod::options {

// The names of an enumeration's values, in the order of their numbers.
template <class T>
inline constexpr std::array<const char*, 0> choices_of{};
template <>
inline constexpr std::array choices_of<NetworkType>{"local", "lan", "wan"};
template <>
inline constexpr std::array choices_of<Level>{"basic", "infection", "suspicion"};
template <>
inline constexpr std::array choices_of<ProbeOrder>{"round_robin", "random"};
template <>
inline constexpr std::array choices_of<OwnDeath>{"refute", "leave"};
template <>
inline constexpr std::array choices_of<Body>{"automatic", "asio", "io_uring"};

template <class T>
inline constexpr Kind kind_of = std::is_same_v<T, bool>       ? Kind::flag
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
  if constexpr (kind_of<T> == Kind::choice) {
    // "auto" and "round-robin" are the command line's spellings.
    std::string name{trimmed(text) == "auto" ? "automatic" : trimmed(text)};
    std::ranges::replace(name, '-', '_');
    const auto found = std::ranges::find(choices_of<T>, name);
    if (found != choices_of<T>.end()) return static_cast<T>(found - choices_of<T>.begin());
  }
  return std::nullopt;
}

}  // namespace gossipod::options
