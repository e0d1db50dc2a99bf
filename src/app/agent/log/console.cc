#include "app/agent/log/console.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cstdlib>

#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

// The variable is inherited, so it names the stream that it means.
bool stdout_is_journal() {
  const char* stream = std::getenv("JOURNAL_STREAM");
  struct stat status {};
  return stream != nullptr && fstat(STDOUT_FILENO, &status) == 0 &&
         fmt::format("{}:{}", status.st_dev, status.st_ino) == stream;
}

}  // namespace

Console::Console() : journal_{stdout_is_journal()}, out_{STDOUT_FILENO} {}

void Console::say(std::string_view text) { put("==> " + escaped(text) + "\n"); }

void Console::error(std::string_view text) {
  put((journal_ ? "<3>==> " : "==> ") + escaped(text) + "\n");
}

void Console::detail(std::string_view text) { put("    " + escaped(text) + "\n"); }

void Console::log(const Log::Line& line) {
  constexpr std::array priorities{7, 7, 6, 4, 3};
  const std::string text =
      journal_ ? fmt::format("<{}>[{}] {}\n", priorities.at(static_cast<std::size_t>(line.level)),
                             level_name(line.level), line.message())
               : "    " + line.text + "\n";
  if (!held_) return put(text);
  *held_ += text;
  if (held_->size() > Writer::waiting_bytes_max / 2) release_log();
}

void Console::release_log() {
  if (!held_) return;
  put("\n==> Log data will now stream in as it occurs:\n\n" + *held_);
  held_.reset();
}

void Console::put(const std::string& lines) {
  const std::string gap =
      lost_ > 0 ? fmt::format("==> {} lines were lost: stdout was not read\n", lost_) : "";
  lost_ = out_.write(gap + lines) ? 0 : lost_ + 1;
}

}  // namespace gossipod::app::agent
