// RecentChanges: what a node has learned lately, and by how much each of it moved the digest. If
// another node's digest differs from ours by the amount of one change, or of the latest few, or of
// any two, then it has missed just these: so a comparison of four bytes shows what to tell. Right
// in 93 to 99 of 100 cases; what is told by mistake is true all the same.
//
// Threads: none. Allocates: nothing.
#pragma once

#include <gossipod/swim/identity.h>
#include <gossipod/swim/types.h>
#include <gossipod/time.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

namespace gossipod::swim {

// A death that old may have been decided in another part of a split network: as in a push-pull, the
// accused is asked.
inline constexpr Duration dead_for_long = std::chrono::seconds{10};

class RecentChanges {
 public:
  static constexpr std::size_t kept = 32;
  struct Change {
    IdentityRef accuser;  // suspect, dead: who said so first
    TimePoint at;
    MemberIndex member;
    std::uint32_t moved = 0;  // the digest
  };
  // Set of them: a bit for each, the latest is the lowest.
  using Set = std::uint32_t;

  // Something about the member has changed, and the digest is this now.
  void add(TimePoint now, MemberIndex member, std::uint32_t digest,
           const IdentityRef& accuser = {});

  // `age`: 0 is the latest.
  [[nodiscard]] const Change& operator[](std::size_t age) const {
    return changes_[(next_ - 1 - age) % kept];
  }
  [[nodiscard]] std::size_t size() const { return std::min<std::uint64_t>(next_, kept); }
  // When the digest moved last.
  [[nodiscard]] TimePoint moved_at() const { return moved_at_; }

  // What moved the digest by just that much; none: nothing does.
  [[nodiscard]] Set explain(std::uint32_t difference) const;
  [[nodiscard]] static constexpr Set latest(std::size_t count) {
    return count >= kept ? ~Set{0} : (Set{1} << count) - 1;
  }
  [[nodiscard]] Set without(Set some, MemberIndex member) const;
  // Those since then, but so many at most.
  [[nodiscard]] Set since(TimePoint then, std::size_t most) const;

 private:
  std::array<Change, kept> changes_{};
  std::uint64_t next_ = 0;  // how many there have been
  std::uint32_t digest_ = 0;
  TimePoint moved_at_{};
};

}  // namespace gossipod::swim
