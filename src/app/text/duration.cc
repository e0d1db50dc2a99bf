#include "app/text/duration.h"

#include <fmt/format.h>

#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <cstdint>

namespace gossipod::app {
Result<Duration> parse_duration(std::string_view text, std::string_view field) {
  struct Unit {
    std::string_view name;
    double nanoseconds;
  };
  constexpr std::array units{Unit{"ms", 1e6}, Unit{"us", 1e3}, Unit{"s", 1e9}, Unit{"m", 6e10},
                             Unit{"h", 3.6e12}};
  double number = 0;
  const auto [end, problem] =
      std::from_chars(text.data(), text.data() + text.size(), number, std::chars_format::fixed);
  const auto suffix = text.substr(static_cast<std::size_t>(end - text.data()));
  for (const Unit& unit : units) {
    const double total = number * unit.nanoseconds;
    if (problem == std::errc{} && suffix == unit.name && total >= 0 && total < 1e18) {
      return Duration{std::llround(total)};
    }
  }
  return Error{Errc::invalid_config, std::string{field},
               fmt::format("\"{}\" is no duration; write 200ms or 1.5s", escaped(text))};
}

std::string in_seconds(Duration duration) {
  return fmt::format("{:g} s", std::chrono::duration<double>{duration}.count());
}

}  // namespace gossipod::app
