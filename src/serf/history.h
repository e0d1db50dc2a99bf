// History: deduplicates events or queries. Gossip and push-pulls repeat messages, so those are
// checked against the most recent Lamport times, and anything older is rejected. Multicast never
// repeats a message, so its messages are accepted at any age, unless gossip was faster.
#pragma once

#include <gossipod/serf/types.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "serf/copy.h"

namespace gossipod::serf {

class History {
 public:
  using Item = std::pair<std::string, std::string>;  // name and payload
  struct Seen {
    std::optional<TimePoint> sent_at;
    bool delivered = false;
    bool forwarded = false;  // a gossiped copy
  };
  using Slots = std::map<LamportTime, std::map<Item, Seen>>;
  struct Verdict {
    bool deliver = false;
    bool forward = false;
    bool too_old = false;
    bool shares_ltime = false;  // with another message
    bool is_first_copy = false;
  };

  // `clock` must already have witnessed `ltime`. A copy that is not `wanted` is only remembered.
  [[nodiscard]] Verdict add(LamportTime clock, LamportTime ltime, std::string_view name,
                            std::string_view payload, const Copy& copy, bool wanted);
  // What earlier copies have shown.
  [[nodiscard]] std::optional<TimePoint> sent_at(LamportTime ltime, std::string_view name,
                                                 std::string_view payload) const;
  [[nodiscard]] const Slots& slots() const { return slots_; }

 private:
  using Early = std::pair<LamportTime, std::int64_t>;  // with a hash of the name and payload

  [[nodiscard]] static std::size_t cost(const Item& item);
  void drop_old_slots();
  void note_reliable(LamportTime ltime);
  [[nodiscard]] bool was_reliable(LamportTime ltime) const;

  Slots slots_;
  std::set<Early> early_;  // delivered by gossip or a push-pull; multicast may still bring them
  // A ring with a mark for each recent Lamport time of a local or multicast message. Late gossip
  // with such a time is a copy, so it is no loss.
  std::vector<std::uint8_t> reliable_;
  LamportTime kept_from_ = 0;
  std::size_t bytes_ = 0;
};

}  // namespace gossipod::serf
