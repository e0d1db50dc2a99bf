// ServiceCatalog: the service instances of all members, decoded from their tags.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "app/agent/catalog/directory.h"
#include "app/services/service_change.h"

namespace gossipod::app::agent {

// Like services_of(), but a dead member's host and services are failing unless they are drained.
[[nodiscard]] MemberServices member_services(const MemberRecord& member, RoleTags role);

class ServiceCatalog {
 public:
  struct Provider {
    std::string node{};
    Endpoint endpoint{};
    std::vector<Service> services{};
    bool served = false;
    std::optional<std::size_t> malformed_hash{};  // of the services tag, while it is malformed
    bool warned = false;
  };

  // Name, node, port and address.
  using Key = std::tuple<std::string_view, std::string_view, std::uint16_t, std::string_view>;
  struct Instance {
    const Provider* provider;
    const Service* service;

    [[nodiscard]] Key key() const {
      return {service->name, provider->node, service->port, service->address};
    }
    friend bool operator<(const Instance& a, const Instance& b) { return a.key() < b.key(); }
    friend bool operator<(const Instance& a, const Key& b) { return a.key() < b; }
    friend bool operator<(const Key& a, const Instance& b) { return a < b.key(); }
  };
  using Instances = std::set<Instance, std::less<>>;

  struct Update {
    std::vector<ServiceChange> changes{};  // the instances of a dead member count as removed
    bool first_malformed_tag = false;
  };

  // Borrows the text in `role`.
  explicit ServiceCatalog(RoleTags role) : role_{role} {}
  ServiceCatalog(const ServiceCatalog&) = delete;
  ServiceCatalog& operator=(const ServiceCatalog&) = delete;

  // Call after each change of the member `node`. `member` is null once it has been reaped.
  Update update(const std::string& node, const MemberRecord* member);

  // Includes the instances of dead members, but not of those that are leaving or have left.
  [[nodiscard]] const Instances& instances() const { return instances_; }
  [[nodiscard]] std::uint64_t malformed_tags() const { return malformed_tags_; }
  [[nodiscard]] RoleTags role_tags() const { return role_; }

 private:
  RoleTags role_;
  std::map<std::string, Provider, std::less<>> providers_;
  Instances instances_;  // points into providers_
  std::uint64_t malformed_tags_ = 0;
};

}  // namespace gossipod::app::agent
