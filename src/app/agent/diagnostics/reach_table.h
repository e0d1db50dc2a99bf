// ReachTable: the result of one reachability test, and the findings derived from it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/agent/catalog/directory.h"
#include "app/text/event_json.h"

namespace gossipod::app::agent {

// Agents with service discovery advertise their version in this tag. Only they respond to a test.
inline constexpr std::string_view version_tag = "gossipod";

// A cell is a round-trip time in units of 20 us, or one of the two constants below.
using ReachRow = std::vector<std::uint16_t>;
inline constexpr std::uint16_t not_reached = 0;
inline constexpr std::uint16_t not_tried = 65535;

[[nodiscard]] std::uint16_t reach_cell(Duration round_trip);
[[nodiscard]] std::string encode_row(const ReachRow& row);  // big-endian
[[nodiscard]] std::optional<ReachRow> decode_row(std::string_view bytes, std::size_t cells);

struct ReachTable {
  struct Entry {
    std::string name{};
    serf::Tags tags{};
    bool should_answer = false;
    ReachRow row{};  // empty if it did not respond
  };
  std::vector<Entry> members;

  // Removes the last responder or the last non-responder, from whichever group is larger.
  void shorten();

  // True if links were tested, none is broken, and every expected member responded.
  [[nodiscard]] bool ok() const;
  [[nodiscard]] bool complete() const;
  [[nodiscard]] std::vector<std::string> names() const;
  [[nodiscard]] std::vector<std::string> findings() const;
};

[[nodiscard]] Json reach_json(const ReachTable::Entry& member);
[[nodiscard]] Json reach_json(const ReachTable& table);

}  // namespace gossipod::app::agent
