#include "app/os/shell_command.h"

#include <poll.h>

#include <chrono>
#include <string_view>
#include <system_error>
#include <utility>

#include "app/os/process.h"
#include "app/text/text.h"
#include "app/text/words.h"

namespace gossipod::app {
namespace {

Error shell_error(std::string why) { return {Errc::system, {}, std::move(why)}; }

std::string_view last_line(std::string_view text) {
  text = trimmed(text);
  return trimmed(text.substr(text.find_last_of('\n') + 1));
}

}  // namespace

Result<std::string> run_in_shell(const std::string& command, const ShellLimits& bounds) {
  Process child;
  if (const int error = child.start({"/bin/sh", "-c", command}, {})) {
    return shell_error("cannot start /bin/sh: " + std::generic_category().message(error));
  }
  const auto deadline = std::chrono::steady_clock::now() + bounds.longest;
  for (std::string text;;) {
    // End of file proves nothing: the shell may close stdout early or leave it to a daemon.
    const auto exit = child.exited();
    if (!read_available(child.output().get(), text)) child.output() = {};
    if (text.size() > bounds.bytes_max || (exit && exit->code() == 0)) return text;
    if (exit) {
      const std::string reason{last_line(child.error_tail())};
      return shell_error("exited with status " + std::to_string(exit->code()) +
                         (reason.empty() ? "" : ": " + reason));
    }
    if (bounds.stopped && bounds.stopped()) return shell_error("was stopped");
    if (std::chrono::steady_clock::now() > deadline) {
      return shell_error("timed out after " + to_text(bounds.longest));
    }
    pollfd readable{child.output().get(), POLLIN, 0};
    constexpr int interval_ms = 20;
    poll(&readable, 1, interval_ms);
  }
}

}  // namespace gossipod::app
