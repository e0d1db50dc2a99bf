// CheckConnection: opens the TCP connection of a check. By itself, that is the TCP check.
#pragma once

#include <gossipod/time.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "app/checks/check.h"
#include "app/checks/check_loop.h"

namespace gossipod::app {

struct CheckAddress {
  std::string host;  // a name, or an IP address without brackets
  std::uint16_t port = 0;
};

// Parses HOST:PORT. The port is required unless there is a default.
[[nodiscard]] std::optional<CheckAddress> parse_check_address(std::string_view text,
                                                              std::uint16_t default_port = 0);

class CheckConnection final : public CheckRun {
 public:
  // `on_failure` is called if open() fails.
  CheckConnection(CheckLoop& loop, Duration timeout, Done on_failure);

  // Tries each address of the host, and reports the first one's error.
  void open(const CheckAddress& address, std::function<void()> on_open);

  [[nodiscard]] int socket() const { return socket_.get(); }
  [[nodiscard]] Poller::Time deadline() const { return deadline_; }
  [[nodiscard]] std::string error_text(int code) const;

 private:
  void await_lookup();
  void connect_next();
  void await_connection(const SocketAddress& address, Poller::Time deadline);
  void on_attempt(int error);

  HostLookups& lookups_;
  const Duration timeout_;
  const Poller::Time deadline_;
  const Done on_failure_;
  std::function<void()> on_open_;
  std::shared_ptr<const HostLookup> lookup_;
  runtime::Fd lookup_notice_;  // a duplicate, because a descriptor can be in only one Wait
  std::uint16_t port_ = 0;
  std::size_t tried_ = 0;
  int first_error_ = 0;
  runtime::Fd socket_;
  Poller::Wait wait_;
};

// Passes if the target accepts a connection.
[[nodiscard]] std::unique_ptr<CheckRun> start_tcp_check(CheckLoop& loop,
                                                        const CheckDefinition& check,
                                                        const CheckRun::Done& done);

}  // namespace gossipod::app
