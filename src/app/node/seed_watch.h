// SeedWatch: joins through seeds that may include file: and exec: lists, and updates the node's
// seeds when a list changes. Runs on its own thread because a command may be slow.
//
// Ownership: borrows its arguments. Stop the node first, or the destructor may wait for a join.
#pragma once

#include <gossipod/gossipod.h>

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "app/node/presenter.h"
#include "app/os/output.h"

namespace gossipod::app {

class SeedWatch {
 public:
  SeedWatch(Gossipod& node, const Presenter& presenter, Output& output,
            std::vector<std::string> seeds);
  ~SeedWatch();
  SeedWatch(const SeedWatch&) = delete;
  SeedWatch& operator=(const SeedWatch&) = delete;

  // Blocks until the first join has finished or the lists turned out to be empty.
  void wait_tried(std::chrono::seconds timeout);

 private:
  void watch();
  [[nodiscard]] bool stopped();

  Gossipod& node_;
  const Presenter& presenter_;
  Output& output_;
  const std::vector<std::string> seeds_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool stopped_ = false;
  bool tried_ = false;
  std::thread thread_;  // declared last because it uses the other members
};

}  // namespace gossipod::app
