#include "swim/members/recent_changes.h"

namespace gossipod::swim {

void RecentChanges::add(TimePoint now, MemberIndex member, std::uint32_t digest,
                        const IdentityRef& accuser) {
  Change& change = changes_[next_++ % kept];
  change.accuser = accuser;
  change.at = now;
  change.member = member;
  change.withheld = false;
  change.moved = digest - digest_;
  if (change.moved != 0) moved_at_ = now;
  digest_ = digest;
}

void RecentChanges::withhold(MemberIndex member) {
  for (Change& change : changes_) change.withheld = change.withheld || change.member == member;
}

RecentChanges::Set RecentChanges::explain(std::uint32_t difference) const {
  const std::size_t count = size();
  for (std::size_t age = 0; age < count; ++age) {
    if ((*this)[age].moved == difference) return Set{1} << age;
  }
  std::uint32_t sum = 0;
  for (std::size_t age = 0; age < count; ++age) {
    sum += (*this)[age].moved;
    if (sum == difference) return latest(age + 1);
  }
  for (std::size_t one = 1; one < count; ++one) {
    for (std::size_t other = 0; other < one; ++other) {
      if ((*this)[one].moved + (*this)[other].moved == difference) {
        return Set{1} << one | Set{1} << other;
      }
    }
  }
  return 0;
}

RecentChanges::Set RecentChanges::without(Set some, MemberIndex member) const {
  for (std::size_t age = 0; age < size(); ++age) {
    if ((*this)[age].member == member) some &= ~(Set{1} << age);
  }
  return some;
}

RecentChanges::Set RecentChanges::since(TimePoint then, std::size_t most) const {
  Set set = 0;
  for (std::size_t age = 0; age < std::min(size(), most) && (*this)[age].at >= then; ++age) {
    if (!(*this)[age].withheld) set |= Set{1} << age;
  }
  return set;
}

}  // namespace gossipod::swim
