#include "app/agent/dns/member_index.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "app/agent/dns/names.h"
#include "base/text.h"

namespace gossipod::app::agent::dns {
namespace {

std::string backwards(std::string_view name) { return {name.rbegin(), name.rend()}; }

template <class Key>
void keep_distinct(std::vector<const Host*>& hosts, Key key) {
  std::sort(hosts.begin(), hosts.end(),
            [&](const Host* a, const Host* b) { return key(*a) < key(*b); });
  const auto equal = [&](const Host* a, const Host* b) { return key(*a) == key(*b); };
  hosts.erase(std::unique(hosts.begin(), hosts.end(), equal), hosts.end());
}

}  // namespace

void HostGroup::add(const Host& host) {
  hosts_.push_back(&host);
  cache_.clear();
}

void HostGroup::remove(const Host& host) {
  std::erase(hosts_, &host);
  cache_.clear();
}

std::span<const Host*> HostGroup::with_record(DnsType type) {
  for (auto& [cached_type, hosts] : cache_) {
    if (cached_type == type) return hosts;
  }
  std::vector<const Host*>& hosts = cache_.emplace_back(type, hosts_).second;
  if (type == DnsType::a || type == DnsType::aaaa) {
    std::erase_if(hosts,
                  [&](const Host* host) { return host->endpoint.is_v4() != (type == DnsType::a); });
    keep_distinct(hosts, [](const Host& host) { return std::tie(host.endpoint.ip); });
  } else if (type == DnsType::srv) {
    std::erase_if(hosts, [](const Host* host) { return !host->service_port; });
    keep_distinct(hosts, [](const Host& host) { return std::tie(host.target, host.service_port); });
  } else if (type == DnsType::ptr) {
    keep_distinct(hosts, [](const Host& host) { return std::tie(host.target); });
  }
  return hosts;
}

MemberIndex::MemberIndex(const Options& options, Warn warn)
    : options_{options}, warn_{std::move(warn)} {}

void MemberIndex::update(const Directory& directory) {
  if (std::exchange(epoch_, directory.served_epoch()) == directory.served_epoch()) return;
  std::vector<const MemberRecord*> arrivals;
  auto known = hosts_.begin();
  for (const auto& [name, member] : directory.members()) {
    if (!member.is_served()) continue;
    while (known != hosts_.end() && known->first < name) known = remove(known);
    if (known != hosts_.end() && known->first == name &&
        known->second.endpoint == member.endpoint && known->second.metadata == member.metadata &&
        !known->second.shadowed) {
      ++known;
    } else {
      arrivals.push_back(&member);
    }
  }
  while (known != hosts_.end()) known = remove(known);
  for (const MemberRecord* member : arrivals) add(*member);
  std::erase_if(warned_, [&](const std::string& name) { return !directory.find(name); });
}

HostGroup* MemberIndex::find(std::string_view name) {
  const auto place = groups_.find(backwards(name));
  return place == groups_.end() ? nullptr : &place->second;
}

bool MemberIndex::has_names_below(std::string_view name) const {
  const std::string prefix = backwards(name) + '.';
  const auto next = groups_.lower_bound(prefix);
  return next != groups_.end() && next->first.starts_with(prefix);
}

void MemberIndex::add(const MemberRecord& member) {
  Host& host = hosts_[member.name] = {member.endpoint, member.metadata};
  const serf::Tags tags = member.tags();
  if (const auto port = tags.find(options_.port_tag); port != tags.end())
    host.service_port = parse_port(port->second);

  const std::string node = lower_case(member.name) + ".node";
  host.shadowed = find(node) != nullptr;
  const bool named = !host.shadowed && is_host_name(node) && is_valid_name(full_name(node));
  const std::string target = full_name(named ? node : address_name(host.endpoint));
  host.target = dns_name(target);
  if (!named && warned_.insert(member.name).second) {
    warn_(fmt::format("The name {} {}; the member is served as {}", gossipod::quote(member.name),
                      host.shadowed ? "differs from another only in case" : "is not valid in DNS",
                      target));
  }
  for (const std::string& name : names_of(member.name, host)) groups_[backwards(name)].add(host);
}

MemberIndex::Hosts::iterator MemberIndex::remove(Hosts::iterator place) {
  const auto& [member, host] = *place;
  for (const std::string& name : names_of(member, host)) {
    const auto group = groups_.find(backwards(name));
    group->second.remove(host);
    if (group->second.empty()) groups_.erase(group);
  }
  return hosts_.erase(place);
}

std::set<std::string> MemberIndex::names_of(const std::string& member, const Host& host) const {
  std::set<std::string> names{address_name(host.endpoint), reverse_name(host.endpoint) + '.'};
  const auto add_if_valid = [&](const std::string& name) {
    if (is_valid_name(full_name(name))) names.insert(lower_case(name));
  };
  if (!host.shadowed) add_if_valid(member + ".node");
  for (const auto& [key, value] : serf::tags_of(host.metadata)) {
    add_if_valid(fmt::format("{}.{}.tag", value, key));
    if (key != options_.service_tag || value.empty()) continue;
    add_if_valid(value + ".service");
    add_if_valid(fmt::format("_{}._tcp.service", value));
    add_if_valid(fmt::format("_{}._tcp", value));
  }
  return names;
}

std::string MemberIndex::full_name(const std::string& name) const {
  return name + '.' + options_.domain;
}

}  // namespace gossipod::app::agent::dns
