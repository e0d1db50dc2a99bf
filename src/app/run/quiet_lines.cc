#include "app/run/quiet_lines.h"

#include <format>

#include "app/text/text.h"

namespace gossipod::app {

std::string QuietLines::gathered(std::size_t members) const {
  return std::format("gossipod: the cluster has {} members\n", members);
}

std::string QuietLines::joined(const Result<JoinReport>& report) const {
  return report ? "" : failed("join", to_string(report.error()));
}

std::string QuietLines::left(const Result<void>& result) const {
  return result ? "" : failed("leave", to_string(result.error()));
}

std::string QuietLines::failed(std::string_view command, std::string_view why) const {
  return std::format("gossipod: {}: {}\n", escaped(command), escaped(why));
}

}  // namespace gossipod::app
