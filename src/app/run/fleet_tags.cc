#include "app/run/fleet_tags.h"

#include <algorithm>
#include <string>

#include "serf/messages.h"

namespace gossipod::app {

serf::Tags FleetTags::with_health(ServiceHealth health) const {
  ServiceList list{services, health == ServiceHealth::maintenance, role};
  for (Service& service : list.services) service.health = health;
  serf::Tags tags = given;
  if (!services.empty() || list.host_maintenance)
    tags[std::string{services_tag}] = encode_services(list);
  // Without a services tag that covers everything, only the health tag can withdraw the member.
  const bool covered = !services.empty() && services_of(tags).services.size() == services.size();
  if (!covered && (health == ServiceHealth::starting || health == ServiceHealth::failing)) {
    tags["health"] = "failing";
  }
  return tags;
}

serf::Tags FleetTags::with_health(
    ServiceHealth health, const std::function<ServiceHealth(const Service&)>& health_of) const {
  serf::Tags tags = with_health(health);
  ServiceList list{all_services(), health == ServiceHealth::maintenance, role};
  ServiceHealth exception = health;
  for (Service& service : list.services) {
    service.health = health_of(service);
    if (service.health != health) exception = service.health;
  }
  if (exception == health) return tags;
  // The role comes last, and needs no entry while it has the member's health.
  if (list.services.size() == services.size() + 1 && list.services.back().health == health)
    list.services.pop_back();
  // If the role can have no entry of its own, the whole member is withdrawn.
  tags[std::string{services_tag}] = encode_services(list);
  const bool usable = std::ranges::all_of(list.services, is_service_name, &Service::name) &&
                      serf::encode_tags(tags, serf::Options{}.protocol);
  return usable ? tags : with_health(exception);
}

std::vector<Service> FleetTags::all_services() const {
  return services_of(with_health(ServiceHealth::passing)).services;
}

Result<void> FleetTags::check_size() const {
  using enum ServiceHealth;
  for (const ServiceHealth health : {passing, failing, maintenance}) {
    const auto encoded = serf::encode_tags(with_health(health), serf::Options{}.protocol);
    if (!encoded) return encoded.error();
  }
  return {};
}

}  // namespace gossipod::app
