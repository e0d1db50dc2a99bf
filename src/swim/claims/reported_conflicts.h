// ReportedConflicts: the name conflicts that were reported to the application. A node that waits
// for its name repeats its claim several times per second, and that is one conflict.
//
// Bounded: limits::moved_names_max; the entry that was repeated least recently is evicted.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/limits.h>
#include <gossipod/swim/identity.h>
#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <vector>

namespace gossipod::swim {

class ReportedConflicts {
 public:
  // Records that the name of `owner` is claimed at another address. Returns true if that is new.
  [[nodiscard]] bool add(TimePoint now, const IdentityRef& owner, const Endpoint& claimed) {
    const auto is_same = [&](const Entry& one) {
      return one.owner->name_hash() == owner->name_hash() &&
             one.owner->endpoint() == owner->endpoint() && one.claimed == claimed;
    };
    std::erase_if(entries_, [&](const Entry& one) { return now - one.at > memory; });
    const bool is_new = std::erase_if(entries_, is_same) == 0;
    if (entries_.size() == limits::moved_names_max) entries_.erase(entries_.begin());
    entries_.push_back({owner, claimed, now});
    return is_new;
  }
  [[nodiscard]] bool has(TimePoint now, const Identity& owner) const {
    return std::ranges::any_of(entries_, [&](const Entry& one) {
      return one.owner->name_hash() == owner.name_hash() && now - one.at <= memory;
    });
  }
  // Returns another member that has claimed the owner's address, as it was known then, or null.
  [[nodiscard]] IdentityRef rival_of(TimePoint now, const Identity& owner) const {
    for (const auto& [rival, claimed, at] : entries_) {
      const bool is_rival = claimed == owner.endpoint() && rival->name_hash() != owner.name_hash();
      if (is_rival && now - at <= memory) return rival;
    }
    return {};
  }

 private:
  static constexpr Duration memory = std::chrono::minutes{10};  // after the last repetition

  struct Entry {
    IdentityRef owner;
    Endpoint claimed;
    TimePoint at;
  };

  std::vector<Entry> entries_;
};

}  // namespace gossipod::swim
