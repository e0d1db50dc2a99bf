// TargetFile: keeps sd_file. It is replaced as a whole, once a second at most, never while we are
// blind or leaving, and stays when the agent ends.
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
  bool busy_ = false;  // it waits, or writes
  bool failing_ = false;
  std::optional<std::size_t> written_;  // a hash
};

}  // namespace gossipod::app::agent
