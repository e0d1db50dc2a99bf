// CheckConnection: the TCP connection of a check, with one deadline for all operations.
//
// Threads: blocks the caller.
#pragma once

#include <gossipod/error.h>
#include <gossipod/time.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "app/checks/check.h"
#include "app/checks/check_timer.h"
#include "app/checks/host_lookup.h"

namespace gossipod::app {

// Parses HOST:PORT. The port is required unless there is a default.
[[nodiscard]] std::optional<CheckAddress> parse_check_address(std::string_view text,
                                                              std::uint16_t default_port = 0);

class CheckConnection {
 public:
  CheckConnection(const CheckTimer& timer, Duration timeout)
      : timer_{timer}, timeout_{timeout}, deadline_{CheckTimer::after(timeout)} {}

  // Tries each address of the host. Reports the first one's error.
  [[nodiscard]] Result<void> open(const CheckAddress& address, HostLookup& lookup);
  [[nodiscard]] Result<void> write(std::string_view text);
  // Appends to `text`. Returns the number of new bytes, which is 0 at the end of the stream.
  [[nodiscard]] Result<std::size_t> read_some(std::string& text);

 private:
  int connect_to(const SocketAddress& address, CheckTimer::Time deadline);  // 0 or an errno value
  [[nodiscard]] Result<void> await_retry(short events) const;  // after a failed send() or recv()
  [[nodiscard]] Error failure(int code) const;

  const CheckTimer& timer_;
  const Duration timeout_;
  const CheckTimer::Time deadline_;
  runtime::Fd socket_;
};

// Passes if the target accepts a connection.
[[nodiscard]] CheckResult check_tcp(const CheckDefinition& check, const CheckTimer& timer,
                                    HostLookup& lookup);

}  // namespace gossipod::app
