// Server: members by DNS, on UDP and TCP.
//
// Threads: made before the io_context runs and destroyed after it has stopped; else the
// io_context's, which is one.
#pragma once

#include <gossipod/error.h>

#include <asio/io_context.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "app/agent/catalog/directory.h"
#include "app/agent/config/settings.h"

namespace gossipod::app::agent::dns {

class Server {
 public:
  using Warn = std::function<void(std::string message)>;
  using VisitCount =
      std::function<void(std::string_view type, std::string_view rcode, std::uint64_t count)>;

  // Borrows both.
  Server(asio::io_context& io, const Directory& directory, Warn warn);
  ~Server();
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  // Says what was bound. An error names the key.
  Result<std::vector<std::string>> start(const Settings& settings);

  // Always the same pairs, those at 0 too.
  void for_each_count(const VisitCount& visit) const;
  // Answers that did not fit even by TCP.
  [[nodiscard]] std::uint64_t answers_cut() const;

 private:
  struct State;

  asio::io_context& io_;
  const Directory& directory_;
  Warn warn_;
  std::unique_ptr<State> state_;  // once started
};

}  // namespace gossipod::app::agent::dns
