// Reconnect: chooses lost members to contact again. memberlist forgets dead members, so a long
// network partition never heals. Like Serf, this class remembers failed members for a day and tries
// one about every 30 seconds (Config::reconnect_timeout, reconnect_interval). One response is
// enough: the two nodes merge their member lists, and gossip spreads the result.
//
// The address may have been reused by another cluster, so the peer must first answer a ping for the
// member's name (Greeter).
//
// Untried members come first, then random ones, so that permanently failed members do not starve
// those that have come back.
//
// Threads: not thread-safe. Bounded: limits::lost_members_max.
#pragma once

#include <gossipod/swim/types.h>

#include <cstddef>
#include <string_view>
#include <vector>

#include "base/retry_timer.h"
#include "swim/common/context.h"

namespace gossipod::swim {

class Reconnect {
 public:
  explicit Reconnect(Context& context) : context_{context} {}

  struct Lost {
    IdentityRef who;
    Incarnation incarnation;
    TimePoint since;
    bool own_verdict = false;
    bool tried = false;
  };

  void begin(TimePoint now);
  // on_lost(): a member failed. on_found(): it came back, left or was removed.
  void on_lost(TimePoint now, const IdentityRef& who, Incarnation incarnation,
               bool own_verdict = false);
  void on_found(std::string_view name);
  // Retries more often for a while, because the other members may be restarting too.
  void on_restart(TimePoint now);

  // Returns the member to contact now, or null.
  [[nodiscard]] IdentityRef poll(TimePoint now);
  // True if a member was lost within the last reconnect_timeout.
  [[nodiscard]] bool has_recent_loss(TimePoint now) const;
  // Returns null if the member is not on the list.
  [[nodiscard]] const Lost* find(std::string_view name) const;
  [[nodiscard]] TimePoint next_deadline() const;
  [[nodiscard]] const std::vector<Lost>& all() const { return lost_; }
  [[nodiscard]] std::size_t lost() const { return lost_.size(); }

 private:
  [[nodiscard]] IdentityRef choose();
  [[nodiscard]] Duration interval(TimePoint now) const;
  void forget_old(TimePoint now);

  Context& context_;
  std::vector<Lost> lost_;
  RetryTimer timer_;
  TimePoint fast_until_ = TimePoint::min();
};

}  // namespace gossipod::swim
