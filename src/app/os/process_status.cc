#include "app/os/process_status.h"

#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>

#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app {

std::optional<ProcessStatus> process_status(pid_t pid) {
  // The numbers of the fields in proc_pid_stat(5).
  constexpr int state = 3, parent = 4, threads = 20, exit_code = 52;
  std::string text;  // "PID (NAME) STATE PARENT ..."
  std::getline(std::ifstream{"/proc/" + std::to_string(pid) + "/stat"}, text, '\0');
  const std::size_t name_end = text.rfind(") ");
  if (name_end == std::string::npos) return std::nullopt;
  ProcessStatus status;
  std::string_view rest = trimmed(std::string_view{text}.substr(name_end + 2));
  for (int at = state; !rest.empty(); ++at) {
    const std::string_view field = take_until(rest, ' ');
    const int number = parse_number<int>(field).value_or(0);
    if (at == state) status.zombie = field == "Z";
    if (at == parent) status.parent = number;
    if (at == threads && number > 1) status.zombie = false;  // only its first thread has ended
    if (at == exit_code) status.wait_status = number;
  }
  return status;
}

bool group_exists(pid_t group) { return kill(-group, 0) == 0 || errno != ESRCH; }

bool group_has_ended(pid_t group) {
  if (!group_exists(group)) return true;
  bool has_zombie = false;  // /proc may hide the processes of other users
  std::error_code error;
  for (std::filesystem::directory_iterator entry{"/proc", error}, end; entry != end;
       entry.increment(error)) {
    const auto pid = parse_number<pid_t>(entry->path().filename().native());
    const auto status = pid && getpgid(*pid) == group ? process_status(*pid) : std::nullopt;
    if (status && !status->zombie) return false;
    if (status) has_zombie = true;
  }
  return has_zombie;
}

}  // namespace gossipod::app
