#include "app/agent/view/host_table.h"

#include "app/services/run_protocol.h"

namespace gossipod::app::agent {
namespace {

bool is_simulated_host(const Endpoint& endpoint) {
  return endpoint.is_loopback() && (!endpoint.is_v4() || ip_to_string(endpoint) == "127.0.0.1");
}

}  // namespace

bool HostTable::is_local(const Endpoint& endpoint, std::string_view metadata) const {
  return (endpoint.ip == own_.ip && !is_simulated_host(endpoint)) || tied_agent(metadata) == self_;
}

void HostTable::update(const Member& member, bool announced) {
  if (member.name == self_) {
    own_ = member.endpoint;
    return;
  }
  if (const auto earlier = members_.extract(member.name)) {
    count(earlier.mapped(), false);
    ties_.erase({earlier.mapped().agent, member.name});
  }
  if (announced) return;
  Entry& entry =
      members_[member.name] = {member.endpoint, tied_agent(member.metadata), member.state};
  entry.host = host_of(member.name, entry);
  count(entry, true);
  if (!entry.agent.empty()) ties_.emplace(entry.agent, member.name);
  // An agent may become known after its tied members.
  for (auto tie = ties_.lower_bound({member.name, ""});
       tie != ties_.end() && tie->first == member.name; ++tie) {
    Entry& tied = members_.at(tie->second);
    count(tied, false);
    tied.host = host_of(tie->second, tied);
    count(tied, true);
  }
}

std::string HostTable::host_of(const std::string& name, const Entry& entry) const {
  if (entry.agent == self_ || is_local(entry.endpoint)) return {};
  if (const auto agent = members_.find(entry.agent);
      agent != members_.end() && agent->first != name)
    return agent->second.host;
  return ip_to_string(entry.endpoint) + (is_simulated_host(entry.endpoint) ? ' ' + name : "");
}

void HostTable::count(const Entry& entry, bool add) {
  const auto adjust = [add](std::size_t& number) { return add ? ++number : --number; };
  if (entry.live()) adjust(live_members_);
  if (entry.host.empty()) {
    if (entry.live()) adjust(local_members_);
    return;
  }
  if (entry.state != MemberState::alive) adjust(missing_members_);
  if (adjust(known_[entry.host]) == 0) known_.erase(entry.host);
  if (entry.live() && adjust(live_[entry.host]) == 0) live_.erase(entry.host);
}

std::vector<std::string> HostTable::next_remote(std::size_t count) {
  std::vector<std::string> peers;
  std::set<std::string> hosts{""};
  auto at = members_.upper_bound(cursor_);
  for (std::size_t left = members_.size(); left > 0 && peers.size() < count; --left, ++at) {
    if (at == members_.end()) at = members_.begin();
    if (!at->second.live() || !hosts.insert(at->second.host).second) continue;
    peers.push_back(at->first);
    cursor_ = at->first;
  }
  return peers;
}

}  // namespace gossipod::app::agent
