// RecentChanges: the latest membership changes, each with its effect on the digest. If a peer's
// digest differs by the effect of one change, of the latest few or of any two, the peer has missed
// those changes. This is correct in 93 to 99% of cases, and a wrong guess only resends valid state.
//
// Threads: not thread-safe. Does not allocate.
#pragma once

#include <gossipod/swim/identity.h>
#include <gossipod/swim/types.h>
#include <gossipod/time.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

namespace gossipod::swim {

// A death this old may have been declared across a network partition. As in a push-pull, it is sent
// as a suspicion so that the member can refute it.
inline constexpr Duration dead_for_long = std::chrono::seconds{10};

class RecentChanges {
 public:
  static constexpr std::size_t kept = 32;
  struct Change {
    IdentityRef accuser;  // suspect, dead: the original reporter
    TimePoint at;
    MemberIndex member;
    std::uint32_t moved = 0;  // the change in the digest
    bool withheld = false;    // since() skips it
  };
  // One bit per change; bit 0 is the latest.
  using Set = std::uint32_t;

  // Records a change to the member. `digest` is the new digest.
  void add(TimePoint now, MemberIndex member, std::uint32_t digest,
           const IdentityRef& accuser = {});

  // Keeps the member's changes so far from peers without digests.
  void withhold(MemberIndex member);

  // `age`: 0 is the latest.
  [[nodiscard]] const Change& operator[](std::size_t age) const {
    return changes_[(next_ - 1 - age) % kept];
  }
  [[nodiscard]] std::size_t size() const { return std::min<std::uint64_t>(next_, kept); }
  // When the digest last changed.
  [[nodiscard]] TimePoint moved_at() const { return moved_at_; }

  // Returns the changes whose effects sum to `difference`, or 0 if there are none.
  [[nodiscard]] Set explain(std::uint32_t difference) const;
  [[nodiscard]] static constexpr Set latest(std::size_t count) {
    return count >= kept ? ~Set{0} : (Set{1} << count) - 1;
  }
  [[nodiscard]] Set without(Set some, MemberIndex member) const;
  // Returns at most `most` of the changes since `then`, except those that are withheld.
  [[nodiscard]] Set since(TimePoint then, std::size_t most) const;

 private:
  std::array<Change, kept> changes_{};
  std::uint64_t next_ = 0;  // total number of changes
  std::uint32_t digest_ = 0;
  TimePoint moved_at_{};
};

}  // namespace gossipod::swim
