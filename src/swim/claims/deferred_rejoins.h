// DeferredRejoins: alive messages from dead members at a new address that arrive before
// Config::dead_reclaim_time has passed. They are applied when it has, because they may not be
// gossiped again for a long time.
//
// Threads: not thread-safe. Bounded: messages beyond limits::moved_names_max are dropped.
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

class DeferredRejoins {
 public:
  struct Rejoin {
    IdentityRef who;
    Incarnation incarnation;
    TimePoint at;
  };

  // Keeps the highest incarnation per name.
  void add(Rejoin next) {
    const auto known = std::ranges::find_if(
        waiting_, [&](const Rejoin& other) { return other.who->name() == next.who->name(); });
    if (known != waiting_.end()) {
      if (next.incarnation > known->incarnation) *known = std::move(next);
    } else if (waiting_.size() < limits::moved_names_max) {
      waiting_.push_back(std::move(next));
    }
  }

  [[nodiscard]] std::optional<Rejoin> poll(TimePoint now) {
    const auto due = std::ranges::min_element(waiting_, {}, &Rejoin::at);
    if (due == waiting_.end() || due->at > now) return std::nullopt;
    Rejoin next = std::move(*due);
    waiting_.erase(due);
    return next;
  }

  [[nodiscard]] TimePoint next_deadline() const {
    TimePoint next = never;
    for (const Rejoin& waiting : waiting_) next = std::min(next, waiting.at);
    return next;
  }

 private:
  std::vector<Rejoin> waiting_;
};

}  // namespace gossipod::swim
