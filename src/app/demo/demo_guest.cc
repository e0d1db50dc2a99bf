#include "app/demo/demo_guest.h"

#include <unistd.h>

#include <cstdlib>
#include <string_view>
#include <system_error>

#include "base/text.h"

namespace gossipod::app {

namespace fs = std::filesystem;

std::vector<std::string> Guest::command_line(const std::string& seed) const {
  if (serf) {
    return {program,
            "agent",
            "-node=guest",
            "-bind=127.0.0.1:0",
            "-rpc-addr=127.0.0.1:0",
            "-profile=local",
            "-join=" + seed};
  }
  return {program,     "--name", "guest",  "--bind", "127.0.0.1:0",
          "--profile", "local",  "--join", seed};
}

std::optional<Guest> find_guest(const std::string& named, const fs::path& self) {
  if (!named.empty()) return Guest{named, fs::path{named}.filename() == "serf"};
  const fs::path built = self.parent_path().parent_path() / "interop" / "peer";
  if (access(built.c_str(), X_OK) == 0) return Guest{built};
  const char* path = std::getenv("PATH");
  std::error_code ignored;
  std::string_view folders = path == nullptr ? "" : path;
  while (!folders.empty()) {
    const fs::path serf = fs::path{take_until(folders, ':')} / "serf";
    if (!fs::is_directory(serf, ignored) && access(serf.c_str(), X_OK) == 0)
      return Guest{serf, true};
  }
  return std::nullopt;
}

}  // namespace gossipod::app
