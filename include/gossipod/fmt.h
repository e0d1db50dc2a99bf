// Formatters for the fmt library:
//
//   fmt::print("{} is {:>8}\n", member.endpoint, member.state);
//
// Width, fill and precision work as for strings. The text comes from to_string() in to_string.h.
#pragma once

#include <fmt/format.h>
#include <gossipod/to_string.h>

namespace fmt {

template <gossipod::Printable T>
struct formatter<T, char> : fmt::formatter<fmt::string_view, char> {
  template <class Context>
  auto format(const T& value, Context& context) const {
    return fmt::formatter<fmt::string_view, char>::format(to_string(value), context);
  }
};

}  // namespace fmt
