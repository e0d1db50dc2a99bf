// UserQueue: the application's messages that wait to be gossiped. It bounds and encodes them, and
// Dissemination gives each its turn.
#pragma once

#include <gossipod/swim/delegate.h>
#include <optional>
#include <vector>
#include "base/slots.h"
#include "swim/gossip/broadcast_number.h"
#include "swim/gossip/outgoing_names.h"

namespace gossipod::swim {

struct Listener {                       // who hears a packet
  std::optional<MemberIndex> member{};  // if known: passes over what it knows
  bool compares = false;                // it has digests, and knows the short mark of a broadcast
  // All have, and soon give each other what somebody missed: broadcasts are told less often.
  bool repairs_quickly = false;
  // Anybody may have asked for the packet: of a queue that the member knows not all is looked at.
  bool asked_for = false;
  TimePoint now{};  // for the ages of broadcasts
};

class UserQueue {
 public:
  // How often a broadcast is told where whoever misses it is soon given it.
  static constexpr std::uint8_t told_where_mended = 4;
  // What a broadcast may take of a packet besides its payload.
  static constexpr std::size_t broadcast_overhead = 1 + 2 + (1 + 1 + 10 + 9 + 6 + 1) + 8;

  struct Entry {
    std::vector<std::uint8_t> payload{};
    std::int64_t broadcast = 0;
    Provenance provenance{};
    bool short_mark = false;  // it has one
    bool often = false;       // a broadcast that nobody is given who misses it
  };

  // Returns the message's slot, or nullopt if the queue is full.
  std::optional<std::uint32_t> add(Bytes payload, std::size_t bytes_max, std::int64_t broadcast,
                                   const Provenance& provenance);
  void remove(std::uint32_t slot);
  [[nodiscard]] Entry& operator[](std::uint32_t slot) { return entries_[slot]; }
  [[nodiscard]] std::size_t size() const { return entries_.size(); }
  void give_up_memory() { entries_ = {}; }

  bool add_to(wire::PacketBuilder& packet, std::uint32_t slot, const PacketTrace* trace,
              const Listener& to);
  std::size_t take_from(Delegate& delegate, wire::PacketBuilder& packet, std::size_t bytes_max,
                        const PacketTrace* trace);
  // A broadcast is told half as often again as a claim, where others do not compare: no push-pull
  // brings what gossip has missed, and each member misses it with a probability of e^-(times it is
  // told).
  [[nodiscard]] std::uint32_t limit_of(std::uint32_t slot, std::uint32_t claims_limit,
                                       const Listener& to) const;
  [[nodiscard]] OutgoingNames& names() { return names_; }

 private:
  OutgoingNames names_;
  Slots<Entry> entries_;
  std::size_t bytes_ = 0;
};

}  // namespace gossipod::swim
