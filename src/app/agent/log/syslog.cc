#include "app/agent/log/syslog.h"

#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <format>
#include <system_error>

#include "app/net/local_socket.h"
#include "app/os/output.h"
#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

// Indexed by facility number.
constexpr std::array<std::string_view, 24> syslog_facilities{
    "KERN",   "USER",   "MAIL",     "DAEMON", "AUTH",   "SYSLOG", "LPR",    "NEWS",
    "UUCP",   "CRON",   "AUTHPRIV", "FTP",    "",       "",       "",       "",
    "LOCAL0", "LOCAL1", "LOCAL2",   "LOCAL3", "LOCAL4", "LOCAL5", "LOCAL6", "LOCAL7"};

}  // namespace

Result<Log::Listener> open_syslog(const Settings& settings) {
  const auto* const found =
      std::ranges::find(syslog_facilities, upper_case(settings.syslog_facility));
  if (found == syslog_facilities.end()) {
    return settings.complaint(
        "syslog_facility",
        std::format(
            "Syslog setup failed: invalid syslog facility: {}; use a name such as DAEMON or LOCAL0",
            settings.syslog_facility));
  }
  const auto open = [path = settings.syslog_socket] {
    auto socket = connect_local(path, SOCK_DGRAM);
    if (!socket && errno == EPROTOTYPE) return connect_local(path, SOCK_STREAM);
    return socket;
  };
  if (!open()) {
    return settings.complaint(
        "syslog_socket",
        std::format("Syslog setup failed: {}: {}; is the daemon running?", settings.syslog_socket,
                    std::generic_category().message(errno)));
  }
  const auto facility = found - syslog_facilities.begin();
  const auto queue = std::make_shared<OutputQueue>(OutputQueue::reopening(open));
  return Log::Listener{[facility, queue](const Log::Line& line) {
    const int severity = 7 - static_cast<int>(line.level);  // from debug to err
    queue->write(std::format("<{}>{} serf[{}]: {}\n", facility * 8 + severity,
                             local_time("%b %e %T"), getpid(), line.message()));
  }};
}

}  // namespace gossipod::app::agent
