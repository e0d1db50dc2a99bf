// DeferredAccusations: the reports from other members that wait until the accused member has had
// the time to refute them. See stale_claims.cc.
//
// Bounded: when the queue is full, reports are applied immediately.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/swim/identity.h>
#include <gossipod/time.h>

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "swim/members/merge_rule.h"

namespace gossipod::swim {

struct Accusation {
  IdentityRef who;
  IdentityRef reporter;
  Belief belief;  // suspect, dead or left
  TimePoint due;
  bool local = false;  // its result is not gossiped
  bool challenged = false;
  bool answered = false;  // the member has sent an ack since
};

class DeferredAccusations {
 public:
  [[nodiscard]] bool empty() const { return waiting_.empty(); }
  [[nodiscard]] bool has_room() const { return waiting_.size() < limits::lost_members_max; }
  [[nodiscard]] const Accusation* find(std::string_view name) const {
    const auto found = std::ranges::find(waiting_, name, name_of);
    return found != waiting_.end() ? &*found : nullptr;
  }
  // True if an accusation waits that is at least as strong as this belief.
  [[nodiscard]] bool covers(std::string_view name, const Belief& belief) const {
    const Accusation* const waiting = find(name);
    return waiting != nullptr && waiting->belief.incarnation >= belief.incarnation &&
           waiting->belief.state >= belief.state;
  }
  // The member must have no entry, and the new one must not be challenged yet.
  void add(Accusation accusation) { waiting_.push_back(std::move(accusation)); }
  // The member must have an entry.
  void keep_local(std::string_view name) {
    std::ranges::find(waiting_, name, name_of)->local = true;
  }
  std::optional<Accusation> take(std::string_view name) {
    const auto found = std::ranges::find(waiting_, name, name_of);
    if (found == waiting_.end()) return std::nullopt;
    Accusation accusation = std::move(*found);
    waiting_.erase(found);
    return accusation;
  }

  // Returns an entry whose member has not been notified yet.
  [[nodiscard]] std::optional<Accusation> poll_unchallenged() {
    if (waiting_.empty() || waiting_.back().challenged) return std::nullopt;
    const auto first = std::ranges::find(waiting_, false, &Accusation::challenged);
    first->challenged = true;
    return *first;
  }
  [[nodiscard]] std::optional<Accusation> poll_due(TimePoint now) {
    const auto first = std::ranges::min_element(waiting_, {}, &Accusation::due);
    if (first == waiting_.end() || first->due > now) return std::nullopt;
    return take(name_of(*first));
  }
  [[nodiscard]] TimePoint next_deadline() const {
    TimePoint next = never;
    for (const Accusation& accusation : waiting_) next = std::min(next, accusation.due);
    return next;
  }

 private:
  static std::string_view name_of(const Accusation& accusation) { return accusation.who->name(); }

  std::vector<Accusation> waiting_;
};

}  // namespace gossipod::swim
