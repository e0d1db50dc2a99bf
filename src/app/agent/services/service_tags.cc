#include "app/agent/services/service_tags.h"

#include <gossipod/limits.h>

#include <format>
#include <utility>

#include "app/agent/tag_keeper.h"
#include "serf/messages.h"

namespace gossipod::app::agent {

std::string current_services_tag(std::vector<Service> services, const Maintenance& maintenance) {
  return encode_services({std::move(services), maintenance.of_host() != nullptr});
}

std::string initial_services_tag(Definitions services, Maintenance maintenance) {
  maintenance.follow(services);
  std::vector<Service> list;
  for (const ServiceDefinition& service : services) {
    ServiceHealth health =
        service.checks.empty() ? ServiceHealth::passing : ServiceHealth::starting;
    if (maintenance.of(service) != nullptr) health = ServiceHealth::maintenance;
    list.push_back(service.advertised(health));
  }
  return current_services_tag(std::move(list), maintenance);
}

// An agent with services can always be drained. One without keeps all of the room for its tags.
std::string longest_services_tag(Definitions services, const Maintenance& maintenance) {
  if (services.empty()) return current_services_tag({}, maintenance);
  return initial_services_tag(services, {.drains = {Drain{}}});
}

Result<void> check_services_fit(Definitions services, const Maintenance& maintenance,
                                const serf::Tags& tags, std::uint8_t protocol) {
  constexpr std::uint8_t first_protocol_with_tags = 3;
  if (longest_services_tag(services, maintenance).empty()) return {};
  if (!services.empty() && tags.contains(services_tag)) {
    return Error{Errc::invalid_config, "",
                 std::format("The tag '{}' is reserved while services are defined; remove it",
                             services_tag)};
  }
  if (protocol < first_protocol_with_tags) {
    return Error{Errc::invalid_config, "",
                 "Services and maintenance need tags, which Serf protocol 2 lacks; remove the "
                 "setting 'protocol'"};
  }
  const auto fit = [&](std::size_t count) {
    const std::string longest = longest_services_tag(services.first(count), maintenance);
    return serf::encode_tags(with_services(tags, longest), protocol).has_value();
  };
  if (fit(services.size())) return {};
  if (services.empty()) {
    return Error{Errc::too_large, "",
                 std::format("The tags leave no room for the maintenance state within {} bytes; "
                             "remove or shorten a tag",
                             limits::metadata_bytes_max)};
  }
  std::size_t count = 0;
  while (fit(count + 1)) ++count;
  return Error{Errc::too_large, "",
               std::format("Services and tags exceed the limit of {} bytes: only {} of {} services "
                           "fit, and '{}' ({}) is the first that does not. Remove services or "
                           "tags, or shorten their names",
                           limits::metadata_bytes_max, count, services.size(), services[count].name,
                           services[count].origin)};
}

}  // namespace gossipod::app::agent
