// ReachTable: who reached whom in one test, and what that means in words.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/agent/catalog/directory.h"
#include "app/text/event_json.h"

namespace gossipod::app::agent {

// Agents with outlets have it, and only they take part in a test. Its value is their version.
inline constexpr std::string_view version_tag = "gossipod";

// A cell is a round trip in units of 20 us, or one of these two.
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
    ReachRow row{};  // empty: it did not
  };
  std::vector<Entry> members;

  // By the last of those who answer, or of those who do not, whichever are more.
  void shorten();

  // Links were tested, none is broken, and all answered who should.
  [[nodiscard]] bool ok() const;
  [[nodiscard]] bool complete() const;
  [[nodiscard]] std::vector<std::string> names() const;
  [[nodiscard]] std::vector<std::string> findings() const;
};

[[nodiscard]] Json reach_json(const ReachTable::Entry& member);
[[nodiscard]] Json reach_json(const ReachTable& table);

}  // namespace gossipod::app::agent
