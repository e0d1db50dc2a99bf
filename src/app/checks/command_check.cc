#include "app/checks/command_check.h"

#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "app/os/process.h"
#include "app/os/shell_command.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

// A check must not be able to report to our service manager.
std::vector<std::string> check_environment() {
  std::vector<std::string> environment;
  for (char* const* each = environ; *each != nullptr; ++each) {
    const std::string_view entry{*each};
    if (entry.starts_with("NOTIFY_SOCKET=") || entry.starts_with("WATCHDOG_")) continue;
    environment.emplace_back(entry);
  }
  return environment;
}

// The end of a command's stdout and stderr.
class CheckOutput {
 public:
  void read(Process& child) {
    read_tail(child.output(), output_);
    read_tail(child.errors(), errors_);
  }
  // The last line of stderr usually gives the reason for a failure, so it joins the first line.
  [[nodiscard]] CheckResult result(bool passed, std::string text) const {
    std::string_view errors = trimmed(errors_);
    if (!passed && !errors.empty()) {
      const std::size_t last_line = errors.find_last_of('\n') + 1;
      text.append(": ").append(trimmed(errors.substr(last_line)));
      errors = errors.substr(0, last_line);
    }
    for (const std::string_view part : {trimmed(output_), trimmed(errors)}) {
      if (!part.empty()) text.append("\n").append(part);
    }
    return {passed, std::move(text)};
  }

 private:
  static void read_tail(runtime::Fd& pipe, std::string& text) {
    constexpr std::size_t bytes_max = 2000;
    if (pipe && !read_available(pipe.get(), text)) pipe = {};
    text.erase(0, text.size() - std::min(text.size(), bytes_max));
  }

  std::string output_;
  std::string errors_;
};

// Returns nullopt at the deadline or after a cancellation.
std::optional<Process::Exit> await_check_exit(Process& child, CheckOutput& output,
                                              const CheckTimer& timer, CheckTimer::Time deadline) {
  const runtime::Fd exit_notice{static_cast<int>(syscall(SYS_pidfd_open, child.pid(), 0))};
  const auto started = std::chrono::steady_clock::now();
  for (;;) {
    const auto exit = child.exited();
    output.read(child);
    const auto now = std::chrono::steady_clock::now();
    if (exit || now >= deadline || timer.cancelled()) return exit;
    // Without a pidfd (before Linux 5.3), poll less often as the command runs longer.
    const auto next_poll = now + std::min<Duration>((now - started) / 4, std::chrono::seconds{1});
    static_cast<void>(timer.wait(exit_notice ? deadline : std::min(deadline, next_poll),
                                 {{exit_notice.get(), POLLIN, 0},
                                  {child.output().get(), POLLIN, 0},
                                  {child.errors().get(), POLLIN, 0}}));
  }
}

}  // namespace

CheckResult check_command(const CheckDefinition& check, const CheckTimer& timer,
                          const std::shared_ptr<void>& readers) {
  constexpr long readers_max = 4;
  const auto deadline = CheckTimer::after(check.timeout);
  const auto argv =
      check.args.empty() ? std::vector<std::string>{"/bin/sh", "-c", check.target} : check.args;
  Process child;
  const int error =
      child.start(argv, {.errors = Process::Errors::pipe, .environment = check_environment()});
  if (error != 0) {
    return {false, "cannot start " + argv.front() + ": " + std::generic_category().message(error)};
  }
  child.input() = {};
  CheckOutput output;
  const auto exit = await_check_exit(child, output, timer, deadline);
  if (!exit) {
    child.signal_group(SIGKILL);
    return output.result(false, "timed out after " + to_text(check.timeout));
  }
  const bool passed = exit->code() == 0;
  // A filter such as tee(1) may still be writing the reason.
  const auto late = std::min(deadline, CheckTimer::after(late_output_wait));
  while (!passed && child.errors() && timer.wait(late, {{child.errors().get(), POLLIN, 0}})) {
    output.read(child);
  }
  if (readers.use_count() <= readers_max)
    discard_rest(std::move(child.output()), std::move(child.errors()), readers);
  return output.result(passed, "exited with status " + std::to_string(exit->code()));
}

}  // namespace gossipod::app
