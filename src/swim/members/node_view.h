// NodeView: the base of a component that reads the member table and does not change it.
#pragma once

#include "swim/common/context.h"
#include "swim/members/member_table.h"

namespace gossipod::swim {

enum class Peers : std::uint8_t {
  alive,
  live,    // alive or suspect
  listed,  // in any state
};

struct NodeView {
  [[nodiscard]] const IdentityRef& local_identity() const { return table_[context_.self].identity; }
  [[nodiscard]] bool is_in(Peers group, MemberIndex member) const {
    const Row& row = table_[member];
    if (member == context_.self || !row.identity) return false;
    return group == Peers::alive ? row.state == MemberState::alive
                                 : group == Peers::listed || !is_gone(row.state);
  }

  Context& context_;
  const MemberTable& table_;
};

}  // namespace gossipod::swim
