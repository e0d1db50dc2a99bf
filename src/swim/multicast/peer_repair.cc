#include "swim/multicast/peer_repair.h"

#include <span>

#include "swim/common/digest.h"

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

constexpr std::uint32_t offer_rounds = 6;
constexpr Duration resume_delay = 100ms;
constexpr std::uint32_t resumes_max = 8;
constexpr std::uint32_t inquiries_max = 5;
constexpr Duration follow_up_interval = 500ms;
constexpr std::uint32_t offers_per_follow_up = 8;
// Once no message is stored, between inquiries and between passes through the members.
constexpr Duration notice_interval = 20s;
// How much earlier an origin may have lost a member than this node, and how much later found it.
constexpr Duration loss_skew = 1s;
constexpr Duration return_skew = 2s;

bool is_orphaned(const ReceivedOrigin& origin) {
  return origin.absent || origin.inquiries > inquiries_max;
}

// Goes through the stored bytes that an ack lists as missing.
class Lacking {
 public:
  Lacking(const ReceivedSession& messages, const wire::AckFrame& ack)
      : messages_{&messages}, gaps_{ack.missing()}, position_{messages.kept_from()} {}

  [[nodiscard]] Position position() const { return position_; }
  // Moves to the next of them. Returns false if there are none.
  bool seek() {
    for (; !gaps_.empty(); gaps_ = gaps_.subspan(1)) {
      Position next = std::max(position_, gaps_.front().begin);
      next = std::max(next, Position{messages_->first_stored(next.index)});
      if (next >= std::min(gaps_.front().end, Position{messages_->end()})) continue;
      position_ = next;
      return true;
    }
    return false;
  }
  // Returns the number of messages that end in the frame.
  std::size_t fill(TimePoint now, wire::FrameWriter& frame) {
    std::size_t ended = 0;
    while (seek() && messages_->find(position_.index)->add_to(frame, now, position_)) ++ended;
    return ended;
  }

 private:
  const ReceivedSession* messages_;
  std::span<const wire::Gap> gaps_;
  Position position_;
};

}  // namespace

// --- What other members may lack

// An origin's report does not cover a member that it never listed, or that was removed. So it does
// not count once a member returns that was absent while the origin was sending.
MessageIndex PeerRepair::complete_to(const ReceivedOrigin& origin) const {
  const auto is_uncovered = [&](const Absences::Absence& absence) {
    return absence.until != never && absence.from <= origin.heard_at + loss_skew &&
           origin.complete_at < absence.until + return_skew &&
           !(origin.member && origin.member->name_hash() == absence.name_hash);
  };
  if (std::ranges::any_of(table_.absences().all(), is_uncovered)) return 0;
  return origin.complete_to.value_or(0);
}

// True if another member may depend on this one for the origin's messages, or for a notice.
bool PeerRepair::needs_follow_up(TimePoint now, const ReceivedOrigin& origin) const {
  if (!origin.is_named() && !origin.absent) return false;  // it would not answer an inquiry
  if (!origin.messages.is_settled()) return true;
  const auto freed = origin.messages.last_freed();
  return freed && now - *freed < multicast_notice_period &&
         complete_to(origin) < origin.messages.end();
}

std::uint32_t PeerRepair::cookie(const Endpoint& member) const {
  const std::uint64_t address = common_hash(as_text(member.address())) + member.port;
  return static_cast<std::uint32_t>(split_mix(split_mix(cookie_key_ ^ address) + cookie_key_));
}

wire::DataFrame PeerRepair::peer_header(TimePoint now, const Endpoint& member,
                                        const ReceivedOrigin& origin) const {
  const ReceivedSession& messages = origin.messages;
  const MessageIndex floor = messages.kept_from();
  // Even a complete report of the origin does not cover a group that has merged since.
  const MessageIndex base = is_orphaned(origin) ? std::min(messages.first(), floor) : floor;
  const auto freed = messages.last_freed();
  return {.from_peer = true,
          .coverage = origin.is_named() ? wire::Coverage::incomplete : wire::Coverage::unknown,
          .session = origin.session,
          .origin = origin.endpoint,
          .serial = cookie(member),
          .time_ms = origin.rounds.offer_number(member),
          .base = base,
          .floor = floor,
          .sent = messages.end(),
          .stable = base,
          .lost_age_ms = freed ? to_wire_milliseconds(now - *freed) : UINT32_MAX,
          .origin_name = origin.name};
}

// --- When to offer

void PeerRepair::restart(TimePoint now, ReceivedOrigin& origin, Duration delay) {
  const bool settled = origin.messages.is_settled();
  origin.offers_left = offer_rounds;
  origin.offer_at = settled ? never : now + delay;
  origin.follow_up_at = now + (settled ? notice_interval : delay);
}

void PeerRepair::on_return(TimePoint now, ReceivedOrigin& origin) {
  origin.follow_up_at = std::min(origin.follow_up_at, now + return_skew);
}

TimePoint PeerRepair::next_deadline(const ReceivedOrigin& origin) {
  return std::min(origin.offer_at, origin.resume_at);
}

void PeerRepair::on_deadline(TimePoint now, ReceivedOrigin& origin) {
  if (origin.resume_at <= now) {
    offer_to(now, origin.repairing, origin);
    origin.resume_at = --origin.resumes_left > 0 ? now + resume_delay : never;
  }
  if (origin.offer_at <= now) {
    offer_to_some(now, origin);
    const bool again = --origin.offers_left > 0;
    // The rounds slow down, so that they outlast a short outage.
    const auto rounds = static_cast<Duration::rep>(offer_rounds - origin.offers_left);
    origin.offer_at = again ? now + rounds * context_.config.gossip_interval : never;
  }
  if (origin.follow_up_at > now) return;
  if (needs_follow_up(now, origin)) return follow_up(now, origin);
  if (origin.messages.is_settled()) origin.follow_up_at = now + notice_interval;
}

// The member table does not show a quick restart of the origin, but its silence does.
void PeerRepair::follow_up(TimePoint now, ReceivedOrigin& origin) {
  if (!follow_ups_.covers(now)) return;
  origin.follow_up_at = now + follow_up_interval;
  if (!is_orphaned(origin)) {
    ++origin.inquiries;
    follow_ups_.spend(now);
    offer_to(now, origin.endpoint, origin);
  }
  if (is_orphaned(origin)) offer_in_turn(now, origin);
}

void PeerRepair::offer_in_turn(TimePoint now, ReceivedOrigin& origin) {
  const auto is_other = [&](MemberIndex member) {
    return table_[member].identity->endpoint() != origin.endpoint;
  };
  const InTurn rest{origin.next_slot, table_.slots() - origin.next_slot};
  std::uint32_t sent = 0;
  for (const MemberIndex member :
       peers_.select(offers_per_follow_up + 1, Peers::live, is_other, rest)) {
    origin.next_slot = member.value();
    if (sent++ == offers_per_follow_up || !follow_ups_.take(now)) return;
    offer_to(now, table_[member].identity->endpoint(), origin);
    if (context_.falls_back()) context_.path_doubts.push({table_[member].identity});
  }
  origin.next_slot = 0;
  if (!origin.absent) offer_to(now, origin.endpoint, origin);  // it may only have been cut off
  if (origin.messages.is_settled()) origin.follow_up_at = now + notice_interval;
}

// --- Offers and repairs

void PeerRepair::offer_to_some(TimePoint now, const ReceivedOrigin& origin) {
  const auto may_repair = [&](MemberIndex member) {
    const Row& row = table_[member];
    return row.identity->endpoint() != origin.endpoint && row.compares != Row::Compares::no;
  };
  for (const MemberIndex member :
       peers_.select(context_.config.gossip_nodes, Peers::live, may_repair)) {
    offer_to(now, table_[member].identity->endpoint(), origin);
  }
}

void PeerRepair::offer_to(TimePoint now, const Endpoint& member, const ReceivedOrigin& origin) {
  // Without relaying it still asks for messages, and reports those that are lost.
  const bool offers_only = !origin.messages.has_gaps() && !origin.messages.is_settled();
  if (!context_.config.relay_broadcasts && offers_only && member != origin.endpoint) return;
  frames_.add(now, member, std::nullopt, [&](wire::FrameWriter& frame) {
    frame.write(peer_header(now, member, origin));
    frame.request_ack();
  });
}

void PeerRepair::on_offer(TimePoint now, const Endpoint& member, const ReceivedOrigin& origin,
                          const wire::DataFrame& offer) {
  const ReceivedSession& messages = origin.messages;
  const bool is_behind = !messages.has_gaps() && messages.first_stored(offer.sent) < messages.end();
  // A restarted process may list nobody yet. The limit ends an exchange between two such processes.
  const bool is_stranger = offer.pieces.empty() && !messages.is_settled() && !table_.find(member);
  if (is_behind || (is_stranger && follow_ups_.take(now))) offer_to(now, member, origin);
}

void PeerRepair::repair(TimePoint now, const Endpoint& member, ReceivedOrigin& origin,
                        const wire::AckFrame& ack) {
  if (!context_.config.relay_broadcasts) return;
  Lacking lacking{origin.messages, ack};
  if (!lacking.seek()) return;
  // The exchange ends if the budget is used up, or if its last frame is lost.
  origin.repairing = member;
  origin.resume_at = now + resume_delay;
  origin.resumes_left = resumes_max;
  if (!budget_.allows(now)) return;
  const std::size_t packet_bytes = context_.config.packet_bytes;
  auto* const round = origin.rounds.begin(now, member, ack, lacking.position(), packet_bytes);
  if (round == nullptr) return;
  const std::size_t frames = std::clamp<std::size_t>(ack.window, 1, round->frames);
  wire::DataFrame header = peer_header(now, member, origin);
  for (std::size_t sent = 0; lacking.seek(); ++sent) {
    const Position before = lacking.position();
    if (sent >= frames || !budget_.allows(now)) return;
    const RepairRounds::Frame next = round->next_frame(now, packet_bytes);
    header.time_ms = next.number;
    const auto write = [&](wire::FrameWriter& frame) {
      frame.write(header);
      if (next.is_probe) {
        Lacking{lacking}.fill(now, frame);
      } else {
        context_.reporter.count(Counter::broadcasts_relayed, lacking.fill(now, frame));
      }
      const bool ends_round = !lacking.seek() || sent + RepairRounds::asking_frames >= frames;
      if (ends_round || next.is_probe) frame.request_ack();
      round->on_sent(now, datagram_bytes(context_, frame.finish()), ends_round);
    };
    frames_.add(now, member, std::nullopt, write, next.reduction);
    if (!next.is_probe && lacking.position() == before) return;
    budget_.spend(now, packet_bytes - next.reduction);
  }
}

}  // namespace gossipod::swim
