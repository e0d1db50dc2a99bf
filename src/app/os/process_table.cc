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

std::vector<pid_t> children_of(pid_t pid) {
  std::vector<pid_t> children;
  std::error_code error;
  // The /proc of another pid namespace would name unrelated processes.
  if (std::filesystem::read_symlink("/proc/self", error) != std::to_string(getpid()))
    return children;
  const std::string tasks = "/proc/" + std::to_string(pid) + "/task";
  for (std::filesystem::directory_iterator task{tasks, error}, end; task != end;
       task.increment(error)) {
    std::ifstream list{task->path() / "children"};
    for (pid_t child = 0; list >> child;) children.push_back(child);
  }
  return children;
}

bool group_exists(pid_t group) { return kill(-group, 0) == 0 || errno != ESRCH; }

std::vector<ProcessStatus> ProcessGroups::members(pid_t group) {
  std::vector<ProcessStatus> all;
  if (!group_exists(group)) return all;
  if (by_group_.empty()) {
    std::error_code error;
    for (std::filesystem::directory_iterator entry{"/proc", error}, end; entry != end;
         entry.increment(error)) {
      if (const pid_t pid = std::atoi(entry->path().filename().c_str()))
        by_group_.emplace(getpgid(pid), pid);
    }
  }
  for (auto [each, last] = by_group_.equal_range(group); each != last; ++each) {
    if (const auto status = process_status(each->second)) all.push_back(*status);
  }
  return all;
}

bool ProcessGroups::is_running(pid_t group) {
  const auto all = members(group);
  // /proc may hide the processes of other users.
  return all.empty() ? group_exists(group) : !std::ranges::all_of(all, &ProcessStatus::zombie);
}

bool ProcessGroups::is_stuck(pid_t group) {
  return std::ranges::any_of(members(group),
                             [](const ProcessStatus& each) { return each.killed && !each.zombie; });
}

}  // namespace gossipod::app
