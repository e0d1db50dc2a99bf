// Maintenance: what an operator has drained.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/agent/config/service_definition.h"

namespace gossipod::app::agent {

using Definitions = std::span<const ServiceDefinition>;

// The service of another member. Its id is that member's name.
[[nodiscard]] ServiceDefinition member_service(const std::string& member, const Service& service);
// The services that a member can drain separately, with the ports that this agent lists.
[[nodiscard]] MemberServices drainable_services(const serf::Tags& tags, RoleTags role);
// What a member can drain only as a whole: a role from a tag that it does not know to be one, or a
// placeholder if it has no service at all.
[[nodiscard]] std::optional<ServiceDefinition> unlisted_role(const std::string& member,
                                                             const serf::Tags& tags, RoleTags role);

// Drains outlive the definitions of their services, so that a reload does not restore a service.
struct Drain {
  std::string service{};                // empty: the host
  std::optional<std::uint16_t> port{};  // nullopt: every port
  std::string reason{};
  std::int64_t since = 0;  // Unix time in seconds
  std::string id{};
  std::optional<std::string> address{};  // nullopt: every address
  bool tied = false;                     // it applies to tied members
  // Limits the drain to one tied member. With an id, it covers all services of that member.
  std::string member{};

  [[nodiscard]] bool covers(const ServiceDefinition& definition) const;
  // True if it names a service or its port, and no particular instance.
  [[nodiscard]] bool is_general() const;
  // True for the host.
  [[nodiscard]] bool matches_any(Definitions services) const;

  friend bool operator==(const Drain&, const Drain&) = default;
};

// `target` is NAME, NAME:PORT or an id; empty means the host. A name takes precedence over an id.
[[nodiscard]] std::optional<Drain> parse_drain_target(std::string_view target,
                                                      Definitions services);

struct Maintenance {
  std::vector<Drain> drains{};
  // The drained instances as they were last seen, oldest first. With them, disable() treats an
  // absent instance like a present one.
  std::vector<Drain> instances{};

  [[nodiscard]] const Drain* of_host() const;
  [[nodiscard]] const Drain* of(const ServiceDefinition& service) const;
  // True if a drain that applies to tied members covers the service.
  [[nodiscard]] bool reaches(const ServiceDefinition& service) const;
  void enable(Drain drain);
  // Returns false if the target matches nothing.
  bool disable(std::string_view target, Definitions services);
  // Keeps the drained instances of the agent drained wherever their ids are in `services`.
  void follow(Definitions services);
  // Updates `instances`. `services` has all services of a member or none.
  void remember(Definitions services);

  friend bool operator==(const Maintenance&, const Maintenance&) = default;
};

}  // namespace gossipod::app::agent
