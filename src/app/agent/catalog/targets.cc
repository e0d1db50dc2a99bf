#include "app/agent/catalog/targets.h"

#include <algorithm>
#include <set>

#include "app/agent/catalog/service_catalog.h"
#include "app/text/event_json.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

std::string tag_label(std::string_view tag) {
  std::string label = "__meta_gossipod_tag_";
  for (const char c : tag) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    label += plain ? c : '_';
  }
  return label;
}

// A comma on both sides of each tag lets a relabeling rule match ".*,TAG,.*".
std::string service_tags_label(const Service& service) {
  std::string text;
  for (const std::string& tag : service.tags) text.append(",").append(tag);
  return text.empty() ? text : text + ',';
}

Json target_group(const MemberRecord& member, const serf::Tags& tags, std::uint16_t port,
                  ServiceHealth health, const Service& service = {}) {
  const std::string host = service_host(service, member.endpoint);
  Json group;
  group["targets"].push_back(host_with_port(host, port));
  Json& labels = group["labels"] = Json::object();
  labels.get_ref<Json::object_t&>().reserve(8 + tags.size());
  labels["__meta_gossipod_name"] = member.name;
  labels["__meta_gossipod_state"] = to_string(member.state);
  labels["__meta_gossipod_address"] = ip_to_string(member.endpoint);
  labels["__meta_gossipod_gossip_port"] = std::to_string(member.endpoint.port);
  labels["__meta_gossipod_health"] = health_name(health);
  if (!service.name.empty()) {
    labels["__meta_gossipod_service"] = service.name;
    labels["__meta_gossipod_service_address"] = host;
    labels["__meta_gossipod_service_tags"] = service_tags_label(service);
  }
  for (const auto& [name, value] : tags) labels.emplace(tag_label(name), value);  // the first wins
  return group;
}

// The worst health among the host and its services.
ServiceHealth overall_health(const MemberServices& member) {
  using enum ServiceHealth;
  for (const ServiceHealth health : {failing, maintenance, starting}) {
    if (member.host == health || std::ranges::count(member.services, health, &Service::health) > 0)
      return health;
  }
  return passing;
}

bool is_target(const MemberRecord& member, const MemberFilter& filter) {
  return !member.leaving && (!filter.states.empty() || member.state != MemberState::left) &&
         filter.matches(member);
}

void add_target(Targets& found, const Json& group) {
  if (found.json.size() > 1) found.json += ',';
  found.json += json_line(group);
}

}  // namespace

bool MemberFilter::matches(const MemberRecord& member) const {
  if (!states.empty() && std::ranges::find(states, member.state) == states.end()) return false;
  if (!names.empty() && std::ranges::find(names, member.name) == names.end()) return false;
  if (tags.empty()) return true;
  const serf::Tags own = member.tags();
  return std::ranges::all_of(tags, [&](const auto& wanted) {
    const auto tag = own.find(wanted.first);
    return tag != own.end() && tag->second == wanted.second;
  });
}

Targets targets(const Directory& directory, RoleTags role, const MemberFilter& filter,
                std::uint16_t port) {
  Targets found{"["};
  for (const auto& [name, member] : directory.members()) {
    if (!is_target(member, filter)) continue;
    const serf::Tags tags = member.tags();
    const std::uint16_t own = parse_port(tag_value(tags, "metrics_port")).value_or(port);
    if (own == 0 || own == member.endpoint.port) {
      ++found.left_out;
      continue;
    }
    add_target(found,
               target_group(member, tags, own, overall_health(member_services(member, role))));
  }
  found.json += "]\n";
  return found;
}

Targets service_targets(const Directory& directory, RoleTags role, const MemberFilter& filter,
                        const std::vector<std::string>& names,
                        const std::vector<std::string>& service_tags, std::uint16_t port) {
  std::set<std::string> wanted;
  for (const std::string& name : names) wanted.insert(lower_case(name));
  const bool all = wanted.empty() || wanted.contains("*");
  Targets found{"["};
  for (const auto& [name, member] : directory.members()) {
    if (!is_target(member, filter)) continue;
    serf::Tags tags = member.tags();
    tags.erase(std::string{services_tag});  // each target would repeat all of the member's services
    const MemberServices provided = member_services(member, role);
    for (const Service& service : provided.services) {
      if (!all && !wanted.contains(service.name)) continue;
      if (!has_tags(service, service_tags)) continue;
      const std::uint16_t own = service.port != 0 ? service.port : port;
      if (own == 0 || (service.address.empty() && own == member.endpoint.port)) {
        ++found.left_out;
        continue;
      }
      add_target(found, target_group(member, tags, own, service.health, service));
    }
  }
  found.json += "]\n";
  return found;
}

}  // namespace gossipod::app::agent
