#include "app/os/leftovers.h"

#include <chrono>
#include <cstddef>
#include <system_error>
#include <thread>
#include <utility>

#include "app/os/process_status.h"

namespace gossipod::app {
namespace {

// Blocks until the process has exited and its pipes are closed.
void reap_and_discard(std::unique_ptr<Process> run) {
  constexpr std::chrono::milliseconds pause{20};  // an endless writer must not keep us busy
  runtime::Fd output = std::move(run->output()), errors = std::move(run->errors());
  static_cast<void>(run->exited(true));
  run.reset();
  for (std::string text; output || errors; text.clear()) {
    await_readable(output, errors, -1);
    read_or_close(output, text);
    read_or_close(errors, text);
    if (!text.empty()) std::this_thread::sleep_for(pause);
  }
}

}  // namespace

void Leftovers::add(const Command& command, std::unique_ptr<Process> run, bool finished) {
  // Each run whose output is read takes a thread and two descriptors.
  constexpr std::size_t readers_per_command_max = 4;
  const std::size_t readers_max = share_of_descriptors(16);
  const std::scoped_lock lock{mutex_};
  if (!finished) {
    run->abandon();
    killed_.emplace(command, run->pid());
  }
  std::erase_if(readers_, [](const auto& each) { return each.second.expired(); });
  if (readers_.size() >= readers_max || readers_.count(command) >= readers_per_command_max) {
    run->output() = {};
    run->errors() = {};
  }
  std::string discarded;
  read_or_close(run->output(), discarded);
  read_or_close(run->errors(), discarded);
  const bool has_output = run->output() || run->errors();
  if (finished && !has_output) return;
  const auto reader = std::make_shared<char>();
  if (has_output) readers_.emplace(command, reader);
  try {
    std::thread{[run = std::move(run), reader]() mutable {
      reap_and_discard(std::move(run));
    }}.detach();
  } catch (const std::system_error&) {
    return;  // out of threads: the pipes close instead
  }
}

std::vector<pid_t> Leftovers::survivors(const Command& command) {
  const std::scoped_lock lock{mutex_};
  std::erase_if(killed_, [&](const auto& each) {
    return each.first == command ? group_has_ended(each.second) : !group_exists(each.second);
  });
  std::vector<pid_t> groups;
  for (auto [each, last] = killed_.equal_range(command); each != last; ++each)
    groups.push_back(each->second);
  return groups;
}

}  // namespace gossipod::app
