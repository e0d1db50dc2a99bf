// What the node knows, as the RPC says it.
#pragma once

#include <gossipod/serf.h>

#include "app/agent/rpc/messages.h"

namespace gossipod::app::agent::rpc {

// invalid_config: an expression is none.
[[nodiscard]] Result<MembersResponse> members_response(const std::vector<serf::Member>& members,
                                                       const FilteredMembersRequest& filter);
[[nodiscard]] KeyResponse key_response(serf::KeyAction action, const serf::KeyReport& report);
[[nodiscard]] CoordinateResponse coordinate_response(const std::optional<serf::Coordinate>& place);
[[nodiscard]] StatsResponse stats_response(const Serf& node,
                                           std::map<std::string, std::string> event_handlers);
// Without the ID of a query, which is the connection's.
[[nodiscard]] EventRecord event_record(const serf::Event& event);

}  // namespace gossipod::app::agent::rpc
