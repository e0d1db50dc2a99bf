// Comparison: whether others believe what we do. Pings and acks carry digests; where two differ,
// what explains it is told again. If nothing does, it is our latest changes; and whoever finds the
// next member to differ as well asks that one for a whole push-pull, in the long run no more often
// than they are regular: views may differ for good, where somebody is refused or has no room.
//
// Members of memberlist have no digests. So they hear what is new with each packet that they get
// anyway, for a few seconds. What we send depends on whether all compare, as far as the last few
// show who pinged us or answered.
//
// Threads: none. Allocates: nothing.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/swim/types.h>
#include <gossipod/time.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "swim/context.h"
#include "swim/credit.h"
#include "swim/members/member_table.h"
#include "swim/sync/digest.h"
#include "swim/sync/recent_changes.h"

namespace gossipod::swim {

class Comparison {
 public:
  Comparison(Context& context, MemberTable& table, const RecentChanges& changes)
      : context_{context}, table_{table}, changes_{changes} {}

  // --- What others say
  // A ping of a member, with a digest or without.
  void on_ping(MemberIndex from, bool compares) { note_partner(from, compares); }
  // To a ping of ours, from whom we asked. Their digest, if it is another than ours.
  [[nodiscard]] std::optional<std::uint32_t> on_answer(TimePoint now, MemberIndex from,
                                                       Bytes digest);
  // Of a broadcast, as only those send it who have digests.
  void on_short_mark(const Endpoint& from);
  // It has agreed to keep a stream, as only those do.
  void on_bond(MemberIndex member) {
    if (on()) table_.row(member).compares = Row::Compares::yes;
  }

  // --- What we say
  [[nodiscard]] DigestField ours() const;                                       // in a ping
  [[nodiscard]] DigestField answer(std::optional<std::uint32_t> theirs) const;  // in an ack
  // Anybody may ping, in the name of any member: so answers give only so much.
  [[nodiscard]] bool may_give(TimePoint now) { return answers_.take(now); }
  // What is told again: with the answer to a member whose digest is another,
  [[nodiscard]] RecentChanges::Set explain(TimePoint now, std::uint32_t theirs);
  // to the member that answered us so,
  [[nodiscard]] RecentChanges::Set correct(TimePoint now, MemberIndex member, std::uint32_t theirs);
  // and to members that may not compare.
  [[nodiscard]] RecentChanges::Set remind(TimePoint now, MemberIndex member) const;
  // Something may have to be told again to those.
  [[nodiscard]] bool reminds(TimePoint now) const {
    return on() && changes_.size() > 0 && now - changes_[0].at <= young();
  }

  // --- What follows
  [[nodiscard]] bool on() const {
    return context_.config.eager_gossip && context_.config.level != Level::basic;
  }
  // It has all that this release has; or so have all that we have met of late.
  [[nodiscard]] bool is_ours(MemberIndex member) const { return may_compare(member); }
  // How many are, counted once in a probing interval: it takes a while where there are very many.
  [[nodiscard]] std::size_t comparing(TimePoint now);
  [[nodiscard]] bool compares(MemberIndex member) const {
    return on() && table_[member].compares == Row::Compares::yes;
  }
  // All compare, and so often that whoever misses something shows it within a second or two: it
  // need not be told so often.
  [[nodiscard]] bool mends_soon() const {
    return partners_ == all && context_.config.probing_interval <= std::chrono::seconds{2};
  }
  // A push-pull with the member would most likely bring nothing.
  [[nodiscard]] bool agrees(TimePoint now, MemberIndex member) const;
  // With whom everything has to be compared.
  [[nodiscard]] std::optional<MemberIndex> take_partner() {
    return std::exchange(partner_, std::nullopt);
  }
  [[nodiscard]] bool has_partner() const { return partner_.has_value(); }

 private:
  static constexpr std::uint16_t all = 0xffff;
  static constexpr std::size_t told_again = 8;  // changes at most, where nothing explains
  static constexpr Duration settled =
      std::chrono::milliseconds{1500};  // nothing learned for so long
  static constexpr Duration puzzled_for_long = std::chrono::seconds{2};  // whatever was learned

  [[nodiscard]] bool may_compare(MemberIndex member) const {
    const Row::Compares known = table_[member].compares;
    return known == Row::Compares::yes || (known == Row::Compares::unknown && partners_ == all);
  }
  void note_partner(MemberIndex member, bool compares);
  // Pings reach everybody within two of their intervals.
  [[nodiscard]] Duration young() const {
    return std::clamp<Duration>(2 * context_.config.probing_interval, std::chrono::seconds{3},
                                std::chrono::seconds{30});
  }
  [[nodiscard]] bool may_ask(TimePoint now);

  Context& context_;
  MemberTable& table_;
  const RecentChanges& changes_;
  std::uint16_t partners_ = 0;  // a bit for each of the last: it compares
  TimePoint agreed_until_ = TimePoint::min();
  Credit answers_{16, std::chrono::microseconds{62'500}};
  // Nobody has agreed since, and nothing explained a difference: it is we who have missed
  // something.
  std::optional<TimePoint> puzzled_since_;
  Credit push_pulls_{4, Duration{0}};
  std::optional<MemberIndex> partner_;
  std::size_t comparing_ = 0;
  TimePoint count_at_ = TimePoint::min();  // them anew
};

}  // namespace gossipod::swim
