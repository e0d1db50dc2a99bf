// Converts the node's state to RPC responses and stream records.
#pragma once

#include <gossipod/serf.h>

#include "app/agent/rpc/messages.h"
#include "app/services/service_change.h"

namespace gossipod::app::agent::rpc {

// Errors: invalid_config if a filter is not a valid regular expression.
[[nodiscard]] Result<MembersResponse> members_response(const std::vector<serf::Member>& members,
                                                       const FilteredMembersRequest& filter);
[[nodiscard]] KeyResponse key_response(serf::KeyAction action, const serf::KeyReport& report);
[[nodiscard]] CoordinateResponse coordinate_response(
    const std::optional<serf::Coordinate>& coordinate);
[[nodiscard]] StatsResponse stats_response(const Serf& node,
                                           std::map<std::string, std::string> event_handlers);
// Leaves out the ID of a query, because each connection assigns its own.
[[nodiscard]] EventRecord event_record(const serf::Event& event);
[[nodiscard]] ServiceRecord service_record(const ServiceChange& change);
[[nodiscard]] StateRecord state_record(const StateChanged& change, std::string_view prefix);

}  // namespace gossipod::app::agent::rpc
