// Members and their histories in the JSON interface.
#pragma once

#include <gossipod/member_monitor.h>

#include <span>

#include "agent/event_json.h"
#include "agent/outlets/recorder.h"

namespace gossipod::agent::outlets {

[[nodiscard]] Json member_json(const MemberRecord& member, const MemberMonitor& monitor);
[[nodiscard]] Json tags_json(const serf::Tags& tags);
[[nodiscard]] Json history_json(std::span<const Step> history);
[[nodiscard]] Json microseconds_json(std::optional<Duration> time);

}  // namespace gossipod::agent::outlets
