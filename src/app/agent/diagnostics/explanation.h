// Describes in prose why a member is suspected, has failed or has recovered.
#pragma once

#include <gossipod/member_monitor.h>

#include <span>
#include <string>

#include "app/agent/diagnostics/recorder.h"
#include "app/net/port_test.h"

namespace gossipod::app::agent {

// Returns a clause without the time or the member's name.
[[nodiscard]] std::string step_text(const Step& step);

[[nodiscard]] std::string explanation(const MemberRecord& member, std::span<const Step> history,
                                      const MemberStats& probes, PortState port);

// "a, b and c", "a, b, c and 9 more".
[[nodiscard]] std::string listed(std::span<const std::string> names);

}  // namespace gossipod::app::agent
