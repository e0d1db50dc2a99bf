#include "app/agent/catalog/targets.h"

#include <algorithm>

#include "app/text/event_json.h"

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

Json target_group(const MemberRecord& member, const serf::Tags& tags, std::uint16_t port) {
  Json group;
  group["targets"].push_back(to_string(Endpoint{member.endpoint.ip, port}));
  Json& labels = group["labels"] = Json::object();
  labels.get_ref<Json::object_t&>().reserve(4 + tags.size());
  labels["__meta_gossipod_name"] = member.name;
  labels["__meta_gossipod_state"] = to_string(member.state);
  labels["__meta_gossipod_address"] = ip_to_string(member.endpoint);
  labels["__meta_gossipod_gossip_port"] = std::to_string(member.endpoint.port);
  for (const auto& [name, value] : tags) labels.emplace(tag_label(name), value);  // the first wins
  return group;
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

Targets targets(const Directory& directory, const MemberFilter& filter, std::uint16_t port) {
  Targets found{"["};
  for (const auto& [name, member] : directory.members()) {
    if (member.leaving || (filter.states.empty() && member.state == MemberState::left) ||
        !filter.matches(member))
      continue;
    const serf::Tags tags = member.tags();
    const auto tag = tags.find("metrics_port");
    const std::uint16_t own = tag == tags.end() ? port : parse_port(tag->second).value_or(port);
    if (own == 0 || own == member.endpoint.port) {
      ++found.left_out;
      continue;
    }
    if (found.json.size() > 1) found.json += ',';
    found.json += json_line(target_group(member, tags, own));
  }
  found.json += "]\n";
  return found;
}

}  // namespace gossipod::app::agent
