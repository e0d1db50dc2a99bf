// FleetTags: the tags with which `gossipod run --fleet` advertises its services and their health.
#pragma once

#include <gossipod/serf/types.h>

#include <functional>
#include <string>
#include <vector>

#include "app/services/service_tag.h"

namespace gossipod::app {

struct FleetTags {
  serf::Tags given{};
  std::vector<Service> services{};
  std::string role{};  // see ServiceList::role

  // Unless the health is passing, no service remains in DNS, including that of the role tag.
  [[nodiscard]] serf::Tags with_health(ServiceHealth health) const;
  // The same, but `health_of` decides for each service.
  [[nodiscard]] serf::Tags with_health(
      ServiceHealth health, const std::function<ServiceHealth(const Service&)>& health_of) const;
  // Includes that of the role tag.
  [[nodiscard]] std::vector<Service> all_services() const;
  // Fails with too_large if the tags do not fit for some health.
  [[nodiscard]] Result<void> check_size() const;
};

}  // namespace gossipod::app
