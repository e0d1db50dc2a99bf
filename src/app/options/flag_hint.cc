#include "app/options/flag_hint.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <utility>
#include <vector>

#include "app/options/front_ends.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

// Flags and keys with the same purpose in different subcommands.
constexpr auto synonyms = std::to_array<std::string_view>({
    "name node node-name",
    "meta metadata tag tags",
    "key encrypt encrypt-key",
    "key-file keyring-file",
    "log log-level trace",
    "transport io-backend",
    "cidr allowed",
    "buddy buddy-system",
    "profile network-type",
    "join start-join retry-join",
    "json format",
    "no-compress disable-compression",
    "bind addr port",
    "compression enable-compression",
    "probe-interval probing-interval",
    "probe-timeout ack-timeout",
});

}  // namespace

std::size_t edit_distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  std::ranges::iota(row, 0);
  for (const char letter : a) {
    std::size_t diagonal = row[0]++;
    for (std::size_t at = 1; at < row.size(); ++at) {
      const std::size_t replaced = diagonal + (letter == b[at - 1] ? 0 : 1);
      diagonal = std::exchange(row[at], std::min({replaced, row[at] + 1, row[at - 1] + 1}));
    }
  }
  return row.back();
}

std::string similar_flag(std::string_view typed, std::span<const std::string> known) {
  std::string name = dashed(lower_case(typed.substr(0, 64)));
  if (known.empty()) return {};
  if (std::ranges::count(known, name) > 0) return name;
  for (const std::string_view group : synonyms) {
    const auto names = gossipod::list_items(group);
    const auto found = std::ranges::find_first_of(names, known);
    if (found != names.end() && std::ranges::count(names, name) > 0) return std::string{*found};
  }
  const auto distance = [&](const std::string& flag) { return edit_distance(name, flag); };
  const std::string& nearest = *std::ranges::min_element(known, {}, distance);
  return distance(nearest) <= std::min<std::size_t>((name.size() + 1) / 3, 2) ? nearest : "";
}

}  // namespace gossipod::app
