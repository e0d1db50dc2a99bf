// Comparison: detects differences between member lists from the digests in pings and acks. If
// recent changes explain a difference, they are retransmitted. Otherwise the latest changes are
// sent, and if the next member differs too, the node starts anti-entropy (push-pull) with it. These
// are limited to the rate of periodic push-pulls, because lists can differ permanently when a
// member is rejected or a table is full.
//
// memberlist has no digests, so for a few seconds every packet to such a member carries the recent
// changes. Whether the whole cluster supports digests is estimated from the last 16 exchanges.
//
// Threads: not thread-safe. Does not allocate.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/swim/types.h>
#include <gossipod/time.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "base/token_bucket.h"
#include "swim/common/context.h"
#include "swim/common/digest.h"
#include "swim/members/member_table.h"
#include "swim/members/recent_changes.h"

namespace gossipod::swim {

class Comparison {
 public:
  Comparison(Context& context, const JoinPhase& phase, MemberTable& table,
             const RecentChanges& changes)
      : context_{context}, phase_{phase}, table_{table}, changes_{changes} {}

  // --- Input
  // `compares` is true if its ping or ack had a digest.
  void note_partner(MemberIndex member, bool compares);
  // Handles an ack from the target of a ping. Returns its digest if that differs from ours.
  [[nodiscard]] std::optional<std::uint32_t> on_answer(TimePoint now, MemberIndex from,
                                                       Bytes digest);
  // Only members that support digests send short broadcast marks.
  void on_short_mark(const Endpoint& from);
  // Only members that support digests accept bonds.
  void on_bond(MemberIndex member) {
    if (on()) table_.row(member).compares = Row::Compares::yes;
  }

  // --- Output
  [[nodiscard]] DigestField ours() const;                                       // in a ping
  [[nodiscard]] DigestField answer(std::optional<std::uint32_t> theirs) const;  // in an ack
  // Rate-limits retransmissions in acks, because pings can be spoofed.
  [[nodiscard]] bool may_retransmit(TimePoint now) { return answers_.take(now); }
  // Returns the changes to retransmit in the ack to a ping with a different digest.
  [[nodiscard]] RecentChanges::Set explain(TimePoint now, std::uint32_t theirs);
  // Returns the changes to retransmit to a member whose ack had a different digest.
  [[nodiscard]] RecentChanges::Set correct(TimePoint now, MemberIndex member, std::uint32_t theirs);
  // Returns the changes to retransmit to a member that may not support digests.
  [[nodiscard]] RecentChanges::Set remind(TimePoint now, MemberIndex member) const;
  // True if remind() may return changes.
  [[nodiscard]] bool reminds(TimePoint now) const {
    return on() && changes_.size() > 0 && now - changes_[0].at <= recent_window();
  }

  // --- Queries
  [[nodiscard]] bool on() const {
    return context_.config.eager_gossip && context_.config.level != Level::basic;
  }
  // True if this node uses multicast and the extensions of push-pull.
  [[nodiscard]] bool uses_extensions() const { return on() && context_.gossips(); }
  // True if the member supports gossipod's extensions, or is unknown and all recent peers do.
  [[nodiscard]] bool is_ours(MemberIndex member) const {
    const Row::Compares known = table_[member].compares;
    return known == Row::Compares::yes || (known == Row::Compares::unknown && partners_ == all);
  }
  [[nodiscard]] bool is_ours(const Endpoint& address) const {
    const auto member = table_.find(address);
    return member ? is_ours(*member) : partners_ == all;
  }
  // The number of such members. It is cached for a probing interval, because counting is O(n).
  [[nodiscard]] std::size_t comparing(TimePoint now);
  [[nodiscard]] bool compares(MemberIndex member) const {
    return on() && table_[member].compares == Row::Compares::yes;
  }
  // True if all members compare digests often enough to detect a missed update within two seconds.
  // Updates then need fewer retransmissions.
  [[nodiscard]] bool repairs_quickly() const {
    return partners_ == all && context_.config.probing_interval <= std::chrono::seconds{2};
  }
  // True if a push-pull with the member would probably change nothing.
  [[nodiscard]] bool agrees(TimePoint now, MemberIndex member) const;
  // Returns the member with which to start a push-pull.
  [[nodiscard]] std::optional<MemberIndex> take_partner() {
    return std::exchange(partner_, std::nullopt);
  }
  [[nodiscard]] bool has_partner() const { return partner_.has_value(); }
  // How often a member that seemed not to support digests has turned out to.
  [[nodiscard]] std::uint32_t late_supporters() const { return late_supporters_; }
  // The number of differences so far that no recent change explained.
  [[nodiscard]] std::uint32_t unexplained() const { return unexplained_; }

 private:
  static constexpr std::uint16_t all = 0xffff;
  static constexpr std::uint32_t push_pull_burst = 4;
  static constexpr std::size_t resent_max = 8;  // changes sent for an unexplained difference
  static constexpr Duration settled = std::chrono::milliseconds{1500};      // without any change
  static constexpr Duration unexplained_timeout = std::chrono::seconds{2};  // even with changes

  // How long a change counts as recent: pings reach every member within two probing intervals.
  [[nodiscard]] Duration recent_window() const {
    return std::clamp<Duration>(2 * context_.config.probing_interval, std::chrono::seconds{3},
                                std::chrono::seconds{30});
  }
  [[nodiscard]] bool may_ask(TimePoint now);

  Context& context_;
  const JoinPhase& phase_;
  MemberTable& table_;
  const RecentChanges& changes_;
  std::uint16_t partners_ = 0;  // one bit per recent peer: it supports digests
  std::uint32_t unexplained_ = 0;
  std::uint32_t late_supporters_ = 0;
  TimePoint agreed_until_ = TimePoint::min();
  TokenBucket answers_{16, std::chrono::microseconds{62'500}};
  // Start of a run of unexplained differences, which suggests that this node missed an update.
  std::optional<TimePoint> unexplained_since_;
  TokenBucket push_pulls_{push_pull_burst, Duration{0}};
  std::optional<MemberIndex> partner_;
  std::size_t comparing_ = 0;
  TimePoint count_at_ = TimePoint::min();  // when to recount comparing_
};

}  // namespace gossipod::swim
