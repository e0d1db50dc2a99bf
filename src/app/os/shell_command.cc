#include "app/os/shell_command.h"

#include <poll.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <string_view>
#include <utility>

#include "app/os/child_process.h"
#include "app/text/duration.h"
#include "app/text/words.h"

namespace gossipod::app {
namespace {

Error shell_error(std::string why) { return {Errc::system, {}, std::move(why)}; }

std::string_view last_line(std::string_view text) {
  text = trimmed(text);
  return trimmed(text.substr(text.find_last_of('\n') + 1));
}

}  // namespace

Result<std::string> run_in_shell(const std::string& command, const ShellBounds& bounds) {
  auto child = ChildProcess::spawn({"/bin/sh", "-c", "exec </dev/null\n" + command});
  if (!child) return child.error();
  const auto end = std::chrono::steady_clock::now() + bounds.longest;
  std::string text;
  for (bool open = true;;) {
    // It may have closed its output, or left it to somebody who stays.
    const auto exit_code = child->exit_code();
    std::array<char, 4096> bytes;
    const ssize_t count = open ? ::read(child->output(), bytes.data(), bytes.size()) : -1;
    if (count > 0) {
      text.append(bytes.data(), static_cast<std::size_t>(count));
      if (text.size() > bounds.bytes_max) return text;
      continue;
    }
    if (count == 0) open = false;
    if (exit_code == 0) return text;
    if (exit_code) {
      const std::string said = child->complaints();
      const std::string_view last = last_line(said);
      return shell_error("ended with " + std::to_string(*exit_code) +
                         (last.empty() ? "" : ": " + std::string{last}));
    }
    if (bounds.stopped && bounds.stopped()) return shell_error("was stopped");
    if (std::chrono::steady_clock::now() > end) {
      return shell_error("has not ended after " + in_seconds(bounds.longest));
    }
    pollfd wait{open ? child->output() : -1, POLLIN, 0};
    constexpr int pause_ms = 20;
    poll(&wait, 1, pause_ms);
  }
}

}  // namespace gossipod::app
