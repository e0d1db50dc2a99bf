// ReportedConflicts: the name conflicts that the application has been told of. A node that waits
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
#include <cstdint>
#include <optional>
#include <vector>

namespace gossipod::swim {

class ReportedConflicts {
 public:
  // Records that the name of `owner` is claimed at another address. Returns true if that is new.
  [[nodiscard]] bool add(TimePoint now, const Identity& owner, const Endpoint& claimed) {
    const Conflict conflict{owner.name_hash(), owner.endpoint(), claimed};
    std::erase_if(entries_, [&](const Entry& one) { return now - one.at > memory; });
    const bool is_new =
        std::erase_if(entries_, [&](const Entry& one) { return one.conflict == conflict; }) == 0;
    if (entries_.size() == limits::moved_names_max) entries_.erase(entries_.begin());
    entries_.push_back({conflict, now});
    return is_new;
  }
  [[nodiscard]] bool has(TimePoint now, const Identity& owner) const {
    return std::ranges::any_of(entries_, [&](const Entry& one) {
      return one.conflict.name_hash == owner.name_hash() && now - one.at <= memory;
    });
  }
  // Returns the known address of a member other than `owner` that has claimed the owner's address.
  [[nodiscard]] std::optional<Endpoint> rival_of(TimePoint now, const Identity& owner) const {
    for (const auto& [conflict, at] : entries_) {
      const bool is_rival =
          conflict.claimed == owner.endpoint() && conflict.name_hash != owner.name_hash();
      if (is_rival && now - at <= memory) return conflict.known;
    }
    return std::nullopt;
  }

 private:
  static constexpr Duration memory = std::chrono::minutes{10};  // after the last repetition

  struct Conflict {
    std::uint32_t name_hash = 0;
    Endpoint known;
    Endpoint claimed;
    friend bool operator==(const Conflict&, const Conflict&) = default;
  };
  struct Entry {
    Conflict conflict;
    TimePoint at;
  };

  std::vector<Entry> entries_;
};

}  // namespace gossipod::swim
