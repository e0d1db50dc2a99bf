#include "swim/gossip/outgoing_names.h"

#include <algorithm>
#include <utility>

#include "swim/gossip/announced_names.h"
#include "wire/name_trailer.h"

namespace gossipod::swim {
namespace {

bool fits(const wire::Nack& marker, Bytes payload, std::size_t room) {
  constexpr std::size_t framing_bytes = 7;      // a compound's header, two lengths and a type
  constexpr std::size_t marker_bytes_max = 64;  // without its two strings
  const std::size_t rest = framing_bytes + payload.size();
  if (rest + marker_bytes_max + marker.sender_name.size() + marker.message_id.size() <= room) {
    return true;
  }
  return rest + wire::encoded_size(marker) <= room;
}

}  // namespace

bool OutgoingNames::add_own(wire::PacketBuilder& packet, Bytes payload, const PacketTrace* trace) {
  if (!add_traced(packet, wire::User{.payload = payload}, trace)) return false;
  needs_own_name_ = needs_own_name_ || !name_for(payload).empty();
  return true;
}

bool OutgoingNames::add_broadcast(wire::PacketBuilder& packet, std::int64_t number,
                                  wire::Nack marker, Bytes payload, const PacketTrace* trace) {
  if (!marker.sender_name.empty() && !fits(marker, payload, packet.room())) {
    if (unnamed_broadcast_ != 0) return false;
    unnamed_broadcast_ = number;
    origin_name_ = std::exchange(marker.sender_name, wire::announced_name);
  }
  return add_traced(packet, marker, trace) &&
         add_traced(packet, wire::User{.payload = payload}, trace);
}

Transmit OutgoingNames::finish(Transmit packet, MutableBytes out, bool may_announce) {
  if (std::exchange(needs_own_name_, false)) {
    if (const std::size_t bytes = wire::append_name_trailer(out, packet.bytes, {own_}); bytes > 0) {
      packet.bytes = bytes;
    } else if (may_announce) {
      const bool is_alone = wire::Type{out[0]} == wire::Type::user;
      const std::int64_t number =
          is_alone ? datagram_number(out.first(packet.bytes).subspan(1)) : 0;
      queue_.push({packet, wire::encode_announcement({own_, number})});
    }
  }
  const std::int64_t number = std::exchange(unnamed_broadcast_, 0);
  if (number != 0 && may_announce) {
    queue_.push({packet, wire::encode_announcement({origin_name_, number})});
  }
  if (queue_.empty()) return packet;
  const Bytes written = out.first(packet.bytes);
  queue_.push({packet, {written.begin(), written.end()}});
  return poll(out).value_or(packet);
}

std::optional<Transmit> OutgoingNames::poll(MutableBytes out) {
  while (auto next = queue_.pop()) {
    if (next->bytes.size() > out.size()) continue;
    std::ranges::copy(next->bytes, out.begin());
    next->transmit.bytes = next->bytes.size();
    return next->transmit;
  }
  return std::nullopt;
}

}  // namespace gossipod::swim
