// DrainList: the drained instances among a set of services.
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

// Drains outlive the definitions of their services, so that a reload does not restore a service.
struct Drain {
  std::string service{};                // empty: the host
  std::optional<std::uint16_t> port{};  // nullopt: every port
  std::string reason{};
  std::int64_t since = 0;  // Unix time in seconds
  std::string id{};
  std::optional<std::string> address{};  // nullopt: every address

  [[nodiscard]] bool covers(const ServiceDefinition& definition) const;
  // True for the host.
  [[nodiscard]] bool matches_any(Definitions services) const;

  friend bool operator==(const Drain&, const Drain&) = default;
};

// `target` is NAME, NAME:PORT or an id; empty means the host. A name takes precedence over an id.
[[nodiscard]] std::optional<Drain> parse_drain_target(std::string_view target,
                                                      Definitions services);

struct DrainList {
  std::vector<Drain> drains{};

  [[nodiscard]] const Drain* of(const ServiceDefinition& service) const;
  // Both return false if the target matches nothing.
  bool enable(std::string_view target, const std::string& reason, std::int64_t now,
              Definitions services);
  bool disable(std::string_view target, Definitions services);
  // Moves each drain of one instance to the name, port and address that its id has in `services`.
  void follow(Definitions services);

  friend bool operator==(const DrainList&, const DrainList&) = default;
};

}  // namespace gossipod::app::agent
