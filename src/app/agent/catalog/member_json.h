// JSON encoding of members and their histories.
#pragma once

#include <gossipod/member_monitor.h>

#include <span>

#include "app/agent/diagnostics/recorder.h"
#include "app/text/event_json.h"

namespace gossipod::app::agent {

[[nodiscard]] Json member_json(const MemberRecord& member, const MemberMonitor& monitor);
[[nodiscard]] Json tags_json(const serf::Tags& tags);
[[nodiscard]] Json history_json(std::span<const Step> history);
[[nodiscard]] Json microseconds_json(std::optional<Duration> time);

}  // namespace gossipod::app::agent
