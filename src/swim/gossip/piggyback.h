// Piggyback: fills the spare room of a packet with queued gossip (see Dissemination), with updates
// and broadcasts that the receiver has missed according to its digest and broadcast ids, and with
// recent changes for members that may not support digests.
//
// Threads: not thread-safe.
#pragma once

#include <gossipod/swim/types.h>

#include <cstdint>
#include <optional>

#include "swim/gossip/dissemination.h"
#include "swim/gossip/recent_broadcasts.h"
#include "swim/members/comparison.h"
#include "swim/members/node_view.h"
#include "swim/members/recent_changes.h"
#include "wire/packet_builder.h"

namespace gossipod::swim {

struct PiggybackParts : NodeView {
  Dissemination& dissemination_;
  const RecentChanges& changes_;
  Comparison& comparison_;
  const RecentBroadcasts& broadcasts_;
};

class Piggyback : private PiggybackParts {
 public:
  explicit Piggyback(const PiggybackParts& parts) : PiggybackParts{parts} {}

  // How many times each member transmits an update.
  [[nodiscard]] std::uint32_t limit() const;
  [[nodiscard]] bool has_gossip() const { return !dissemination_.empty() || delegate_waits_; }
  // As of the last ask_delegate().
  [[nodiscard]] bool delegate_waits() const { return delegate_waits_; }
  // Returns true if the delegate has new broadcasts.
  [[nodiscard]] bool ask_delegate() {
    const Delegate::Backlog backlog = context_.delegate->broadcast_backlog();
    delegate_waits_ = backlog != Delegate::Backlog::none;
    return backlog == Delegate::Backlog::news;
  }

  // Fills a gossip packet.
  void on_gossip(TimePoint now, wire::PacketBuilder& packet, MemberIndex to) {
    add(now, packet, {table_[to].identity->endpoint(), to}, {});
  }
  // Fills an outgoing ping.
  void on_ping(TimePoint now, wire::PacketBuilder& packet, const Endpoint& to);
  // Fills an ack. `theirs` is the digest in the ping.
  void on_answer(TimePoint now, wire::PacketBuilder& packet, const Endpoint& to,
                 std::optional<std::uint32_t> theirs, const RecentBroadcasts::Difference& missed);
  // Fills a separate packet for a member whose ack showed a difference. Adds nothing if the digests
  // agree by now.
  void on_difference(TimePoint now, wire::PacketBuilder& packet, MemberIndex to,
                     std::optional<std::uint32_t> theirs,
                     const RecentBroadcasts::Difference& missed);

 private:
  // The lower bound of limit() with eager gossip, for small clusters.
  static constexpr std::uint32_t transmissions_min = 4;

  struct To {
    const Endpoint& endpoint;
    std::optional<MemberIndex> member;  // the member at that endpoint, if any
  };
  struct Missed {
    RecentChanges::Set changes = 0;
    RecentBroadcasts::Set broadcasts = 0;
    bool certainly = true;  // also resend queued updates that it is assumed to have
  };
  void add(TimePoint now, wire::PacketBuilder& packet, const To& to, const Missed& missed,
           bool asked_for = false);
  [[nodiscard]] Missed recent_for(TimePoint now, const To& to) const;
  // These return the part of the set that the gossip queue will not send.
  [[nodiscard]] RecentChanges::Set changes_not_queued(RecentChanges::Set some,
                                                      std::optional<MemberIndex> missed_by);
  [[nodiscard]] RecentBroadcasts::Set not_queued(RecentBroadcasts::Set set,
                                                 std::optional<MemberIndex> missed_by);
  std::size_t retransmit(TimePoint now, wire::PacketBuilder& packet, RecentChanges::Set some,
                         std::optional<MemberIndex> to, const PacketTrace* trace);
  std::size_t add_broadcasts(TimePoint now, wire::PacketBuilder& packet, RecentBroadcasts::Set set,
                             const PacketTrace* trace);

  bool delegate_waits_ = context_.delegate != nullptr;
};

}  // namespace gossipod::swim
