#include "cli/text.h"

#include <fmt/format.h>

#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <cstdint>

namespace gossipod::cli {
namespace {

std::uint8_t octet(std::string_view bytes, std::size_t at) {
  return static_cast<std::uint8_t>(bytes[at]);
}

}  // namespace

std::string to_hex(std::string_view bytes) {
  std::string hex;
  for (std::size_t at = 0; at < bytes.size(); ++at) hex += fmt::format("{:02x}", octet(bytes, at));
  return hex;
}

std::string digest(std::string_view bytes) {
  std::uint64_t hash = 0xcbf29ce484222325u;
  for (std::size_t at = 0; at < bytes.size(); ++at) {
    hash = (hash ^ octet(bytes, at)) * 0x100000001b3u;
  }
  return fmt::format("{:016x}", hash);
}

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

}  // namespace gossipod::cli
