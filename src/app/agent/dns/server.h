// Server: serves members through DNS, over UDP and TCP.
//
// Threads: construct before the io_context runs and destroy after it has stopped. Otherwise use
// only on the io_context's single thread.
#pragma once

#include <gossipod/error.h>

#include <asio/io_context.hpp>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "app/agent/catalog/directory.h"
#include "app/agent/config/settings.h"
#include "app/agent/dns/counters.h"

namespace gossipod::app::agent::dns {

class Server {
 public:
  using Warn = std::function<void(std::string message)>;

  // Borrows `io` and `directory`.
  Server(asio::io_context& io, const Directory& directory, Warn warn);
  ~Server();
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  [[nodiscard]] static Result<void> check(const Settings& settings);
  // Returns the bound addresses. Errors name the offending config key.
  Result<std::vector<std::string>> start(const Settings& settings);

  [[nodiscard]] Counters counters() const;

 private:
  struct State;

  asio::io_context& io_;
  const Directory& directory_;
  Warn warn_;
  std::unique_ptr<State> state_;  // null until start()
};

}  // namespace gossipod::app::agent::dns
