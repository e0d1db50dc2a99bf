// TcpCheck: passes if the target accepts a connection. It tries each address of the host, and
// reports the first one's error.
#pragma once

#include <gossipod/endpoint.h>

#include <asio/generic/stream_protocol.hpp>
#include <cstddef>
#include <string>
#include <vector>

#include "app/checks/check_run.h"

namespace gossipod::app {

class TcpCheck : public CheckRun {
 public:
  using CheckRun::CheckRun;

 protected:
  using Socket = asio::generic::stream_protocol::socket;

  void begin() override;
  void stop() override;
  virtual void on_connected() {
    finish({.passed = true, .output = "connected to " + check_.target});
  }

  const CheckTarget target_ = *parse_check_target(check_);
  Socket socket_{loop_.io()};

 private:
  void await(const CheckLoop::Lookup& lookup);
  void connect_next();
  [[nodiscard]] std::string failure_of(std::error_code error, const Socket::endpoint_type& peer);

  std::vector<Endpoint> addresses_;
  std::size_t tried_ = 0;
  std::string first_failure_;
};

}  // namespace gossipod::app
