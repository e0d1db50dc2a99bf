#include "app/os/process_table.h"

#include <dirent.h>
#include <sys/random.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <limits>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"

namespace gossipod::app {
namespace {

// The /proc of another pid namespace would name unrelated processes.
bool proc_is_ours() {
  std::error_code error;
  return std::filesystem::read_symlink("/proc/self", error) == std::to_string(getpid());
}

std::string read_proc_file(pid_t pid, const char* name) {
  std::string text;
  std::getline(std::ifstream{"/proc/" + std::to_string(pid) + '/' + name}, text, '\0');
  return text;
}

void append_children(pid_t pid, std::vector<pid_t>& children) {
  std::error_code error;
  const std::string tasks = "/proc/" + std::to_string(pid) + "/task";
  for (std::filesystem::directory_iterator task{tasks, error}, end; task != end;
       task.increment(error)) {
    std::ifstream list{task->path() / "children"};
    for (pid_t child = 0; list >> child;) children.push_back(child);
  }
}

ProcessMark mark_of(pid_t pid) {
  constexpr std::string_view label = "Max file locks";
  const std::string text = read_proc_file(pid, "limits");
  const std::size_t at = text.find(label);
  return at == std::string::npos ? 0 : std::strtoul(&text[at + label.size()], nullptr, 10);
}

template <class Key>
std::vector<pid_t> processes_at(const std::multimap<Key, pid_t>& index, Key key) {
  std::vector<pid_t> processes;
  for (auto [each, last] = index.equal_range(key); each != last; ++each)
    processes.push_back(each->second);
  return processes;
}

}  // namespace

std::optional<ProcessStatus> process_status(pid_t pid) {
  // The numbers of the fields in proc_pid_stat(5).
  constexpr int state = 3, parent = 4, threads = 20, pending_signals = 31, exit_code = 52;
  const std::string text = read_proc_file(pid, "stat");  // "PID (NAME) STATE PARENT ..."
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

std::map<pid_t, pid_t> groups_of_family(std::vector<pid_t> processes) {
  std::map<pid_t, pid_t> group_of;
  const bool has_proc = !processes.empty() && proc_is_ours();
  while (!processes.empty()) {
    const pid_t pid = processes.back();
    processes.pop_back();
    const pid_t group = getpgid(pid);
    if (group > 1 && group != getpgrp() && group_of.emplace(pid, group).second && has_proc)
      append_children(pid, processes);
  }
  return group_of;
}

bool group_exists(pid_t group) { return kill(-group, 0) == 0 || errno != ESRCH; }

std::optional<rlimit> marked_lock_limit() {
  constexpr ProcessMark first = std::numeric_limits<long>::max() / 2;
  rlimit limit{};
  ProcessMark random = 0;
  if (getrlimit(RLIMIT_LOCKS, &limit) != 0 || limit.rlim_max < 2 * first ||
      getrandom(&random, sizeof random, GRND_NONBLOCK) < 0)
    return std::nullopt;
  limit.rlim_cur = first + random % first;
  return limit;
}

void ProcessTable::search() {
  if (!entries_.empty()) return;
  by_group_.clear();
  by_mark_.clear();
  DIR* folder = proc_is_ours() ? opendir("/proc") : nullptr;
  if (folder == nullptr) return;
  while (const dirent* entry = readdir(folder)) {
    if (const pid_t pid = std::atoi(entry->d_name)) {
      entries_.emplace_back(pid, entry->d_ino);
      by_group_.emplace(getpgid(pid), pid);
    }
  }
  closedir(folder);
}

std::vector<pid_t> ProcessTable::members(pid_t group) {
  search();
  return processes_at(by_group_, group);
}

std::vector<pid_t> ProcessTable::marked(ProcessMark mark) {
  search();
  if (by_mark_.empty()) {
    const auto known = std::exchange(marks_, {});
    for (const Entry& entry : entries_) {
      const auto found = known.find(entry);
      const ProcessMark each = found == known.end() ? mark_of(entry.first) : found->second;
      marks_.emplace_hint(marks_.end(), entry, each);
      by_mark_.emplace(each, entry.first);
    }
  }
  return processes_at(by_mark_, mark);
}

ProcessTable::GroupState ProcessTable::state_of(pid_t group) {
  if (!group_exists(group)) return GroupState::ended;
  bool visible = false, running = false;
  for (const pid_t pid : members(group)) {
    const auto status = process_status(pid);
    if (!status) continue;
    if (status->killed && !status->zombie) return GroupState::stuck;
    visible = true;
    running = running || !status->zombie;
  }
  // /proc may hide the processes of other users.
  return (visible ? running : group_exists(group)) ? GroupState::running : GroupState::ended;
}

}  // namespace gossipod::app
