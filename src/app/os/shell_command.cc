#include "app/os/shell_command.h"

#include <algorithm>
#include <chrono>
#include <memory>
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

Result<std::string> shell_result(Process::Exit exit, std::string output, std::string_view errors) {
  if (exit.code() == 0) return output;
  const std::string reason{last_line(errors)};
  return shell_error("exited with status " + std::to_string(exit.code()) +
                     (reason.empty() ? "" : ": " + reason));
}

Result<std::string> read_shell_output(Process& child, const ShellLimits& bounds) {
  constexpr std::size_t error_bytes_max = 2000;
  constexpr int interval_ms = 20;
  auto deadline = std::chrono::steady_clock::now() + bounds.longest;
  std::optional<Process::Exit> exit;
  for (std::string text, errors;;) {
    // End of file alone proves nothing: the shell may close stdout early.
    const auto now = std::chrono::steady_clock::now();
    if (!exit) {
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
  const Leftovers::Command argv{"/bin/sh", "-c", command};
  if (!await_killed(argv))
    return shell_error("not started, because its previous run could not be killed");
  auto child = std::make_unique<Process>();
  if (const int error = child->start(argv, {.errors = Process::Errors::pipe}))
    return shell_error("cannot start /bin/sh: " + std::generic_category().message(error));
  child->input() = {};
  auto output = read_shell_output(*child, bounds);
  const bool finished = child->exited().has_value();
  if (output && output->size() > bounds.bytes_max) child->output() = {};  // ends the writer
  leftovers_.add(argv, std::move(child), finished);
  await_killed(argv);  // forgets the group before its number can be reused
  return output;
}

bool Shell::await_killed(const Leftovers::Command& command) {
  // A process that has just been killed needs a moment to end.
  constexpr std::chrono::milliseconds pause_max{256};
  for (std::chrono::milliseconds pause{1}; !leftovers_.survivors(command).empty(); pause *= 2) {
    if (pause > pause_max) return false;
    std::this_thread::sleep_for(pause);
  }
  return true;
}

}  // namespace gossipod::app
