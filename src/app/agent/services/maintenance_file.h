// MaintenanceFile: stores the drains.
#pragma once

#include <gossipod/error.h>

#include <cstdint>
#include <string>

#include "app/agent/config/json_file.h"
#include "app/agent/config/settings.h"
#include "app/agent/services/maintenance.h"

namespace gossipod::app::agent {

[[nodiscard]] Result<Maintenance> maintenance_of(const JsonValue& file, const std::string& path);

class MaintenanceFile {
 public:
  explicit MaintenanceFile(const Settings& settings);

  // A missing or empty file has no drains.
  [[nodiscard]] Result<Maintenance> read() const;
  Result<void> write(const Maintenance& maintenance) const;

 private:
  std::string path_;  // empty if there is no default location
  bool is_default_;
};

}  // namespace gossipod::app::agent
