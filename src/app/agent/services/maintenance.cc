#include "app/agent/services/maintenance.h"

#include <algorithm>
#include <utility>

#include "app/services/drain_message.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

bool is_of_member(const ServiceDefinition& service) { return !service.member.empty(); }

Drain narrowed_to(const ServiceDefinition& service, const Drain& drain) {
  Drain narrow{service.name, service.port, drain.reason, drain.since, service.id};
  narrow.member = service.member;
  narrow.tied = is_of_member(service);
  if (!narrow.tied) narrow.address = service.address;
  return narrow;
}

// True if `wider` names everything that `part` names.
bool includes(const Drain& wider, const Drain& part) {
  return part.service == wider.service && (!wider.port || part.port == wider.port) &&
         (!wider.address || part.address == wider.address) &&
         (wider.member.empty() || part.member == wider.member);
}

// Names one of `services` by as little as possible, so that the rest may change.
Drain single_drain(const ServiceDefinition& service, const Drain& wider, Definitions services) {
  Drain exact = narrowed_to(service, wider);
  exact.id.clear();  // the services of a tied member share one
  Drain loose = exact;
  is_of_member(service) ? loose.port.reset() : loose.address.reset();
  const auto is_covered = [&](const auto& each) { return loose.covers(each); };
  return std::ranges::count_if(services, is_covered) == 1 ? loose : exact;
}

ServiceDefinition definition_of(const Drain& instance) {
  ServiceDefinition service{.name = instance.service,
                            .id = instance.id,
                            .port = instance.port.value_or(0),
                            .member = instance.member};
  service.address = instance.address.value_or("");
  return service;
}

bool is_present(const Drain& instance, Definitions services) {
  return std::ranges::any_of(services, [&](const ServiceDefinition& each) {
    return each.member == instance.member &&
           (is_of_member(each) ? each.name == instance.service : instance.covers(each));
  });
}

std::vector<ServiceDefinition> with_absent(Definitions services, std::span<const Drain> instances) {
  std::vector<ServiceDefinition> all{services.begin(), services.end()};
  for (const Drain& instance : instances) {
    if (!is_present(instance, services)) all.push_back(definition_of(instance));
  }
  return all;
}

}  // namespace

ServiceDefinition member_service(const std::string& member, const Service& service) {
  const Service entry = drain_entry(service);
  return {.name = entry.name, .id = member, .port = entry.port, .member = member};
}

MemberServices drainable_services(const serf::Tags& tags, RoleTags role) {
  MemberServices theirs = services_of(tags), ours = services_of(tags, role);
  return ours.role.name == theirs.role.name ? std::move(ours) : std::move(theirs);
}

std::optional<ServiceDefinition> unlisted_role(const std::string& member, const serf::Tags& tags,
                                               RoleTags role) {
  const std::vector<Service> listed = services_of(tags).services;
  for (const Service& service : services_of(tags, role).services) {
    if (std::ranges::count(listed, service.name, &Service::name) == 0)
      return member_service(member, service);
  }
  return listed.empty() ? std::optional{member_service(member, {})} : std::nullopt;
}

bool Drain::covers(const ServiceDefinition& definition) const {
  const bool same_id = !id.empty() && id == definition.id && tied == is_of_member(definition);
  return same_id || includes(*this, narrowed_to(definition, {}));
}

bool Drain::is_general() const {
  return !service.empty() && id.empty() && !address && member.empty();
}

bool Drain::matches_any(Definitions services) const {
  return service.empty() ||
         std::ranges::any_of(services, [&](const auto& each) { return covers(each); });
}

std::optional<Drain> parse_drain_target(std::string_view target, Definitions services) {
  if (target.empty()) return Drain{};
  std::string_view port = target;
  const std::string name = lower_case(take_until(port, ':'));
  const auto by_id = std::ranges::find(services, target, &ServiceDefinition::id);
  if (by_id != services.end() &&
      std::ranges::count(services, target, &ServiceDefinition::name) == 0)
    return narrowed_to(*by_id, {});
  if (name.empty() || (name.size() < target.size() && !parse_port(port))) return std::nullopt;
  return Drain{name, parse_port(port)};
}

const Drain* Maintenance::of_host() const {
  const auto drain = std::ranges::find(drains, "", &Drain::service);
  return drain == drains.end() ? nullptr : &*drain;
}

const Drain* Maintenance::of(const ServiceDefinition& service) const {
  const auto drain =
      std::ranges::find_if(drains, [&](const Drain& each) { return each.covers(service); });
  return drain == drains.end() ? nullptr : &*drain;
}

bool Maintenance::reaches(const ServiceDefinition& service) const {
  return std::ranges::any_of(drains,
                             [&](const Drain& each) { return each.tied && each.covers(service); });
}

void Maintenance::enable(Drain drain) {
  // A drain of another id stays, because that id may come to mean other instances.
  std::erase_if(drains, [&](const Drain& each) {
    const bool replaced = includes(drain, each) && (each.id.empty() || each.id == drain.id);
    if (replaced && each.tied) drain.tied = true;
    return replaced;
  });
  drains.insert(drains.begin(), std::move(drain));  // the newest reason is found first
}

bool Maintenance::disable(std::string_view target, Definitions services) {
  auto restored = parse_drain_target(target, services);
  const bool is_defined = restored && restored->matches_any(services);
  const auto known = with_absent(services, instances);
  if (!is_defined) restored = parse_drain_target(target, known);
  Maintenance ended;
  std::erase_if(drains, [&](const Drain& drain) {
    const auto in_both = [&](const auto& each) {
      return drain.covers(each) && restored->covers(each);
    };
    const bool ends =
        drain.service == target ||
        (!is_defined && (drain.id == target || drain.member == target)) ||
        (restored && restored->tied && drain.member == restored->member) ||
        (restored && (includes(*restored, drain) || std::ranges::any_of(known, in_both)));
    if (ends) ended.drains.push_back(drain);
    return ends;
  });
  if (!restored || !restored->matches_any(known)) return !ended.drains.empty();
  // The other instances of a wider drain stay drained.
  for (const ServiceDefinition& service : known) {
    if (is_of_member(service) && !ended.reaches(service)) continue;
    const auto is_its_own = [&](const Drain& each) {
      return each.member == service.member && each.covers(service);
    };
    const Drain* drain = ended.of(service);
    if (drain == nullptr || restored->covers(service) || std::ranges::any_of(drains, is_its_own))
      continue;
    drains.push_back(single_drain(service, *drain, known));
  }
  return true;
}

void Maintenance::remember(Definitions services) {
  constexpr std::ptrdiff_t instances_max = 256;  // a crashing member may have a new name each time
  std::erase_if(instances, [&](const Drain& each) {
    return is_present(each, services) || of(definition_of(each)) == nullptr;
  });
  for (const ServiceDefinition& service : services) {
    if (of(service) != nullptr) instances.push_back(narrowed_to(service, {}));
  }
  if (std::ssize(instances) > instances_max)
    instances.erase(instances.begin(), instances.end() - instances_max);
}

void Maintenance::follow(Definitions services) {
  std::vector<Drain> by_id;
  std::erase_if(drains, [&](const Drain& drain) {
    if (!drain.member.empty()) return false;
    // If its id is gone, it may have been renamed.
    const bool has_id =
        !drain.id.empty() && std::ranges::count(services, drain.id, &ServiceDefinition::id) > 0;
    std::size_t matches = 0, with_id = 0;
    for (const ServiceDefinition& service : services) {
      if (has_id ? drain.id != service.id : !drain.covers(service)) continue;
      ++matches;
      if (service.id.empty()) continue;
      ++with_id;
      if (std::ranges::count(by_id, service.id, &Drain::id) == 0)
        by_id.push_back(narrowed_to(service, drain));
    }
    // The drain of a name also covers later instances. That of a port must not pass to its next
    // user.
    return has_id ||
           (drain.id.empty() && drain.port && !drain.tied && matches > 0 && with_id == matches);
  });
  drains.insert(drains.end(), by_id.begin(), by_id.end());
}

}  // namespace gossipod::app::agent
