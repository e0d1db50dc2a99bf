// OriginNames: finds the origin of a gossiped broadcast that an older release has relayed. Such a
// relay drops the name but keeps the number, which contains either a hash of the name or the
// origin's multicast session.
//
// Bounded: the oldest session is evicted, and a broadcast that cannot wait has no name.
#pragma once

#include <gossipod/bytes.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/rng.h"
#include "swim/members/member_table.h"

namespace gossipod::swim {

// Returns a number for a broadcast that is not multicast.
[[nodiscard]] std::int64_t draw_named_number(Rng& rng, std::string_view origin, Bytes payload);
[[nodiscard]] bool is_multicast_copy(std::int64_t number, Bytes payload);

class OriginNames {
 public:
  struct Waiting {
    Endpoint from;
    std::int64_t number = 0;
    std::vector<std::uint8_t> payload;
    std::string origin{};
    TimePoint due{};
  };

  // These are for a node without multicast, which tracks no sessions otherwise.
  void on_frame(const MemberTable& table, Bytes encoded, std::string_view name);
  void on_session(std::uint64_t session, std::string_view name);
  void remember(std::int64_t number, std::string_view name);
  // Keeps a broadcast until its session has a name. Returns false if it cannot wait for one.
  [[nodiscard]] bool hold(TimePoint now, const Endpoint& from, std::int64_t number, Bytes payload);
  [[nodiscard]] std::optional<Waiting> poll(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const {
    return waiting_.empty() ? never : waiting_.front().due;
  }

  // Returns an empty name if the origin is unknown or ambiguous.
  [[nodiscard]] std::string_view find(const MemberTable& table, std::int64_t number,
                                      Bytes payload) const;

 private:
  struct Session {
    std::uint64_t prefix = 0;
    std::string origin;
  };

  [[nodiscard]] std::string_view origin_of_session(std::int64_t number) const;

  std::vector<Session> sessions_;
  std::vector<Waiting> waiting_;  // those with an origin first, then by due time
};

}  // namespace gossipod::swim
