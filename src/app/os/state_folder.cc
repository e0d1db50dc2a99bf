#include "app/os/state_folder.h"

#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <format>

#include "app/services/service_tag.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app {

std::string state_folder() {
  const auto variable = [](const char* name) {
    const char* value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): at startup
    return std::string_view{value != nullptr && *value == '/' ? value : ""};
  };
  if (std::string_view folders = variable("STATE_DIRECTORY"); !folders.empty())
    return std::string{take_until(folders, ':')};
  if (const auto base = variable("XDG_STATE_HOME"); !base.empty())
    return std::format("{}/gossipod", base);
  const std::string_view home = variable("HOME");
  return home.empty() ? "" : std::format("{}/.local/state/gossipod", home);
}

std::string state_folder_file(std::string_view kind, const std::string& name, std::uint16_t port,
                              std::string_view extension) {
  const std::string folder = state_folder();
  if (folder.empty()) return {};
  return std::format("{}/{}-{}-{}{}", folder, kind, is_service_name(name) ? name : digest(name),
                     port, extension);
}

bool can_create(const std::string& path) {
  for (auto folder = std::filesystem::path{path}.parent_path(); folder.has_relative_path();
       folder = folder.parent_path()) {
    if (access((folder / ".").c_str(), W_OK) == 0) return true;
    if (errno != ENOENT) break;
  }
  return false;
}

void create_folder_of(const std::string& path) {
  std::error_code ignored;
  std::filesystem::create_directories(std::filesystem::path{path}.parent_path(), ignored);
}

}  // namespace gossipod::app
