// Snapshot: what a member remembers over a restart, and the lines that say it. Later lines
// override earlier ones. The format is Serf's, for which our "# failed:" is a comment.
#pragma once

#include <gossipod/serf/types.h>

#include <cstddef>
#include <map>
#include <string>
#include <string_view>

namespace gossipod::serf {

struct Snapshot {
  enum class Clock : std::uint8_t { member, event, query };
  struct Known {
    Endpoint endpoint;
    bool failed = false;
  };
  struct Replayed {
    std::size_t bytes = 0;  // of whole lines
    std::size_t understood = 0;
    std::size_t skipped = 0;
    std::size_t first_skipped = 0;  // its number, from 1
    bool torn = false;              // it ends in the middle of a line of ours
  };

  Replayed replay(std::string_view lines);
  // The same in as few lines as can be.
  [[nodiscard]] std::string text() const;

  // Empty, if the name would break the line.
  [[nodiscard]] static std::string line(std::string_view name, const Endpoint& at, Status status);
  [[nodiscard]] static std::string line(Clock clock, LamportTime used);
  static constexpr std::string_view leave_line = "leave\n";

  bool rejoin_after_leave = false;
  std::map<std::string, Known> members{};
  LamportTime member_time = 0, event_time = 0, query_time = 0;  // the last that were used
};

}  // namespace gossipod::serf
