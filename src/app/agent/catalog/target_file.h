// TargetFile: maintains sd_file. The file is replaced atomically, at most once a second, and never
// while the agent is isolated or leaving. It is not removed at exit.
#pragma once

#include <asio/steady_timer.hpp>
#include <cstddef>
#include <optional>

#include "app/agent/catalog/context.h"

namespace gossipod::app::agent {

class TargetFile {
 public:
  explicit TargetFile(Context& context) : context_{context}, timer_{context.io} {}

  [[nodiscard]] static Result<void> check(const Settings& settings);
  void on_change();

 private:
  void write();
  void on_written(const Result<void>& outcome);

  Context& context_;
  asio::steady_timer timer_;
  bool changed_ = false;
  bool busy_ = false;  // a write is scheduled or in progress
  bool failing_ = false;
  std::optional<std::size_t> written_;  // hash of the last content
};

}  // namespace gossipod::app::agent
