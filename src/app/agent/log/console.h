// Console: writes stdout in the format of Serf's agent. Lines for the systemd journal get a level.
//
// Threads: the io_context's.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "app/agent/log/log.h"
#include "app/os/output.h"

namespace gossipod::app::agent {

class Console {
 public:
  Console();

  void say(std::string_view text);     // "==> text"
  void warn(std::string_view text);    // the same at warning level
  void error(std::string_view text);   // the same at error level
  void detail(std::string_view text);  // indented
  // Unless `at_once`, buffered until release_log(), so that log lines do not interrupt the banner.
  void log(const Log::Line& line, bool at_once = false);
  void release_log();

 private:
  bool journal_;
  std::optional<std::string> held_{std::in_place};
  OutputQueue out_;
};

}  // namespace gossipod::app::agent
