// Returns: the dead who say that they are back at another address, before their name may move
// (Config::dead_reclaim_time). What they say is kept until then, and heard once more: nobody may
// say it again for a long time.
//
// Threads: none. Bounded: limits::moved_names_max; whoever comes then has to say it again.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/numbers.h>
#include <gossipod/swim/identity.h>
#include <gossipod/time.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace gossipod::swim {

class Returns {
 public:
  struct Return {
    IdentityRef who;
    Incarnation incarnation;
    TimePoint at;
  };

  // The newest claim of a name counts.
  void add(Return next) {
    const auto known = std::ranges::find_if(
        waiting_, [&](const Return& other) { return other.who->name() == next.who->name(); });
    if (known != waiting_.end()) {
      if (next.incarnation > known->incarnation) *known = std::move(next);
    } else if (waiting_.size() < limits::moved_names_max) {
      waiting_.push_back(std::move(next));
    }
  }

  [[nodiscard]] std::optional<Return> poll(TimePoint now) {
    const auto due = std::ranges::min_element(waiting_, {}, &Return::at);
    if (due == waiting_.end() || due->at > now) return std::nullopt;
    Return next = std::move(*due);
    waiting_.erase(due);
    return next;
  }

  [[nodiscard]] TimePoint next_deadline() const {
    TimePoint next = never;
    for (const Return& waiting : waiting_) next = std::min(next, waiting.at);
    return next;
  }

 private:
  std::vector<Return> waiting_;
};

}  // namespace gossipod::swim
