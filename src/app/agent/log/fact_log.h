// FactLog: turns the library's log records into log lines, with Serf's text where tools need it.
//
// Threads: called on the protocol thread; writes on the io_context's.
#pragma once

#include <gossipod/observer.h>

#include <asio/io_context.hpp>
#include <atomic>
#include <cstddef>
#include <functional>
#include <string>
#include <utility>

#include "app/agent/log/log.h"

namespace gossipod::app::agent {

class FactLog final : public Observer {
 public:
  using Listener = std::function<void(Fact::Id id, const std::string& message)>;

  // `trace` also logs every protocol message.
  FactLog(asio::io_context& io, Log& log, bool trace) : io_{io}, log_{log}, trace_{trace} {}

  [[nodiscard]] Fact::Level level() const noexcept override {
    return trace_ ? Fact::Level::trace : Fact::Level::debug;
  }
  void on_log_record(const Fact& fact) noexcept override;
  // Called on the io_context's thread after each line.
  void set_listener(Listener listener) { listener_ = std::move(listener); }

 private:
  asio::io_context& io_;
  Log& log_;
  bool trace_;
  Listener listener_;
  std::atomic<std::size_t> pending_ = 0;
  std::atomic<std::size_t> dropped_ = 0;
};

}  // namespace gossipod::app::agent
