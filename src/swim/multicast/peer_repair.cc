#include "swim/multicast/peer_repair.h"

#include <algorithm>

namespace gossipod::swim {
namespace {

constexpr std::size_t repair_frames_max = 16;  // in response to one ack

wire::DataFrame peer_header(TimePoint now, const PeerRepair::Subject& subject) {
  const ReceivedSession& messages = subject.messages;
  const MessageIndex floor = messages.kept_from();
  const MessageIndex base = subject.orphaned ? messages.first() : floor;
  const auto freed = messages.last_freed();
  return {.from_peer = true,
          .session = subject.session,
          .origin = subject.origin,
          .base = base,
          .floor = floor,
          .sent = messages.end(),
          .stable = base,
          .lost_age_ms = freed ? to_wire_milliseconds(now - *freed) : UINT32_MAX};
}

}  // namespace

void PeerRepair::offer(TimePoint now, const Subject& subject) {
  table_.pick(
      context_.config.gossip_nodes,
      [&](MemberIndex member) {
        const Row& row = table_[member];
        return member != context_.self && row.state == MemberState::alive &&
               row.compares != Row::Compares::no && row.identity->endpoint() != subject.origin;
      },
      chosen_);
  for (const MemberIndex member : chosen_) {
    offer_to(now, table_[member].identity->endpoint(), subject);
  }
}

void PeerRepair::offer_to(TimePoint now, const Endpoint& member, const Subject& subject) {
  if (!context_.config.relay_broadcasts && !subject.messages.has_gaps()) return;
  frames_.add(now, member, std::nullopt, [&](wire::FrameWriter& frame) {
    frame.write(peer_header(now, subject));
    frame.request_ack();
  });
}

void PeerRepair::repair(TimePoint now, const Endpoint& member, const Subject& subject,
                        const wire::AckFrame& ack) {
  if (!context_.config.relay_broadcasts) return;
  const ReceivedSession& messages = subject.messages;
  const wire::DataFrame header = peer_header(now, subject);
  auto missing = ack.missing();
  SendPosition position{header.floor};
  // Moves to the next stored message that the member lacks. Returns false if there is none.
  const auto seek = [&] {
    for (; !missing.empty(); missing = missing.subspan(1)) {
      const MessageIndex index =
          messages.first_stored(std::max(position.index, missing.front().begin));
      if (index >= std::min(missing.front().end, messages.end())) continue;
      if (index != position.index) position = {index};
      return true;
    }
    return false;
  };
  // The last message may need more frames than the limit, or it could never be completed.
  for (std::size_t sent = 0; seek() && (sent < repair_frames_max || position.offset != 0); ++sent) {
    if (position.offset == 0 && !budget_.allows(now)) return;
    bool added = false;
    frames_.add(now, member, std::nullopt, [&](wire::FrameWriter& frame) {
      frame.write(header);
      const SendPosition before = position;
      while (seek() && position.add_to(frame, now, *messages.find(position.index))) {
        context_.reporter.count(Counter::broadcasts_relayed);
      }
      added = position.index != before.index || position.offset != before.offset;
      if (!seek() || (sent + 1 >= repair_frames_max && position.offset == 0)) frame.request_ack();
    });
    if (!added) return;
    budget_.spend(now, context_.packet_room);
  }
}

}  // namespace gossipod::swim
