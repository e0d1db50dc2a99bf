#include "app/os/process_table.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"

namespace gossipod::app {
namespace {

std::vector<pid_t> job_processes(pid_t job) {
  std::vector<pid_t> all;
  std::error_code error;
  for (std::filesystem::directory_iterator entry{"/proc", error}, end; entry != end;
       entry.increment(error)) {
    const pid_t pid = std::atoi(entry->path().filename().c_str());
    if (pid != 0 && (getsid(pid) == job || getpgid(pid) == job)) all.push_back(pid);
  }
  return all;
}

}  // namespace

std::optional<ProcessStatus> process_status(pid_t pid) {
  // The numbers of the fields in proc_pid_stat(5).
  constexpr int state = 3, parent = 4, threads = 20, pending_signals = 31, exit_code = 52;
  std::string text;  // "PID (NAME) STATE PARENT ..."
  std::getline(std::ifstream{"/proc/" + std::to_string(pid) + "/stat"}, text, '\0');
  const std::size_t name_end = text.rfind(") ");
  if (name_end == std::string::npos) return std::nullopt;
  ProcessStatus status;
  bool has_other_threads = false;
  std::string_view rest = std::string_view{text}.substr(name_end + 2);
  for (int at = state; !rest.empty(); ++at) {
    const std::string_view field = take_until(rest, ' ');
    int number = 0;
    std::from_chars(field.begin(), field.end(), number);
    if (at == state) status.zombie = field == "Z";
    if (at == parent) status.parent = number;
    if (at == threads) has_other_threads = number > 1;
    if (at == pending_signals) status.killed = (number & (1 << (SIGKILL - 1))) != 0;
    if (at == exit_code) status.wait_status = number;
  }
  if (status.zombie && has_other_threads) {  // only its first thread has ended
    status.zombie = false;
    status.killed = status.wait_status != 0;
  }
  return status;
}

void kill_job(pid_t job) {
  kill(-job, SIGKILL);
  for (const pid_t pid : job_processes(job)) {
    // Each group as a whole, because its processes may be forking.
    if (const pid_t group = getpgid(pid); group > 1 && group != job) kill(-group, SIGKILL);
  }
}

bool job_is_running(pid_t job) {
  bool has_zombie = false;
  for (const pid_t pid : job_processes(job)) {
    const auto status = process_status(pid);
    if (!status) continue;
    if (!status->zombie) return true;
    has_zombie = true;
  }
  // /proc may hide the processes of other users.
  return !has_zombie && (kill(-job, 0) == 0 || errno != ESRCH);
}

bool job_is_stuck(pid_t job) {
  return std::ranges::any_of(job_processes(job), [](pid_t pid) {
    const auto status = process_status(pid);
    return status && status->killed && !status->zombie;
  });
}

}  // namespace gossipod::app
