// Formatters for std::format:
//
//   std::format("{} is {:>8}", member.endpoint, member.state)
//
// Width, fill and precision work as for strings. The text comes from to_string() in to_string.h.
#pragma once

#include <gossipod/to_string.h>

#include <format>
#include <string_view>

template <gossipod::Printable T>
// NOLINTNEXTLINE(bugprone-std-namespace-modification): T is one of our types
struct std::formatter<T, char> : std::formatter<std::string_view, char> {
  template <class Context>
  auto format(const T& value, Context& context) const {
    return std::formatter<std::string_view, char>::format(to_string(value), context);
  }
};
