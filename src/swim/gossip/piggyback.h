// Piggyback: what rides on a packet besides what it is sent for: what is queued for everybody (see
// Dissemination), what its receiver has missed, as its digest and its ids of broadcasts show, and
// for members that may not compare what is new.
//
// Threads: none.
#pragma once

#include <gossipod/swim/types.h>

#include <cstdint>
#include <optional>

#include "swim/context.h"
#include "swim/gossip/dissemination.h"
#include "swim/gossip/recent_broadcasts.h"
#include "swim/members/member_table.h"
#include "swim/sync/comparison.h"
#include "swim/sync/recent_changes.h"
#include "wire/packet_builder.h"

namespace gossipod::swim {

class Piggyback {
 public:
  Piggyback(Context& context, MemberTable& table, Dissemination& dissemination,
            const RecentChanges& changes, Comparison& comparison,
            const RecentBroadcasts& broadcasts)
      : context_{context},
        table_{table},
        dissemination_{dissemination},
        changes_{changes},
        comparison_{comparison},
        broadcasts_{broadcasts} {}

  // How often each thing is told by each member.
  [[nodiscard]] std::uint32_t limit() const;
  [[nodiscard]] bool has_gossip() const { return !dissemination_.empty() || delegate_waits_; }
  // As of the last ask_delegate().
  [[nodiscard]] bool delegate_waits() const { return delegate_waits_; }
  // True: it has news.
  [[nodiscard]] bool ask_delegate() {
    const Delegate::Backlog backlog = context_.delegate->broadcast_backlog();
    delegate_waits_ = backlog != Delegate::Backlog::none;
    return backlog == Delegate::Backlog::news;
  }

  // On gossip to a member.
  void on_gossip(TimePoint now, wire::PacketBuilder& packet, MemberIndex to) {
    add(now, packet, {table_[to].identity->endpoint(), to}, {});
  }
  // On a ping of ours.
  void on_ping(TimePoint now, wire::PacketBuilder& packet, const Endpoint& to);
  // On the answer to a ping, with the digest of whoever asked.
  void on_answer(TimePoint now, wire::PacketBuilder& packet, const Endpoint& to,
                 std::optional<std::uint32_t> theirs, const RecentBroadcasts::Difference& missed);
  // In a packet of its own, to a member whose answer showed that it differs. Nothing, if it agrees
  // by now.
  void on_difference(TimePoint now, wire::PacketBuilder& packet, MemberIndex to,
                     std::optional<std::uint32_t> theirs,
                     const RecentBroadcasts::Difference& missed);

 private:
  // How often each thing is told by each member, however few they are.
  static constexpr std::uint32_t told_at_least = 4;

  struct To {
    const Endpoint& endpoint;
    std::optional<MemberIndex> member;  // if one lives there
  };
  struct Missed {
    RecentChanges::Set changes = 0;
    RecentBroadcasts::Set broadcasts = 0;
    bool certainly = true;  // what is queued is told as well, though it seems to be known
  };
  void add(TimePoint now, wire::PacketBuilder& packet, const To& to, const Missed& missed,
           bool asked_for = false);
  [[nodiscard]] Missed news_for(TimePoint now, const To& to) const;
  // Those that will not be told with the queue.
  [[nodiscard]] RecentBroadcasts::Set not_queued(RecentBroadcasts::Set set,
                                                 std::optional<MemberIndex> missed_by);
  std::size_t give(wire::PacketBuilder& packet, RecentBroadcasts::Set set,
                   const PacketTrace* trace);

  Context& context_;
  MemberTable& table_;
  Dissemination& dissemination_;
  const RecentChanges& changes_;
  Comparison& comparison_;
  const RecentBroadcasts& broadcasts_;
  bool delegate_waits_ = context_.delegate != nullptr;
};

}  // namespace gossipod::swim
