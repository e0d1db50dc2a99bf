// DeferredClaims: updates from other members that wait until a given time, at most one per member.
// The caller bounds their number.
#pragma once

#include <gossipod/swim/identity.h>
#include <gossipod/time.h>

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "swim/members/merge_rule.h"

namespace gossipod::swim {

struct DeferredClaim {
  IdentityRef who;
  IdentityRef reporter;
  Belief belief;
  TimePoint due;
  bool local = false;  // its result is not gossiped
  bool challenged = false;
  bool answered = false;  // the member has sent an ack since
};

class DeferredClaims {
 public:
  [[nodiscard]] bool empty() const { return waiting_.empty(); }
  [[nodiscard]] std::size_t size() const { return waiting_.size(); }
  [[nodiscard]] const DeferredClaim* find(std::string_view name) const {
    const auto found = std::ranges::find(waiting_, name, name_of);
    return found != waiting_.end() ? &*found : nullptr;
  }
  // True if a claim waits that is at least as strong as this belief.
  [[nodiscard]] bool covers(std::string_view name, const Belief& belief) const {
    const DeferredClaim* const waiting = find(name);
    return waiting != nullptr && waiting->belief.incarnation >= belief.incarnation &&
           waiting->belief.state >= belief.state;
  }
  // The member must have no entry, and the new one must not be challenged yet.
  void add(DeferredClaim claim) { waiting_.push_back(std::move(claim)); }
  // The member must have an entry.
  void keep_local(std::string_view name) {
    std::ranges::find(waiting_, name, name_of)->local = true;
  }
  std::optional<DeferredClaim> take(std::string_view name) {
    const auto found = std::ranges::find(waiting_, name, name_of);
    if (found == waiting_.end()) return std::nullopt;
    DeferredClaim claim = std::move(*found);
    waiting_.erase(found);
    return claim;
  }

  // Returns an entry whose member has not been notified yet.
  [[nodiscard]] std::optional<DeferredClaim> poll_unchallenged() {
    if (waiting_.empty() || waiting_.back().challenged) return std::nullopt;
    const auto first = std::ranges::find(waiting_, false, &DeferredClaim::challenged);
    first->challenged = true;
    return *first;
  }
  [[nodiscard]] std::optional<DeferredClaim> poll_due(TimePoint now) {
    const auto first = std::ranges::min_element(waiting_, {}, &DeferredClaim::due);
    if (first == waiting_.end() || first->due > now) return std::nullopt;
    return take(name_of(*first));
  }
  [[nodiscard]] TimePoint next_deadline() const {
    TimePoint next = never;
    for (const DeferredClaim& claim : waiting_) next = std::min(next, claim.due);
    return next;
  }

 private:
  static std::string_view name_of(const DeferredClaim& claim) { return claim.who->name(); }

  std::vector<DeferredClaim> waiting_;
};

}  // namespace gossipod::swim
