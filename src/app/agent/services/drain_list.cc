#include "app/agent/services/drain_list.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace gossipod::app::agent {
namespace {

Drain narrowed_to(const ServiceDefinition& service, const Drain& drain) {
  return {service.name, service.port, drain.reason, drain.since, service.id, service.address};
}

// True if `wider` names everything that `drain` names.
bool includes(const Drain& wider, const Drain& drain) {
  return drain.service == wider.service && (!wider.port || drain.port == wider.port) &&
         (!wider.address || drain.address == wider.address);
}

}  // namespace

bool Drain::covers(const ServiceDefinition& definition) const {
  return (!id.empty() && id == definition.id) || includes(*this, narrowed_to(definition, {}));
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

const Drain* DrainList::of(const ServiceDefinition& service) const {
  const auto drain =
      std::ranges::find_if(drains, [&](const Drain& each) { return each.covers(service); });
  return drain == drains.end() ? nullptr : &*drain;
}

bool DrainList::enable(std::string_view target, const std::string& reason, std::int64_t now,
                       Definitions services) {
  auto drain = parse_drain_target(target, services);
  if (!drain || !drain->matches_any(services)) return false;
  drain->reason = reason;
  drain->since = now;
  // A drain of another id stays, because that id may come to mean other instances.
  std::erase_if(drains, [&](const Drain& each) {
    return includes(*drain, each) && (each.id.empty() || each.id == drain->id);
  });
  drains.insert(drains.begin(), *std::move(drain));  // the newest reason is found first
  return true;
}

bool DrainList::disable(std::string_view target, Definitions services) {
  const auto restored = parse_drain_target(target, services);
  const bool is_defined = restored && restored->matches_any(services);
  DrainList ended;
  std::erase_if(drains, [&](const Drain& drain) {
    const auto in_both = [&](const auto& each) {
      return drain.covers(each) && restored->covers(each);
    };
    const bool ends =
        (!is_defined && drain.id == target) ||
        (restored && (includes(*restored, drain) || std::ranges::any_of(services, in_both)));
    if (ends) ended.drains.push_back(drain);
    return ends;
  });
  if (!is_defined) return !ended.drains.empty();
  // The other instances of a wider drain stay drained.
  for (const ServiceDefinition& service : services) {
    const Drain* drain = ended.of(service);
    if (drain == nullptr || restored->covers(service) || of(service) != nullptr) continue;
    drains.push_back(narrowed_to(service, *drain));
    drains.back().id.clear();  // the services of a tied member share one
  }
  return true;
}

void DrainList::follow(Definitions services) {
  for (Drain drain : std::exchange(drains, {})) {
    const auto is_covered = [&](const auto& each) { return drain.covers(each); };
    auto instance = drain.id.empty()
                        ? services.end()
                        : std::ranges::find(services, drain.id, &ServiceDefinition::id);
    if (drain.id.empty() && drain.port && std::ranges::count_if(services, is_covered) == 1)
      instance = std::ranges::find_if(services, is_covered);
    if (instance != services.end() && !instance->id.empty()) drain = narrowed_to(*instance, drain);
    if (drain.id.empty() || std::ranges::count(drains, drain.id, &Drain::id) == 0)
      drains.push_back(std::move(drain));
  }
}

}  // namespace gossipod::app::agent
