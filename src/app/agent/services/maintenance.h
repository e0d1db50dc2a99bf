// Maintenance: the services that an operator has drained, and the file that stores them.
#pragma once

#include <gossipod/error.h>

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/agent/config/json_file.h"
#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

// Drains outlive the definitions of their services, so that a reload does not restore a service.
struct Drain {
  std::string service{};                // empty: the host
  std::optional<std::uint16_t> port{};  // nullopt: every port
  std::string reason{};
  std::int64_t since = 0;  // Unix time in seconds
  std::string id{};        // follows that service to another port

  [[nodiscard]] bool covers(const ServiceDefinition& definition) const {
    return service == definition.name && (port.value_or(definition.port) == definition.port ||
                                          (!id.empty() && id == definition.id));
  }
  // True for the host.
  [[nodiscard]] bool matches_any(std::span<const ServiceDefinition> services) const;
};

struct Maintenance {
  std::vector<Drain> drains{};

  [[nodiscard]] const Drain* of_host() const;
  [[nodiscard]] const Drain* of(const ServiceDefinition& service) const;

  // `target` is NAME, NAME:PORT or an id; empty means the host. Errors: unknown_member, too_large.
  Result<void> enable(std::string_view target, std::string reason, std::int64_t now,
                      std::span<const ServiceDefinition> services);
  Result<void> disable(std::string_view target, std::span<const ServiceDefinition> services);
};

[[nodiscard]] Result<Maintenance> maintenance_of(const JsonValue& file, const std::string& path);

class MaintenanceFile {
 public:
  // `port` is the configured gossip port. It tells apart agents that have the same name.
  MaintenanceFile(const Settings& settings, std::uint16_t port);

  // A missing or empty file has no drains.
  [[nodiscard]] Result<Maintenance> read() const;
  Result<void> write(const Maintenance& maintenance) const;

 private:
  std::string path_;  // empty if there is no default location
  bool is_default_;
};

}  // namespace gossipod::app::agent
