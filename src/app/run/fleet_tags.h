// FleetTags: the tags with which `gossipod run --fleet` advertises its services and their health.
#pragma once

#include <gossipod/serf/types.h>

#include <vector>

#include "app/services/service_tag.h"

namespace gossipod::app {

struct FleetTags {
  serf::Tags given{};
  std::vector<Service> services{};

  // Unless the health is passing, no service remains in DNS, including that of the role tag.
  [[nodiscard]] serf::Tags with_health(ServiceHealth health) const;
  // Fails with too_large if the tags do not fit for some health.
  [[nodiscard]] Result<void> check_size() const;
};

}  // namespace gossipod::app
