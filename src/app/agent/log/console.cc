#include "app/agent/log/console.h"

#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <format>

#include "app/text/secrets.h"
#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

// The variable may be inherited, so compare the stream it identifies with stdout.
bool stdout_is_journal() {
  const char* stream = std::getenv("JOURNAL_STREAM");
  struct stat status {};
  return stream != nullptr && fstat(STDOUT_FILENO, &status) == 0 &&
         std::format("{}:{}", status.st_dev, status.st_ino) == stream;
}

std::string dropped_lines(std::size_t count) {
  return std::format("==> {} lines were dropped: stdout is not read fast enough\n", count);
}

}  // namespace

Console::Console()
    : journal_{stdout_is_journal()},
      out_{OutputQueue::to(STDOUT_FILENO), {.drop_notice = dropped_lines}} {}

void Console::say(std::string_view text) { out_.write("==> " + escaped(text) + "\n"); }

void Console::warn(std::string_view text) {
  out_.write((journal_ ? "<4>==> " : "==> ") + escaped(text) + "\n");
}

void Console::error(std::string_view text) {
  out_.write((journal_ ? "<3>==> " : "==> ") + without_secrets(escaped(text)) + "\n");
}

void Console::detail(std::string_view text) { out_.write("    " + escaped(text) + "\n"); }

void Console::log(const Log::Line& line, bool at_once) {
  constexpr std::array priorities{7, 7, 6, 4, 3};
  const std::string text =
      journal_ ? std::format("<{}>[{}] {}\n", priorities.at(static_cast<std::size_t>(line.level)),
                             level_name(line.level), line.message())
               : "    " + line.text + "\n";
  if (!held_ || at_once) return out_.write(text);
  *held_ += text;
  if (held_->size() > OutputQueue::Options{}.buffer_bytes / 2) release_log();
}

void Console::release_log() {
  if (!held_) return;
  out_.write("\n==> Log data will now stream in as it occurs:\n\n" + *held_);
  held_.reset();
}

}  // namespace gossipod::app::agent
