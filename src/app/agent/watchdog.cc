#include "app/agent/watchdog.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <string>

#include "app/net/local_socket.h"
#include "app/net/on_io.h"

namespace gossipod::app::agent {

Watchdog::Watchdog(asio::io_context& io, const Serf& node) : node_{node}, timer_{io} {
  const char* time = std::getenv("WATCHDOG_USEC");
  const char* pid = std::getenv("WATCHDOG_PID");
  if (time == nullptr || (pid != nullptr && pid != std::to_string(getpid()))) return;
  const std::chrono::microseconds half{std::strtoll(time, nullptr, 10) / 2};
  if (half.count() > 0) notify(std::min<std::chrono::microseconds>(half, std::chrono::hours{1}));
}

void Watchdog::notify(Duration interval) {
  // stats() waits for the protocol thread. A stopped node reports no members.
  if (node_.stats().members > 0) notify_service_manager("WATCHDOG=1");
  call_after(timer_, interval, [this, interval] { notify(interval); });
}

}  // namespace gossipod::app::agent
