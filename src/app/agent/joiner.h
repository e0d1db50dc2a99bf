// Joiner: joins as Serf's agent counts and logs them, once or until it works.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "app/agent/config/settings.h"
#include "app/agent/log/log.h"

namespace gossipod::app::agent {

class Joiner {
 public:
  // Borrows all four.
  Joiner(asio::io_context& io, Serf& node, Log& log, const Settings& settings)
      : io_{io}, node_{node}, log_{log}, settings_{settings}, timer_{io} {}

  // A seed that is ourselves has answered: all hosts may have the same list.
  void join(const std::vector<std::string>& seeds, serf::Replay replay,
            SerfAsync::Done<JoinReport> done);
  // The same with the configured replay.
  void join(const std::vector<std::string>& seeds, SerfAsync::Done<JoinReport> done);
  // Those of retry_join. `done` is not called after stop_retrying().
  void retry(const std::function<void(bool joined)>& done);
  void stop_retrying() { stopped_ = true; }

 private:
  asio::io_context& io_;
  Serf& node_;
  Log& log_;
  const Settings& settings_;
  asio::steady_timer timer_;
  std::int64_t attempts_ = 0;
  bool stopped_ = false;
};

}  // namespace gossipod::app::agent
