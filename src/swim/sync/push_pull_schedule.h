// PushPullSchedule: when and with which member this node starts a push-pull, other than to join.
#pragma once

#include <optional>
#include <utility>
#include "swim/members/peer_selector.h"
#include "swim/sync/push_pull.h"

namespace gossipod::swim {

struct PushPullScheduleParts : NodeView {
  const Comparison& comparison_;
  const PushPullEncoder& encoder_;
  PushPull& push_pull_;
};

class PushPullSchedule : private PushPullScheduleParts {
 public:
  explicit PushPullSchedule(const PushPullScheduleParts& parts) : PushPullScheduleParts{parts} {}

  void begin(TimePoint now);
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return next_at_; }
  [[nodiscard]] bool is_regular() const { return next_at_ != never; }

  // Asks one member for everything, in brief. The request may carry a suspicion of that member.
  void ask(TimePoint now, MemberIndex member, std::optional<Incarnation> accuses_at = {}) {
    push_pull_.dial(now,
                    {.peer = table_[member].identity, .brief = true, .accuses_at = accuses_at});
  }
  // The member's list differs in an unknown way.
  void compare_all(TimePoint now, MemberIndex member);
  // Somebody answered a ping directly: both ways are open.
  void on_reached(IdentityRef who) { reached_ = std::move(who); }
  // Calls ask() for a reachable member, at a limited rate.
  void ask_for_an_opinion(TimePoint now);
  // A ping from a member that we believe has left shows that it has not. If no other member is
  // alive, it is the next partner: a node that is alone sends no pings and so compares no digests.
  void on_ping(TimePoint now, const Endpoint& from, const wire::Ping& ping);

 private:
  static constexpr int opinions_per_interval = 16;
  static constexpr std::uint32_t left_out_most = 9;

  [[nodiscard]] bool is_needless(TimePoint now, MemberIndex partner);
  [[nodiscard]] Duration interval_by_size() const;  // between comparisons, by the size

  PeerSelector peers_{context_, table_};
  TimePoint next_at_ = never;
  std::uint32_t left_out_ = 0;  // of the regular ones, in a row
  TimePoint opinion_at_{};      // not before
  IdentityRef reached_;         // who answered a ping last, directly
  IdentityRef still_pinging_;   // although we believe that it has left
};

}  // namespace gossipod::swim
