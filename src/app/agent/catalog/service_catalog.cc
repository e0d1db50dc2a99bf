#include "app/agent/catalog/service_catalog.h"

#include <span>
#include <utility>

namespace gossipod::app::agent {
namespace {

using Provider = ServiceCatalog::Provider;

std::span<const Service> served_services(const Provider& provider) {
  return provider.served ? provider.services : std::span<const Service>{};
}

// An instance whose address or port has changed is a different instance.
const Service* find_served(const Provider& provider, const Endpoint& member,
                           const Service& wanted) {
  for (const Service& service : served_services(provider)) {
    if (service.port == wanted.port && service.name == wanted.name &&
        service_host(service, provider.endpoint) == service_host(wanted, member))
      return &service;
  }
  return nullptr;
}

ServiceChange empty_change(const Provider& provider, const Service& service) {
  return {.node = provider.node,
          .address = Endpoint{provider.endpoint.ip, service.port},
          .name = service.name,
          .service_address = service.address};
}

std::vector<ServiceChange> changes_between(const Provider& before, const Provider& after) {
  std::vector<ServiceChange> changes;
  for (const Service& service : served_services(before)) {
    if (find_served(after, before.endpoint, service) != nullptr) continue;
    ServiceChange& change = changes.emplace_back(empty_change(before, service));
    change.before = service.health;
    change.tags_before = service.tags;
  }
  for (const Service& service : served_services(after)) {
    ServiceChange change = empty_change(after, service);
    change.after = service.health;
    change.tags_after = service.tags;
    if (const Service* previous = find_served(before, after.endpoint, service)) {
      change.before = previous->health;
      change.tags_before = previous->tags;
    }
    if (!change.is_empty()) changes.push_back(std::move(change));
  }
  return changes;
}

Provider provider_of(const MemberRecord& member, RoleTags role) {
  Provider provider{.node = member.name, .endpoint = member.endpoint, .served = member.is_served()};
  MemberServices decoded = member_services(member, role);
  if (!member.leaving && member.state != MemberState::left)
    provider.services = std::move(decoded.services);
  if (decoded.malformed)
    provider.malformed_hash = std::hash<std::string>{}(member.tags()[std::string{services_tag}]);
  return provider;
}

}  // namespace

MemberServices member_services(const MemberRecord& member, RoleTags role) {
  MemberServices decoded = services_of(member.tags(), role);
  clear_own_address(decoded.services, member.endpoint);
  if (member.is_live()) return decoded;
  const auto mark_failing = [](ServiceHealth& health) {
    if (health != ServiceHealth::maintenance) health = ServiceHealth::failing;
  };
  mark_failing(decoded.host);
  for (Service& service : decoded.services) mark_failing(service.health);
  return decoded;
}

ServiceCatalog::Update ServiceCatalog::update(const std::string& node, const MemberRecord* member) {
  Provider next = member != nullptr ? provider_of(*member, role_) : Provider{};
  const auto place = providers_.try_emplace(node).first;
  Provider& known = place->second;
  Update result{.changes = changes_between(known, next),
                .first_malformed_tag = next.malformed_hash && !known.warned};
  if (next.malformed_hash && next.malformed_hash != known.malformed_hash) ++malformed_tags_;
  next.warned = member != nullptr && (known.warned || next.malformed_hash);

  for (const Service& service : known.services) instances_.erase(Instance{&known, &service});
  known = std::move(next);
  for (const Service& service : known.services) instances_.insert(Instance{&known, &service});
  if (known.services.empty() && !known.warned) providers_.erase(place);
  return result;
}

}  // namespace gossipod::app::agent
