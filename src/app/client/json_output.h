// The output of `-format json`, byte for byte the same as Serf's.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "app/agent/rpc/messages.h"

namespace gossipod::app::client {

[[nodiscard]] std::string members_json(const std::vector<rpc::MemberRecord>& members);
[[nodiscard]] std::string info_json(const rpc::StatsResponse& stats);
[[nodiscard]] std::string query_json(const std::vector<std::string>& acks,
                                     const std::map<std::string, std::string>& responses);

}  // namespace gossipod::app::client
