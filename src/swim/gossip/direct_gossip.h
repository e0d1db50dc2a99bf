// DirectGossip: dissemination at Level::basic. It sends each queued item to each member once, in a
// packet of its own.
#pragma once

#include <optional>
#include <utility>
#include <vector>
#include "swim/gossip/dissemination.h"
#include "swim/members/node_view.h"

namespace gossipod::swim {

class DirectGossip : private NodeView {
 public:
  DirectGossip(Context& context, const MemberTable& table, Dissemination& queue)
      : NodeView{context, table}, queue_{queue} {}

  // Sends this node's alive message to one member.
  void greet(MemberIndex member) { greeted_.push_back(member); }

  // Adds the next item to an empty packet, and returns its receiver.
  std::optional<MemberIndex> write(TimePoint now, wire::PacketBuilder& packet) {
    const auto member = write_queued(now, packet);
    if (member || context_.delegate == nullptr) return member;
    const std::size_t room = context_.packet_room - 1;  // one byte is for the type
    context_.delegate->begin_packet();
    const Bytes payload = context_.delegate->next_broadcast(room);
    const bool fits = payload.data() != nullptr && payload.size() <= room;
    if (!fits || !queue_.tell_user(payload, limits::user_queue_bytes_max)) return std::nullopt;
    return write_queued(now, packet);
  }

 private:
  std::optional<MemberIndex> write_queued(TimePoint now, wire::PacketBuilder& packet) {
    const auto add = [&](const Dissemination::Item& item, MemberIndex to) {
      if (!table_[to].identity) return false;
      const PacketTrace trace{context_.reporter, now, table_[to].identity->endpoint()};
      return queue_.add_to(packet, item, &trace);
    };
    const Row& self = table_[context_.self];
    while (!greeted_.empty()) {
      const MemberIndex member = greeted_.back();
      greeted_.pop_back();
      if (is_gone(self.state)) continue;
      if (add({.ref = self.identity, .incarnation = self.incarnation, .first = true}, member))
        return member;
    }
    while (const Dissemination::Item* const item = queue_.oldest()) {
      if (std::exchange(item_id_, item->id) != item->id) next_slot_ = 0;
      const bool fits = item->length <= packet.room();
      while (fits && next_slot_ < table_.slots()) {
        const MemberIndex member{next_slot_++};
        // An accused member needs the item in order to refute it.
        const bool needs_it = !is_gone(table_[member].state) || member.value() == item->about;
        if (needs_it && member != context_.self && add(*item, member)) return member;
      }
      queue_.finish_oldest(/*dropped=*/!fits);
    }
    return std::nullopt;
  }

  Dissemination& queue_;
  std::vector<MemberIndex> greeted_;
  std::uint64_t item_id_ = 0;    // the item that is being sent
  std::uint32_t next_slot_ = 0;  // its next receiver
};

}  // namespace gossipod::swim
