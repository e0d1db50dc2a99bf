#include "app/run/fleet_tags.h"

#include <string>

#include "serf/messages.h"

namespace gossipod::app {

serf::Tags FleetTags::with_health(ServiceHealth health) const {
  ServiceList list{services, health == ServiceHealth::maintenance};
  for (Service& service : list.services) service.health = health;
  serf::Tags tags = given;
  if (list != ServiceList{}) tags[std::string{services_tag}] = encode_services(list);
  // Without a services tag that covers everything, only the health tag can withdraw the member.
  const bool covered = !services.empty() && services_of(tags).services.size() == services.size();
  if (!covered && (health == ServiceHealth::starting || health == ServiceHealth::failing)) {
    tags["health"] = "failing";
  }
  return tags;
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
