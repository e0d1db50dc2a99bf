// Snapshot: the state that survives a restart, and its line format. Later lines override earlier
// ones. The format is Serf's, plus lines that Serf treats as comments (docs/wire.md).
#pragma once

#include <gossipod/serf/types.h>

#include <cstddef>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "serf/seen_messages.h"

namespace gossipod::serf {

struct Snapshot {
  enum class Clock : std::uint8_t { member, event, query };
  struct Known {
    Endpoint endpoint;
    bool failed = false;
    std::string metadata{};  // its encoded tags
  };
  struct Replayed {
    std::size_t bytes = 0;  // in complete lines
    std::size_t understood = 0;
    std::size_t skipped = 0;
    std::size_t first_skipped = 0;  // line number, starting at 1
    bool torn = false;              // the input ends in a truncated snapshot line
  };

  Replayed replay(std::string_view lines);
  // The current state in compacted form.
  [[nodiscard]] std::string text() const;
  // True if an earlier process has recorded anything about members or events.
  [[nodiscard]] bool is_used() const {
    return member_time > 0 || event_time > 0 || !members.empty();
  }
  // The other members by which `self` recognizes its cluster, including those that are gone.
  [[nodiscard]] std::set<std::string> peer_names(const std::string& self) const;

  // Returns an empty string if the name is empty or contains a line break.
  [[nodiscard]] static std::string line(std::string_view name, const Endpoint& at, Status status,
                                        const Tags& tags = {});
  [[nodiscard]] static std::string line(Clock clock, LamportTime used);
  // For events and queries. The line of their clock must follow, with the latest time of these.
  [[nodiscard]] static std::string seen_line(Clock clock, MessageKey key);
  [[nodiscard]] static std::string seen_through_line(Clock clock, LamportTime ltime);
  static constexpr std::string_view leave_line = "leave\n";

  bool rejoin_after_leave = false;
  std::map<std::string, Known> members{};
  std::deque<std::string> departed{};  // the latest members that are gone, oldest first
  LamportTime member_time = 0, event_time = 0, query_time = 0;  // the last values used
  SeenMessages seen_events{}, seen_queries{};
};

}  // namespace gossipod::serf
