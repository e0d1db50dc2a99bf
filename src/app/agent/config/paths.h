// Compares the paths in settings, whose files need not exist yet.
#pragma once

#include <filesystem>
#include <string>

namespace gossipod::app::agent {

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
