// TraceObserver: writes log records to stderr and, with --trace, each protocol message to `output`.
//
// Threads: called on the protocol thread. Trace lines are buffered so that a slow reader does not
// block it; lines that exceed the buffer are dropped and their number is reported.
#pragma once

#include <gossipod/observer.h>

#include <cstddef>

#include "app/node/presenter.h"
#include "app/os/output.h"

namespace gossipod::app {

class TraceObserver final : public Observer {
 public:
  static constexpr std::size_t waiting_bytes_max = 4 << 20;

  // Borrows `presenter` and `output`. The destructor waits until the buffer is written.
  TraceObserver(Fact::Level log, const Presenter& presenter, Output& output, bool trace = true);

  [[nodiscard]] Fact::Level level() const noexcept override {
    return trace_ ? Fact::Level::trace : log_;
  }
  void on_log_record(const Fact& fact) noexcept override;

 private:
  Fact::Level log_;
  bool trace_;
  const Presenter& presenter_;
  OutputQueue queue_;
};

}  // namespace gossipod::app
