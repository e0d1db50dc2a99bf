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
void keep_distinct(std::vector<HostPort>& entries, Key key) {
  std::sort(entries.begin(), entries.end(),
            [&](const HostPort& a, const HostPort& b) { return key(a) < key(b); });
  const auto equal = [&](const HostPort& a, const HostPort& b) { return key(a) == key(b); };
  entries.erase(std::unique(entries.begin(), entries.end(), equal), entries.end());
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
  if (type == DnsType::a || type == DnsType::aaaa) {
    std::erase_if(entries, [&](const HostPort& each) {
      return each.host->endpoint.is_v4() != (type == DnsType::a);
    });
    keep_distinct(entries, [](const HostPort& each) { return std::tie(each.host->endpoint.ip); });
  } else if (type == DnsType::srv) {
    std::erase_if(entries, [](const HostPort& each) { return each.port == 0; });
    keep_distinct(entries,
                  [](const HostPort& each) { return std::tie(each.host->target, each.port); });
  } else if (type == DnsType::ptr) {
    keep_distinct(entries, [](const HostPort& each) { return std::tie(each.host->target); });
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
        known->second.endpoint == member.endpoint && known->second.metadata == member.metadata &&
        !known->second.shadowed) {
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
  Host& host = hosts_[member.name] = {member.endpoint, member.metadata};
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
  for (const auto& [name, port] : names_of(member.name, host))
    groups_[backwards(name)].add({&host, port});
}

// Passes over each group once, so that the cost stays linear when many members change together.
void MemberIndex::remove(const std::vector<Hosts::iterator>& places) {
  std::set<std::string> names;
  for (const auto& place : places) {
    place->second.outdated = true;
    for (const auto& [name, port] : names_of(place->first, place->second)) names.insert(name);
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
MemberIndex::NamesAndPorts MemberIndex::names_of(const std::string& member,
                                                 const Host& host) const {
  NamesAndPorts names{{address_name(host.endpoint), 0}, {reverse_name(host.endpoint) + '.', 0}};
  const auto add_if_valid = [&](const std::string& name, std::uint16_t port) {
    if (is_valid_name(full_name(name))) names.emplace(lower_case(name), port);
  };
  if (!host.shadowed) add_if_valid(member + ".node", 0);
  const serf::Tags tags = serf::tags_of(host.metadata);
  const MemberServices provided = services_of(tags, {options_.service_tag, options_.port_tag});
  if (provided.host != ServiceHealth::passing) return names;

  const auto port_tag = tags.find(options_.port_tag);
  const auto tag_port = port_tag == tags.end() ? std::nullopt : parse_port(port_tag->second);
  for (const auto& [key, value] : tags)
    add_if_valid(fmt::format("{}.{}.tag", value, key), tag_port.value_or(0));
  for (const auto& [name, port, health, own_address, own_tags] : provided.services) {
    if (health != ServiceHealth::passing) continue;
    add_if_valid(name + ".service", port);
    add_if_valid(fmt::format("_{}._tcp.service", name), port);
    add_if_valid(fmt::format("_{}._tcp", name), port);
  }
  return names;
}

std::string MemberIndex::full_name(const std::string& name) const {
  return name + '.' + options_.domain;
}

}  // namespace gossipod::app::agent::dns
