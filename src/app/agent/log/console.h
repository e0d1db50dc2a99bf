// Console: stdout as Serf's agent writes it; in systemd's journal with each line's level.
//
// Threads: the io_context's.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "app/agent/log/log.h"
#include "app/os/writer.h"

namespace gossipod::app::agent {

class Console {
 public:
  Console();

  void say(std::string_view text);     // "==> text"
  void error(std::string_view text);   // the same, but for its level
  void detail(std::string_view text);  // indented
  // Held back until release_log(), so that the banner stays in one piece.
  void log(const Log::Line& line);
  void release_log();

 private:
  void put(const std::string& lines);

  bool journal_;
  std::optional<std::string> held_{std::in_place};
  std::size_t lost_ = 0;
  Writer out_;
};

}  // namespace gossipod::app::agent
