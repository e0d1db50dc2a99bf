// NodeView: the base of a component that reads the member table and does not change it.
#pragma once

#include "swim/common/context.h"
#include "swim/members/member_table.h"

namespace gossipod::swim {

struct NodeView {
  [[nodiscard]] const IdentityRef& local_identity() const { return table_[context_.self].identity; }

  Context& context_;
  const MemberTable& table_;
};

}  // namespace gossipod::swim
