// The members that `gossipod query` must hear from.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "app/agent/rpc/messages.h"

namespace gossipod::app::client {

// Those that the query names, or else the live ones, as far as its tag filters match. Without acks,
// nothing is expected of a live member, which may have no handler. The filters must be valid.
[[nodiscard]] std::set<std::string> expected_recipients(
    const rpc::QueryRequest& query, const std::vector<rpc::MemberRecord>& members);

// Removes the members that the query does not name and that have left, and those whose tags no
// longer match.
void remove_former_recipients(std::set<std::string>& names, const rpc::QueryRequest& query,
                              const std::vector<rpc::MemberRecord>& members);

}  // namespace gossipod::app::client
