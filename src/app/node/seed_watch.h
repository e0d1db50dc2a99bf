// SeedWatch: joins through seeds that may include file: and exec: lists, and updates the node's
// seeds when a list changes. Runs on its own thread because a command may be slow.
//
// Ownership: borrows its arguments. Stop the node first, or the destructor may wait for a join.
#pragma once

#include <gossipod/gossipod.h>

#include <chrono>
#include <functional>
#include <future>
#include <span>
#include <string>
#include <thread>
#include <vector>

#include "app/node/presenter.h"
#include "app/os/output.h"

namespace gossipod::app {

class SeedWatch {
 public:
  using Join = std::function<Result<JoinReport>(std::span<const std::string>, Duration timeout)>;

  // `join` replaces Gossipod::join, for a layer on top of the node.
  SeedWatch(Gossipod& node, const Presenter& presenter, Output& output,
            std::vector<std::string> seeds, Join join = {});
  ~SeedWatch();
  SeedWatch(const SeedWatch&) = delete;
  SeedWatch& operator=(const SeedWatch&) = delete;

  // Blocks until the first join has finished or the lists turned out to be empty.
  void wait_tried(std::chrono::seconds timeout) const { tried_.wait_for(timeout); }

 private:
  void watch();
  // Waits up to `timeout` for the destructor.
  [[nodiscard]] bool stopped(Duration timeout = {}) const;

  Gossipod& node_;
  const Presenter& presenter_;
  Output& output_;
  const std::vector<std::string> seeds_;
  const Join join_;
  std::promise<void> stop_, first_try_;
  const std::future<void> stopped_ = stop_.get_future(), tried_ = first_try_.get_future();
  std::thread thread_;  // declared last because it uses the other members
};

}  // namespace gossipod::app
