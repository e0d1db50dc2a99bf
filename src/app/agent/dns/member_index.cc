#include "app/agent/dns/member_index.h"

#include <algorithm>
#include <format>
#include <tuple>

#include "app/agent/dns/names.h"
#include "base/text.h"

namespace gossipod::app::agent::dns {
namespace {

std::string backwards(std::string_view name) { return {name.rbegin(), name.rend()}; }

template <class Key>
void keep_distinct(std::vector<HostPort>& entries, Key key) {
  std::sort(entries.begin(), entries.end(),
            [&](const HostPort& a, const HostPort& b) { return key(a) < key(b); });
  const auto equal = [&](const HostPort& a, const HostPort& b) { return key(a) == key(b); };
  entries.erase(std::unique(entries.begin(), entries.end(), equal), entries.end());
}

void add_service_names(const Service& service, HostPort entry,
                       const std::function<void(const std::string&, HostPort)>& add) {
  const auto add_rfc2782 = [&](std::string_view protocol) {
    add(std::format("_{}._{}.service", service.name, protocol), entry);
    add(std::format("_{}._{}", service.name, protocol), entry);
  };
  std::set<std::string> tags;
  for (const std::string& tag : service.tags) tags.insert(lower_case(tag));
  add(service.name + ".service", entry);
  add_rfc2782("tcp");
  // Consul's users distinguish the TCP and UDP ports of one service with these tags.
  if (tags.contains("udp") || !tags.contains("tcp")) add_rfc2782("udp");
  entry.by_tag = true;
  for (const std::string& tag : tags) {
    add(std::format("{}.{}.service", tag, service.name), entry);
    // With a dot, the name would lie below that of another service or member.
    if (!tag.contains('.')) add_rfc2782(tag);
  }
}

}  // namespace

void HostGroup::add(HostPort entry) {
  entries_.push_back(entry);
  cache_.clear();
}

void HostGroup::remove_outdated() {
  std::erase_if(entries_, [](const HostPort& entry) { return entry.host->outdated; });
  cache_.clear();
}

std::span<HostPort> HostGroup::with_record(DnsType type) {
  for (auto& [cached_type, entries] : cache_) {
    if (cached_type == type) return entries;
  }
  std::vector<HostPort>& entries = cache_.emplace_back(type, entries_).second;
  // The role "v1.web" does not share its name with the tag "v1" of the service "web".
  if (!std::ranges::all_of(entries, &HostPort::by_tag))
    std::erase_if(entries, [](const HostPort& each) { return each.by_tag; });
  if (type == cname_type) {
    // An alias cannot stand beside address records.
    if (!std::ranges::all_of(entries, &Address::is_name, &HostPort::address)) entries.clear();
  } else if (type == DnsType::a || type == DnsType::aaaa) {
    std::erase_if(entries, [&](const HostPort& each) {
      return each.address->is_name || each.address->endpoint.is_v4() != (type == DnsType::a);
    });
    keep_distinct(entries,
                  [](const HostPort& each) { return std::tie(each.address->endpoint.ip); });
  } else if (type == DnsType::srv) {
    std::erase_if(entries, [](const HostPort& each) { return each.port == 0; });
    keep_distinct(entries,
                  [](const HostPort& each) { return std::tie(each.address->target, each.port); });
  } else if (type == DnsType::ptr) {
    keep_distinct(entries, [](const HostPort& each) { return std::tie(each.address->target); });
  }
  return entries;
}

MemberIndex::MemberIndex(const Options& options, Warn warn)
    : options_{options}, warn_{std::move(warn)} {}

void MemberIndex::update(const Directory& directory) {
  if (std::exchange(epoch_, directory.served_epoch()) == directory.served_epoch()) return;
  std::vector<const MemberRecord*> arrivals;
  std::vector<Hosts::iterator> outdated;
  auto known = hosts_.begin();
  for (const auto& [name, member] : directory.members()) {
    if (!member.is_served()) continue;
    while (known != hosts_.end() && known->first < name) outdated.push_back(known++);
    if (known != hosts_.end() && known->first == name &&
        known->second.own.endpoint == member.endpoint &&
        known->second.metadata == member.metadata && !known->second.shadowed) {
      ++known;
    } else {
      arrivals.push_back(&member);
    }
  }
  while (known != hosts_.end()) outdated.push_back(known++);
  remove(outdated);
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
  Host& host = hosts_[member.name] = {{member.endpoint}, member.metadata};
  const std::string node = lower_case(member.name) + ".node";
  host.shadowed = find(node) != nullptr;
  const bool named = !host.shadowed && is_host_name(node) && is_valid_name(full_name(node));
  const std::string target = full_name(named ? node : address_name(member.endpoint));
  host.own.target = dns_name(target);
  if (!named && warned_.insert(member.name).second) {
    warn_(std::format("The name {} {}; the member is served as {}", gossipod::quote(member.name),
                      host.shadowed ? "differs from another only in case" : "is not valid in DNS",
                      target));
  }
  for (const auto& [name, entry] : names_of(member.name, host)) groups_[backwards(name)].add(entry);
}

// Passes over each group once, so that the cost stays linear when many members change together.
void MemberIndex::remove(const std::vector<Hosts::iterator>& places) {
  std::set<std::string> names;
  for (const auto& place : places) {
    place->second.outdated = true;
    for (const auto& [name, entry] : names_of(place->first, place->second)) names.insert(name);
  }
  for (const std::string& name : names) {
    const auto group = groups_.find(backwards(name));
    group->second.remove_outdated();
    if (group->second.empty()) groups_.erase(group);
  }
  for (const auto& place : places) hosts_.erase(place);
}

// A service without a passing instance has no name, and so gets NXDOMAIN. HAProxy treats an empty
// NOERROR like SERVFAIL, and would keep sending traffic to the last instances.
MemberIndex::Names MemberIndex::names_of(const std::string& member, Host& host) const {
  const HostPort own{&host, &host.own};
  Names names{{address_name(host.own.endpoint), own}, {reverse_name(host.own.endpoint) + '.', own}};
  const auto add_if_valid = [&](const std::string& name, HostPort entry) {
    if (is_valid_name(full_name(name))) names.emplace_back(lower_case(name), entry);
  };
  if (!host.shadowed) add_if_valid(member + ".node", own);
  const serf::Tags tags = serf::tags_of(host.metadata);
  MemberServices provided = services_of(tags, {options_.service_tag, options_.port_tag});
  clear_own_address(provided.services, host.own.endpoint);
  for (const Service& service : provided.services) {
    const Address& address = address_of(service, host);
    // Like a node name, the target of a cached SRV record resolves whatever the health.
    if (!service.address.empty() && !address.is_name)
      add_if_valid(address_name(address.endpoint), {&host, &address});
    if (service.health == ServiceHealth::passing)
      add_service_names(service, {&host, &address, service.port}, add_if_valid);
  }
  if (provided.host != ServiceHealth::passing) return names;

  const auto tag_port = parse_port(tag_value(tags, options_.port_tag));
  for (const auto& [key, value] : tags)
    add_if_valid(std::format("{}.{}.tag", value, key), {&host, &host.own, tag_port.value_or(0)});
  return names;
}

const Address& MemberIndex::address_of(const Service& service, Host& host) const {
  if (service.address.empty()) return host.own;
  const auto ip = Endpoint::from_ip(service.address, 0);
  Address address = ip ? Address{*ip, dns_name(full_name(address_name(*ip)))}
                       : Address{.target = dns_name(service.address), .is_name = true};
  return host.others.try_emplace(service.address, std::move(address)).first->second;
}

std::string MemberIndex::full_name(const std::string& name) const {
  return name + '.' + options_.domain;
}

}  // namespace gossipod::app::agent::dns
