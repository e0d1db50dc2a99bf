#include "app/agent/log/syslog.h"

#include <fmt/format.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <system_error>

#include "app/net/local_socket.h"
#include "app/os/writer.h"
#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

// By their numbers.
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
        fmt::format(
            "Syslog setup failed: invalid syslog facility: {}; write one like DAEMON or LOCAL0",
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
        fmt::format("Syslog setup failed: {}: {}; is the daemon running?", settings.syslog_socket,
                    std::generic_category().message(errno)));
  }
  const auto facility = found - syslog_facilities.begin();
  return Log::Listener{[facility, writer = std::make_shared<Writer>(open)](const Log::Line& line) {
    const int severity = 7 - static_cast<int>(line.level);  // from debug to err
    writer->write(fmt::format("<{}>{} serf[{}]: {}\n", facility * 8 + severity,
                              local_time("%b %e %T"), getpid(), line.message()));
  }};
}

}  // namespace gossipod::app::agent
