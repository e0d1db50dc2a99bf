// Members as targets for Prometheus, in the JSON of its http_sd and file_sd.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "app/agent/catalog/directory.h"

namespace gossipod::app::agent {

struct MemberFilter {
  std::vector<MemberState> states{};                        // one of these; none: any
  std::vector<std::string> names{};                         // the same
  std::vector<std::pair<std::string, std::string>> tags{};  // all of these

  [[nodiscard]] bool matches(const MemberRecord& member) const;
};

struct Targets {
  std::string json;
  std::size_t left_out = 0;  // for want of a port
};

// Without states the dead are targets too, so that `up == 0` can raise an alarm. `port` is for
// those without a tag metrics_port; it may be 0.
[[nodiscard]] Targets targets(const Directory& directory, const MemberFilter& filter,
                              std::uint16_t port);

}  // namespace gossipod::app::agent
