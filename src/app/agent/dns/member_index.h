// MemberIndex: maps DNS names to the members that are served and their passing services.
//
// Names are lowercase and relative to the domain, such as "web.service". Names for reverse lookups
// end with a dot.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/agent/catalog/directory.h"
#include "app/agent/dns/options.h"
#include "app/net/dns_wire.h"
#include "app/services/service_tag.h"

namespace gossipod::app::agent::dns {

using Warn = std::function<void(std::string message)>;

// Where a member or a service is reached.
struct Address {
  Endpoint endpoint{};   // unused if `is_name`
  std::string target{};  // an encoded full name that resolves only to this address
  bool is_name = false;  // a host name, which is the target
};

struct Host {
  Address own;
  std::string metadata;
  std::map<std::string, Address> others{};  // by Service::address
  bool shadowed = false;                    // another member has the same name apart from case
  bool outdated = false;                    // it is about to be removed
};

struct HostPort {
  const Host* host = nullptr;
  const Address* address = nullptr;  // one of the host's
  std::uint16_t port = 0;            // 0 if it has no SRV record
  bool by_tag = false;               // it has this name through a service tag
};

inline constexpr DnsType cname_type{5};

// The hosts under one name. A host appears once for each of its instances.
class HostGroup {
 public:
  void add(HostPort entry);
  void remove_outdated();
  [[nodiscard]] bool empty() const { return entries_.empty(); }
  // Returns one entry for each distinct record of this type. The caller may reorder them.
  [[nodiscard]] std::span<HostPort> with_record(DnsType type);

 private:
  std::vector<HostPort> entries_;
  std::vector<std::pair<DnsType, std::vector<HostPort>>> cache_;
};

class MemberIndex {
 public:
  // Borrows `options`.
  MemberIndex(const Options& options, Warn warn);

  // Indexes only the members that changed.
  void update(const Directory& directory);
  [[nodiscard]] HostGroup* find(std::string_view name);
  [[nodiscard]] bool has_names_below(std::string_view name) const;

 private:
  using Hosts = std::map<std::string, Host, std::less<>>;
  using Names = std::vector<std::pair<std::string, HostPort>>;

  void add(const MemberRecord& member);
  void remove(const std::vector<Hosts::iterator>& places);
  [[nodiscard]] Names names_of(const std::string& member, Host& host) const;
  // Adds the address to the host if it is new.
  [[nodiscard]] const Address& address_of(const Service& service, Host& host) const;
  [[nodiscard]] std::string full_name(const std::string& name) const;

  const Options& options_;
  Warn warn_;
  std::uint64_t epoch_ = 0;
  Hosts hosts_;
  // Keyed by the reversed name, so that all subdomains of a name are adjacent.
  std::map<std::string, HostGroup> groups_;
  std::set<std::string> warned_;
};

}  // namespace gossipod::app::agent::dns
