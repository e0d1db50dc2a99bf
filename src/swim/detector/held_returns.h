// HeldReturns: the members that are back after repeated failures, but are hidden from the
// application until they have been stable for Config::return_damping. See return_damping.cc.
//
// Bounded: one entry for each hidden member.
#pragma once

#include <gossipod/numbers.h>
#include <gossipod/time.h>

#include <algorithm>
#include <optional>
#include <vector>

namespace gossipod::swim {

class HeldReturns {
 public:
  struct Held {
    MemberIndex member;
    TimePoint until;
  };

  void hold(MemberIndex member, TimePoint until) {
    remove(member);
    held_.push_back({member, until});
  }
  void remove(MemberIndex member) {
    std::erase_if(held_, [&](const Held& one) { return one.member == member; });
  }

  [[nodiscard]] std::optional<MemberIndex> due(TimePoint now) const {
    const auto first = std::ranges::min_element(held_, {}, &Held::until);
    if (first == held_.end() || first->until > now) return std::nullopt;
    return first->member;
  }
  [[nodiscard]] TimePoint next_deadline() const {
    TimePoint next = never;
    for (const Held& one : held_) next = std::min(next, one.until);
    return next;
  }
  [[nodiscard]] const std::vector<Held>& all() const { return held_; }

 private:
  std::vector<Held> held_;
};

}  // namespace gossipod::swim
