// Reconnect: which lost members to try again. memberlist forgets the dead, so a split that lasts
// longer than its memory never heals; here whoever failed (and did not say goodbye) is remembered
// for a day, and about every half minute one of them is asked whether it is back (Config:
// reconnect_timeout, reconnect_interval). One answer is enough: both sides then know everybody, and
// gossip tells the rest. (Serf does the same.)
//
// Its address may be somebody else's by now, of another cluster: whoever lives there has to answer
// to its name first (StreamHandler::greet).
//
// Who was never tried goes first, then one at random: so that those who are gone for good do not
// stand in the way of those who came back.
//
// Threads: none. Bounded: limits::lost_members_max.
#pragma once

#include <gossipod/swim/types.h>

#include <cstddef>
#include <string_view>
#include <vector>

#include "swim/context.h"

namespace gossipod::swim {

class Reconnect {
 public:
  explicit Reconnect(Context& context) : context_{context} {}

  struct Lost {
    IdentityRef who;
    Incarnation incarnation;
    TimePoint since;
    bool tried = false;
  };

  void begin(TimePoint now);
  // A member died without a word; it is there again, or gone for good.
  void on_lost(TimePoint now, const IdentityRef& who, Incarnation incarnation);
  void on_found(const Identity& who);

  // Whom to look for now, if it is time and there is somebody.
  [[nodiscard]] IdentityRef poll(TimePoint now);
  // The lost, one after another. There has to be one.
  [[nodiscard]] const IdentityRef& next_in_turn();
  // Somebody is lost, and not for longer than reconnect_timeout.
  [[nodiscard]] bool is_looking(TimePoint now) const;
  // Null: nobody of that name is looked for.
  [[nodiscard]] const Lost* find(std::string_view name) const;
  [[nodiscard]] TimePoint next_deadline() const;
  [[nodiscard]] std::size_t lost() const { return lost_.size(); }

 private:
  [[nodiscard]] IdentityRef choose();
  void wake(TimePoint now);
  void forget_old(TimePoint now);

  Context& context_;
  std::vector<Lost> lost_;
  std::size_t turn_ = 0;
  TimePoint next_at_ = never;
};

}  // namespace gossipod::swim
