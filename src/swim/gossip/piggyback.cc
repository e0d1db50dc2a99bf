#include "swim/gossip/piggyback.h"

#include <gossipod/limits.h>

#include <algorithm>

#include <bit>
#include "swim/common/formulas.h"
#include "swim/common/trace.h"
#include "swim/gossip/broadcast_number.h"

namespace gossipod::swim {

std::uint32_t Piggyback::limit() const {
  const std::uint32_t usual =
      retransmit_limit(context_.config.retransmit_multiplier, table_.size());
  return context_.config.eager_gossip ? std::max(usual, transmissions_min) : usual;
}

Piggyback::Missed Piggyback::recent_for(TimePoint now, const To& to) const {
  if (!to.member) return {};
  // Updates about the receiver itself take the usual path.
  return {.changes = changes_.without(comparison_.remind(now, *to.member), *to.member),
          .certainly = false};
}

void Piggyback::on_ping(TimePoint now, wire::PacketBuilder& packet, const Endpoint& to) {
  const bool reminds = comparison_.reminds(now);
  if (!reminds && !has_gossip()) return;
  const To whom{to, table_.find(to)};
  add(now, packet, whom, reminds ? recent_for(now, whom) : Missed{}, true);
}

void Piggyback::on_answer(TimePoint now, wire::PacketBuilder& packet, const Endpoint& to,
                          std::optional<std::uint32_t> theirs,
                          const RecentBroadcasts::Difference& missed) {
  if (!theirs) return on_ping(now, packet, to);
  Missed all{.changes = comparison_.explain(now, *theirs)};
  const RecentBroadcasts::Set lacking = broadcasts_.lacking(missed);
  if (lacking != 0 && comparison_.may_retransmit(now)) all.broadcasts = lacking;
  if (all.changes == 0 && all.broadcasts == 0 && !has_gossip()) return;
  add(now, packet, {to, table_.find(to)}, all, true);
}

void Piggyback::on_difference(TimePoint now, wire::PacketBuilder& packet, MemberIndex to,
                              std::optional<std::uint32_t> theirs,
                              const RecentBroadcasts::Difference& missed) {
  const bool differs = theirs && theirs != table_.digest();
  const RecentBroadcasts::Set lacking = broadcasts_.lacking(missed);
  if (!differs && lacking == 0) return;
  add(now, packet, {table_[to].identity->endpoint(), to},
      {.changes = differs ? comparison_.correct(now, to, *theirs) : 0, .broadcasts = lacking});
}

void Piggyback::add(TimePoint now, wire::PacketBuilder& packet, const To& to, const Missed& missed,
                    bool asked_for) {
  if (context_.config.level == Level::basic) return;
  const PacketTrace known{context_.reporter, now, to.endpoint};
  const PacketTrace* trace = context_.reporter.wants(Fact::Level::trace) ? &known : nullptr;
  const std::size_t before = packet.parts();
  const auto missed_by = missed.certainly ? to.member : std::nullopt;
  RecentChanges::Set changes = changes_not_queued(missed.changes, missed_by);
  if (context_.moving) changes = changes_.without(changes, context_.self);  // leave goes first
  const RecentBroadcasts::Set broadcasts = not_queued(missed.broadcasts, missed_by);

  // Without gossip ticks there is no early stop, so send each update up to its limit, to anyone.
  const bool passes_over = context_.config.eager_gossip && context_.gossips();
  dissemination_.take(packet, limit(), context_.delegate, trace,
                      {.member = passes_over ? to.member : std::nullopt,
                       .compares = to.member && comparison_.compares(*to.member),
                       .repairs_quickly = comparison_.repairs_quickly(),
                       .asked_for = asked_for,
                       .now = now});
  const std::size_t resent = retransmit(now, packet, changes, to.member, trace) +
                             add_broadcasts(now, packet, broadcasts, trace);
  if (missed.certainly) context_.reporter.count(Counter::changes_told_again, resent);
  context_.reporter.count(Counter::messages_sent, packet.parts() - before);
}

RecentBroadcasts::Set Piggyback::not_queued(RecentBroadcasts::Set set,
                                            std::optional<MemberIndex> missed_by) {
  RecentBroadcasts::Set bit = 1;
  for (const RecentBroadcasts::Kept& one : broadcasts_.all()) {
    const bool lacking = (set & bit) != 0;
    // A broadcast without a ticket is not forwarded by this node.
    if (lacking && (one.ticket.id == 0 || dissemination_.tells_who_missed(one.ticket, missed_by))) {
      set = static_cast<RecentBroadcasts::Set>(set & ~bit);
    }
    bit = static_cast<RecentBroadcasts::Set>(bit << 1);
  }
  return set;
}

std::size_t Piggyback::add_broadcasts(TimePoint now, wire::PacketBuilder& packet,
                                      RecentBroadcasts::Set set, const PacketTrace* trace) {
  std::size_t added = 0;
  for (const RecentBroadcasts::Kept& one : broadcasts_.all()) {
    const bool lacking = (set & 1) != 0;
    set = static_cast<RecentBroadcasts::Set>(set >> 1);
    // Add the mark and the message together or not at all.
    const bool fits = packet.parts() + 2 <= limits::compound_parts_max &&
                      packet.room() >= one.payload.size() + UserQueue::broadcast_overhead +
                                           one.provenance.id_bytes();
    if (!lacking || !fits) continue;
    const wire::Nack marker =
        mark_of(one.number, has_short_mark(one.number, one.payload), now, one.provenance);
    if (dissemination_.names().add_broadcast(packet, one.number, marker, one.payload, trace))
      ++added;
  }
  return added;
}

RecentChanges::Set Piggyback::changes_not_queued(RecentChanges::Set some,
                                                 std::optional<MemberIndex> missed_by) {
  RecentChanges::Set left = 0;
  for (; some != 0; some &= some - 1) {
    const auto age = static_cast<std::size_t>(std::countr_zero(some));
    const MemberIndex about = changes_[age].member;
    if (dissemination_.tells_who_missed(dissemination_.ticket_of(about), missed_by)) continue;
    if (table_[about].identity) left |= RecentChanges::Set{1} << age;
  }
  return left;
}

// Retransmission of updates that a peer has missed and that have left the gossip queue. It sends
// the member's current state under the name of the original reporter. Under this node's name, a
// death declared on one side of a partition would appear to come from the other side.
std::size_t Piggyback::retransmit(TimePoint now, wire::PacketBuilder& packet,
                                  RecentChanges::Set some, std::optional<MemberIndex> to,
                                  const PacketTrace* trace) {
  std::size_t added = 0;
  for (RecentChanges::Set left = some; left != 0; left &= left - 1) {
    const auto age = static_cast<std::size_t>(std::countr_zero(left));
    const MemberIndex about = changes_[age].member;
    std::size_t latest = 0;
    while (changes_[latest].member != about) ++latest;
    if (latest != age && (some >> latest & 1) != 0) continue;  // already sent
    const Row& row = table_[about];
    Dissemination::Item item{
        .ref = row.identity, .about = about.value(), .incarnation = row.incarnation};
    const MemberState state = row.shared_state();
    if (state != MemberState::alive) {
      const bool asks = state == MemberState::suspect ||
                        (state == MemberState::dead && now - row.changed > dead_for_long);
      item.kind = asks ? Dissemination::Kind::suspect : Dissemination::Kind::dead;
      if (row.state != MemberState::left) item.ref = changes_[latest].accuser;
      if (!item.ref) continue;
      item.removed = row.removed;
    } else if (about == to) {
      continue;
    }
    added += dissemination_.add_to(packet, item, trace) ? 1 : 0;
  }
  return added;
}

}  // namespace gossipod::swim
