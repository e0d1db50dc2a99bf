#include "app/os/state_folder.h"

#include <fmt/format.h>

#include <cstdlib>

#include "app/services/service_tag.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

std::string state_folder() {
  const auto variable = [](const char* name) {
    const char* value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): at startup
    return std::string_view{value != nullptr && *value == '/' ? value : ""};
  };
  if (std::string_view folders = variable("STATE_DIRECTORY"); !folders.empty())
    return std::string{take_until(folders, ':')};
  if (const auto base = variable("XDG_STATE_HOME"); !base.empty())
    return fmt::format("{}/gossipod", base);
  const std::string_view home = variable("HOME");
  return home.empty() ? "" : fmt::format("{}/.local/state/gossipod", home);
}

}  // namespace

std::string state_folder_file(std::string_view kind, const std::string& name, std::uint16_t port) {
  const std::string folder = state_folder();
  if (folder.empty()) return {};
  return fmt::format("{}/{}-{}-{}.json", folder, kind, is_service_name(name) ? name : digest(name),
                     port);
}

}  // namespace gossipod::app
