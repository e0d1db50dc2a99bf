#include "app/os/shell_command.h"

#include <poll.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <string_view>
#include <system_error>
#include <thread>
#include <utility>

#include "app/text/text.h"
#include "app/text/words.h"

namespace gossipod::app {
namespace {

Error shell_error(std::string why) { return {Errc::system, {}, std::move(why)}; }

std::string_view last_line(std::string_view text) {
  text = trimmed(text);
  return trimmed(text.substr(text.find_last_of('\n') + 1));
}

void await_readable(const runtime::Fd& first, const runtime::Fd& second, int timeout_ms) {
  std::array<pollfd, 2> polled{{{first.get(), POLLIN, 0}, {second.get(), POLLIN, 0}}};
  poll(polled.data(), polled.size(), timeout_ms);
}

Result<std::string> shell_result(Process::Exit exit, std::string output, std::string_view errors) {
  if (exit.code() == 0) return output;
  const std::string reason{last_line(errors)};
  return shell_error("exited with status " + std::to_string(exit.code()) +
                     (reason.empty() ? "" : ": " + reason));
}

// Reads on while background processes of the command live, so that they get no SIGPIPE.
void discard_rest(runtime::Fd output, runtime::Fd errors, std::shared_ptr<void>& readers) {
  if ((!output && !errors) || readers.use_count() > piped_runs_max) return;
  if (!readers) readers = std::make_shared<char>();
  try {
    std::thread{[output = std::move(output), errors = std::move(errors), readers]() mutable {
      for (std::string text; output || errors; text.clear()) {
        await_readable(output, errors, -1);
        read_or_close(output, text);
        read_or_close(errors, text);
        if (!text.empty()) std::this_thread::sleep_for(discard_pause);
      }
    }}.detach();
  } catch (const std::system_error&) {
    return;  // out of threads: the pipes close instead
  }
}

Result<std::string> read_shell_output(ProcessTree& run, const ShellLimits& bounds) {
  constexpr std::size_t error_bytes_max = 2000;
  constexpr int interval_ms = 20;
  Process& child = run.root();
  auto deadline = std::chrono::steady_clock::now() + bounds.longest;
  std::optional<Process::Exit> exit;
  for (std::string text, errors;;) {
    // End of file alone proves nothing: the shell may close stdout early.
    const auto now = std::chrono::steady_clock::now();
    if (!exit) {
      run.observe();
      exit = child.exited();
      if (exit) deadline = now + late_output_wait;
    }
    read_or_close(child.output(), text);
    read_or_close(child.errors(), errors);
    errors.erase(0, errors.size() - std::min(errors.size(), error_bytes_max));
    if (text.size() > bounds.bytes_max) return text;
    if (exit && (now > deadline || !(exit->code() == 0 ? child.output() : child.errors()))) {
      return shell_result(*exit, std::move(text), errors);
    }
    if (bounds.stopped && bounds.stopped()) return shell_error("was stopped");
    if (now > deadline) return shell_error("timed out after " + to_text(bounds.longest));
    await_readable(child.output(), child.errors(), interval_ms);
  }
}

}  // namespace

Result<std::string> Shell::run(const std::string& command, const ShellLimits& bounds) {
  const FinishedRuns::Command argv{"/bin/sh", "-c", command};
  if (!await_killed(argv))
    return shell_error("not started, because its previous run could not be killed");
  ProcessTree tree;
  if (const int error = tree.start(argv, {.errors = Process::Errors::pipe}))
    return shell_error("cannot start /bin/sh: " + std::generic_category().message(error));
  tree.root().input() = {};
  auto output = read_shell_output(tree, bounds);
  const auto outcome = outcome_of(tree.root().exited());
  if (output && output->size() > bounds.bytes_max) tree.root().output() = {};  // ends the writer
  const std::string warning = end(argv, std::move(tree), outcome);
  if (output || warning.empty()) return output;
  return shell_error(output.error().detail + "; " + warning);
}

bool Shell::await_killed(const FinishedRuns::Command& command) {
  // A process that has just been killed needs a moment to end.
  constexpr std::chrono::milliseconds pause_max{256};
  for (std::chrono::milliseconds pause{1};; pause *= 2) {
    if (const std::lock_guard lock{mutex_};
        !finished_.inspect() || finished_.survivors(command).empty())
      return true;
    if (pause > pause_max) return false;
    std::this_thread::sleep_for(pause);
  }
}

std::string Shell::end(const FinishedRuns::Command& command, ProcessTree run,
                       ProcessTree::Outcome outcome) {
  std::unique_lock lock{mutex_};
  std::erase_if(readers_, [](const auto& each) { return each.second.use_count() <= 1; });
  discard_rest(std::move(run.root().output()), std::move(run.root().errors()), readers_[command]);
  std::string warning = finished_.limit_warning(command);
  const bool remains = finished_.add(command, std::move(run), outcome);
  lock.unlock();
  if (remains) await_killed(command);
  return warning;
}

}  // namespace gossipod::app
