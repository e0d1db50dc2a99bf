#include "app/agent/config/default_paths.h"

#include <unistd.h>

#include "app/net/addresses.h"
#include "app/os/state_folder.h"

namespace gossipod::app::agent {

std::string default_state_path(const Settings& settings, const std::string& kind,
                               std::string_view extension) {
  const auto bind = split_address(settings.bind);
  const std::uint16_t port = bind ? bind->port.value_or(default_gossip_port) : 0;
  std::string in_folder = state_folder_file(kind, settings.node_name, port, extension);
  if (!settings.has_snapshot()) return in_folder;
  const std::string beside = settings.snapshot_path + "." + kind;
  const auto exists = [](const std::string& path) { return access(path.c_str(), F_OK) == 0; };
  return exists(beside) || !exists(in_folder) ? beside : in_folder;
}

std::string optional_state_path(const Settings& settings, const std::string& kind) {
  const std::string path = default_state_path(settings, kind, "");
  return settings.has_snapshot() || can_create(path) ? path : "";
}

runtime::Fd lock_snapshot(const Settings& settings) {
  if (!settings.has_snapshot()) return {};
  return lock_file(settings.snapshot_path + ".restart", O_CREAT | O_NOFOLLOW);
}

}  // namespace gossipod::app::agent
