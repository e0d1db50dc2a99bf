// The paths in settings. Their files need not exist yet.
#pragma once

#include <array>
#include <filesystem>
#include <string>
#include <utility>

#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

// The settings that name a file which the agent writes.
inline constexpr auto state_file_settings =
    std::to_array<std::pair<const char*, std::string Settings::*>>({
        {"tags_file", &Settings::tags_file},
        {"keyring_file", &Settings::keyring_file},
        {"snapshot_path", &Settings::snapshot_path},
        {"maintenance_file", &Settings::maintenance_file},
        {"sd_file", &Settings::sd_file},
    });

// An absolute path without symbolic links, as far as its folders exist and can be searched.
[[nodiscard]] inline std::filesystem::path real_path(const std::string& path) {
  std::error_code error;
  const auto absolute = std::filesystem::absolute(path, error);
  if (error) return path;
  const auto real = std::filesystem::weakly_canonical(absolute, error);
  return error ? absolute.lexically_normal() : real;
}

[[nodiscard]] inline bool is_same_path(const std::string& a, const std::string& b) {
  return !a.empty() && !b.empty() && real_path(a) == real_path(b);
}

}  // namespace gossipod::app::agent
